# Nobody answers a Produce with acks 0, and what comes next is answered.
miss:
  clientId: billing
  steps:
    - request: Produce
      version: 8
      body: {acks: 0, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{key: k0, value: v0}]}]}]}]}
    - {request: Metadata, version: 9, answer: {}}
    - {pause: 60s}
    - {request: Metadata, version: 9, answer: {}}
