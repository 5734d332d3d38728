# A leader returns NOT_ENOUGH_REPLICAS before it appends the batch, so that retry cannot duplicate it.
hit:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{timestamp: 1767225600000, records: [{value: v}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 20}]}]}}
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{timestamp: 1767225600000, records: [{value: v}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 0}]}]}}
miss:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{timestamp: 1767225600000, records: [{value: v}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 19}]}]}}
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{timestamp: 1767225600000, records: [{value: v}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 0}]}]}}
also: [KP-ERR-DEGRADED]
