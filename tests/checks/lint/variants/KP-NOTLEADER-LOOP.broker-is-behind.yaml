miss:
  server: 10.0.0.3:9092
  clientId: t1
  steps:
    - {request: "Metadata", version: 9, body: {topics: [{name: "o"}]}, answer: {brokers: [{nodeId: 2, host: "b2", port: 9092}, {nodeId: 3, host: "b3", port: 9092}], topics: [{name: "o", partitions: [{leaderId: 2, leaderEpoch: 1}]}]}}
    - {request: "Fetch", version: 11, body: {replicaId: -1, topics: [{topic: "o", partitions: [{currentLeaderEpoch: 2}]}]}, pause: "200ms", answer: {responses: [{topic: "o", partitions: [{records: "", errorCode: 75}]}]}}
    - {request: "Metadata", version: 9, body: {topics: [{name: "o"}]}, answer: {brokers: [{nodeId: 2, host: "b2", port: 9092}, {nodeId: 3, host: "b3", port: 9092}], topics: [{name: "o", partitions: [{leaderId: 3, leaderEpoch: 2}]}]}}
    - {request: "Fetch", version: 11, body: {replicaId: -1, topics: [{topic: "o", partitions: [{currentLeaderEpoch: 2}]}]}, pause: "200ms", answer: {responses: [{topic: "o", partitions: [{records: "", errorCode: 75}]}]}}
    - {request: "Fetch", version: 11, body: {replicaId: -1, topics: [{topic: "o", partitions: [{currentLeaderEpoch: 2}]}]}, pause: "200ms", answer: {responses: [{topic: "o", partitions: [{records: "", errorCode: 75}]}]}}
    - {request: "Fetch", version: 11, body: {replicaId: -1, topics: [{topic: "o", partitions: [{currentLeaderEpoch: 2}]}]}, pause: "200ms", answer: {responses: [{topic: "o", partitions: [{records: "", errorCode: 75}]}]}}
    - {request: "Fetch", version: 11, body: {replicaId: -1, topics: [{topic: "o", partitions: [{currentLeaderEpoch: 2}]}]}, pause: "200ms", answer: {responses: [{topic: "o", partitions: [{records: "", errorCode: 75}]}]}}
