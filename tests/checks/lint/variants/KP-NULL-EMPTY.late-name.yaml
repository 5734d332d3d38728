hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: "Produce", version: 13, body: {acks: -1, timeoutMs: 30000, topicData: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{key: "k", value: ""}, {key: "k", value: ""}]}]}]}]}, answer: {responses: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitionResponses: [{index: 0, errorCode: 0}]}]}}
        - {request: "Metadata", version: 12, body: {topics: [{name: "orders"}]}, answer: {topics: [{name: "orders", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}}
        - {request: "Produce", version: 13, body: {acks: -1, timeoutMs: 30000, topicData: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitionData: [{index: 0, records: [{timestamp: 1767225600000, records: [{key: "k", value: ""}, {key: "k", value: ""}]}]}]}]}, answer: {responses: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitionResponses: [{index: 0, errorCode: 0}]}]}}
message: "10.0.0.1:50000 (\"t1\") sent 4 empty values (length 0, not null) to orders."
count: 4
also: [KP-RESPONSE-IMPOSSIBLE]
