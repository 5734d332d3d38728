# The response header differs too.
hit:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  steps:
    - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: a}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 7}]}]}, answerVersion: 8}
message: "Produce v9 response: the body has the layout of v8, with classic lengths and no tag buffers (it also differs in 8 later places)."
