hit:
  clientId: "t1"
  connections:
    - steps:
        - {request: "Produce", version: 2, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "o", partitionData: [{records: [{baseOffset: 0, timestamp: 1767225600000, records: [{value: "abc", wrong: {valueLength: 1}}], magic: 1}]}]}]}, answer: {responses: [{name: "o", partitionResponses: [{errorCode: 0}]}]}}
message: >-
  Record 0 of the batch at o-0: its length is 25, but its fields end 2 bytes earlier. The broker stored it.
also: ["KP-OLDVER"]
