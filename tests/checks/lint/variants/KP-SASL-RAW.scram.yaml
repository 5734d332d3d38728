# On a port that is not a usual one for Kafka.
hit:
  server: 10.0.0.9:21007
  close: reset
  closedBy: server
  steps:
    - {token: "n,,n=alice,r=abcdefgh"}
message: "10.0.0.1:50000 sends a bare SASL SCRAM token without SaslHandshake, and no reply was captured."
