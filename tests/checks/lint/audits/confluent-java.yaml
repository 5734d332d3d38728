connections:
  - steps:
      - {request: ApiVersions, version: 3, body: {clientSoftwareName: apache-kafka-java, clientSoftwareVersion: 7.4.0-ccs}, answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 3, minVersion: 0, maxVersion: 12}, {apiKey: 17, minVersion: 0, maxVersion: 12}, {apiKey: 18, minVersion: 0, maxVersion: 12}, {apiKey: 36, minVersion: 0, maxVersion: 12}]}}
      - {request: Metadata, version: 9, body: {}, answer: {}}
