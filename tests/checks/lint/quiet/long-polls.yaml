# A broker that waits for data, for the other members or for the leader isn't slow.
miss:
  clientId: billing
  steps:
    - request: Fetch
      version: 11
      body: {replicaId: -1, maxWaitMs: 20000, minBytes: 1, sessionEpoch: -1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 20000}]}]}
      took: 20s
      answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 5, records: {hex: ""}}]}]}
    - request: JoinGroup
      version: 5
      body: {groupId: billing, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 300000, memberId: m-1, protocolType: consumer, protocols: [{name: range, metadata: {message: ConsumerProtocolSubscription, version: 0, body: {topics: [orders]}}}]}
      took: 25s
      answer: {generationId: 3, protocolName: range, leader: m-0, memberId: m-1}
    - request: SyncGroup
      version: 3
      body: {groupId: billing, generationId: 3, memberId: m-1}
      took: 3s
      answer: {assignment: {message: ConsumerProtocolAssignment, version: 0, body: {assignedPartitions: [{topic: orders, partitions: [0]}]}}}
