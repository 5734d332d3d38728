# The refusal is an alert. In the miss, the alert has another meaning.
hit:
  server: 10.0.0.9:9093
  connections:
    - closedBy: server
      steps:
        - {bytes: "160303002f0100002b03035a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a0000041301c02f0100"}
        - {bytes: "15030300020228", from: server}
    - begin: 1s
      steps:
        - {bytes: "16030300430100003f03035a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a0000041301c02f010000120000000e000c000009612e6578616d706c65"}
        - {bytes: "160303002a020000260303a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a500c02f00", from: server}
miss:
  server: 10.0.0.9:9093
  connections:
    - closedBy: server
      steps:
        - {bytes: "160303002f0100002b03035a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a0000041301c02f0100"}
        - {bytes: "15030300020246", from: server}
    - begin: 1s
      steps:
        - {bytes: "16030300430100003f03035a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a0000041301c02f010000120000000e000c000009612e6578616d706c65"}
        - {bytes: "160303002a020000260303a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a500c02f00", from: server}
also: [KP-TLS-ALERT]
message: "The TLS ClientHello from 10.0.0.1:50000 to 10.0.0.9:9093 has no server name (SNI), and it got the alert handshake_failure."
