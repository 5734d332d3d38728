miss:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v0"}], producerId: 7, producerEpoch: 0, baseSequence: 0}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0, baseOffset: 0}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v1"}], producerId: 7, producerEpoch: 0, baseSequence: 1}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0, baseOffset: 1}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v2"}], producerId: 7, producerEpoch: 0, baseSequence: 2}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0, baseOffset: 2}]}]}}
        - {gap: 111}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v4"}], producerId: 7, producerEpoch: 0, baseSequence: 4}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0, baseOffset: 4}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v5"}], producerId: 7, producerEpoch: 0, baseSequence: 5}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0, baseOffset: 5}]}]}}
    - begin: "1s"
      steps:
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v6"}], producerId: 7, producerEpoch: 0, baseSequence: 6}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0, baseOffset: 6}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v7"}], producerId: 7, producerEpoch: 0, baseSequence: 7}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0, baseOffset: 7}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v8"}], producerId: 7, producerEpoch: 0, baseSequence: 8}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0, baseOffset: 8}]}]}}
