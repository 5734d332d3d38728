# After SaslHandshake v1, the token belongs in SaslAuthenticate.
hit:
  closedBy: server
  steps:
    - {request: SaslHandshake, version: 1, body: {mechanism: PLAIN}, answer: {mechanisms: [PLAIN]}}
    - {token: "\0alice\0secret"}
also: [KP-SASL-PLAINTEXT]
message: "10.0.0.1:50000 (\"craft\") sends a bare SASL PLAIN token after SaslHandshake v1, which requires SaslAuthenticate requests."
