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
message: "The SASL SCRAM-SHA-512 token of alice from 10.0.0.1:50000 (\"craft\") to 10.0.0.9:9092 got no reply: the connection was reset from the server's address."
