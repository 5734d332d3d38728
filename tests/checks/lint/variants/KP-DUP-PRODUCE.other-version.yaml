hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {"request": "Metadata", "version": 12, "body": {"topics": [{"name": "orders"}]}, "answer": {"topics": [{"name": "orders", "topicId": "AAAAAAAAAAAAAAAAAAAABw"}]}}
        - {"request": "Produce", "version": 13, "body": {"acks": -1, "timeoutMs": 30000, "topicData": [{"topicId": "AAAAAAAAAAAAAAAAAAAABw", "partitionData": [{"index": 0, "records": [{"timestamp": 1767225600000, "records": [{"value": "v0"}, {"value": "v1"}]}]}]}]}, "answer": {"responses": [{"topicId": "AAAAAAAAAAAAAAAAAAAABw", "partitionResponses": [{"index": 0, "errorCode": 7}]}]}}
    - begin: "1s"
      server: "10.0.0.3:9092"
      steps:
        - {"request": "Produce", "version": 12, "body": {"acks": -1, "timeoutMs": 30000, "topicData": [{"name": "orders", "partitionData": [{"index": 0, "records": [{"timestamp": 1767225600000, "records": [{"value": "v0"}, {"value": "v1"}]}]}]}]}, "answer": {"responses": [{"name": "orders", "partitionResponses": [{"index": 0, "errorCode": 0}]}]}}
also: [KP-ERR-DEGRADED, KP-RESPONSE-IMPOSSIBLE]
