# Only the small end of the request arrives. In the miss, only the capture lacks the large segment.
hit:
  lose: [8, 11, 12, 13, 14, 15, 16, 17]
  trouble: {blackHole: 1400}
  close: reset
  steps:
    - {request: Metadata, version: 4, answer: {}}
    - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: t, partitionData: [{records: [{records: [{value: {text: x, times: 1500}}]}]}]}]}}
    - {pause: 31s}
miss:
  lose: [8]
  close: reset
  steps:
    - {request: Metadata, version: 4, answer: {}}
    - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: t, partitionData: [{records: [{records: [{value: {text: x, times: 1500}}]}]}]}]}, answer: {}}
    - {pause: 31s}
message: "1460 bytes from client 10.0.0.1:50000 to 10.0.0.9:9092 are missing and were never acknowledged, although small segments were."
