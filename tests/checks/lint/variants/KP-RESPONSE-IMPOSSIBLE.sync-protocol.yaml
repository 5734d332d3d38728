hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: SyncGroup, version: 5, body: {groupId: g, generationId: 1, memberId: m1, protocolType: custom, protocolName: a}, answer: {protocolType: custom, protocolName: b}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: SyncGroup, version: 5, body: {groupId: g, generationId: 1, memberId: m1, protocolType: custom, protocolName: a}, answer: {protocolType: custom, protocolName: a}}
message: 'The SyncGroup v5 response from 10.0.0.2:9092 has the protocol "b", but the request has "a".'
