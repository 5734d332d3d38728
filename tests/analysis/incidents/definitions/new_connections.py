# SPDX-License-Identifier: MIT
from reading.lines import Line, Span, bounds, chains, length
from reading.requests import accepted
from reading.tcp import host_of


def lines(capture):
    spans = [
        Span(host_of(c.client), c.segments[0].time, c.segments[0].time) for c in capture.connections if accepted(c)
    ]
    for chain in chains(spans, 2):
        if len(chain) >= 30 and length(chain) >= 10:
            yield Line(*bounds(chain), len(chain) >= 3 * length(chain))
