# SPDX-License-Identifier: MIT
# The value's bytes are read as a header count of 1, a key of length -1 and a header value.
hit:
  clientId: billing
  steps:
    - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{key: k, value: {hex: "020108616263"}, wrong: {valueLength: 0}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0}]}]}}
message: >-
  Batch at orders-0: the length of batches[0].records[0].headers[0].key is negative (-1), but a header's key must not
  be null. The broker stored it. Java's consumer stops at it.
