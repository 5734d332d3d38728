hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, sessionEpoch: -1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 9, records: [{baseOffset: 0, records: [{value: a}, {value: b}]}, {baseOffset: 0, records: [{value: a}, {value: b}]}]}]}]}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, sessionEpoch: -1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 9, records: [{baseOffset: 0, records: [{value: a}, {value: b}]}, {baseOffset: 2, records: [{value: a}, {value: b}]}, {baseOffset: 7, records: [{value: a}, {value: b}]}]}]}]}}
message: 'The Fetch v11 response from 10.0.0.2:9092 gives orders-0 a batch at offset 0 after one that ends at offset 1.'
