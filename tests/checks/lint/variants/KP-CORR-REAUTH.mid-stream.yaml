hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - handshake: false
      steps:
        - {request: "Metadata", version: 4, body: {}, answer: {}}
        - {request: "Metadata", version: 4, body: {}, answer: {}}
        - {request: "SaslHandshake", version: 1, body: {mechanism: "OAUTHBEARER"}, answer: {}}
        - {request: "SaslAuthenticate", version: 1, body: {}, answer: {sessionLifetimeMs: 60000}}
        - {request: "Metadata", version: 4, body: {}, answer: {}}
message: "10.0.0.1:50000 re-authenticates on an open connection."
count: 1
also: [KP-SASL-PLAINTEXT]
