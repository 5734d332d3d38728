# SPDX-License-Identifier: MIT
# Kafka's ConsumerHeartbeatRequestManager and librdkafka treat this error as fatal.
hit:
  steps:
    - {request: ConsumerGroupHeartbeat, version: 0, body: {groupId: g, instanceId: i}, answer: {errorCode: 111}}
severity: error
