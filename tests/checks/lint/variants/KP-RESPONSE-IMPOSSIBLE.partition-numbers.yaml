# Version 12 may come from a ZooKeeper cluster, where gaps occur.
hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Metadata, version: 13, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: b1, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 1, leaderId: 1}, {partitionIndex: 2, leaderId: 1}]}]}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Metadata, version: 12, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: b1, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 1, leaderId: 1}, {partitionIndex: 2, leaderId: 1}]}]}}
    - {request: Metadata, version: 13, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: b1, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 1, leaderId: 1}, {partitionIndex: 0, leaderId: 1}]}]}}
message: 'The Metadata v13 response from 10.0.0.2:9092 numbers the 2 partitions of orders from 1 to 2, and not from 0 to 1.'
