# SPDX-License-Identifier: MIT
# The producer's clock is a minute ahead, and its deltas are right.
hit:
  clientId: billing
  steps:
    - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{baseTimestamp: 1767225660000, maxTimestamp: 1767225660000, records: [{value: a, timestamp: 1767225660000}, {value: b, timestamp: 1767225660050}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0}]}]}}
message: >-
  10.0.0.1:50000 ("billing") writes maxTimestamp 1767225660000, but the largest record timestamp is 1767225660050 (orders, 1 batch).
