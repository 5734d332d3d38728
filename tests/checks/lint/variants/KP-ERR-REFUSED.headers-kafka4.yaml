# SPDX-License-Identifier: MIT
# Produce v12 needs Kafka 4.0, which has no message.format.version (KIP-724).
hit:
  steps:
    - request: Produce
      version: 12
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
              - {index: 0, errorCode: -1, baseOffset: -1}
message: >-
  Produce to 10.0.0.9:9092 returned UNKNOWN_SERVER_ERROR (-1) for orders-0: The broker hit an unexpected exception;
  see its log.
