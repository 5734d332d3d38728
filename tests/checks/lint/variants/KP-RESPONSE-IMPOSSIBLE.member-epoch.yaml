hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: ConsumerGroupHeartbeat, version: 1, body: {groupId: g, memberId: m1, memberEpoch: 4}, answer: {memberId: m1, memberEpoch: 3, heartbeatIntervalMs: 5000}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: ConsumerGroupHeartbeat, version: 1, body: {groupId: g, memberId: m1, memberEpoch: 4}, answer: {memberId: m1, memberEpoch: 5, heartbeatIntervalMs: 5000}}
message: 'The ConsumerGroupHeartbeat v1 response from 10.0.0.2:9092 lowers the member epoch from 4 to 3 without an error.'
