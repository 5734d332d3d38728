# The version is older than the server offers.
hit:
  steps:
    - {request: ApiVersions, version: 0, answer: {apiKeys: [{apiKey: 3, minVersion: 4, maxVersion: 12}]}}
    - {request: Metadata, version: 1, answer: {}}
message: >-
  Metadata v1 was sent to 10.0.0.9:9092, which advertised only v4 to v12. Use a higher version: update the client, or
  raise its protocol version setting. The broker responded without an error.
