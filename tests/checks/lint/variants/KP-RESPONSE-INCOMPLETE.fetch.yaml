# A throttled Fetch is answered without partitions.
hit:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  steps:
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 1048576}]}]}, answer: {responses: []}}
miss:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  steps:
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 1048576}]}]}, answer: {throttleTimeMs: 50, responses: []}}
also: [KP-THROTTLE]
