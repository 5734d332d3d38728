# In the miss, the capture ends before the first response.
hit:
  lose: [2, 4, 6]
  close: open
  acks: false
  handshake: false
  steps:
    - {request: Metadata, version: 4, answer: {}}
    - {request: Metadata, version: 4, answer: {}}
    - {request: Metadata, version: 4, answer: {}}
miss:
  lose: [2]
  close: open
  acks: false
  handshake: false
  steps:
    - {request: Metadata, version: 4, answer: {}}
