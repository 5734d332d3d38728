hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: "Metadata", version: 12, body: {topics: [{name: "orders"}]}, answer: {topics: [{name: "orders", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}}
        - {request: "Produce", version: 9, took: "30010ms", body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v0"}, {value: "v1"}]}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 7}]}]}}
    - begin: "30005ms"
      steps:
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "v0"}, {value: "v1"}]}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0}]}]}}
message: "10.0.0.1:50001 (\"t1\") produced the same 2 records to orders-0 again after REQUEST_TIMED_OUT (7)."
count: 1
also: [KP-ERR-DEGRADED, KP-RESPONSE-IMPOSSIBLE]
