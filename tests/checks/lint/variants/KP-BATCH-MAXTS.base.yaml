# SPDX-License-Identifier: MIT
hit:
  clientId: billing
  steps:
    - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{baseTimestamp: 0, maxTimestamp: 1767225600000, records: [{value: a, timestamp: 0}, {value: b, timestamp: 3}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0}]}]}}
message: >-
  10.0.0.1:50000 ("billing") writes a wrong baseTimestamp: maxTimestamp is 1767225600000, which agrees with the capture's clock, but the largest record timestamp is 3 (orders, 1 batch).
