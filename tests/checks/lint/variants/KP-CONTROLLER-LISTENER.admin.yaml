miss:
  clientId: app
  connections:
    - steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: apache-kafka-java, clientSoftwareVersion: 3.9.1}, answer: {apiKeys: [{apiKey: 1, minVersion: 4, maxVersion: 17}, {apiKey: 17, minVersion: 0, maxVersion: 1}, {apiKey: 18, minVersion: 0, maxVersion: 4}, {apiKey: 36, minVersion: 0, maxVersion: 2}, {apiKey: 52, minVersion: 0, maxVersion: 2}, {apiKey: 62, minVersion: 0, maxVersion: 4}, {apiKey: 60, minVersion: 0, maxVersion: 1}]}}
        - {request: DescribeCluster, version: 1, body: {endpointType: 2}, answer: {}}
      begin: 0s
    - steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: apache-kafka-java, clientSoftwareVersion: 3.9.1}, answer: {apiKeys: [{apiKey: 1, minVersion: 4, maxVersion: 17}, {apiKey: 17, minVersion: 0, maxVersion: 1}, {apiKey: 18, minVersion: 0, maxVersion: 4}, {apiKey: 36, minVersion: 0, maxVersion: 2}, {apiKey: 52, minVersion: 0, maxVersion: 2}, {apiKey: 62, minVersion: 0, maxVersion: 4}, {apiKey: 60, minVersion: 0, maxVersion: 1}]}}
      server: '10.0.0.8:9092'
      begin: 1s
