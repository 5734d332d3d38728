hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Metadata, version: 12, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: b1, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1}, {partitionIndex: 0, leaderId: 1}]}]}}
message: 'The Metadata v12 response from 10.0.0.2:9092 lists partition 0 of orders more than once.'
