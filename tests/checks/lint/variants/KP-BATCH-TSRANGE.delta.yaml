# SPDX-License-Identifier: MIT
hit:
  clientId: billing
  steps:
    - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{baseTimestamp: 1767225600000, maxTimestamp: 1767398400000, records: [{value: a, timestamp: 1767225600000}, {value: b, timestamp: 1767398400000}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0}]}]}}
message: >-
  10.0.0.1:50000 ("billing") writes records to orders dated 2026-01-03 00:00:00Z, 2 days ahead of the capture's clock: baseTimestamp agrees with that clock, so a timestamp delta is too large.
