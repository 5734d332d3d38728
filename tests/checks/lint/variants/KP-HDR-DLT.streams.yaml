# SPDX-License-Identifier: MIT
# The headers of KIP-1034.
hit:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: x, headers: [[__streams.errors.exception, java.lang.IllegalStateException], [__streams.errors.message, no], [__streams.errors.topic, in], [__streams.errors.partition, "0"], [__streams.errors.offset, "5"]]}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
message: "orders contains dead letters from in, caused by java.lang.IllegalStateException."
