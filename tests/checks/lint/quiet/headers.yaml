# Header names may repeat and values may be null or empty.
miss:
  clientId: billing
  steps:
    - request: Produce
      version: 8
      body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{key: k0, value: v0, headers: [[tag, a], [tag, b], [tag, null], [empty, ""]]}]}]}]}]}
      answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 812}]}]}
