# SPDX-License-Identifier: MIT
hit:
  clientId: billing
  steps:
    - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{key: k, value: v, headers: [[trace, abc], [span, def]], wrong: {headerCount: 0}}, {key: k, value: v, headers: [[trace, abc], [span, def]], wrong: {headerCount: 0}}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0}]}]}}
message: >-
  Batch at orders-0: the count of batches[0].records[0].headers is 0, but 2 elements follow (also in 1 later place).
  The broker stored it. Java's consumer stops at it.
