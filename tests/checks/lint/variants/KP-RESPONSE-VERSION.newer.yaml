hit:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  steps:
    - {request: Produce, version: 3, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: a}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 7}]}]}, answerVersion: 5}
message: "Produce v3 response: the body has the layout of v5 to v7, with responses[0].partitionResponses[0].logStartOffset, or responses[0].partitionResponses[0].currentLeader does not belong there in v3."
