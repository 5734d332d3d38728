miss:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - mss: 30000
      steps:
        - {request: Produce, version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: {text: x, times: 300000}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
        - {request: Produce, version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 1, records: [{records: [{value: {text: x, times: 300000}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 1, errorCode: 0}]}]}}
        - {request: Produce, version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 2, records: [{records: [{value: {text: x, times: 1100000}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 2, errorCode: 0}]}]}}
        - {request: Produce, version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 3, records: [{records: [{value: {text: x, times: 1100000}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 3, errorCode: 0}]}]}}
