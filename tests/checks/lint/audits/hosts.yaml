clientId: app
connections:
  - steps:
      - {request: Produce, version: 7, body: {acks: 1}, answer: {}}
    client: '10.0.0.1:5000'
    clientId: sarama
    begin: 0s
  - steps:
      - {request: Produce, version: 7, body: {acks: 1}, answer: {}}
    client: '10.0.0.2:5000'
    clientId: sarama
    begin: 1s
  - steps:
      - {request: Produce, version: 2, body: {acks: 1}, answer: {}}
    client: '10.0.0.3:5000'
    clientId: sarama
    begin: 2s
