# SPDX-License-Identifier: MIT
from reading.lines import Span, grouped, joined, length
from reading.requests import accepted, expects_response, syn_of
from reading.tcp import host_of
from tls_handshake_failed import ending

LONGEST_CLOSE_NOTIFY = 40  # with Java's padding in TLS 1.3


def counts(c):
    time = c.close.time
    sent, got = ([s for s in c.sent(side) if s.time <= time] for side in (c.client, c.server))
    if sent and sent[-1].head[:3] in (b"\x17\3\3", b"\x15\3\3") and sent[-1].size <= LONGEST_CLOSE_NOTIFY:
        return False
    requests = [x for x in c.exchanges if x.request.start <= time]
    if requests and not requests[-1].response and expects_response(requests[-1]):
        return True
    return (sent and time - sent[-1].time <= 5) or (accepted(c) and not got and time - c.segments[0].time <= 5)


def spans(capture):
    for c in capture.connections:
        if c.close and c.close.source == c.server and (accepted(c) or not syn_of(c)) and counts(c) and not ending(c):
            client = c.exchanges[0].client if c.exchanges else (host_of(c.client), None)
            yield Span(c.server, c.close.time, c.close.time, client)


def failure(chain):
    return any(len(own) >= 3 and length(own) >= 2 for own in grouped(chain, lambda s: s.value).values())


def lines(capture):
    return joined(spans(capture), 35, failure)
