# The capture lacks the reply.
miss:
  closedBy: server
  steps:
    - {request: SaslHandshake, version: 0, body: {mechanism: SCRAM-SHA-256}, answer: {mechanisms: [SCRAM-SHA-256]}}
    - {token: "n,,n=alice,r=abcdefgh"}
    - {gap: 40, from: server}
