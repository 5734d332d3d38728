# SPDX-License-Identifier: MIT
# Kafka 4.4.0 refuses a record above this limit without a message. The record has a key, so compaction is no cause.
hit:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{records: [{codec: gzip, records: [{key: k, value: v}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{errorCode: 87}]}]}}
message: >-
  Produce to 10.0.0.9:9092 returned INVALID_RECORD (87) for orders-0: The broker rejected the batch as invalid, although
  its records decode. Possible causes are a record above the topic's max.decompressed.message.bytes, and a server that
  validates records.
