miss:
  clientId: "t1"
  lose: [10]
  connections:
    - closedBy: "server"
      steps:
        - {request: "Metadata", version: 12, body: {topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}}
        - {request: "Produce", version: 9, body: {acks: 0, timeoutMs: 30000, topicData: [{name: "o", partitionData: [{records: [{baseOffset: 0, timestamp: 1767225600000, records: [{value: {text: "ab", times: 3000}}]}]}]}]}}
        - {request: "Metadata", version: 12, body: {topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}}
options: {"KP-FRAME-BIG-REQ.socket-request-max": 5000}
also: [KP-RESPONSE-IMPOSSIBLE]
