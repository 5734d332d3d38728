# Redpanda's ranges of December 2024. Kafka's lowest Fetch version is 4 only since 4.0, which offers up to v17.
hit:
  steps:
    - {request: ApiVersions, version: 0, answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 7}, {apiKey: 1, minVersion: 4, maxVersion: 11}, {apiKey: 3, minVersion: 0, maxVersion: 8}]}}
message: 10.0.0.9:9092 looks like no release of Apache Kafka up to 4.4.
