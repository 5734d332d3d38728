hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: "Fetch", version: 12, body: {maxWaitMs: 500, topics: [{topic: "orders", partitions: [{partition: 0, partitionMaxBytes: 1000000}]}]}, answer: {responses: [{topic: "orders", partitions: [{partitionIndex: 0, records: [{codec: "snappy", xerial: false, timestamp: 1767225600000, records: [{value: "v0"}]}]}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{codec: "snappy", xerial: false, timestamp: 1767225600000, records: [{value: "v0"}]}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0}]}]}}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{codec: "snappy", xerial: false, timestamp: 1767225600000, records: [{value: "v0"}]}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0}]}]}}
message: "10.0.0.1:50000 (\"t1\") receives raw snappy from orders."
count: 1
