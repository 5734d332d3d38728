# KRaft brokers return UNKNOWN_TOPIC_OR_PARTITION while they create a topic.
hit:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: DeleteTopics, version: 3, body: {topicNames: [orders]}, answer: {responses: [{name: orders}]}}
    - {request: Metadata, version: 1, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: "10.0.0.2", port: 9092}], topics: [{name: orders, errorCode: 3}]}}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: "10.0.0.2", port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}]}]}}
miss:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: CreateTopics, version: 4, body: {topics: [{name: orders, numPartitions: 1, replicationFactor: 1}]}, answer: {topics: [{name: orders}]}}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}], allowAutoTopicCreation: true}, answer: {brokers: [{nodeId: 1, host: "10.0.0.2", port: 9092}], topics: [{name: orders, errorCode: 3}]}}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: "10.0.0.2", port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}]}]}}
message: "10.0.0.1:50000 (\"t1\") probably made the broker create orders again after its deletion: it asked for the missing topic with Metadata v1, which always allows that."
