hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - close: "open"
      steps:
        - {request: "Metadata", version: 4, body: {}, answer: {}}
        - {request: "Metadata", version: 4, body: {}}
        - {bytes: 00000016 00000001 00000000, from: server}
        - {window: 0}
        - {window: 0, pause: 5s}
        - {window: 0, pause: 5s}
        - {window: 0, pause: 5s}
        - {window: 0, pause: 5s}
message: "client 10.0.0.1:50000 advertised a zero receive window once (20000 ms in total) to 10.0.0.2:9092."
count: 1
