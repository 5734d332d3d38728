hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v0"}], producerId: 7, producerEpoch: 0, baseSequence: 0}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0}]}]}}
        - {request: "Produce", version: 9, at: "600s", body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v50"}], producerId: 7, producerEpoch: 0, baseSequence: 50}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 45}]}]}}
miss:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v0"}], producerId: 7, producerEpoch: 0, baseSequence: 0}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0}]}]}}
        - {request: "Produce", version: 9, at: "600s", body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v50"}], producerId: 7, producerEpoch: 0, baseSequence: 50}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0}]}]}}
message: "Producer 7 epoch 0 on orders-0: sequence 50, expected 1."
