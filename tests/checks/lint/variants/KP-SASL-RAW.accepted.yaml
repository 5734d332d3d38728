# The server accepts the bare token.
miss:
  steps:
    - {token: "\0alice\0secret"}
    - {token: '', from: server}
    - {request: Metadata, version: 9, body: {topics: [{name: orders}]}, answer: {brokers: [{nodeId: 1, host: 10.0.0.2, port: 9092}], topics: [{name: orders, partitions: [{partitionIndex: 0, leaderId: 1, leaderEpoch: 3}]}]}}
  server: "10.0.0.2:9092"
also: [KP-SASL-PLAINTEXT]
