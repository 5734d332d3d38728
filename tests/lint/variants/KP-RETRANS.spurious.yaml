# SPDX-License-Identifier: MIT
# Each segment is repeated after its acknowledgement.
hit:
  trouble: {retransmit: 1}
  pause: 300ms
  steps:
    - {request: Metadata, version: 4, answer: {}}
    - {request: Metadata, version: 4, answer: {}}
    - {request: Metadata, version: 4, answer: {}}
    - {request: Metadata, version: 4, answer: {}}
    - {request: Metadata, version: 4, answer: {}}
    - {request: Metadata, version: 4, answer: {}}
    - {pause: 500ms}
severity: info
