# SPDX-License-Identifier: MIT
hit:
  clientId: billing
  steps:
    - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{baseTimestamp: 1767225599995, maxTimestamp: 1767225600000, records: [{value: a, timestamp: 1767225599995}, {value: b, timestamp: 1767225599990}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0}]}]}}
message: >-
  10.0.0.1:50000 ("billing") writes timestamp deltas with the wrong sign: maxTimestamp is 1767225600000, which agrees with the capture's clock, but the largest record timestamp is 1767225599995 (orders, 1 batch).
