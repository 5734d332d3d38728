# Without JoinGroup the protocol type is unknown.
hit:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 4, memberId: m-1}, answer: {errorCode: 0}}
    - {request: SyncGroup, version: 3, body: {groupId: g, generationId: 4, memberId: m-1, assignments: []}, answer: {assignment: {hex: "0000000100066f72646572730000000100000000ffffffff"}}}
miss:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 4, memberId: m-1}, answer: {errorCode: 0}}
    - {request: SyncGroup, version: 3, body: {groupId: g, generationId: 4, memberId: m-1, assignments: []}, answer: {assignment: {text: "{\"shards\": [1]}"}}}
message: "g: the assignment that 10.0.0.1:50000 (\"t1\") receives cannot be decoded: its two version bytes are missing."
