# The topic stays unknown until somebody outside the capture creates it.
miss:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  steps:
    - {request: Metadata, version: 9, body: {topics: [{name: orders}], allowAutoTopicCreation: true}, answer: {brokers: [{nodeId: 1, host: "10.0.0.2", port: 9092}], topics: [{name: orders, errorCode: 3}]}}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}], allowAutoTopicCreation: true}, answer: {brokers: [{nodeId: 1, host: "10.0.0.2", port: 9092}], topics: [{name: orders, errorCode: 3}]}, pause: "6s"}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: "10.0.0.2", port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}]}]}, pause: "1s"}
