hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: b1, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1}]}, {name: orders, partitions: [{partitionIndex: 1, leaderId: 1}]}]}}
message: 'The Metadata v9 response from 10.0.0.2:9092 describes orders more than once.'
