hit:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  steps:
    - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: {hex: "00000000000000000000005cffffffff024e299f750001000000000000019b76daa8000000019b76daa800ffffffffffffffffffffffffffff000000011f8b080000000000020393efe660000126e6c7c9090909295e290c0cdb54cab683440136a9b3501c000000"}}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 7}]}]}}
message: >-
  Batch at orders-0: the records are compressed twice: gzip inside gzip. The broker stored it. Java's consumer stops
  at it.
