hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {"request": "Fetch", "version": 13, "body": {"maxWaitMs": 500, "topics": [{"topicId": "AAAAAAAAAAAAAAAAAAAABw", "partitions": [{"partition": 0, "partitionMaxBytes": 1000000}]}]}, "answer": {"responses": [{"topicId": "AAAAAAAAAAAAAAAAAAAABw", "partitions": [{"partitionIndex": 0, "records": [{"codec": "snappy", "xerial": false, "timestamp": 1767225600000, "records": [{"value": "v0"}]}]}]}]}}
        - {"request": "Metadata", "version": 12, "body": {"topics": [{"name": "orders"}]}, "answer": {"topics": [{"name": "orders", "topicId": "AAAAAAAAAAAAAAAAAAAABw"}]}}
        - {"request": "Fetch", "version": 13, "body": {"maxWaitMs": 500, "topics": [{"topicId": "AAAAAAAAAAAAAAAAAAAABw", "partitions": [{"partition": 0, "partitionMaxBytes": 1000000}]}]}, "answer": {"responses": [{"topicId": "AAAAAAAAAAAAAAAAAAAABw", "partitions": [{"partitionIndex": 0, "records": [{"codec": "snappy", "xerial": false, "timestamp": 1767225600000, "records": [{"value": "v0"}]}]}]}]}}
count: 2
message: 10.0.0.1:50000 ("t1") receives raw snappy from orders.
also: [KP-RESPONSE-IMPOSSIBLE]
