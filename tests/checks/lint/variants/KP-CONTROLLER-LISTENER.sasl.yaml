hit:
  clientId: app
  connections:
    - steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: apache-kafka-java, clientSoftwareVersion: 3.9.1}, answer: {apiKeys: [{apiKey: 1, minVersion: 4, maxVersion: 17}, {apiKey: 17, minVersion: 0, maxVersion: 1}, {apiKey: 18, minVersion: 0, maxVersion: 4}, {apiKey: 36, minVersion: 0, maxVersion: 2}, {apiKey: 52, minVersion: 0, maxVersion: 2}, {apiKey: 62, minVersion: 0, maxVersion: 4}]}}
        - {request: SaslHandshake, version: 1, body: {mechanism: PLAIN}, answer: {mechanisms: [PLAIN]}}
        - {request: SaslAuthenticate, version: 1, body: {authBytes: {hex: 00616c696365007077}}, answer: {}}
      begin: 0s
also: [KP-SASL-PLAINTEXT]
count: 1
