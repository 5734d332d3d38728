hit:
  clientId: app
  connections:
    - steps:
        - {request: Produce, version: 2, body: {acks: 1}, answer: {}, clientId: old}
        - {request: Produce, version: 9, body: {acks: 1}, answer: {}, clientId: new}
      client: '10.0.0.1:50000'
      begin: 0s
message: '10.0.0.1:50000 ("old") sends Produce v2 (1 time): Kafka 4 supports only v3 and later, and this version cannot carry record headers.'
count: 1
