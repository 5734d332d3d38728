# No more than the two hellos, and a hello without an answer.
hit:
  server: 10.0.0.2:9092
  clientId: t1
  client: 10.0.0.1:50000
  steps:
    - {bytes: "160301002d0100002903035a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a000002c02f0100"}
    - {bytes: "160303002a020000260303a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a500c02f00", from: server}
miss:
  server: 10.0.0.2:9092
  clientId: t1
  client: 10.0.0.1:50000
  steps:
    - {bytes: "160301002d0100002903035a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a000002c02f0100"}
also: [KP-FRAME-TLS]
message: "Connection from 10.0.0.1:50000 to 10.0.0.2:9092 uses TLS 1.2; the capture has only its handshake."
count: 1
