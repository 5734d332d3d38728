hit:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: OffsetFetch, version: 8, body: {groups: [{groupId: a, topics: [{name: orders, partitionIndexes: [0]}]}, {groupId: b, topics: []}]}, answer: {groups: [{groupId: a, topics: [{name: orders, partitions: [{partitionIndex: 0}]}]}, {groupId: b, topics: [{name: orders, partitions: [{partitionIndex: 1}]}]}]}}
miss:
  client: 10.0.0.1:50000
  server: 10.0.0.2:9092
  clientId: t1
  steps:
    - {request: OffsetFetch, version: 8, body: {groups: [{groupId: a, topics: [{name: orders, partitionIndexes: [0]}]}, {groupId: b, topics: null}]}, answer: {groups: [{groupId: a, topics: [{name: orders, partitions: [{partitionIndex: 0}]}]}, {groupId: b, topics: [{name: orders, partitions: [{partitionIndex: 1}]}]}]}}
message: 'The OffsetFetch v8 response from 10.0.0.2:9092 gives orders-1 a result that was not requested.'
