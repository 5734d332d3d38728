# A connection older than the capture authenticates again. In the miss, the client closes.
hit:
  close: reset
  closedBy: server
  handshake: false
  steps:
    - {request: Metadata, version: 4, answer: {}}
    - {request: SaslHandshake, version: 1, body: {mechanism: SCRAM-SHA-512}, answer: {mechanisms: [SCRAM-SHA-512]}}
    - {request: SaslAuthenticate, version: 1, body: {authBytes: {text: "n,,n=alice,r=abcdefgh"}}}
miss:
  handshake: false
  steps:
    - {request: Metadata, version: 4, answer: {}}
    - {request: SaslHandshake, version: 1, body: {mechanism: SCRAM-SHA-512}, answer: {mechanisms: [SCRAM-SHA-512]}}
    - {request: SaslAuthenticate, version: 1, body: {authBytes: {text: "n,,n=alice,r=abcdefgh"}}}
message: "10.0.0.9:9092 reset the connection without replying to the SASL SCRAM-SHA-512 token of alice, as when a login fails."
