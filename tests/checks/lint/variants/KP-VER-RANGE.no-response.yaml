# SPDX-License-Identifier: MIT
# Without a response, nothing is said of one.
hit:
  steps:
    - {request: ApiVersions, version: 0, answer: {apiKeys: [{apiKey: 3, minVersion: 0, maxVersion: 4}]}}
    - {request: Metadata, version: 5}
message: "Metadata v5 was sent to 10.0.0.9:9092, which advertised only v0 to v4. Use a lower version, or upgrade the broker."
