# FindCoordinator: the group is named.
hit:
  server: 10.0.0.2:9092
  clientId: t1
  client: 10.0.0.1:50000
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
    - {request: FindCoordinator, version: 3, body: {key: billing, keyType: 0}, answer: {errorCode: 15, nodeId: -1, host: "", port: -1}}
miss:
  server: 10.0.0.2:9092
  clientId: t1
  client: 10.0.0.1:50000
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
    - {request: FindCoordinator, version: 3, body: {key: billing, keyType: 0}, answer: {errorCode: 0, nodeId: 1, host: 10.0.0.2, port: 9092}}
message: "FindCoordinator to 10.0.0.2:9092 returned COORDINATOR_NOT_AVAILABLE (15) for group billing: No coordinator is available. The client must retry. If this persists, check that its internal topic exists and has enough replicas."
count: 1
