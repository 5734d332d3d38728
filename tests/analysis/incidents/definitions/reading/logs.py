# SPDX-License-Identifier: MIT
"""What messages show of partitions: reads, writes, the ends of logs and committed offsets."""

from collections import defaultdict
from functools import lru_cache
from typing import NamedTuple

from reading.lines import grouped
from reading.requests import batches, is_follower, next_offset, record_count

MAX_LAG = 60  # the default of --max-lag


class Read(NamedTuple):
    exchange: object
    partition: tuple
    time: float
    offset: int | None  # Unknown if the fetch session named it before the capture began.
    fields: dict  # Empty if an incremental response leaves the partition out.

    @property
    def reached(self):
        return next_offset(batches(self.fields)[-1]) if batches(self.fields) else self.offset

    @property
    def end(self):
        committed = self.exchange.request.body.get("isolationLevel") == 1
        return self.fields.get("lastStableOffset" if committed else "highWatermark", -1)


class Offset(NamedTuple):
    exchange: object
    group: str | None
    partition: tuple
    time: float
    offset: int


@lru_cache(1)
def reads(capture):
    """One Read for each Fetch response and each partition of its fetch session."""
    result, sessions = [], defaultdict(dict)
    for x in capture.answered("Fetch"):
        body, session = x.request.body, sessions[x.client, x.server, is_follower(x) or x.connection]
        if body.get("sessionEpoch", -1) <= 0:
            session.clear()
        session.update((key, p["fetchOffset"]) for key, p in capture.partitions(body.get("topics")))
        for key, _ in capture.partitions(body.get("forgottenTopicsData")):
            session.pop(key, None)
        got = dict(capture.partitions(x.response.body.get("responses")))
        result += (Read(x, key, x.response.end, session.get(key), got.get(key, {})) for key in session | got)
    return result


@lru_cache(1)
def consumers(capture):
    """The reads of each consumer and partition."""
    return grouped(
        (r for r in reads(capture) if not is_follower(r.exchange)), lambda r: (r.exchange.client, r.partition)
    )


@lru_cache(1)
def writes(capture):
    """(exchange, partition, first offset, count) of each acknowledged write."""
    result = []
    for x in capture.answered("Produce"):
        sent = dict(capture.partitions(x.request.body.get("topicData")))
        for key, p in capture.partitions(x.response.body.get("responses")):
            if not p["errorCode"] and key in sent:
                result.append((x, key, p["baseOffset"], record_count(sent[key])))
    return result


def lookups(capture):
    for x in capture.answered("ListOffsets"):
        asked = dict(capture.partitions(x.request.body.get("topics")))
        for key, p in capture.partitions(x.response.body.get("topics")):
            yield x, key, asked.get(key, {}).get("timestamp"), p.get("offset", -1)


@lru_cache(1)
def log_ends(capture):
    """For each partition, the (time, offset) of each sign of its end."""
    ends = defaultdict(list)
    for r in reads(capture):
        if r.fields.get("highWatermark", -1) >= 0:
            ends[r.partition].append((r.time, r.fields["highWatermark"]))
    for x, key, first, count in writes(capture):
        ends[key].append((x.response.end, first + count))
    for x, key, timestamp, offset in lookups(capture):
        if timestamp == -1 and offset >= 0:
            ends[key].append((x.response.end, offset))
    return defaultdict(list, {key: sorted(signs) for key, signs in ends.items()})


def log_end(capture, partition, time):
    return max((offset for at, offset in log_ends(capture)[partition] if at <= time), default=None)


@lru_cache(1)
def commits(capture):
    """The accepted commits."""
    result = []
    for x in capture.answered("OffsetCommit", "TxnOffsetCommit"):
        good = {key for key, p in capture.partitions(x.response.body.get("topics")) if not p["errorCode"]}
        for key, p in capture.partitions(x.request.body.get("topics")):
            if key in good:
                result.append(Offset(x, x.request.body["groupId"], key, x.response.end, p["committedOffset"]))
    return result


def spaced(offsets):
    """The commits that change the offset, and are 2 s apart."""
    result = offsets[:1]
    for o in offsets:
        if o.time - result[-1].time >= 2 and o.offset != result[-1].offset:
            result.append(o)
    return result


def fetched_offsets(capture):
    """The offsets in OffsetFetch responses. -1 means that the group has none."""
    for x in capture.answered("OffsetFetch"):
        for group in x.response.body.get("groups") or [x.response.body]:
            name = group.get("groupId", x.request.body.get("groupId"))
            for key, p in capture.partitions(group.get("topics")):
                if not p["errorCode"]:
                    yield Offset(x, name, key, x.response.end, p["committedOffset"])


def falls_behind(first, last, offsets_read, seconds):
    """The mark of the kinds that measure a distance to the end of a log, from its first and last value."""
    if last >= 1.25 * first and last >= first + 20:
        return True
    return first - last <= offsets_read / 4 and last * seconds >= MAX_LAG * offsets_read
