# Another connection between the two hosts delivers segments of that size.
miss:
  connections:
    - close: reset
      acks: false
      trouble: {blackHole: 1400}
      steps:
        - {request: Metadata, version: 4, answer: {}}
        - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: t, partitionData: [{records: [{records: [{value: {text: x, times: 3000}}]}]}]}]}}
        - {pause: 31s}
    - begin: 40s
      steps:
        - {request: Produce, version: 7, body: {acks: 1, topicData: [{name: t, partitionData: [{records: [{records: [{value: {text: x, times: 3100}}]}]}]}]}, answer: {responses: [{name: t, partitionResponses: [{index: 0}]}]}}
also: [KP-NO-RESPONSE]
