connections:
  - steps:
      - {request: ApiVersions, version: 3, body: {clientSoftwareName: librdkafka, clientSoftwareVersion: 1.3.0}, answer: {errorCode: 35}, answerVersion: 0}
  - steps:
      - {request: ApiVersions, version: 0, body: {}, answer: {}}
      - {request: Produce, version: 2, body: {acks: 1}, answer: {}}
    begin: 1s
