clientId: app
connections:
  - steps:
      - {request: ApiVersions, version: 4, body: {clientSoftwareName: apache-kafka-java, clientSoftwareVersion: 4.1.0}, answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 11}, {apiKey: 1, minVersion: 0, maxVersion: 17}, {apiKey: 2, minVersion: 0, maxVersion: 9}, {apiKey: 3, minVersion: 0, maxVersion: 12}, {apiKey: 18, minVersion: 0, maxVersion: 4}]}}
      - {request: Produce, version: 11, body: {acks: 1}, answer: {}}
      - {request: Fetch, version: 12, body: {replicaId: -1}, answer: {}}
    begin: 0s
