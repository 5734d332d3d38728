# SPDX-License-Identifier: MIT
# The key headers of Spring's AbstractJavaTypeMapper.
hit:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: orders, partitionData: [{index: 0, records: [{records: [{value: x, headers: [[__Key_TypeId__, a], [__Key_ContentTypeId__, b], [__Key_KeyTypeId__, c]]}]}]}]}]}, answer: {responses: [{name: orders, partitionResponses: [{index: 0, errorCode: 0}]}]}}
message: "orders: Spring headers (__Key_TypeId__, __Key_ContentTypeId__, __Key_KeyTypeId__)."
