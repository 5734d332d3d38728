# A broker can leave while Kafka builds a response, but later responses are consistent again.
hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Metadata, version: 12, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: b1, port: 9092}, {nodeId: 2, host: b2, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 2}]}]}}
    - {request: Metadata, version: 12, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: b1, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 2}]}]}}
    - {request: Metadata, version: 12, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: b1, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 2}]}]}, pause: 6s}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Metadata, version: 12, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: b1, port: 9092}, {nodeId: 2, host: b2, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 2}]}]}}
    - {request: Metadata, version: 12, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: b1, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 2}]}]}}
    - {request: Metadata, version: 12, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: b1, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1}]}]}, pause: 6s}
message: 'The Metadata v12 response from 10.0.0.2:9092 names broker 2 as the leader of orders-0 without an error, but does not list that broker.'
