# What comes in place of an answer isn't Kafka: said once, though the connection is closed too.
hit:
  server: 10.0.0.2:9092
  clientId: t1
  closedBy: server
  client: 10.0.0.1:50000
  steps:
    - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}}
    - {bytes: 2b4f4b20726561647920746f20676f2061686561642c20706c6561736520676f206f6e0d0a2b4f4b20726561647920746f20676f2061686561642c20706c6561736520676f206f6e0d0a2b4f4b20726561647920746f20676f2061686561642c20706c6561736520676f206f6e0d0a, from: server}
also: [KP-FRAME-DESYNC]
count: 1
