# SPDX-License-Identifier: MIT
# The byte 02 is both the zigzag varint 1 and the unsigned varint 2.
hit:
  clientId: billing
  steps:
    - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{key: k, value: v, headers: [[trace, abc], [span, def]], wrong: {headerCount: 1}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0}]}]}}
message: >-
  Batch at orders-0: the count of batches[0].records[0].headers is an unsigned varint instead of a zigzag varint, or
  the count of batches[0].records[0].headers is 1, but 2 elements follow. The broker stored it. Java's consumer stops
  at it.
