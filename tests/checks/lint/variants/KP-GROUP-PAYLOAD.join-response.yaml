# SPDX-License-Identifier: MIT
# Only the leader's connection is captured, and another member's topic name is cut.
hit:
  steps:
    - {request: JoinGroup, version: 5, body: {groupId: g, sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: m-1, protocolType: consumer, protocols: [{name: range, metadata: {hex: "00000000000100016fffffffff"}}]}, answer: {generationId: 4, protocolName: range, leader: m-1, memberId: m-1, members: [{memberId: m-1, metadata: {hex: "00000000000100016fffffffff"}}, {memberId: m-2, metadata: {hex: "00000000000100066f7264"}}]}}
miss:
  steps:
    - {request: JoinGroup, version: 5, body: {groupId: g, sessionTimeoutMs: 45000, rebalanceTimeoutMs: 60000, memberId: m-1, protocolType: consumer, protocols: [{name: range, metadata: {hex: "00000000000100016fffffffff"}}]}, answer: {generationId: 4, protocolName: range, leader: m-1, memberId: m-1, members: [{memberId: m-1, metadata: {hex: "00000000000100016fffffffff"}}, {memberId: m-2, metadata: {hex: "00000000000100016fffffffff"}}]}}
