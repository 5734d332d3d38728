# SPDX-License-Identifier: MIT
hit:
  steps:
    - {request: Produce, version: 7, body: {acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: [{timestamp: 1767225600, records: [{value: v}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
miss:
  steps:
    - {request: Produce, version: 7, body: {acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{value: v}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, baseOffset: 0}]}]}}
