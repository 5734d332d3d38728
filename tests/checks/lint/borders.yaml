# Ordinary traffic of one client and one broker, to be cut anywhere.
miss:
  clientId: billing
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: demo, clientSoftwareVersion: '1'}, answer: {apiKeys: [{apiKey: 0, maxVersion: 13}, {apiKey: 1, minVersion: 4, maxVersion: 18}, {apiKey: 3, maxVersion: 13}, {apiKey: 18, maxVersion: 5}]}}
    - {request: Metadata, version: 9, body: {topics: null}, answer: {brokers: [{nodeId: 1, host: 10.0.0.9, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 0, replicaNodes: [1], isrNodes: [1]}]}]}}
    - request: Produce
      version: 8
      body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{producerId: 7, producerEpoch: 0, baseSequence: 0, records: [{key: k0, value: {text: "0123456789", times: 400}}]}]}]}]}
      answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 812}]}]}
    - request: Produce
      version: 8
      body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{producerId: 7, producerEpoch: 0, baseSequence: 1, records: [{key: k1, value: v1}]}]}]}]}
      answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 813}]}]}
    - request: Fetch
      version: 11
      body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, sessionId: 0, sessionEpoch: 0, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 812, partitionMaxBytes: 20000}]}]}
      answer: {sessionId: 99, responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 814, records: [{baseOffset: 812, producerId: 7, producerEpoch: 0, baseSequence: 0, records: [{key: k0, value: {text: "0123456789", times: 400}}]}, {baseOffset: 813, producerId: 7, producerEpoch: 0, baseSequence: 1, records: [{key: k1, value: v1}]}]}]}]}
    - request: Fetch
      version: 11
      took: 400ms
      body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, sessionId: 99, sessionEpoch: 1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 814, partitionMaxBytes: 20000}]}]}
      answer: {sessionId: 99, responses: []}
    - {request: Heartbeat, version: 3, body: {groupId: billing, generationId: 3, memberId: m-1}, answer: {}}
    - {request: OffsetCommit, version: 8, body: {groupId: billing, generationIdOrMemberEpoch: 3, memberId: m-1, topics: [{name: orders, partitions: [{partitionIndex: 0, committedOffset: 814}]}]}, answer: {topics: [{name: orders, partitions: [{partitionIndex: 0}]}]}}
