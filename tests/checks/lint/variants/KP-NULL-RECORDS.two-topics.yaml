hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - steps:
        - {request: "Fetch", version: 12, body: {maxWaitMs: 500, topics: [{topic: "a", partitions: [{partition: 0, partitionMaxBytes: 1000000}]}, {topic: "b", partitions: [{partition: 0, partitionMaxBytes: 1000000}]}, {topic: "c", partitions: [{partition: 0, partitionMaxBytes: 1000000}]}]}, answer: {responses: [{topic: "a", partitions: [{partitionIndex: 0, records: null}]}, {topic: "b", partitions: [{partitionIndex: 0, records: null}]}, {topic: "c", partitions: [{partitionIndex: 0, records: null}]}]}}
message: "Fetch response for a-0: records is null, but there is no error code."
count: 1
