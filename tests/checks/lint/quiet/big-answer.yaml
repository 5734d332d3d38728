# A client may take larger answers than the default allows: it goes on, so all is well.
options: {KP-FRAME-BIG-RSP.receive-max: 10000}
miss:
  clientId: billing
  steps:
    - request: Fetch
      version: 11
      body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, sessionEpoch: -1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}
      answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 1, records: [{baseOffset: 0, records: [{key: k, value: {text: "0123456789", times: 3000}}]}]}]}]}
    - {pause: 3s}
    - request: Fetch
      version: 11
      body: {replicaId: -1, maxWaitMs: 500, minBytes: 1, sessionEpoch: -1, topics: [{topic: orders, partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 1048576}]}]}
      answer: {responses: [{topic: orders, partitions: [{partitionIndex: 0, highWatermark: 1, records: {hex: ""}}]}]}
    - {pause: 3s}
    - {request: Metadata, version: 9, answer: {}}
