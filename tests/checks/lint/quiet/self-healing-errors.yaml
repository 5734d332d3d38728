# Fetch sessions that the broker forgot, a member id that is to be taken, a rebalance: once each, they are normal steps.
miss:
  clientId: billing
  steps:
    - request: Fetch
      version: 11
      body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, sessionId: 17, sessionEpoch: 4, topics: []}
      answer: {errorCode: 70}
    - request: Fetch
      version: 11
      body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, sessionId: 18, sessionEpoch: 9, topics: []}
      answer: {errorCode: 71}
    - request: JoinGroup
      version: 5
      body: {groupId: billing, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 300000, protocolType: consumer, protocols: [{name: range, metadata: {message: ConsumerProtocolSubscription, version: 0, body: {topics: [orders]}}}]}
      answer: {errorCode: 79, memberId: m-1, generationId: -1}
    - request: JoinGroup
      version: 5
      body: {groupId: billing, sessionTimeoutMs: 60000, rebalanceTimeoutMs: 300000, memberId: m-1, protocolType: consumer, protocols: [{name: range, metadata: {message: ConsumerProtocolSubscription, version: 0, body: {topics: [orders]}}}]}
      answer: {generationId: 3, protocolName: range, leader: m-0, memberId: m-1}
    - request: SyncGroup
      version: 3
      body: {groupId: billing, generationId: 3, memberId: m-1}
      answer: {errorCode: 27}
