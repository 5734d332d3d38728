# SPDX-License-Identifier: MIT
from itertools import pairwise

from reading.lines import Span, grouped, joined, slow_chains, with_marks
from reading.logs import reads
from reading.requests import is_follower


def samples(capture):
    shown = grouped((r for r in reads(capture) if r.fields), lambda r: r.exchange)
    for c in capture.connections:
        for x, following in pairwise(x for x in c.exchanges if x.api == "Fetch" and is_follower(x)):
            if x.response and not x.errors:
                if not shown[x] or any(r.offset is not None and r.offset >= r.end for r in shown[x]):
                    start, end = x.response.end, following.request.start
                    yield Span((x.client, x.server), start, end, end - start)


def lines(capture):
    times = list(samples(capture))
    events, failures = (slow_chains(times, limit, count=4, seconds=4, gap=6, share=0.1) for limit in (0.15, 0.3))
    return joined(with_marks(events, failures), 0)
