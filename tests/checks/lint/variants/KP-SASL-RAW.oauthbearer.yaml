# A token with an authorization id, in two segments.
hit:
  mss: 30
  closedBy: server
  steps:
    - {token: "n,a=alice,\x01auth=Bearer abc.def.ghi\x01\x01"}
also: [KP-SASL-PLAINTEXT]
message: "10.0.0.1:50000 sends a bare SASL OAUTHBEARER token without SaslHandshake, and no reply was captured."
