# The server acknowledges no small segment either.
miss:
  connections:
    - close: reset
      acks: false
      trouble: {blackHole: 1400}
      steps:
        - {request: Metadata, version: 4, answer: {}}
        - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: t, partitionData: [{records: [{records: [{value: {text: x, times: 3000}}]}]}]}]}}
        - {pause: 31s}
    - begin: 5s
      trouble: {blackHole: 1}
      close: reset
      acks: false
      steps:
        - {request: Metadata, version: 4, answer: false}
        - {pause: 31s}
also: [KP-NO-RESPONSE]
