# SPDX-License-Identifier: MIT
hit:
  clientId: billing
  steps:
    - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{baseTimestamp: 1767225599998, maxTimestamp: 1767225600000, records: [{value: a, timestamp: 1767225599998}, {value: b, timestamp: 1767227800000}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0}]}]}}
message: >-
  10.0.0.1:50000 ("billing") writes timestamp deltas in nanoseconds: maxTimestamp is 1767225600000, which agrees with the capture's clock, but the largest record timestamp is 1767227800000 (orders, 1 batch).
