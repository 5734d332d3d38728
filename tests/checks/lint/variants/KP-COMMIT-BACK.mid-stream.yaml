# A rejected commit changes nothing.
hit:
  server: "10.0.0.2:9092"
  clientId: t1
  connections:
    - client: "10.0.0.1:50000"
      handshake: false
      close: open
      begin: "1s"
      steps:
        - {request: OffsetCommit, version: 8, body: {groupId: g, generationIdOrMemberEpoch: 4, memberId: m-1, topics: [{name: orders, partitions: [{partitionIndex: 0, committedOffset: 90}]}]}, answer: {topics: [{name: orders, partitions: [{partitionIndex: 0, errorCode: 0}]}]}}
    - client: "10.0.0.3:50000"
      handshake: false
      close: open
      begin: "3s"
      steps:
        - {request: OffsetCommit, version: 8, body: {groupId: g, generationIdOrMemberEpoch: 5, memberId: m-2, topics: [{name: orders, partitions: [{partitionIndex: 0, committedOffset: 40}]}]}, answer: {topics: [{name: orders, partitions: [{partitionIndex: 0, errorCode: 0}]}]}}
miss:
  client: "10.0.0.1:50000"
  server: "10.0.0.2:9092"
  clientId: t1
  handshake: false
  close: open
  steps:
    - {request: OffsetCommit, version: 8, body: {groupId: g, generationIdOrMemberEpoch: 4, memberId: m-1, topics: [{name: orders, partitions: [{partitionIndex: 0, committedOffset: 90}]}]}, answer: {topics: [{name: orders, partitions: [{partitionIndex: 0, errorCode: 27}]}]}}
    - {request: OffsetCommit, version: 8, body: {groupId: g, generationIdOrMemberEpoch: 4, memberId: m-1, topics: [{name: orders, partitions: [{partitionIndex: 0, committedOffset: 40}]}]}, answer: {topics: [{name: orders, partitions: [{partitionIndex: 0, errorCode: 0}]}]}}
message: "g: 10.0.0.3:50000 (\"t1\") moved the committed offset of orders-0 back from 90 (committed on another connection) to 40."
