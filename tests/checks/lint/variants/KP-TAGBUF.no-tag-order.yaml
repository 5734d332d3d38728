hit:
  clientId: "t1"
  connections:
    - steps:
        - {request: "Metadata", version: 12, body: {topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}}
        - {frame: "000c 0004 00000001 0002 7431 0267 00000001 026d 00 00"}
also: [KP-RESPONSE-IMPOSSIBLE]
