# The request did not reach the broker.
hit:
  trouble: {blackHole: 40}
  close: reset
  acks: false
  steps:
    - {request: Metadata, version: 4, answer: {}}
    - {request: Heartbeat, version: 3, body: {groupId: a-group-with-a-long-name, memberId: m}}
    - {pause: 31s}
message: "Heartbeat v3 (correlation id 1) from 10.0.0.1:50000 to 10.0.0.9:9092 got no response within 31 s, and no TCP acknowledgement; then the connection was reset from the client's address."
