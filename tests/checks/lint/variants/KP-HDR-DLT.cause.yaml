hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "orders", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: "x", headers: [["kafka_dlt-original-topic", "o"], ["kafka_dlt-exception-fqcn", "ListenerExecutionFailedException"], ["kafka_dlt-exception-cause-fqcn", "MyException"]]}]}]}]}]}, answer: {responses: [{name: "orders", partitionResponses: [{index: 0, errorCode: 0}]}]}}
message: "orders contains dead letters from o, caused by MyException."
count: 1
