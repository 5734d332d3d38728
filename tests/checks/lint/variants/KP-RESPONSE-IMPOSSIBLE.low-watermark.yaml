# Kafka reads the high watermark before the records, so it can be one response behind.
hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, sessionEpoch: -1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 1, records: [{baseOffset: 0, records: [{value: a}, {value: b}]}]}]}]}}
    - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, sessionEpoch: -1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 2, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 1, records: []}]}]}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, sessionEpoch: -1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 0, lastStableOffset: 2, records: [{baseOffset: 0, records: [{value: a}, {value: b}]}]}]}]}}
    - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, sessionEpoch: -1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 2, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 2, lastStableOffset: 4, records: [{baseOffset: 2, records: [{value: a}, {value: b}]}]}]}]}}
    - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, sessionEpoch: -1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 4, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 4, records: []}]}]}}
message: 'The Fetch v11 response from 10.0.0.2:9092 gives orders-0 the high watermark 1, although the records in the previous response required at least 2.'
