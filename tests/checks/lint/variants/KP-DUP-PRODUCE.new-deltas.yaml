# The timestamp deltas differ too, so the compressed bytes have nothing in common.
hit:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{codec: gzip, timestamp: 1767225600000, records: [{value: a}, {value: b, timestamp: 1767225600001}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 7}]}]}}
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{codec: gzip, timestamp: 1767225600300, records: [{value: a}, {value: b, timestamp: 1767225600900}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 0}]}]}}
miss:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{codec: gzip, timestamp: 1767225600000, records: [{value: a}, {value: b, timestamp: 1767225600001}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 7}]}]}}
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{codec: gzip, timestamp: 1767225600300, records: [{value: a}, {value: c, timestamp: 1767225600900}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 0}]}]}}
also: [KP-ERR-DEGRADED]
