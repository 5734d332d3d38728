# With 16 bytes in flight, the last 8 do not fit a window of 20 (RFC 9293, section 3.8.6).
miss:
  acks: false
  steps:
    - {window: 20, from: server}
    - {bytes: 00000014 0003 0004 00000000 0005 6372, pause: 10ms}
    - {window: 20, from: server, pause: 40ms}
    - {bytes: 616674 ffffffff 01, pause: 50us}
    - {bytes: 00000016 00000000 00000000 00000000 ffff ffffffff 00000000, from: server}
    - {window: 20, from: server}
    - {bytes: 00000014 0003 0004 00000001 0005 6372, pause: 10ms}
    - {window: 20, from: server, pause: 40ms}
    - {bytes: 616674 ffffffff 01, pause: 50us}
    - {bytes: 00000016 00000001 00000000 00000000 ffff ffffffff 00000000, from: server}
    - {window: 20, from: server}
    - {bytes: 00000014 0003 0004 00000002 0005 6372, pause: 10ms}
    - {window: 20, from: server, pause: 40ms}
    - {bytes: 616674 ffffffff 01, pause: 50us}
    - {bytes: 00000016 00000002 00000000 00000000 ffff ffffffff 00000000, from: server}
    - {window: 20, from: server}
