# The request did not reach the broker.
hit:
  trouble: {blackHole: 40}
  close: reset
  acks: false
  steps:
    - {request: Metadata, version: 4, answer: {}}
    - {request: Heartbeat, version: 3, body: {groupId: a-group-with-a-long-name, memberId: m}}
    - {pause: 31s}
message: "Heartbeat v3 (correlation id 1) got no response: the client gave up after 31 s, and the server's TCP never acknowledged the request."
