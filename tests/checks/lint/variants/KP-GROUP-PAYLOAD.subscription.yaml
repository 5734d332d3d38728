# Other protocol types have their own formats.
hit:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  steps:
    - {request: JoinGroup, version: 5, body: {groupId: g, sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: m-1, protocolType: consumer, protocols: [{name: range, metadata: {hex: "00000000000100066f7264"}}]}, answer: {generationId: 4, protocolName: range, leader: m-1, memberId: m-1, members: [{memberId: m-1, metadata: {hex: "00000000000100066f7264"}}]}}
miss:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  steps:
    - {request: JoinGroup, version: 5, body: {groupId: g, sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: m-1, protocolType: connect, protocols: [{name: range, metadata: {hex: "00000000000100066f7264"}}]}, answer: {generationId: 4, protocolName: range, leader: m-1, memberId: m-1, members: [{memberId: m-1, metadata: {hex: "00000000000100066f7264"}}]}}
message: "g: the subscription that 10.0.0.1:50000 (\"t1\") sends cannot be decoded: field topics is invalid or cut short."
