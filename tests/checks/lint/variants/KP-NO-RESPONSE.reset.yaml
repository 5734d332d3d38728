# Any host on the path can send a reset, so only its source address is known.
hit:
  close: reset
  closedBy: server
  steps:
    - {request: Metadata, version: 4, answer: {}}
    - {request: Metadata, version: 4}
message: >-
  Metadata v4 (correlation id 1) from 10.0.0.1:50000 to 10.0.0.9:9092 got no response: the connection was reset from the
  server's address.
