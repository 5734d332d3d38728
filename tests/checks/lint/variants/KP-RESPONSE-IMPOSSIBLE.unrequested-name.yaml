hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Metadata, version: 1, body: {topics: []}, answer: {brokers: [{nodeId: 1, host: b1, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1}]}]}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Metadata, version: 0, body: {topics: []}, answer: {brokers: [{nodeId: 1, host: b1, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1}]}]}}
    - {request: Metadata, version: 1, body: {topics: null}, answer: {brokers: [{nodeId: 1, host: b1, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1}]}]}}
message: 'The Metadata v1 response from 10.0.0.2:9092 has the topic "orders", which was not requested.'
