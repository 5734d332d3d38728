hit:
  clientId: "t1"
  connections:
    - steps:
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "o", partitionData: [{records: [{baseOffset: 0, timestamp: 1767225600000, records: [{value: "v"}], producerId: 7, producerEpoch: 0, baseSequence: 0}]}]}]}, answer: {responses: [{name: "o", partitionResponses: [{errorCode: 0}]}]}, pause: "1ms"}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "o", partitionData: [{records: [{baseOffset: 0, timestamp: 1767225600000, records: [{value: "v"}], producerId: 7, producerEpoch: 0, baseSequence: 5}]}]}]}, answer: {responses: [{name: "o", partitionResponses: [{errorCode: 19}]}]}, pause: "11s"}
        - {request: "Produce", version: 9, body: {acks: -1, timeoutMs: 30000, topicData: [{name: "o", partitionData: [{records: [{baseOffset: 0, timestamp: 1767225600000, records: [{value: "v"}], producerId: 7, producerEpoch: 0, baseSequence: 5}]}]}]}, answer: {responses: [{name: "o", partitionResponses: [{errorCode: 45}]}]}, pause: "100ms"}
count: 1
also: ["KP-ERR-DEGRADED"]
