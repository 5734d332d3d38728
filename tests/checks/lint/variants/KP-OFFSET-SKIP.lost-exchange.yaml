miss:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  steps:
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 29, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: [{baseOffset: 29, records: [{value: a}, {value: a}]}]}]}]}}
    - {gap: 90}
    - {gap: 200, from: server}
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 41, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: []}]}]}}
also: [KP-GAP]
