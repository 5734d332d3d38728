hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: "Metadata", version: 9, body: {topics: [{name: "o"}]}, answer: {brokers: [{nodeId: 2, host: "10.0.0.2", port: 9092}, {nodeId: 3, host: "10.0.0.3", port: 9092}, {nodeId: 4, host: "10.0.0.4", port: 9092}], topics: [{name: "o", partitions: [{leaderId: 2, leaderEpoch: 1}]}]}}
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [{topic: "o", partitions: [{fetchOffset: 5, partitionMaxBytes: 1000000}]}], sessionId: 0, sessionEpoch: -1, isolationLevel: 1}, pause: "200ms", answer: {responses: [{topic: "o", partitions: [{records: "", errorCode: 6}]}], sessionId: 0}}
        - {request: "Metadata", version: 9, body: {topics: [{name: "o"}]}, answer: {brokers: [{nodeId: 2, host: "10.0.0.2", port: 9092}, {nodeId: 3, host: "10.0.0.3", port: 9092}, {nodeId: 4, host: "10.0.0.4", port: 9092}], topics: [{name: "o", partitions: [{leaderId: 3, leaderEpoch: 2}]}]}}
    - server: "10.0.0.3:9092"
      begin: "5s"
      steps:
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [{topic: "o", partitions: [{fetchOffset: 5, partitionMaxBytes: 1000000}]}], sessionId: 0, sessionEpoch: -1, isolationLevel: 1}, answer: {responses: [{topic: "o", partitions: [{records: ""}]}], sessionId: 0}}
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [{topic: "o", partitions: [{fetchOffset: 5, partitionMaxBytes: 1000000}]}], sessionId: 0, sessionEpoch: -1, isolationLevel: 1}, pause: "200ms", answer: {responses: [{topic: "o", partitions: [{records: "", errorCode: 6}]}], sessionId: 0}}
        - {request: "Metadata", version: 9, body: {topics: [{name: "o"}]}, answer: {brokers: [{nodeId: 2, host: "10.0.0.2", port: 9092}, {nodeId: 3, host: "10.0.0.3", port: 9092}, {nodeId: 4, host: "10.0.0.4", port: 9092}], topics: [{name: "o", partitions: [{leaderId: 2, leaderEpoch: 3}]}]}}
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [{topic: "o", partitions: [{fetchOffset: 5, partitionMaxBytes: 1000000}]}], sessionId: 0, sessionEpoch: -1, isolationLevel: 1}, pause: "200ms", answer: {responses: [{topic: "o", partitions: [{records: "", errorCode: 6}]}], sessionId: 0}}
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [{topic: "o", partitions: [{fetchOffset: 5, partitionMaxBytes: 1000000}]}], sessionId: 0, sessionEpoch: -1, isolationLevel: 1}, pause: "200ms", answer: {responses: [{topic: "o", partitions: [{records: "", errorCode: 6}]}], sessionId: 0}}
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [{topic: "o", partitions: [{fetchOffset: 5, partitionMaxBytes: 1000000}]}], sessionId: 0, sessionEpoch: -1, isolationLevel: 1}, pause: "200ms", answer: {responses: [{topic: "o", partitions: [{records: "", errorCode: 6}]}], sessionId: 0}}
        - {request: "Fetch", version: 11, body: {replicaId: -1, maxWaitMs: 500, topics: [{topic: "o", partitions: [{fetchOffset: 5, partitionMaxBytes: 1000000}]}], sessionId: 0, sessionEpoch: -1, isolationLevel: 1}, pause: "200ms", answer: {responses: [{topic: "o", partitions: [{records: "", errorCode: 6}]}], sessionId: 0}}
message: "10.0.0.1:50001 (\"t1\") keeps sending requests to 10.0.0.3:9092 for o-0, although it was told that the leader is broker 2."
count: 4
