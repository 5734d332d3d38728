# Counted over a client's connections.
hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - client: "10.0.0.1:50000"
      begin: 0s
      steps:
        - {request: OffsetCommit, version: 1, body: {groupId: g}, answer: {topics: []}}
        - {request: OffsetCommit, version: 1, body: {groupId: g}, answer: {topics: []}}
    - client: "10.0.0.1:50001"
      begin: 1s
      steps:
        - {request: OffsetCommit, version: 1, body: {groupId: g}, answer: {topics: []}}
        - {request: OffsetCommit, version: 1, body: {groupId: g}, answer: {topics: []}}
message: "10.0.0.1:50000 (\"t1\") sends OffsetCommit v1 (4 times): Kafka 4 supports only v2 and later."
count: 4
