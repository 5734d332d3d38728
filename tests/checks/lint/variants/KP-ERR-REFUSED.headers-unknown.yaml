# SPDX-License-Identifier: MIT
# A batch with a wrong CRC does not show what the producer wrote.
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
              - {index: 0, records: [{crcValid: false, records: [{value: v, headers: [[tenant, south]]}]}]}
      answer:
        responses:
          - name: orders
            partitionResponses:
              - {index: 0, errorCode: -1, baseOffset: -1}
also: [KP-CRC]
message: >-
  Produce to 10.0.0.9:9092 returned UNKNOWN_SERVER_ERROR (-1) for orders-0: The broker hit an unexpected exception;
  see its log. One possible cause is an unreadable batch. Before Kafka 4.0, another is record
  headers on a topic with an old message format.
