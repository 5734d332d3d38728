# The address speaks TLS to another client.
miss:
  server: 10.0.0.9:9093
  connections:
    - steps:
        - {bytes: "16030300430100003f03035a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a0000041301c02f010000120000000e000c000009612e6578616d706c65"}
        - {bytes: "160303002a020000260303a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a500c02f00", from: server}
    - begin: 1s
      close: reset
      closedBy: server
      steps:
        - {bytes: "160303002f0100002b03035a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a0000041301c02f0100"}
also: [KP-TLS-NO-SNI]
