# Kafka 4.4.0 does not check the lengths of compressed records.
hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: 000000000000000000000052ffffffff02e688965f0002000000000000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff0000000182534e415050590000000001000000010000000d0b2810000000046b3004763000}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: 000000000000000000000052ffffffff02b097a4b90002000000000000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff0000000182534e415050590000000001000000010000000d0b2814000000046b3004763000}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
message: >-
  Batch at orders-0: batches[0].records[0].length says 8 bytes, but its content has 10. The broker stored it. Java's
  consumer stops at it.
