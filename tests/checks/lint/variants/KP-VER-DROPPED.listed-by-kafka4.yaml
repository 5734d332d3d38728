# Kafka 4 lists Produce v0 to v2 without supporting them (KAFKA-18659). Redpanda, whose Fetch also begins at v4,
# supports them.
hit:
  closedBy: server
  steps:
    - {request: ApiVersions, version: 0, answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 12}, {apiKey: 1, minVersion: 4, maxVersion: 17}, {apiKey: 3, minVersion: 0, maxVersion: 13}]}}
    - {request: Produce, version: 2, body: {acks: 1, timeoutMs: 1000}}
miss:
  closedBy: server
  steps:
    - {request: ApiVersions, version: 0, answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 7}, {apiKey: 1, minVersion: 4, maxVersion: 11}, {apiKey: 3, minVersion: 0, maxVersion: 8}]}}
    - {request: Produce, version: 2, body: {acks: 1, timeoutMs: 1000}}
message: >-
  Produce v2 from 10.0.0.1:50000 ("craft") to 10.0.0.9:9092 got no response: the connection was closed from the server's
  address. Kafka 4 lists this version, but does not support it. Update the client, or raise its protocol version setting.
also: [KP-OLDVER, KP-NO-RESPONSE]
