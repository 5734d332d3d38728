# InitProducerId: the transactional id is named, where there is one.
hit:
  server: 10.0.0.2:9092
  clientId: t1
  client: 10.0.0.1:50000
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
    - {request: InitProducerId, version: 2, body: {transactionalId: tx-1, transactionTimeoutMs: 60000}, answer: {errorCode: 51, producerId: -1, producerEpoch: -1}}
miss:
  server: 10.0.0.2:9092
  clientId: t1
  client: 10.0.0.1:50000
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
    - {request: InitProducerId, version: 2, body: {transactionalId: tx-1, transactionTimeoutMs: 60000}, answer: {errorCode: 0, producerId: 7, producerEpoch: 0}}
message: "InitProducerId to 10.0.0.2:9092 returned CONCURRENT_TRANSACTIONS (51) for transactional id tx-1: The previous transaction is still completing. The client must retry."
count: 1
severity: info
