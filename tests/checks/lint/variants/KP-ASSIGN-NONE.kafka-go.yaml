# The subscription has version 1 but no ownedPartitions.
hit:
  steps:
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: 10.0.0.2, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}, {partitionIndex: 1, leaderId: 1, leaderEpoch: 3}, {partitionIndex: 2, leaderId: 1, leaderEpoch: 3}]}]}}
    - {request: JoinGroup, version: 5, body: {groupId: g, sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: m-1, protocolType: consumer, protocols: [{name: range, metadata: {hex: 00010000000100066f7264657273ffffffff}}]}, answer: {generationId: 4, protocolName: range, leader: m-1, memberId: m-1, members: [{memberId: m-1, metadata: {hex: 00010000000100066f7264657273ffffffff}}]}}
    - {request: SyncGroup, version: 3, body: {groupId: g, generationId: 4, memberId: m-1, assignments: [{memberId: m-1, assignment: {message: ConsumerProtocolAssignment, version: 1, body: {assignedPartitions: [{topic: orders, partitions: [0, 1]}]}}}]}, answer: {assignment: {message: ConsumerProtocolAssignment, version: 1, body: {assignedPartitions: [{topic: orders, partitions: [0, 1]}]}}}}
    - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 4, memberId: m-1}, pause: 3s, answer: {}}
  server: "10.0.0.2:9092"
