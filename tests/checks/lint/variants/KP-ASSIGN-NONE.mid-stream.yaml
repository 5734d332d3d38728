# Without JoinGroup the subscriptions are unknown.
hit:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 3, memberId: m-1}, answer: {errorCode: 0}}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: "10.0.0.2", port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}, {partitionIndex: 1, leaderId: 1, leaderEpoch: 3}]}]}}
    - {request: JoinGroup, version: 5, body: {groupId: g, sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: m-1, protocolType: consumer, protocols: [{name: range, metadata: {message: ConsumerProtocolSubscription, version: 1, body: {topics: [orders]}}}]}, answer: {generationId: 4, protocolName: range, leader: m-1, memberId: m-1, members: [{memberId: m-1, metadata: {message: ConsumerProtocolSubscription, version: 1, body: {topics: [orders]}}}]}}
    - {request: SyncGroup, version: 3, body: {groupId: g, generationId: 4, memberId: m-1, assignments: [{memberId: m-1, assignment: {message: ConsumerProtocolAssignment, version: 0, body: {assignedPartitions: [{topic: orders, partitions: []}]}}}]}, answer: {assignment: {message: ConsumerProtocolAssignment, version: 0, body: {assignedPartitions: [{topic: orders, partitions: []}]}}}}
    - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 4, memberId: m-1}, answer: {errorCode: 0}, pause: "3s"}
miss:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: "10.0.0.2", port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}, {partitionIndex: 1, leaderId: 1, leaderEpoch: 3}, {partitionIndex: 2, leaderId: 1, leaderEpoch: 3}]}]}}
    - {request: SyncGroup, version: 3, body: {groupId: g, generationId: 4, memberId: m-1, assignments: [{memberId: m-1, assignment: {message: ConsumerProtocolAssignment, version: 0, body: {assignedPartitions: [{topic: orders, partitions: [0]}]}}}]}, answer: {assignment: {message: ConsumerProtocolAssignment, version: 0, body: {assignedPartitions: [{topic: orders, partitions: [0]}]}}}}
    - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 4, memberId: m-1}, answer: {errorCode: 0}, pause: "3s"}
