# A static member is stopped and comes back on another connection, with its place kept.
miss:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - client: 10.0.0.1:50000
      steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 3, minVersion: 0, maxVersion: 12}, {apiKey: 8, minVersion: 0, maxVersion: 12}, {apiKey: 9, minVersion: 0, maxVersion: 12}, {apiKey: 10, minVersion: 0, maxVersion: 12}, {apiKey: 11, minVersion: 0, maxVersion: 12}, {apiKey: 12, minVersion: 0, maxVersion: 12}, {apiKey: 13, minVersion: 0, maxVersion: 12}, {apiKey: 14, minVersion: 0, maxVersion: 12}, {apiKey: 18, minVersion: 0, maxVersion: 12}, {apiKey: 22, minVersion: 0, maxVersion: 12}]}}
        - {request: JoinGroup, version: 5, body: {groupId: g, sessionTimeoutMs: 10000, rebalanceTimeoutMs: 60000, memberId: "", groupInstanceId: i-1, protocolType: consumer, protocols: [{name: range, metadata: {message: ConsumerProtocolSubscription, version: 1, body: {topics: [orders]}}}]}, answer: {errorCode: 79, generationId: -1, protocolName: "", leader: "", memberId: m-1, members: []}}
        - {request: JoinGroup, version: 5, body: {groupId: g, sessionTimeoutMs: 10000, rebalanceTimeoutMs: 60000, memberId: m-1, groupInstanceId: i-1, protocolType: consumer, protocols: [{name: range, metadata: {message: ConsumerProtocolSubscription, version: 1, body: {topics: [orders]}}}]}, answer: {errorCode: 0, generationId: 1, protocolName: range, leader: m-1, memberId: m-1, members: []}}
        - {request: SyncGroup, version: 3, body: {groupId: g, generationId: 1, memberId: m-1, assignments: []}, answer: {errorCode: 0, assignment: ""}}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m-1, groupInstanceId: i-1}, answer: {errorCode: 0}, pause: 3s}
    - client: 10.0.0.1:50001
      begin: 25s
      steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, minVersion: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 3, minVersion: 0, maxVersion: 12}, {apiKey: 8, minVersion: 0, maxVersion: 12}, {apiKey: 9, minVersion: 0, maxVersion: 12}, {apiKey: 10, minVersion: 0, maxVersion: 12}, {apiKey: 11, minVersion: 0, maxVersion: 12}, {apiKey: 12, minVersion: 0, maxVersion: 12}, {apiKey: 13, minVersion: 0, maxVersion: 12}, {apiKey: 14, minVersion: 0, maxVersion: 12}, {apiKey: 18, minVersion: 0, maxVersion: 12}, {apiKey: 22, minVersion: 0, maxVersion: 12}]}}
        - {request: JoinGroup, version: 5, body: {groupId: g, sessionTimeoutMs: 10000, rebalanceTimeoutMs: 60000, memberId: "", groupInstanceId: i-1, protocolType: consumer, protocols: [{name: range, metadata: {message: ConsumerProtocolSubscription, version: 1, body: {topics: [orders]}}}]}, answer: {errorCode: 0, generationId: 1, protocolName: range, leader: m-2, memberId: m-2, members: []}}
        - {request: SyncGroup, version: 3, body: {groupId: g, generationId: 1, memberId: m-2, assignments: []}, answer: {errorCode: 0, assignment: ""}}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m-2, groupInstanceId: i-1}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m-2, groupInstanceId: i-1}, answer: {errorCode: 0}, pause: 3s}
