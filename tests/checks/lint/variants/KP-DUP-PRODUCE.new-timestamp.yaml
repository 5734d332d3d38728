# A client that has had these records acknowledged before sends equal values on purpose.
hit:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{timestamp: 1767225600000, records: [{value: v}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 7}]}]}}
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{timestamp: 1767225600300, records: [{value: v}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 0}]}]}}
miss:
  steps:
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{timestamp: 1767225600000, records: [{value: v}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 0, baseOffset: 0}]}]}}
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{timestamp: 1767225600300, records: [{value: v}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 7}]}]}}
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{timestamp: 1767225600600, records: [{value: v}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 0, baseOffset: 1}]}]}}
    - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{timestamp: 1767225600900, records: [{value: v}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 0, baseOffset: 2}]}]}}
also: [KP-ERR-DEGRADED]
