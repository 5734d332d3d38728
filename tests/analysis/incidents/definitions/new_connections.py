# SPDX-License-Identifier: MIT
from reading.lines import Line, Span, bounds, chains, length
from reading.requests import accepted
from reading.tcp import host_of


def counts(c):
    return accepted(c) and (c.exchanges or any(s.head[:2] == b"\x16\3" for s in c.segments))


def lines(capture):
    spans = [Span(host_of(c.client), c.segments[0].time, c.segments[0].time) for c in capture.connections if counts(c)]
    for chain in chains(spans, 2):
        if len(chain) >= 30 and length(chain) >= 10:
            yield Line(*bounds(chain), len(chain) >= 3 * length(chain))
