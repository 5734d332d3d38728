# SPDX-License-Identifier: MIT
# The stack trace header of KIP-1034.
hit:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: x, headers: [[__streams.errors.stacktrace, {text: "at x ", times: 4000}]]}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
also: [KP-HDR-BIG]
