# Jumbo frames from the server, on two connections in turn.
hit:
  server: "[2001:db8::9]:9092"
  mss: 8940
  trouble: {blackHole: 1440}
  connections:
    - close: reset
      acks: false
      steps:
        - {request: Metadata, version: 4, answer: {}}
        - {request: Fetch, version: 11, answer: {responses: [{topic: t, partitions: [{records: [{records: [{value: {text: x, times: 9000}}]}]}]}]}}
        - {pause: 31s}
    - begin: 32s
      close: reset
      acks: false
      steps:
        - {request: Metadata, version: 4, answer: {}}
        - {request: Fetch, version: 11, answer: {responses: [{topic: t, partitions: [{records: [{records: [{value: {text: x, times: 9000}}]}]}]}]}}
        - {pause: 31s}
count: 2
message: "A segment of 8940 bytes from server [2001:db8::9]:9092 to [2001:db8::1]:50000 was sent 8 times and never acknowledged, although smaller ones were."
