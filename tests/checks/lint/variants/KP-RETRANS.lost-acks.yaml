# SPDX-License-Identifier: MIT
# Each segment is repeated 200 ms after its acknowledgement, which therefore never reached the sender.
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
