hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: ConsumerGroupHeartbeat, version: 1, body: {groupId: g, memberId: m1, memberEpoch: 4}, answer: {memberId: m1, memberEpoch: 4, heartbeatIntervalMs: 0}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: ConsumerGroupHeartbeat, version: 1, body: {groupId: g, memberId: m1, memberEpoch: -1}, answer: {memberId: m1, memberEpoch: -1, heartbeatIntervalMs: 0}}
message: 'The ConsumerGroupHeartbeat v1 response from 10.0.0.2:9092 has a heartbeat interval of 0 ms without an error.'
