hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Metadata, version: 12, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: b1, port: 0}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1}]}]}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Metadata, version: 12, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: b1, port: 65535}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1}]}]}}
message: 'The Metadata v12 response from 10.0.0.2:9092 names broker 1 with port 0, and has no error for it.'
