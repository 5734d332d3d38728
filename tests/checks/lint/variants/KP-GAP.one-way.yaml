# A direction that is missing altogether is no gap.
hit:
  lose: [2, 5]
  close: open
  acks: false
  steps:
    - {request: Metadata, version: 4, answer: {}}
    - {request: Metadata, version: 4, answer: {}}
miss:
  lose: [2, 5, 7, 9]
  acks: false
  steps:
    - {request: Metadata, version: 4, answer: {}}
    - {request: Metadata, version: 4, answer: {}}
