# SPDX-License-Identifier: MIT
# Kafka's GroupMetadataManager has one limit for each type of group.
hit:
  steps:
    - {request: ShareGroupHeartbeat, version: 1, body: {groupId: g}, answer: {errorCode: 81}}
message: "ShareGroupHeartbeat to 10.0.0.9:9092 returned GROUP_MAX_SIZE_REACHED (81) for group g: The group is full. Raise group.share.max.size or use fewer members."
