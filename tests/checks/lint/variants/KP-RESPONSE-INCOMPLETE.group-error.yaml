miss:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  steps:
    - {request: OffsetFetch, version: 5, body: {groupId: g, topics: [{name: orders, partitionIndexes: [0, 1]}]}, answer: {errorCode: 16}}
