hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: JoinGroup, version: 7, body: {groupId: g, sessionTimeoutMs: 45000, memberId: "m1", protocolType: custom, protocols: [{name: a}, {name: b}]}, answer: {generationId: 1, protocolName: a, leader: "m2", memberId: "m1", members: [{memberId: m1}, {memberId: m2}]}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: JoinGroup, version: 7, body: {groupId: g, sessionTimeoutMs: 45000, memberId: "m1", protocolType: custom, protocols: [{name: a}, {name: b}]}, answer: {generationId: 1, protocolName: a, leader: "m2", memberId: "m1", members: []}}
message: 'The JoinGroup v7 response from 10.0.0.2:9092 gives the members to "m1", although the leader is "m2".'
