# SPDX-License-Identifier: MIT
from reading.lines import Span, bounds, chains, grouped, joined
from reading.requests import syn_of
from reading.tcp import RST, host_of


def is_live(c, repeat):
    """Whether the receiver sends a packet within a second, and before the segment is repeated again."""
    for s in c.segments:
        if repeat.time <= s.time <= repeat.time + 1 and s is not repeat:
            if s.source != repeat.source:
                return not s.flags & RST
            if s.size and s.seq == repeat.seq:
                return False
    return False


def recoveries(c, sender):
    """The times of the segments that count."""
    sent, acknowledged, duplicates, progress, seen, overtaken = None, None, 0, 0, [], []
    for s in c.segments:
        if s.source != sender and s.ack is not None:
            if acknowledged is None or s.ack > acknowledged:
                acknowledged, duplicates, progress = s.ack, 0, s.time
            elif not s.size:
                duplicates += 1
        elif s.source == sender and s.size:
            if sent is None or s.seq >= sent:
                if acknowledged is None or sent is None or acknowledged >= sent:
                    progress, duplicates = s.time, 0
                overtaken.append(s)
            elif any(start <= s.seq < end for start, end in reversed(seen)):
                if is_live(c, s) and (s.time - progress >= 0.15 or duplicates >= 2):
                    yield s.time
            elif s.time - next((o.time for o in overtaken if o.seq > s.seq), s.time) >= 0.001:
                yield s.time
            seen.append((s.seq, s.seq + s.size))
            sent = max(sent or 0, s.seq + s.size)


def recognised(c):
    """When a connection is known to carry Kafka's protocol."""
    if syn_of(c):
        return 0
    return min((x.response.end for x in c.exchanges if x.response), default=0)


def spans(capture):
    for pair in grouped(capture.connections, lambda c: (host_of(c.client), c.server)).values():
        found = [
            Span(0, t, t)
            for c in pair
            for sender, _ in c.directions()
            for t in recoveries(c, sender)
            if t >= recognised(c)
        ]
        for chain in chains(found, 8):
            start, end = bounds(chain)
            total = sum(s.size > 0 and start <= s.time <= end for c in pair for s in c.segments)
            if len(chain) >= 0.005 * total:
                yield Span(0, start, end, (len(chain), total))


def lines(capture):
    found = []
    for chain in chains(spans(capture), 0):
        count, total = (sum(s.value[i] for s in chain) for i in (0, 1))
        if count >= 5:
            found.append(Span(0, *bounds(chain), count >= 8 and count >= 0.02 * total))
    return joined(found, 0)
