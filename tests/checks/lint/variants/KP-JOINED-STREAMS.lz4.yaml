# The records that the first frame lacks get no finding of their own.
hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: 000000000000000000000070ffffffff0200a6dc350003000000010000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff0000000204224d186040820b00008014000000046b30047630000000000004224d186040820b00008014000002046b31047631000000000004224d1860408200000000}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: Produce, version: 7, body: {acks: -1, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: 00000000000000000000005affffffff02393a529a0003000000010000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff0000000204224d186040820b00008014000000046b30047630000b00008014000002046b310476310000000000}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
message: >-
  Batch at orders-0 offset 0 has 3 concatenated LZ4 frames. The broker stored it. Java's consumer stops at it, and so
  does librdkafka's.
