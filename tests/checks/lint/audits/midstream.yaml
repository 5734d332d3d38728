clientId: app
connections:
  - steps:
      - {request: Produce, version: 11, body: {acks: 1}, answer: {}}
      - {request: Produce, version: 11, body: {acks: 1}, answer: {}}
      - {request: Produce, version: 11, body: {acks: 1}, answer: {}}
    handshake: false
    close: open
    begin: 0s
