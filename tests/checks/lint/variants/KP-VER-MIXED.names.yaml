hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: "ApiVersions", version: 3, body: {clientSoftwareName: "t", clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, minVersion: 0, maxVersion: 12}, {apiKey: 3, minVersion: 0, maxVersion: 12}, {apiKey: 10, minVersion: 0, maxVersion: 12}, {apiKey: 11, minVersion: 0, maxVersion: 12}, {apiKey: 12, minVersion: 0, maxVersion: 12}, {apiKey: 14, minVersion: 0, maxVersion: 12}, {apiKey: 17, minVersion: 0, maxVersion: 12}, {apiKey: 18, minVersion: 0, maxVersion: 12}, {apiKey: 19, minVersion: 0, maxVersion: 12}, {apiKey: 36, minVersion: 0, maxVersion: 12}]}}
        - {request: "Metadata", version: 9, body: {topics: [{name: "o"}]}, answer: {brokers: [{nodeId: 2, host: "b2", port: 9092}, {nodeId: 3, host: "b3", port: 9092}, {nodeId: 4, host: "b4", port: 9092}], topics: [{name: "o", partitions: [{leaderId: 2, leaderEpoch: 1}]}]}}
    - server: "10.0.0.3:9092"
      steps:
        - {request: "ApiVersions", version: 3, body: {clientSoftwareName: "t", clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 12}, {apiKey: 1, minVersion: 4, maxVersion: 12}, {apiKey: 2, minVersion: 0, maxVersion: 12}, {apiKey: 3, minVersion: 0, maxVersion: 12}, {apiKey: 10, minVersion: 0, maxVersion: 12}, {apiKey: 11, minVersion: 0, maxVersion: 12}, {apiKey: 12, minVersion: 0, maxVersion: 12}, {apiKey: 14, minVersion: 0, maxVersion: 12}, {apiKey: 17, minVersion: 0, maxVersion: 12}, {apiKey: 18, minVersion: 0, maxVersion: 12}, {apiKey: 19, minVersion: 0, maxVersion: 12}, {apiKey: 36, minVersion: 0, maxVersion: 12}]}}
        - {request: "Metadata", version: 9, body: {topics: [{name: "o"}]}, answer: {brokers: [{nodeId: 2, host: "b2", port: 9092}, {nodeId: 3, host: "b3", port: 9092}, {nodeId: 4, host: "b4", port: 9092}], topics: [{name: "o", partitions: [{leaderId: 2, leaderEpoch: 1}]}]}}
message: "Brokers 10.0.0.2:9092 and 10.0.0.3:9092 advertise different versions (for example Fetch from v0 and v4)."
count: 1
