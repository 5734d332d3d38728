# SPDX-License-Identifier: MIT
from reading.lines import Span, joined

ALERT, HANDSHAKE, DATA = b"\x15\3", b"\x16\3", b"\x17\3"
# An encrypted alert of TLS 1.3. Java pads it.
ALERT_SIZES = {24, 40}


def ending(c):
    """How a closed connection ends in its handshake, or None."""
    sent, got = c.sent(c.client), c.sent(c.server)
    if not sent or c.exchanges and c.exchanges[0].response:
        return None
    if sent[0].head[:2] != HANDSHAKE or sent[0].head[5:6] != b"\1":
        return (
            "client without TLS" if got and got[0].head[:2] == ALERT and sent[0].head[:2] not in (ALERT, DATA) else None
        )
    if not got or got[0].head[:2] not in (ALERT, HANDSHAKE):
        return "server without TLS" if got or c.close.source == c.server else None
    if any(s.head[:2] == ALERT and s.head[3:5] == b"\0\2" for s in sent + got):
        return "alert"
    # A client's Finished message is longer than an encrypted alert with a ChangeCipherSpec.
    later = [s for s in sent if s.time > got[0].time]
    if sum(s.size for s in later) <= 46:
        return "alert" if later else "client closes" if c.close.source == c.client else None
    # In TLS 1.3, the server refuses a client's certificate after that message.
    reply = [s for s in got if s.time > later[0].time]
    return "alert" if len(reply) == 1 and reply[0].head[:2] == DATA and reply[0].size in ALERT_SIZES else None


def lines(capture):
    ended = ((c, ending(c)) for c in capture.connections if c.close)
    return joined((Span(how, c.segments[0].time, c.close.time) for c, how in ended if how), 35, lambda c: len(c) >= 3)
