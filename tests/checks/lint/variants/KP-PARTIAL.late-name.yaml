hit:
  clientId: "t1"
  connections:
    - steps:
        - {request: "Fetch", version: 13, body: {maxWaitMs: 500, minBytes: 1, topics: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitions: [{partition: 0, fetchOffset: 5, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitions: [{partitionIndex: 0, highWatermark: 999, records: {batches: [{baseOffset: 5, timestamp: 1767225600000, records: [{value: "v"}]}, {baseOffset: 6, timestamp: 1767225600000, records: [{value: "v"}]}], truncate: 20}}]}]}}
        - {request: "Metadata", version: 12, body: {topics: [{name: "o"}]}, answer: {topics: [{name: "o", topicId: "AAAAAAAAAAAAAAAAAAAABw"}]}}
        - {request: "Fetch", version: 13, body: {maxWaitMs: 500, minBytes: 1, topics: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitions: [{partition: 0, fetchOffset: 6, partitionMaxBytes: 1048576}]}]}, answer: {responses: [{topicId: "AAAAAAAAAAAAAAAAAAAABw", partitions: [{partitionIndex: 0, highWatermark: 999, records: {batches: [{baseOffset: 6, timestamp: 1767225600000, records: [{value: "v"}]}, {baseOffset: 7, timestamp: 1767225600000, records: [{value: "v"}]}], truncate: 20}}]}]}}
count: 2
also: [KP-RESPONSE-IMPOSSIBLE]
