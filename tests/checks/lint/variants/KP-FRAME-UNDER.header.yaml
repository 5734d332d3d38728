hit:
  clientId: "t1"
  connections:
    - closedBy: "server"
      steps:
        - {request: "Metadata", version: 12, body: {topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}}
        - {frame: "000c 0000 00000001 0020 7431"}
also: [KP-RESPONSE-IMPOSSIBLE]
