# In the miss, compaction has removed offsets 29 to 99.
hit:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, sessionId: 7, sessionEpoch: 8, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 29, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: [{baseOffset: 29, records: [{value: a}, {value: a}]}]}]}]}}
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, sessionId: 7, sessionEpoch: 9, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 41, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: []}]}]}}
miss:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, sessionId: 7, sessionEpoch: 8, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 29, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: [{baseOffset: 100, records: [{value: a}, {value: a}]}]}]}]}}
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, sessionId: 7, sessionEpoch: 9, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 102, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: []}]}]}}
message: "10.0.0.1:50000 (\"t1\") jumped from offset 31 to 41 in orders-0 and skipped 10 offsets."
