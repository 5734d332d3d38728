# The last GSSAPI token gets no reply, so a much later close is no refusal.
hit:
  closedBy: server
  steps:
    - {request: SaslHandshake, version: 0, body: {mechanism: GSSAPI}, answer: {mechanisms: [GSSAPI]}}
    - {frame: 6082000d 0609 2a864886f712010202 0100}
miss:
  closedBy: server
  steps:
    - {request: SaslHandshake, version: 0, body: {mechanism: GSSAPI}, answer: {mechanisms: [GSSAPI]}}
    - {frame: 6082000d 0609 2a864886f712010202 0100}
    - {pause: 600s}
