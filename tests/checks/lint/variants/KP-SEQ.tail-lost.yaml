miss:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - close: "reset"
      steps:
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v0"}], producerId: 7, producerEpoch: 0, baseSequence: 0}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0, baseOffset: 0}]}]}}
        - {gap: 120}
    - begin: "1s"
      steps:
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v2"}], producerId: 7, producerEpoch: 0, baseSequence: 2}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0, baseOffset: 2}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v3"}], producerId: 7, producerEpoch: 0, baseSequence: 3}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0, baseOffset: 3}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v4"}], producerId: 7, producerEpoch: 0, baseSequence: 4}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0, baseOffset: 4}]}]}}
