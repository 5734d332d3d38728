clientId: app
connections:
  - steps:
      - {request: Produce, version: 11, body: {acks: 1}, answer: {}}
      - {request: Produce, version: 11, body: {acks: 1}, answer: {}}
    handshake: false
    begin: 0s
  - steps:
      - {request: ApiVersions, version: 3, body: {clientSoftwareName: apache-kafka-java, clientSoftwareVersion: 3.9.1}, answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 11}, {apiKey: 1, minVersion: 0, maxVersion: 17}, {apiKey: 2, minVersion: 0, maxVersion: 9}, {apiKey: 3, minVersion: 0, maxVersion: 12}, {apiKey: 18, minVersion: 0, maxVersion: 4}]}}
      - {request: SaslHandshake, version: 1, body: {mechanism: PLAIN}, answer: {mechanisms: [PLAIN]}}
      - {request: SaslAuthenticate, version: 1, body: {authBytes: {hex: 00616c696365007077}}, answer: {}}
      - {request: Produce, version: 11, body: {acks: 1}, answer: {}}
    begin: 1s
