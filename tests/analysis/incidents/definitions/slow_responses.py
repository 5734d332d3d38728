# SPDX-License-Identifier: MIT
from reading.groups import HEARTBEATS
from reading.lines import Span, overlapping, slow_chains, with_marks
from reading.requests import allowed_wait, turns
from reading.tcp import acknowledgement_times, host_of
from reading.tls import estimates

APIS = {"Produce", "Fetch", "ShareFetch", "ShareAcknowledge", "OffsetCommit", "OffsetFetch", "ListOffsets", "Heartbeat"}
APIS |= {
    *HEARTBEATS,
    "AddPartitionsToTxn",
    "AddOffsetsToTxn",
    "TxnOffsetCommit",
    "EndTxn",
    "Metadata",
    "FindCoordinator",
}
DISTANT = 0.075  # as for slow-acks


def network_time(x, start, end):
    """The part of a wait that retransmissions of the request, or the distance to the broker, explain."""
    c = x.connection
    trip = min([trip for time, trip in acknowledgement_times(c, c.client) if time <= end][-3:], default=0)
    own = [s for s in c.segments if s.size and s.source == c.client and s.time <= end]
    last_byte = max(s.seq + s.size for s in own if s.time <= x.request.end)
    arrived = max(start, *(s.time for s in own if s.seq < last_byte))
    return arrived - start + (trip if trip >= DISTANT else 0)


def samples(capture):
    for x, start, end in turns(capture):
        between_brokers = x.api == "AddPartitionsToTxn" and x.version >= 4
        if x.response and x.api in APIS and not between_brokers:
            if (time := end - start - allowed_wait(x)) >= 0.1:
                time -= network_time(x, start, end)
            yield Span((x.client, x.api, x.server), end, end, time)


def estimated_writes(capture):
    for e in estimates(capture):
        key = host_of(e.connection.client), "encrypted", e.connection.server
        yield from (Span(key, w.end, w.end, w.end - w.last) for w in e.waits if e.is_producer and w.answered)


def lines(capture):
    times = [*samples(capture), *estimated_writes(capture)]
    events = slow_chains(times, 0.1, count=6, seconds=8, gap=6, share=0.25)
    failures = slow_chains(times, 0.2, count=6, seconds=8, gap=6, share=0.5)
    return overlapping(s._replace(key=s.value and s.key[2]) for s in with_marks(events, failures))
