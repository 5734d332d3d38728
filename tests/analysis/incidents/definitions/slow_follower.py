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


def series(times, limit):
    """The 4 s lie between the late requests. The line begins earlier, at the response before the first."""
    chains = slow_chains(times, limit, count=4, seconds=4, gap=6, share=0.1)
    return (chain for chain in chains if chain[-1].end - chain[0].end >= 4)


def lines(capture):
    times = list(samples(capture))
    return joined(with_marks(series(times, 0.15), series(times, 0.3)), 0)
