# The cluster id outweighs ranges that are those of Kafka 3.9.
hit:
  steps:
    - {request: ApiVersions, version: 0, answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 11}, {apiKey: 1, minVersion: 0, maxVersion: 17}, {apiKey: 3, minVersion: 0, maxVersion: 12}]}}
    - {request: Metadata, version: 4, answer: {clusterId: redpanda.5c1f0a, brokers: [{nodeId: 1, host: 10.0.0.9, port: 9092}]}}
    - {request: ApiVersions, version: 0, answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 11}, {apiKey: 1, minVersion: 0, maxVersion: 17}, {apiKey: 3, minVersion: 0, maxVersion: 12}]}}
message: 10.0.0.9:9092 looks like Redpanda.
