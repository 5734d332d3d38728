hit:
  connections:
    - steps:
        - {request: Produce, version: 9, body: {acks: -1, topicData: [{name: o, partitionData: [{records: [{timestamp: 1767225600000, records: [{value: x}]}]}]}]}, answer: {responses: [{name: o, partitionResponses: [{errorCode: 0}]}]}}
      clientId: other
    - steps:
        - {request: Produce, version: 13, body: {acks: -1, topicData: [{topicId: AAAAAAAAAAAAAAAAAAAABw, partitionData: [{records: [{timestamp: 1767225600000, records: [{value: v}]}]}]}]}, answer: {responses: [{topicId: AAAAAAAAAAAAAAAAAAAABw, partitionResponses: [{errorCode: 7}]}]}}
        - {request: Metadata, version: 12, body: {}, answer: {topics: [{name: o, topicId: AAAAAAAAAAAAAAAAAAAABw}]}}
        - {request: Produce, version: 13, body: {acks: -1, topicData: [{topicId: AAAAAAAAAAAAAAAAAAAABw, partitionData: [{records: [{timestamp: 1767225600000, records: [{value: v}]}]}]}]}, answer: {responses: [{topicId: AAAAAAAAAAAAAAAAAAAABw, partitionResponses: [{errorCode: 0}]}]}}
      begin: 1s
also: [KP-ERR-DEGRADED, KP-RESPONSE-IMPOSSIBLE]
