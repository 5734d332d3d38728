# Clients don't know offsets and epochs: a produced batch has base offset 0 and leader epoch -1, some write 0.
miss:
  clientId: billing
  steps:
    - request: Produce
      version: 8
      body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{baseOffset: 0, partitionLeaderEpoch: -1, records: [{key: k0, value: v0}]}]}]}]}
      answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 812}]}]}
    - request: Produce
      version: 8
      body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{baseOffset: 0, partitionLeaderEpoch: 0, records: [{key: k0, value: v0}]}]}]}]}
      answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 813}]}]}
