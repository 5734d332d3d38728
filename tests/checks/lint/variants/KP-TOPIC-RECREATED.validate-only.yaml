miss:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: "CreateTopics", version: 7, body: {validateOnly: true, topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "BBBBBBBBBBBBBBBBBBBBBA"}]}}
        - {request: "CreateTopics", version: 7, body: {validateOnly: false, topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "CCCCCCCCCCCCCCCCCCCCCA"}]}}
