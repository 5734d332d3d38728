hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - close: "reset"
      closedBy: "server"
      steps:
        - {request: "Metadata", version: 4, body: {}, answer: {}}
        - {request: "Metadata", version: 4, body: {}, pause: "400s"}
        - {window: 60000, from: server}
message: "After 400 s idle, the next request from 10.0.0.1:50000 to 10.0.0.2:9092 got a reset."
count: 1
