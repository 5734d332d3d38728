# SPDX-License-Identifier: MIT
from itertools import pairwise

from reading.lines import Span, grouped, joined
from reading.tls import estimates


def spans(capture):
    for server, own in grouped(estimates(capture), lambda e: e.connection.server).items():
        times = sorted(s.time for c in capture.connections if c.server == server for s in c.sent(server))
        silences = [(a, b) for a, b in pairwise([0, *times, capture.end]) if b - a >= 2]
        for e in own:
            for w in e.waits:
                silent = any(min(w.end, b) - max(w.last, a) >= 2 for a, b in silences)
                if w.end - w.last - e.long_poll >= 2 and (not e.long_poll or silent or not w.answered):
                    yield Span(server, w.first, w.end, (silent, e.is_producer))


def lines(capture):
    return joined(spans(capture), 3, lambda c: sum(s.value[0] for s in c) >= 2 or any(s.value[1] for s in c))
