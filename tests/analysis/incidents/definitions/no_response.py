# SPDX-License-Identifier: MIT
from reading.lines import Span, always, joined
from reading.requests import allowed_wait, turns
from reading.tcp import zero_windows


def counts(capture, x, start, end):
    c = x.connection
    if x.api in ("JoinGroup", "SyncGroup") or all(s.source == c.client for s in c.segments):
        return False
    before = [other.response.end for other in c.exchanges if other.response and other.response.end <= start]
    if any(max(before, default=0) <= orphan.end <= start for orphan in c.orphans):
        return False
    return not any(a < end and start < b for a, b in zero_windows(c, c.client, capture.end))


def lines(capture):
    overdue = ((x, start, end) for x, start, end in turns(capture) if end - start >= 2 + allowed_wait(x))
    return joined((Span(x.server, x.request.end, b) for x, a, b in overdue if counts(capture, x, a, b)), 3, always)
