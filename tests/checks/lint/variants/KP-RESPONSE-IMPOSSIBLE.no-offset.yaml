hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: ListOffsets, version: 5, body: {replicaId: -1, topics: [{name: orders, partitions: [{partitionIndex: 0, timestamp: -1}]}]}, answer: {topics: [{name: orders, partitions: [{partitionIndex: 0, offset: -1}]}]}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: ListOffsets, version: 5, body: {replicaId: -1, topics: [{name: orders, partitions: [{partitionIndex: 0, timestamp: 1767225600000}]}]}, answer: {topics: [{name: orders, partitions: [{partitionIndex: 0, offset: -1}]}]}}
message: 'The ListOffsets v5 response from 10.0.0.2:9092 has no error for orders-0, but its latest offset is negative.'
