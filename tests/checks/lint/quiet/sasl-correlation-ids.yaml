# Java clients count SASL requests in a range of their own, and authenticate again in mid-connection (KIP-368).
# SCRAM, so that no credentials are in clear.
miss:
  clientId: billing
  steps:
    - {request: SaslHandshake, version: 1, correlationId: 2147483641, body: {mechanism: SCRAM-SHA-256}, answer: {mechanisms: [SCRAM-SHA-256]}}
    - {request: SaslAuthenticate, version: 1, correlationId: 2147483642, body: {authBytes: {text: 'n,,n=alice,r=abcdef'}}, answer: {authBytes: {text: 'r=abcdef123,s=c2FsdA==,i=4096'}}}
    - {request: SaslAuthenticate, version: 1, correlationId: 2147483643, body: {authBytes: {text: 'c=biws,r=abcdef123,p=cHJvb2Y='}}, answer: {authBytes: {text: 'v=c2lnbmF0dXJl'}, sessionLifetimeMs: 60000}}
    - {request: Metadata, version: 9, correlationId: 3, answer: {}}
    - {request: SaslHandshake, version: 1, correlationId: 2147483644, body: {mechanism: SCRAM-SHA-256}, answer: {mechanisms: [SCRAM-SHA-256]}}
    - {request: SaslAuthenticate, version: 1, correlationId: 2147483645, body: {authBytes: {text: 'n,,n=alice,r=ghijkl'}}, answer: {authBytes: {text: 'r=ghijkl123,s=c2FsdA==,i=4096'}}}
    - {request: SaslAuthenticate, version: 1, correlationId: 2147483646, body: {authBytes: {text: 'c=biws,r=ghijkl123,p=cHJvb2Y='}}, answer: {authBytes: {text: 'v=c2lnbmF0dXJl'}, sessionLifetimeMs: 60000}}
    - {request: Metadata, version: 9, correlationId: 2, answer: {}}
