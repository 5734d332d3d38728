miss:
  clientId: "t1"
  connections:
    - close: "open"
      steps:
        - {request: "Metadata", version: 12, body: {topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}}
        - {request: "JoinGroup", version: 5, body: {groupId: "g", sessionTimeoutMs: 10000, rebalanceTimeoutMs: 300000, memberId: "m", protocolType: "consumer"}, answer: {generationId: 1, protocolName: "range", memberId: "m"}, took: "40s", pipelined: true}
        - {request: "Metadata", version: 4, body: {}, pipelined: true}
        - {window: 60000, at: "40.1s"}
also: [KP-RESPONSE-IMPOSSIBLE]
