miss:
  clientId: app
  connections:
    - steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: apache-kafka-java, clientSoftwareVersion: 3.9.1}, answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 11}, {apiKey: 1, minVersion: 0, maxVersion: 17}, {apiKey: 2, minVersion: 0, maxVersion: 9}, {apiKey: 3, minVersion: 0, maxVersion: 12}, {apiKey: 18, minVersion: 0, maxVersion: 4}]}}
        - {request: IncrementalAlterConfigs, version: 1, body: {resources: [{resourceType: 4, resourceName: '1', configs: [{name: listener.name.a.ssl.key.password, value: '${file:/etc/k.properties:pw}'}]}]}, answer: {}}
      begin: 0s
