# SPDX-License-Identifier: MIT
from itertools import pairwise
from statistics import median

from reading.lines import Span, grouped, joined


def waits(capture, c):
    """The times of the client's first and last record, and of the reply."""
    sent = []
    for s in sorted(c.sent(c.client) + c.sent(c.server), key=lambda s: s.time):
        if s.source == c.client:
            sent.append(s.time)
        elif sent:
            yield sent[0], sent[-1], s.time
            sent = []
    if sent:
        yield sent[0], sent[-1], capture.end_of(c)


def spans(capture):
    for server, connections in grouped(capture.connections, lambda c: c.server).items():
        times = [0, *sorted(s.time for c in connections for s in c.sent(server)), capture.end]
        silences = [(a, b) for a, b in pairwise(times) if b - a >= 2]
        for c in connections:
            if c.exchanges or not any(s.head[:3] == b"\x17\3\3" for s in c.segments):
                continue
            # The definition gives no sizes. A producer sends much more than it gets, and a consumer does not.
            up, down = (sum(s.size for s in c.sent(side)) for side in (c.client, c.server))
            own, producer = list(waits(capture, c)), up > 2 * down and len(c.sent(c.server)) >= 10
            poll = median(end - last for _, last, end in own) if len(own) >= 5 and not producer else 0
            for first, last, end in own:
                silent = any(min(end, b) - max(last, a) >= 2 for a, b in silences)
                if end - last - poll >= 2 and (producer or silent or end == capture.end_of(c)):
                    yield Span(server, first, end, (silent, producer))


def lines(capture):
    return joined(spans(capture), 3, lambda c: sum(s.value[0] for s in c) >= 2 or any(s.value[1] for s in c))
