hit:
  clientId: app
  connections:
    - steps:
        - {request: SaslAuthenticate, version: 1, body: {authBytes: {hex: 00616c696365007077}}, answer: {}}
        - {request: Metadata, version: 9, body: {}, answer: {}}
        - {request: Metadata, version: 9, body: {}, answer: {}}
      handshake: false
      begin: 0s
message: 'alice authenticates with PLAIN without TLS: anyone on the network path can read the secret.'
count: 1
