hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, sessionEpoch: -1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 9, records: {batches: [{baseOffset: 0, records: [{value: a}, {value: b}]}], truncate: 5}}]}]}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Fetch, version: 11, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, sessionEpoch: -1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 9, records: {batches: [{baseOffset: 0, records: [{value: a}, {value: b}]}, {baseOffset: 2, records: [{value: a}, {value: b}]}], truncate: 5}}]}]}}
    - {request: Fetch, version: 2, body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 2, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 9, records: {batches: [{magic: 1, baseOffset: 2, records: [{value: abcdefgh}]}], truncate: 5}}]}]}}
also: [KP-OLDVER]
message: 'The Fetch v11 response from 10.0.0.2:9092 gives orders-0 only 72 bytes of its first batch, which declares 77, so the consumer cannot advance.'
