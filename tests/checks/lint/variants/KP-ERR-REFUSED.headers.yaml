# SPDX-License-Identifier: MIT
# MemoryRecordsBuilder throws "Magic v1 does not support record headers", an exception without an error code.
hit:
  steps:
    - request: Produce
      version: 9
      body:
        acks: -1
        timeoutMs: 30000
        topicData:
          - name: orders
            partitionData:
              - {index: 0, records: [{records: [{value: v}]}]}
              - {index: 1, records: [{records: [{value: v, headers: [[tenant, south]]}]}]}
      answer:
        responses:
          - name: orders
            partitionResponses:
              - {index: 0, errorCode: 0, baseOffset: 0}
              - {index: 1, errorCode: -1, baseOffset: -1}
miss:
  steps:
    - request: Produce
      version: 9
      body:
        acks: -1
        timeoutMs: 30000
        topicData:
          - name: orders
            partitionData:
              - {index: 0, records: [{records: [{value: v, headers: [[tenant, south]]}]}]}
      answer:
        responses:
          - name: orders
            partitionResponses:
              - {index: 0, errorCode: 0, baseOffset: 0}
message: >-
  Produce to 10.0.0.9:9092 returned UNKNOWN_SERVER_ERROR (-1) for orders-1: The broker hit an unexpected exception;
  see its log. Before Kafka 4.0, record headers like those of this batch cause it if the topic's
  message.format.version is older than 0.11.
