# SPDX-License-Identifier: MIT
# log.message.timestamp.after.max.ms is one hour in Kafka 4 (KIP-1030).
hit:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: [{timestamp: 1767229260000, records: [{value: x}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
miss:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: [{timestamp: 1767229140000, records: [{value: x}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
