# A consumer that gets records is busy, not idle.
hit:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 5000, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: []}]}]}, took: "500ms"}
    - {request: Fetch, version: 11, body: {maxWaitMs: 0, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 5000, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: []}]}]}, pause: "9ms"}
    - {request: Fetch, version: 11, body: {maxWaitMs: 0, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 5000, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: []}]}]}, pause: "9ms"}
    - {request: Fetch, version: 11, body: {maxWaitMs: 0, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 5000, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: []}]}]}, pause: "9ms"}
    - {request: Fetch, version: 11, body: {maxWaitMs: 0, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 5000, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: []}]}]}, pause: "9ms"}
miss:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 0, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: [{baseOffset: 0, records: [{value: a}]}]}]}]}}
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 0, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: [{baseOffset: 1, records: [{value: a}]}]}]}]}}
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 0, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 2, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: [{baseOffset: 2, records: [{value: a}]}]}]}]}}
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 0, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 3, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: [{baseOffset: 3, records: [{value: a}]}]}]}]}}
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 0, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 4, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5000, records: [{baseOffset: 4, records: [{value: a}]}]}]}]}}
options: {KP-FETCH-SPIN.spin-min: 4}
message: "10.0.0.1:50000 (\"t1\") sent 4 fetches in 0.03 s that returned nothing: maxWaitMs is only 0."
