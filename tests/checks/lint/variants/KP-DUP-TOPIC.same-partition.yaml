# SPDX-License-Identifier: MIT
# No order explains a partition that is named twice.
hit:
  steps:
    - {request: Fetch, version: 12, body: {topics: [{topic: orders, partitions: [{partition: 0}]}, {topic: clicks, partitions: [{partition: 0}]}, {topic: orders, partitions: [{partition: 0}]}]}, answer: {}}
severity: notice
message: "orders appears 2 times in one Fetch request, and repeats a partition."
also: [KP-RESPONSE-INCOMPLETE]
