# The first attempt may have been written, although the second was refused.
hit:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{producerId: 74, producerEpoch: 0, baseSequence: 5, timestamp: 1767225600000, records: [{value: v}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 7}]}]}}
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{producerId: 74, producerEpoch: 0, baseSequence: 5, timestamp: 1767225600000, records: [{value: v}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 19}]}]}}
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{producerId: 74, producerEpoch: 0, baseSequence: 5, timestamp: 1767225600000, records: [{value: w}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 0}]}]}}
message: "Producer 74 sent sequence 5 to o-0 again with different records; they may be lost, because a broker that has the earlier batch acknowledges them without storing them."
also: [KP-ERR-DEGRADED]
