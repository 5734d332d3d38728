# SPDX-License-Identifier: MIT
from itertools import pairwise

from reading.groups import HEARTBEATS, group_of
from reading.lines import Span, chains, grouped, joined
from reading.logs import commits
from reading.requests import has_records
from reading.tcp import host_of
from reading.tls import estimates


def is_plain(capture, x):
    partitions = capture.partitions(x.response.body.get("responses"))
    return not x.errors and not x.throttle and all(p.get("preferredReadReplica", -1) < 0 for _, p in partitions)


def progress(capture, client):
    offsets = {}
    for c in commits(capture):
        by_its_producer = c.exchange.api == "TxnOffsetCommit" and c.group == group_of(capture).get(client)
        if (c.exchange.client == client or by_its_producer) and offsets.get(c.partition) != c.offset:
            offsets[c.partition] = c.offset
            yield c.time
    yield from (x.response.end for x in capture.answered("ShareAcknowledge") if x.client == client)


def failure(capture, client, fetches, start, end):
    got = [x.response.end for x in fetches if x.response and x.response.end <= start and has_records(capture, x)]
    if not got or got[-1] - got[0] < 3 or start - got[-1] > 5:
        return False
    for x in capture.answered("SyncGroup", *HEARTBEATS):
        if x.client == client and x.response.body.get("assignment") is not None and abs(x.response.end - start) <= 5:
            return False
    times = [start, *sorted(t for t in progress(capture, client) if start < t < end), end]
    return any(b - a >= 15 for a, b in pairwise(times))


def spans(capture):
    def done(x):
        return x.response.end if x.response else capture.end_of(x.connection)

    for client, fetches in grouped(capture.requests("Fetch", "ShareFetch"), lambda x: x.client).items():
        last = fetches[0]
        for x in [*fetches[1:], None]:
            start, end = done(last), min(x.request.start if x else capture.end, capture.end_of(last.connection))
            if end - start >= 5 and last.response and is_plain(capture, last):
                key = group_of(capture).get(client) or client[0]
                yield Span(key, start, end, failure(capture, client, fetches, start, end))
            last = max(last, x or last, key=done)


def estimated_spans(capture):
    consumers = (e for e in estimates(capture) if e.long_poll)
    for host, own in grouped(consumers, lambda e: host_of(e.connection.client)).items():
        fetches = [Span(host, w.first, w.end, e.connection) for e in own for w in e.waits]
        for busy, following in pairwise([*chains(fetches, 0), None]):
            last = max(busy, key=lambda s: s.end)
            end = min(following[0].start if following else capture.end, capture.end_of(last.value))
            if end - last.end >= 5:
                yield Span(host, last.end, end, False)


def lines(capture):
    return joined([*spans(capture), *estimated_spans(capture)], 15)
