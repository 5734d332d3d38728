# The version is newer than the server offers, so updating the client would not help.
hit:
  closedBy: server
  steps:
    - {request: ApiVersions, version: 0, answer: {apiKeys: [{apiKey: 3, minVersion: 0, maxVersion: 7}]}}
    - {request: Metadata, version: 10}
message: >-
  Metadata v10 from 10.0.0.1:50000 ("craft") to 10.0.0.9:9092 got no response: the connection was closed from the
  server's address. The server offers only v0 to v7. Use a lower version, or upgrade the broker.
also: [KP-VER-RANGE]
