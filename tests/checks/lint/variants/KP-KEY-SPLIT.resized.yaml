hit:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  steps:
    - {request: Metadata, version: 9, body: {topics: [{name: users}]}, answer: {brokers: [{nodeId: 1, host: "10.0.0.2", port: 9092}], topics: [{name: users, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}]}]}}
    - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 0, records: [{records: [{key: a, value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 0, baseOffset: 7}]}]}}
    - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 0, records: [{records: [{key: b, value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 0, baseOffset: 8}]}]}}
    - {request: Metadata, version: 9, body: {topics: [{name: users}]}, answer: {brokers: [{nodeId: 1, host: "10.0.0.2", port: 9092}], topics: [{name: users, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}, {partitionIndex: 1, leaderId: 1, leaderEpoch: 3}]}]}}
    - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 1, records: [{records: [{key: a, value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 1, baseOffset: 7}]}]}}
    - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 1, records: [{records: [{key: b, value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 1, baseOffset: 8}]}]}}
message: "users: 2 keys were sent to more than one partition, and the partition count changed from 1 to 2."
