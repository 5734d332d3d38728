# Nothing shows that the server is still reachable. In the miss, no small segment was acknowledged either.
hit:
  trouble: {blackHole: 1400}
  close: reset
  handshake: false
  acks: false
  steps:
    - {request: Metadata, version: 4, answer: {}}
    - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: t, partitionData: [{records: [{records: [{value: {text: x, times: 3000}}]}]}]}]}}
    - {pause: 31s}
miss:
  trouble: {blackHole: 1400}
  close: reset
  handshake: false
  acks: false
  steps:
    - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: t, partitionData: [{records: [{records: [{value: {text: x, times: 3000}}]}]}]}]}}
    - {pause: 31s}
message: "A segment of 1460 bytes from client 10.0.0.1:50000 to 10.0.0.9:9092 was sent 8 times and never acknowledged, although smaller ones were before. The capture does not show whether small ones still arrived."
severity: notice
also: [KP-NO-RESPONSE]
