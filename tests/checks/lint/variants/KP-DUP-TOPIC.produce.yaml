# SPDX-License-Identifier: MIT
# Kafka's producers group the partitions of a Produce request by topic.
hit:
  steps:
    - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: x}]}]}]}, {name: orders, partitionData: [{index: 1, records: [{records: [{value: x}]}]}]}]}, answer: {}}
miss:
  steps:
    - {request: Produce, version: 9, body: {acks: 1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: x}]}]}]}, {name: clicks, partitionData: [{index: 1, records: [{records: [{value: x}]}]}]}]}, answer: {}}
severity: notice
also: [KP-RESPONSE-INCOMPLETE]
