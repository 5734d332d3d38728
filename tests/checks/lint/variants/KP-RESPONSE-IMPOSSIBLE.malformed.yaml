# Nothing follows from a response that is read with the wrong layout.
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Metadata, version: 0, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: b1, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 0}]}]}, answerVersion: 1}
also: [KP-RESPONSE-VERSION]
