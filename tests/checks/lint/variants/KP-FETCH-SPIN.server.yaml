hit:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  steps:
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 5000, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: []}]}]}, pause: "9ms"}
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 5000, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: []}]}]}, pause: "9ms"}
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 5000, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: []}]}]}, pause: "9ms"}
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 5000, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: []}]}]}, pause: "9ms"}
options: {KP-FETCH-SPIN.spin-min: 4}
message: "10.0.0.1:50000 (\"t1\") sent 4 fetches in 0.03 s that returned nothing: 10.0.0.2:9092 does not wait for minBytes 1 or maxWaitMs 500."
