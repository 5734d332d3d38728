# The leader is advertised by name. In the miss the client is at fault: it ignores the leader that Metadata names.
hit:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: a}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 6, baseOffset: -1}]}]}}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: "kafka-1.example", port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}]}]}, pause: "497ms"}
    - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: a}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 6, baseOffset: -1}]}]}}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: "kafka-1.example", port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}]}]}, pause: "497ms"}
    - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: a}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 6, baseOffset: -1}]}]}}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: "kafka-1.example", port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}]}]}, pause: "497ms"}
    - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: a}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 6, baseOffset: -1}]}]}}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: "kafka-1.example", port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}]}]}, pause: "497ms"}
    - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: a}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 6, baseOffset: -1}]}]}}
miss:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: -1, errorCode: 6}]}]}}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: "10.0.0.2", port: 9092}, {nodeId: 2, host: "10.0.0.3", port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 2, leaderEpoch: 3}]}]}, pause: "497ms"}
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: -1, errorCode: 6}]}]}}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: "10.0.0.2", port: 9092}, {nodeId: 2, host: "10.0.0.3", port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 2, leaderEpoch: 3}]}]}, pause: "497ms"}
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: -1, errorCode: 6}]}]}}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: "10.0.0.2", port: 9092}, {nodeId: 2, host: "10.0.0.3", port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 2, leaderEpoch: 3}]}]}, pause: "497ms"}
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: -1, errorCode: 6}]}]}}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: "10.0.0.2", port: 9092}, {nodeId: 2, host: "10.0.0.3", port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 2, leaderEpoch: 3}]}]}, pause: "497ms"}
    - {request: Fetch, version: 11, body: {maxWaitMs: 500, minBytes: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: -1, errorCode: 6}]}]}}
also: [KP-NOTLEADER-LOOP, KP-DUP-PRODUCE]
