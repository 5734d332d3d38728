# SPDX-License-Identifier: MIT
# The finding stands for the error code, so it names it. Each request counts once.
hit:
  steps:
    - {request: Produce, version: 7, body: {acks: 2, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: a}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 21, baseOffset: -1}]}]}}
    - {request: Produce, version: 7, body: {acks: 2, timeoutMs: 30000, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: a}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 21, baseOffset: -1}]}]}}
count: 2
message: "Produce request has acks=2: only -1 (all), 0 and 1 are valid. The broker responded with INVALID_REQUIRED_ACKS (21)."
