# A Heartbeat comes on another connection meanwhile; and one of another member.
hit:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - client: "10.0.0.1:50000"
      steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
        - {request: JoinGroup, version: 5, body: {groupId: g, sessionTimeoutMs: 10000, rebalanceTimeoutMs: 60000, memberId: m-1, groupInstanceId: null, protocolType: consumer, protocols: [{name: range, metadata: {message: ConsumerProtocolSubscription, version: 1, body: {topics: [orders]}}}]}, answer: {errorCode: 0, generationId: 1, protocolName: range, leader: m-1, memberId: m-1, members: []}}
        - {request: SyncGroup, version: 3, body: {groupId: g, generationId: 1, memberId: m-1, assignments: []}, answer: {errorCode: 0, assignment: ""}}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m-1, groupInstanceId: null}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m-1, groupInstanceId: null}, answer: {errorCode: 0}, pause: 12s}
    - client: "10.0.0.1:50001"
      begin: 9s
      steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m-2, groupInstanceId: null}, answer: {errorCode: 0}, pause: 1ms}
miss:
  server: 10.0.0.2:9092
  clientId: t1
  connections:
    - client: "10.0.0.1:50000"
      steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
        - {request: JoinGroup, version: 5, body: {groupId: g, sessionTimeoutMs: 10000, rebalanceTimeoutMs: 60000, memberId: m-1, groupInstanceId: null, protocolType: consumer, protocols: [{name: range, metadata: {message: ConsumerProtocolSubscription, version: 1, body: {topics: [orders]}}}]}, answer: {errorCode: 0, generationId: 1, protocolName: range, leader: m-1, memberId: m-1, members: []}}
        - {request: SyncGroup, version: 3, body: {groupId: g, generationId: 1, memberId: m-1, assignments: []}, answer: {errorCode: 0, assignment: ""}}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m-1, groupInstanceId: null}, answer: {errorCode: 0}, pause: 3s}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m-1, groupInstanceId: null}, answer: {errorCode: 0}, pause: 12s}
    - client: "10.0.0.1:50001"
      begin: 9s
      steps:
        - {request: ApiVersions, version: 3, body: {clientSoftwareName: t, clientSoftwareVersion: "1"}, answer: {apiKeys: [{apiKey: 0, maxVersion: 12}, {apiKey: 1, minVersion: 0, maxVersion: 12}, {apiKey: 2, maxVersion: 9}, {apiKey: 3, maxVersion: 12}, {apiKey: 10, maxVersion: 4}, {apiKey: 11, maxVersion: 9}, {apiKey: 12, maxVersion: 4}, {apiKey: 14, maxVersion: 5}, {apiKey: 18, maxVersion: 4}]}}
        - {request: Heartbeat, version: 3, body: {groupId: g, generationId: 1, memberId: m-1, groupInstanceId: null}, answer: {errorCode: 0}, pause: 1ms}
message: "g: no heartbeat from m-1 was captured for 12001 ms; the session timeout is 10000 ms."
count: 1
also: [KP-RESPONSE-IMPOSSIBLE]
