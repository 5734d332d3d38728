hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: "ApiVersions", version: 3, body: {clientSoftwareName: "t", clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, minVersion: 0, maxVersion: 12}, {apiKey: 3, minVersion: 0, maxVersion: 12}, {apiKey: 10, minVersion: 0, maxVersion: 12}, {apiKey: 11, minVersion: 0, maxVersion: 12}, {apiKey: 12, minVersion: 0, maxVersion: 12}, {apiKey: 14, minVersion: 0, maxVersion: 12}, {apiKey: 17, minVersion: 0, maxVersion: 12}, {apiKey: 18, minVersion: 0, maxVersion: 12}, {apiKey: 19, minVersion: 0, maxVersion: 12}, {apiKey: 36, minVersion: 0, maxVersion: 12}]}}
        - {request: "Fetch", version: 3, body: {replicaId: -1, maxWaitMs: 500, topics: [{topic: "o", partitions: [{fetchOffset: 5, partitionMaxBytes: 1000000}]}]}, answer: {responses: [{topic: "o", partitions: [{records: ""}]}]}}
    - begin: "30s"
      closedBy: "server"
      steps:
        - {request: "ApiVersions", version: 3, body: {clientSoftwareName: "t", clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 12}, {apiKey: 1, minVersion: 4, maxVersion: 12}, {apiKey: 2, minVersion: 0, maxVersion: 12}, {apiKey: 3, minVersion: 0, maxVersion: 12}, {apiKey: 10, minVersion: 0, maxVersion: 12}, {apiKey: 11, minVersion: 0, maxVersion: 12}, {apiKey: 12, minVersion: 0, maxVersion: 12}, {apiKey: 14, minVersion: 0, maxVersion: 12}, {apiKey: 17, minVersion: 0, maxVersion: 12}, {apiKey: 18, minVersion: 0, maxVersion: 12}, {apiKey: 19, minVersion: 0, maxVersion: 12}, {apiKey: 36, minVersion: 0, maxVersion: 12}]}}
        - {request: "Fetch", version: 3, body: {replicaId: -1, maxWaitMs: 500, topics: [{topic: "o", partitions: [{fetchOffset: 5, partitionMaxBytes: 1000000}]}]}}
message: "Fetch v3 from 10.0.0.1:50001 (\"t1\") to 10.0.0.2:9092 got no response: the connection was closed from the server's address. The server offers only v4 to v12. Use a higher version: update the client, or raise its protocol version setting."
count: 1
also: [KP-OLDVER, KP-VER-RANGE]
