# ListOffsets is refused for a moment and then succeeds.
miss:
  steps:
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: 10.0.0.2, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}]}]}}
    - {request: ListOffsets, version: 5, body: {replicaId: -1, topics: [{name: orders, partitions: [{partitionIndex: 0, timestamp: -1}]}]}, pause: 200ms, answer: {topics: [{name: orders, partitions: [{partitionIndex: 0, errorCode: 6}]}]}}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: 10.0.0.2, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}]}]}}
    - {request: ListOffsets, version: 5, body: {replicaId: -1, topics: [{name: orders, partitions: [{partitionIndex: 0, timestamp: -1}]}]}, pause: 200ms, answer: {topics: [{name: orders, partitions: [{partitionIndex: 0, errorCode: 6}]}]}}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: 10.0.0.2, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}]}]}}
    - {request: ListOffsets, version: 5, body: {replicaId: -1, topics: [{name: orders, partitions: [{partitionIndex: 0, timestamp: -1}]}]}, pause: 200ms, answer: {topics: [{name: orders, partitions: [{partitionIndex: 0, errorCode: 6}]}]}}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: 10.0.0.2, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}]}]}}
    - {request: ListOffsets, version: 5, body: {replicaId: -1, topics: [{name: orders, partitions: [{partitionIndex: 0, timestamp: -1}]}]}, pause: 200ms, answer: {topics: [{name: orders, partitions: [{partitionIndex: 0, errorCode: 6}]}]}}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: 10.0.0.2, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}]}]}}
    - {request: ListOffsets, version: 5, body: {replicaId: -1, topics: [{name: orders, partitions: [{partitionIndex: 0, timestamp: -1}]}]}, pause: 200ms, answer: {topics: [{name: orders, partitions: [{partitionIndex: 0, errorCode: 6}]}]}}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: 10.0.0.2, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}]}]}}
    - {request: ListOffsets, version: 5, body: {replicaId: -1, topics: [{name: orders, partitions: [{partitionIndex: 0, timestamp: -1}]}]}, answer: {topics: [{name: orders, partitions: [{partitionIndex: 0, errorCode: 0}]}]}}
    - {request: ListOffsets, version: 5, body: {replicaId: -1, topics: [{name: orders, partitions: [{partitionIndex: 0, timestamp: -1}]}]}, pause: 30s, answer: {topics: [{name: orders, partitions: [{partitionIndex: 0, errorCode: 0}]}]}}
  server: "10.0.0.2:9092"
also: [KP-ERR-LOOP, KP-NOTLEADER-LOOP, KP-RESPONSE-IMPOSSIBLE]
