# SPDX-License-Identifier: MIT
# Kafka's GroupMetadataManager has one limit for each type of group.
hit:
  steps:
    - {request: ConsumerGroupHeartbeat, version: 0, body: {groupId: g}, answer: {errorCode: 81}}
message: "ConsumerGroupHeartbeat to 10.0.0.9:9092 returned GROUP_MAX_SIZE_REACHED (81) for group g: The group is full. Raise group.consumer.max.size or use fewer members."
