miss:
  clientId: "t1"
  connections:
    - server: "10.0.0.9:80"
      steps:
        - {request: "Metadata", version: 12, body: {topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}}
    - server: "10.0.0.7:80"
      steps:
        - {bytes: {text: "GET /metrics HTTP/1.1\r\n\r\n"}}
        - {bytes: {text: "HTTP/1.1 200 OK\r\n\r\n"}, from: "server"}
also: [KP-RESPONSE-IMPOSSIBLE]
