hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, sessionEpoch: -1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}, answer: {sessionId: 8, responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 0, records: []}]}]}}
message: 'The Fetch v11 response from 10.0.0.2:9092 has session id 8, but the request asks for no session.'
