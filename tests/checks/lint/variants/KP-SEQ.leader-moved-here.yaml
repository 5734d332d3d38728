miss:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: "InitProducerId", version: 4, body: {}, answer: {producerId: 7, producerEpoch: 0}}
        - {request: "Produce", version: 9, at: "300s", body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v500"}], producerId: 7, producerEpoch: 0, baseSequence: 500}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0}]}]}}
