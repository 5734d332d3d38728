miss:
  clientId: "t1"
  lose: [12]
  connections:
    - steps:
        - {request: "Metadata", version: 12, body: {topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}}
        - {request: "Fetch", version: 13, body: {sessionId: 0, sessionEpoch: 0, maxWaitMs: 500, minBytes: 1500, topics: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 1000}, {partition: 1, fetchOffset: 0, partitionMaxBytes: 1000}]}]}, answer: {sessionId: 7, responses: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitions: [{partitionIndex: 0, highWatermark: 999, records: ""}, {partitionIndex: 1, highWatermark: 999, records: ""}]}]}}
        - {request: "Fetch", version: 13, body: {sessionId: 7, sessionEpoch: 1, maxWaitMs: 500, minBytes: 1500, topics: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitions: [{partition: 2, fetchOffset: 0, partitionMaxBytes: 1000}]}]}, answer: {sessionId: 7, responses: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitions: [{partitionIndex: 2, highWatermark: 999, records: ""}]}]}}
        - {request: "Fetch", version: 13, body: {sessionId: 7, sessionEpoch: 2, maxWaitMs: 500, minBytes: 1500, topics: [], forgottenTopicsData: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitions: [0]}]}, answer: {sessionId: 7, responses: []}}
        - {request: "Fetch", version: 13, body: {sessionId: 7, sessionEpoch: 3, maxWaitMs: 500, minBytes: 1500, topics: []}, answer: {sessionId: 7, responses: []}}
also: [KP-RESPONSE-IMPOSSIBLE]
