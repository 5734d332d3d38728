miss:
  clientId: "t1"
  connections:
    - closedBy: "server"
      steps:
        - {request: "Metadata", version: 12, body: {topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}}
        - {request: "Fetch", version: 13, body: {maxWaitMs: 500, minBytes: 1, topics: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitions: [{partitionIndex: 0, highWatermark: 999, records: [{baseOffset: 0, timestamp: 1767225600000, records: [{value: {text: "ab", times: 3000}}]}]}]}]}}
options: {"KP-FRAME-BIG-RSP.receive-max": 5000}
also: [KP-RESPONSE-IMPOSSIBLE]
