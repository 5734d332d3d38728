# An alert of the client does not show that the server speaks TLS.
hit:
  closedBy: server
  steps:
    - {bytes: "160303002f0100002b03035a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a0000041301c02f0100"}
    - {bytes: "15030300020232"}
