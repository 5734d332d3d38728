# The capture has only the server's packets.
hit:
  lose: [1, 3, 4, 6, 8]
  close: open
  acks: false
  steps:
    - {request: Metadata, version: 4, answer: {}}
    - {request: Metadata, version: 4, answer: {}}
    - {request: Metadata, version: 4, answer: {}}
message: "The capture has only one direction of the connection: no packet from client 10.0.0.1:50000 to 10.0.0.9:9092, so its requests are not shown."
