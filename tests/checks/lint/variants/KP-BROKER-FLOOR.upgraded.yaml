hit:
  clientId: app
  connections:
    - steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: apache-kafka-java, clientSoftwareVersion: 3.9.1}, answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 11}, {apiKey: 1, minVersion: 0, maxVersion: 17}, {apiKey: 2, minVersion: 0, maxVersion: 9}, {apiKey: 3, minVersion: 0, maxVersion: 12}, {apiKey: 18, minVersion: 0, maxVersion: 4}]}}
      begin: 0s
    - steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: apache-kafka-java, clientSoftwareVersion: 3.9.1}, answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 13}, {apiKey: 1, minVersion: 4, maxVersion: 18}, {apiKey: 2, minVersion: 1, maxVersion: 10}, {apiKey: 3, minVersion: 0, maxVersion: 13}]}}
      begin: 1s
count: 1
