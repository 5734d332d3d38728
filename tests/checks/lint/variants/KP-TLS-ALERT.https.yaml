# Port 443 is checked only if the capture has no Kafka traffic elsewhere.
hit:
  server: 10.0.0.8:443
  closedBy: server
  steps:
    - {bytes: "16030300430100003f03035a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a0000041301c02f010000120000000e000c000009612e6578616d706c65"}
    - {bytes: "15030300020228", from: server}
miss:
  connections:
    - steps:
        - {request: Metadata, version: 4, answer: {}}
    - server: 10.0.0.8:443
      closedBy: server
      steps:
        - {bytes: "16030300430100003f03035a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a0000041301c02f010000120000000e000c000009612e6578616d706c65"}
        - {bytes: "15030300020228", from: server}
