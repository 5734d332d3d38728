# Some Kafka-compatible servers accept any value.
hit:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 4, memberId: m-1}, answer: {errorCode: 0}}
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: app, clientSoftwareVersion: "1.0+build"}, answer: {errorCode: 42}}
miss:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 4, memberId: m-1}, answer: {errorCode: 0}}
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: "Web Console", clientSoftwareVersion: "1.0"}, answer: {errorCode: 0}}
message: "10.0.0.1:50000 (\"t1\") sends clientSoftwareVersion \"1.0+build\", which the broker rejects with INVALID_REQUEST (42)."
