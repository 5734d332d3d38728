# An HTTP server gets a TLS hello.
hit:
  server: 10.0.0.2:9092
  clientId: t1
  closedBy: server
  client: 10.0.0.1:50000
  steps:
    - {bytes: "160301002d0100002903035a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a000002c02f0100"}
    - {bytes: "485454502f312e31203430302042616420526571756573740d0a0d0a", from: server}
miss:
  server: 10.0.0.2:9092
  clientId: t1
  client: 10.0.0.1:50000
  steps:
    - {bytes: "160301002d0100002903035a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a000002c02f0100"}
    - {bytes: "160303002a020000260303a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a500c02f00", from: server}
also: [KP-FRAME-TLS]
message: "server 10.0.0.2:9092 sends HTTP on a Kafka port: the first bytes are \"HTTP/1.1 400 Bad Request\" (read as a message size: 1213486160)."
count: 1
