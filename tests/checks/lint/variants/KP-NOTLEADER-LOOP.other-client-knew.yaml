hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {"request": "Metadata", "version": 9, "body": {"topics": [{"name": "o"}]}, "answer": {"brokers": [{"nodeId": 2, "host": "10.0.0.2", "port": 9092}, {"nodeId": 3, "host": "10.0.0.3", "port": 9092}, {"nodeId": 4, "host": "10.0.0.4", "port": 9092}], "topics": [{"name": "o", "partitions": [{"leaderId": 2, "leaderEpoch": 1}]}]}}
        - {"request": "Fetch", "version": 11, "body": {"replicaId": -1, "maxWaitMs": 500, "topics": [{"topic": "o", "partitions": [{"fetchOffset": 5, "partitionMaxBytes": 1000000}]}], "sessionId": 0, "sessionEpoch": -1, "isolationLevel": 1}, "pause": "200ms", "answer": {"responses": [{"topic": "o", "partitions": [{"records": "", "errorCode": 6}]}], "sessionId": 0}}
        - {"request": "Metadata", "version": 9, "body": {"topics": [{"name": "o"}]}, "answer": {"brokers": [{"nodeId": 2, "host": "10.0.0.2", "port": 9092}, {"nodeId": 3, "host": "10.0.0.3", "port": 9092}, {"nodeId": 4, "host": "10.0.0.4", "port": 9092}], "topics": [{"name": "o", "partitions": [{"leaderId": 3, "leaderEpoch": 2}]}]}}
        - {"request": "Fetch", "version": 11, "body": {"replicaId": -1, "maxWaitMs": 500, "topics": [{"topic": "o", "partitions": [{"fetchOffset": 5, "partitionMaxBytes": 1000000}]}], "sessionId": 0, "sessionEpoch": -1, "isolationLevel": 1}, "pause": "200ms", "answer": {"responses": [{"topic": "o", "partitions": [{"records": "", "errorCode": 6}]}], "sessionId": 0}}
        - {"request": "Fetch", "version": 11, "body": {"replicaId": -1, "maxWaitMs": 500, "topics": [{"topic": "o", "partitions": [{"fetchOffset": 5, "partitionMaxBytes": 1000000}]}], "sessionId": 0, "sessionEpoch": -1, "isolationLevel": 1}, "pause": "200ms", "answer": {"responses": [{"topic": "o", "partitions": [{"records": "", "errorCode": 6}]}], "sessionId": 0}}
        - {"request": "Fetch", "version": 11, "body": {"replicaId": -1, "maxWaitMs": 500, "topics": [{"topic": "o", "partitions": [{"fetchOffset": 5, "partitionMaxBytes": 1000000}]}], "sessionId": 0, "sessionEpoch": -1, "isolationLevel": 1}, "pause": "200ms", "answer": {"responses": [{"topic": "o", "partitions": [{"records": "", "errorCode": 6}]}], "sessionId": 0}}
        - {"request": "Fetch", "version": 11, "body": {"replicaId": -1, "maxWaitMs": 500, "topics": [{"topic": "o", "partitions": [{"fetchOffset": 5, "partitionMaxBytes": 1000000}]}], "sessionId": 0, "sessionEpoch": -1, "isolationLevel": 1}, "pause": "200ms", "answer": {"responses": [{"topic": "o", "partitions": [{"records": "", "errorCode": 6}]}], "sessionId": 0}}
    - client: "10.0.0.7:40000"
      clientId: "x"
      begin: "50ms"
      steps:
        - {"request": "Metadata", "version": 9, "body": {"topics": [{"name": "o"}]}, "answer": {"brokers": [{"nodeId": 2, "host": "10.0.0.2", "port": 9092}, {"nodeId": 3, "host": "10.0.0.3", "port": 9092}, {"nodeId": 4, "host": "10.0.0.4", "port": 9092}], "topics": [{"name": "o", "partitions": [{"leaderId": 3, "leaderEpoch": 2}]}]}}
