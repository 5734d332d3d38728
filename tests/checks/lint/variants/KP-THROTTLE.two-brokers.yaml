hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: "Metadata", version: 4, body: {}, answer: {throttleTimeMs: 1}}
    - server: "10.0.0.3:9092"
      begin: "1s"
      steps:
        - {request: "Metadata", version: 4, body: {}, answer: {throttleTimeMs: 5000}}
        - {request: "Metadata", version: 4, body: {}, answer: {throttleTimeMs: 5000}}
        - {request: "Metadata", version: 4, body: {}, answer: {throttleTimeMs: 5000}}
message: "10.0.0.1:50000 (\"t1\") is throttled by 10.0.0.2:9092 and other brokers: 15001 ms in 4 responses (Metadata)."
count: 4
