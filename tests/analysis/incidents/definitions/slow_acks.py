# SPDX-License-Identifier: MIT
from reading.lines import Span, overlapping, slow_chains, with_marks
from reading.tcp import acknowledgement_times, host_of


def samples(capture):
    for c in capture.connections:
        for sender, _ in c.directions():
            for time, duration in acknowledgement_times(c, sender):
                yield Span((host_of(c.client), sender == c.server, c.server), time, time, duration)


def lines(capture):
    times = list(samples(capture))
    events, failures = (slow_chains(times, limit, count=6, seconds=5, gap=6, share=0.9) for limit in (0.075, 0.3))
    return overlapping(s._replace(key=s.key[1]) for s in with_marks(events, failures))
