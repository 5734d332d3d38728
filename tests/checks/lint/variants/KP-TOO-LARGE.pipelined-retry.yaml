hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: Produce, version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: {text: x, times: 100}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 10}]}]}}
        - {request: Produce, version: 9, pipelined: true, took: 10ms, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: {text: x, times: 100}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 10}]}]}}
        - {request: Produce, version: 9, pipelined: true, took: 10ms, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: {text: x, times: 100}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 10}]}]}}
        - {request: Produce, version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: {text: x, times: 100}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 10}]}]}}
message: "10.0.0.1:50000 (\"t1\"): batch of 170 bytes (1 record, the largest 100 bytes) for orders is too large: MESSAGE_TOO_LARGE (10), and a single record cannot be split."
count: 4
