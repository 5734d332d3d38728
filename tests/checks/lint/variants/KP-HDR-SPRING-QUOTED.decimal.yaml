miss:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "x", headers: [["ids", "1001,1002"], ["spring_json_header_types", "{\"ids\":\"java.lang.String\"}"]]}]}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0}]}]}}
