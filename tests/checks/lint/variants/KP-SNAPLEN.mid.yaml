hit:
  clientId: "t1"
  snaplen: 96
  connections:
    - handshake: false
      steps:
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "o", partitionData: [{records: [{baseOffset: 0, timestamp: 1767225600000, records: [{value: {text: "ab", times: 3000}}]}]}]}]}, answer: {responses: [{name: "o", partitionResponses: [{errorCode: 0}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "o", partitionData: [{records: [{baseOffset: 0, timestamp: 1767225600000, records: [{value: {text: "ab", times: 3000}}]}]}]}]}, answer: {responses: [{name: "o", partitionResponses: [{errorCode: 0}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "o", partitionData: [{records: [{baseOffset: 0, timestamp: 1767225600000, records: [{value: {text: "ab", times: 3000}}]}]}]}]}, answer: {responses: [{name: "o", partitionResponses: [{errorCode: 0}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "o", partitionData: [{records: [{baseOffset: 0, timestamp: 1767225600000, records: [{value: {text: "ab", times: 3000}}]}]}]}]}, answer: {responses: [{name: "o", partitionResponses: [{errorCode: 0}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "o", partitionData: [{records: [{baseOffset: 0, timestamp: 1767225600000, records: [{value: {text: "ab", times: 3000}}]}]}]}]}, answer: {responses: [{name: "o", partitionResponses: [{errorCode: 0}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "o", partitionData: [{records: [{baseOffset: 0, timestamp: 1767225600000, records: [{value: {text: "ab", times: 3000}}]}]}]}]}, answer: {responses: [{name: "o", partitionResponses: [{errorCode: 0}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "o", partitionData: [{records: [{baseOffset: 0, timestamp: 1767225600000, records: [{value: {text: "ab", times: 3000}}]}]}]}]}, answer: {responses: [{name: "o", partitionResponses: [{errorCode: 0}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "o", partitionData: [{records: [{baseOffset: 0, timestamp: 1767225600000, records: [{value: {text: "ab", times: 3000}}]}]}]}]}, answer: {responses: [{name: "o", partitionResponses: [{errorCode: 0}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "o", partitionData: [{records: [{baseOffset: 0, timestamp: 1767225600000, records: [{value: {text: "ab", times: 3000}}]}]}]}]}, answer: {responses: [{name: "o", partitionResponses: [{errorCode: 0}]}]}}
