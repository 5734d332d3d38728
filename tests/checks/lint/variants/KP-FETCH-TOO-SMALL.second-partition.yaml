miss:
  clientId: "t1"
  connections:
    - steps:
        - {request: "Metadata", version: 12, body: {topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}}
        - {request: "Fetch", version: 13, body: {maxWaitMs: 500, minBytes: 1, topics: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitions: [{partition: 0, fetchOffset: 0, partitionMaxBytes: 100}, {partition: 1, fetchOffset: 5, partitionMaxBytes: 100}]}]}, answer: {responses: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitions: [{partitionIndex: 0, highWatermark: 999, records: [{baseOffset: 0, timestamp: 1767225600000, records: [{value: "v"}]}]}, {partitionIndex: 1, highWatermark: 999, records: {batches: [{baseOffset: 5, timestamp: 1767225600000, records: [{value: {text: "a", times: 200}}]}], truncate: 170}}]}]}}
        - {request: "Fetch", version: 13, body: {maxWaitMs: 500, minBytes: 1, topics: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitions: [{partition: 1, fetchOffset: 5, partitionMaxBytes: 100}, {partition: 0, fetchOffset: 1, partitionMaxBytes: 100}]}]}, answer: {responses: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitions: [{partitionIndex: 1, highWatermark: 999, records: [{baseOffset: 5, timestamp: 1767225600000, records: [{value: {text: "a", times: 200}}]}]}, {partitionIndex: 0, highWatermark: 999, records: ""}]}]}}
        - {request: "Fetch", version: 13, body: {maxWaitMs: 500, minBytes: 1, topics: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitions: [{partition: 0, fetchOffset: 1, partitionMaxBytes: 100}, {partition: 1, fetchOffset: 6, partitionMaxBytes: 100}]}]}, answer: {responses: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitions: [{partitionIndex: 0, highWatermark: 999, records: ""}, {partitionIndex: 1, highWatermark: 999, records: ""}]}]}}
also: [KP-RESPONSE-IMPOSSIBLE]
