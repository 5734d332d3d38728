# The leader is not in the capture. A static member that restarts keeps its partitions under a new member id.
hit:
  server: "10.0.0.2:9092"
  clientId: t1
  connections:
    - client: "10.0.0.3:50000"
      handshake: false
      close: open
      begin: "3s"
      steps:
        - {request: SyncGroup, version: 3, body: {groupId: g, generationId: 4, memberId: m-2, assignments: []}, answer: {assignment: {message: ConsumerProtocolAssignment, version: 0, body: {assignedPartitions: [{topic: orders, partitions: [2]}]}}}}
    - client: "10.0.0.4:50000"
      handshake: false
      close: open
      begin: "4s"
      steps:
        - {request: SyncGroup, version: 3, body: {groupId: g, generationId: 4, memberId: m-3, assignments: []}, answer: {assignment: {message: ConsumerProtocolAssignment, version: 0, body: {assignedPartitions: [{topic: orders, partitions: [2, 3]}]}}}}
miss:
  server: "10.0.0.2:9092"
  clientId: t1
  connections:
    - client: "10.0.0.3:50000"
      handshake: false
      close: open
      begin: "3s"
      steps:
        - {request: SyncGroup, version: 3, body: {groupId: g, generationId: 4, memberId: m-2, groupInstanceId: i, assignments: []}, answer: {assignment: {message: ConsumerProtocolAssignment, version: 0, body: {assignedPartitions: [{topic: orders, partitions: [2]}]}}}}
    - client: "10.0.0.4:50000"
      handshake: false
      close: open
      begin: "4s"
      steps:
        - {request: SyncGroup, version: 3, body: {groupId: g, generationId: 4, memberId: m-3, groupInstanceId: i, assignments: []}, answer: {assignment: {message: ConsumerProtocolAssignment, version: 0, body: {assignedPartitions: [{topic: orders, partitions: [2]}]}}}}
message: "g: SyncGroup assigns orders-2 to both m-2 and m-3 in generation 4."
