miss:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - handshake: false
      steps:
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v100"}], producerId: 7, producerEpoch: 0, baseSequence: 100}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0, baseOffset: 100}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v101"}], producerId: 7, producerEpoch: 0, baseSequence: 101}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0, baseOffset: 101}]}]}}
    - begin: "1s"
      steps:
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v102"}], producerId: 7, producerEpoch: 0, baseSequence: 102}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0, baseOffset: 102}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v103"}], producerId: 7, producerEpoch: 0, baseSequence: 103}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0, baseOffset: 103}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v104"}], producerId: 7, producerEpoch: 0, baseSequence: 104}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0, baseOffset: 104}]}]}}
