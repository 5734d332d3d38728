# NOT_ENOUGH_REPLICAS comes before the append, so nothing is lost.
hit:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{producerId: 74, producerEpoch: 0, baseSequence: 5, timestamp: 1767225600000, records: [{value: v}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 19}]}]}}
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{producerId: 74, producerEpoch: 0, baseSequence: 5, timestamp: 1767225600000, records: [{value: w}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 0}]}]}}
message: >-
  Producer 74 sent sequence 5 to o-0 again with different records; the broker had refused the earlier batch with
  NOT_ENOUGH_REPLICAS.
also: [KP-ERR-DEGRADED]
