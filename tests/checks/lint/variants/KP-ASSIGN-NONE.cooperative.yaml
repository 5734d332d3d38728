# A partition that changes owner has none for one generation (KIP-429).
miss:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  steps:
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: "10.0.0.2", port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}, {partitionIndex: 1, leaderId: 1, leaderEpoch: 3}, {partitionIndex: 2, leaderId: 1, leaderEpoch: 3}]}]}}
    - {request: JoinGroup, version: 5, body: {groupId: g, sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: m-1, protocolType: consumer, protocols: [{name: cooperative-sticky, metadata: {message: ConsumerProtocolSubscription, version: 1, body: {topics: [orders], ownedPartitions: [{topic: orders, partitions: [0, 1, 2]}]}}}]}, answer: {generationId: 4, protocolName: cooperative-sticky, leader: m-1, memberId: m-1, members: [{memberId: m-1, metadata: {message: ConsumerProtocolSubscription, version: 1, body: {topics: [orders], ownedPartitions: [{topic: orders, partitions: [0, 1, 2]}]}}}, {memberId: m-2, metadata: {message: ConsumerProtocolSubscription, version: 1, body: {topics: [orders], ownedPartitions: [{topic: orders, partitions: [0, 1, 2]}]}}}]}}
    - {request: SyncGroup, version: 3, body: {groupId: g, generationId: 4, memberId: m-1, assignments: [{memberId: m-1, assignment: {message: ConsumerProtocolAssignment, version: 0, body: {assignedPartitions: [{topic: orders, partitions: [0, 1]}]}}}, {memberId: m-2, assignment: {message: ConsumerProtocolAssignment, version: 0, body: {assignedPartitions: [{topic: orders, partitions: []}]}}}]}, answer: {assignment: {message: ConsumerProtocolAssignment, version: 0, body: {assignedPartitions: [{topic: orders, partitions: [0, 1]}]}}}}
    - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 4, memberId: m-1}, answer: {errorCode: 0}, pause: "3s"}
