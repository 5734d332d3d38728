miss:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: Produce, version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: {text: x, times: 100}}, {value: {text: x, times: 100}}, {value: {text: x, times: 100}}, {value: {text: x, times: 100}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 10}]}]}}
    - begin: "1s"
      steps:
        - {request: Produce, version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: {text: x, times: 100}}, {value: {text: x, times: 100}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
        - {request: Produce, version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: {text: x, times: 100}}, {value: {text: x, times: 100}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
