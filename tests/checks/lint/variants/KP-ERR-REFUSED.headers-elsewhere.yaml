# SPDX-License-Identifier: MIT
# The batch with headers was accepted, so they do not explain the error.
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
              - {index: 0, records: [{records: [{value: v, headers: [[tenant, south]]}]}]}
              - {index: 1, records: [{records: [{value: v}]}]}
      answer:
        responses:
          - name: orders
            partitionResponses:
              - {index: 0, errorCode: 0, baseOffset: 0}
              - {index: 1, errorCode: -1, baseOffset: -1}
message: >-
  Produce to 10.0.0.9:9092 returned UNKNOWN_SERVER_ERROR (-1) for orders-1: The broker hit an unexpected exception;
  see its log.
