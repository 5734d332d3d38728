# The capture has cut the batch, not the server.
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  snaplen: 400
  steps:
    - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, sessionEpoch: -1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 9, records: [{records: [{value: {text: a, times: 3000}}]}]}]}]}}
