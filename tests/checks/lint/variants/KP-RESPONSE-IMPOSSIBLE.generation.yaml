hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: JoinGroup, version: 7, body: {groupId: g, sessionTimeoutMs: 45000, memberId: "m1", protocolType: custom, protocols: [{name: a}, {name: b}]}, answer: {generationId: -1, protocolName: a, leader: "m1", memberId: "m1", members: [{memberId: m1}]}}
message: 'The JoinGroup v7 response from 10.0.0.2:9092 has generation -1 without an error.'
