# SPDX-License-Identifier: MIT
# Kafka reorders the partitions of a Fetch for fairness (KIP-74).
hit:
  steps:
    - {request: Fetch, version: 12, body: {topics: [{topic: orders, partitions: [{partition: 0}]}, {topic: clicks, partitions: [{partition: 0}]}, {topic: orders, partitions: [{partition: 1}]}]}, answer: {}}
severity: info
message: "orders appears 2 times in one Fetch request."
also: [KP-RESPONSE-INCOMPLETE]
