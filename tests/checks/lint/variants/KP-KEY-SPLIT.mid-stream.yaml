# Without Metadata the partitioners cannot be named.
hit:
  server: "10.0.0.2:9092"
  clientId: t1
  connections:
    - client: "10.0.0.1:50000"
      clientId: java
      begin: "1s"
      handshake: false
      steps:
        - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 3, records: [{records: [{key: "21", value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 3, baseOffset: 7}]}]}}
        - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 0, records: [{records: [{key: foobar, value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 0, baseOffset: 7}]}]}}
        - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 1, records: [{records: [{key: a-little-bit-long-string, value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 1, baseOffset: 7}]}]}}
        - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 3, records: [{records: [{key: lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8, value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 3, baseOffset: 8}]}]}}
    - client: "10.0.0.3:50000"
      clientId: python
      begin: "3s"
      handshake: false
      steps:
        - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 6, records: [{records: [{key: "21", value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 6, baseOffset: 7}]}]}}
        - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 6, records: [{records: [{key: foobar, value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 6, baseOffset: 8}]}]}}
        - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 3, records: [{records: [{key: a-little-bit-long-string, value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 3, baseOffset: 9}]}]}}
        - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 2, records: [{records: [{key: lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8, value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 2, baseOffset: 7}]}]}}
miss:
  server: "10.0.0.2:9092"
  clientId: t1
  connections:
    - client: "10.0.0.1:50000"
      clientId: java
      begin: "1s"
      handshake: false
      steps:
        - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 3, records: [{records: [{key: "21", value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 3, baseOffset: 7}]}]}}
        - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 0, records: [{records: [{key: foobar, value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 0, baseOffset: 7}]}]}}
        - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 1, records: [{records: [{key: a-little-bit-long-string, value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 1, baseOffset: 7}]}]}}
        - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 3, records: [{records: [{key: lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8, value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 3, baseOffset: 8}]}]}}
    - client: "10.0.0.3:50000"
      clientId: python
      begin: "3s"
      handshake: false
      steps:
        - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 3, records: [{records: [{key: "21", value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 3, baseOffset: 9}]}]}}
        - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 0, records: [{records: [{key: foobar, value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 0, baseOffset: 8}]}]}}
        - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 1, records: [{records: [{key: a-little-bit-long-string, value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 1, baseOffset: 8}]}]}}
        - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: users, partitionData: [{index: 3, records: [{records: [{key: lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8, value: v}]}]}]}]}, answer: {responses: [{name: users, partitionResponses: [{index: 3, baseOffset: 10}]}]}}
message: "users: 4 keys were sent to more than one partition by 10.0.0.1:50000 (\"java\") and 10.0.0.3:50000 (\"python\")."
count: 4
