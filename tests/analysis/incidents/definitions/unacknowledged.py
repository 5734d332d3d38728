# SPDX-License-Identifier: MIT
from reading.lines import Span, always, joined
from reading.tcp import RST


def retransmitted(c, sender):
    sent, acknowledged, is_open, repeats = -(2**31), -(2**31), True, []
    for s in c.segments:
        if s.source != sender and s.ack is not None and not s.flags & RST:
            is_open = s.window > 0
            if s.ack > acknowledged or not is_open:
                yield repeats
                acknowledged, repeats = s.ack, []
        elif s.source == sender and s.size:
            if s.seq < sent and is_open:
                repeats.append(s.time)
            elif s.seq >= sent:
                yield repeats
                repeats = []
            sent = max(sent, s.seq + s.size)
    yield repeats


def missing(c, sender):
    """When the first hole appeared that the receiver never acknowledged."""
    acknowledged = max((s.ack for s in c.segments if s.source != sender and s.ack is not None), default=None)
    if acknowledged is None:
        return None
    for s in sorted((s for s in c.segments if s.source == sender and not s.flags & RST), key=lambda s: s.seq):
        if s.seq > acknowledged + 1:
            return s.time
        acknowledged = max(acknowledged, s.seq + s.size)
    return None


def spans(capture):
    for c in capture.connections:
        for sender, receiver in c.directions():
            key = c.server, sender == c.server
            for repeats in retransmitted(c, sender):
                if repeats and repeats[-1] - repeats[0] >= 2:
                    yield Span(key, repeats[0], repeats[-1])
            if (since := missing(c, sender)) is not None:
                last = max(s.time for s in c.segments if s.source == receiver)
                if last - since >= 5:
                    yield Span(key, since, last)


def lines(capture):
    return joined(spans(capture), 15, always)
