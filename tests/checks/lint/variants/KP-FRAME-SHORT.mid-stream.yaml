hit:
  clientId: "t1"
  connections:
    - handshake: false
      steps:
        - {bytes: {text: "tail of a frame"}}
        - {request: "Metadata", version: 12, body: {topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}}
        - {request: "Metadata", version: 12, body: {topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}}
        - {request: "Metadata", version: 12, body: {topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}}
        - {request: "Metadata", version: 12, body: {topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}}
        - {request: "Metadata", version: 12, body: {topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}}
        - {bytes: "00000000"}
also: [KP-RESPONSE-IMPOSSIBLE]
