# The handshake may be older than the capture.
miss:
  handshake: false
  steps:
    - {token: "admin\0alice\0secret"}
    - {token: '', from: server}
    - {request: Metadata, version: 4, answer: {}}
    - {request: Metadata, version: 4, answer: {}}
also: [KP-SASL-PLAINTEXT]
