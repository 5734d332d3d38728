# SPDX-License-Identifier: MIT
"""Finds contradictions about logs by brute force, from Kafka's semantics and independently of lint.

It needs a complete capture in which each Produce has a response, no topic is recreated, no log is truncated and no
transaction times out.
"""

from collections import defaultdict
from dataclasses import dataclass
from itertools import pairwise

# A log's bounds. None of them falls, and none exceeds the next.
START, STABLE, WATERMARK, END = range(4)
BOUNDS = "log start", "last stable offset", "high watermark", "log end"
OUT_OF_RANGE, TOO_LARGE, OUT_OF_ORDER = 1, 10, 45


def batches(partition):
    return [b for b in (partition.get("records") or {}).get("batches", []) if b.get("magic") == 2 and b.get("records")]


def identity(batch):
    return batch["producerId"], batch["producerEpoch"], batch["baseSequence"], batch["baseTimestamp"], batch["crc"]


@dataclass
class Stored:
    exchange: object
    batch: dict
    first: int
    append_time: int = -1

    @property
    def end(self):
        return self.first + self.batch["lastOffsetDelta"] + 1

    @property
    def producer(self):
        return self.batch["producerId"]

    def records(self):
        for r in self.batch["records"]:
            time = r["timestamp"] if self.append_time < 0 else self.append_time
            writer = self.producer >= 0 and identity(self.batch)[:3]
            yield (
                self.first + r["offset"] - self.batch["baseOffset"],
                (time, r["key"], r["value"], r["headers"], writer),
            )


class Log:
    def __init__(self, recording):
        self.recording = recording
        self.floors, self.ceilings, self.stored, self.sent = [], [], [], []
        self.answers = defaultdict(list)

    def bound(self, e, kind, value):
        if value >= 0:
            self.floors.append((e, kind, value))
            self.ceilings.append((e, kind, value))

    def add(self, e, asked, got):
        self.answers[e.api].append((e, asked, got))
        if e.api == "Produce":
            self.sent += [identity(batch) for batch in batches(asked)]
        if got["errorCode"]:
            return
        self.stored += [Stored(e, batch, batch["baseOffset"]) for batch in batches(got)]
        for kind, name in (
            (START, "logStartOffset"),
            (START, "lowWatermark"),
            (STABLE, "lastStableOffset"),
            (WATERMARK, "highWatermark"),
        ):
            self.bound(e, kind, got.get(name, -1))
        readable = STABLE if e.request.get("isolationLevel") else WATERMARK
        if batches(got):
            self.floors.append((e, readable, self.stored[-1].end))
        if e.api == "ListOffsets" and asked["timestamp"] in (-1, -2):
            self.bound(e, readable if asked["timestamp"] == -1 else START, got.get("offset", -1))
        if e.api == "OffsetForLeaderEpoch":
            self.floors.append((e, END, got["endOffset"]))
        for batch in batches(asked):
            self.stored.append(Stored(e, batch, got["baseOffset"], got["logAppendTimeMs"]))
            self.floors.append((e, WATERMARK if e.request["acks"] == -1 else END, self.stored[-1].end))
            if self.sent.count(identity(batch)) == 1:
                self.ceilings.append((e, END, got["baseOffset"]))

    def good(self, api):
        return [answer for answer in self.answers[api] if not answer[2]["errorCode"]]

    def retained(self, e, offset):
        return any(kind == START and value <= offset and e.before(x) for x, kind, value in self.ceilings)

    def reached(self, e, bound, offset):
        return any(kind <= bound and value >= offset and x.before(e) for x, kind, value in self.floors)

    def uncompacted(self, e, s):
        """It was fetched later, or the topic accepts records without a key."""
        keyless = any(r["key"] is None for x in self.stored if x.exchange.api == "Produce" for r in x.batch["records"])
        return keyless or (s.exchange.api != "Produce" and e.before(s.exchange))

    def bounds(self):
        for e, asked, got in self.good("DeleteRecords"):
            if got["lowWatermark"] < asked["offset"]:
                yield f"the log starts below the offset in {e.sent}"
        for a, lower, floor in self.floors:
            for b, upper, ceiling in self.ceilings:
                if floor > ceiling and lower <= upper and a.before(b) and a.line["server"] == b.line["server"]:
                    yield f"{BOUNDS[lower]} {floor} in {a.packet}, then {BOUNDS[upper]} {ceiling} in {b.packet}"

    def contents(self):
        records, epochs = {}, {}
        for s in self.stored:
            for offset, record in s.records():
                other, packet = records.setdefault(offset, (record, s.exchange.packet))
                if other != record:
                    yield f"offset {offset} differs in {packet} and {s.exchange.packet}"
            if s.exchange.api != "Produce":
                epochs[s.first, -s.batch["partitionLeaderEpoch"]] = s.exchange.packet
        for a, b in pairwise(sorted(epochs)):
            if a[1] < b[1]:
                yield f"the leader epoch changes or falls from offset {a[0]} in {epochs[a]} to {b[0]} in {epochs[b]}"
        for e, asked, got in self.good("OffsetForLeaderEpoch"):
            for s in self.stored:
                if s.exchange.api == "Fetch" and got["endOffset"] >= 0:
                    later = s.batch["partitionLeaderEpoch"] > asked["leaderEpoch"]
                    if s.first < got["endOffset"] if later else s.end > got["endOffset"] and s.exchange.before(e):
                        yield f"the epoch's end does not fit offset {s.first} in {s.exchange.packet}"

    def producers(self):
        ordered = sorted((s for s in self.stored if s.producer >= 0), key=lambda s: (s.producer, s.first))
        for a, b in pairwise(ordered):
            if a.producer == b.producer and a.first != b.first:
                size = 2 if a.batch["control"] or b.batch["control"] else 3
                x, y = identity(a.batch)[:size], identity(b.batch)[:size]
                if x > y or (x == y and size == 3):
                    yield f"producer {x} at {a.first} in {a.exchange.packet}, {y} at {b.first} in {b.exchange.packet}"
        for _, asked, got in self.answers["Produce"]:
            for batch in batches(asked) if got["errorCode"] in (TOO_LARGE, OUT_OF_ORDER) else []:
                for s in self.stored:
                    if identity(s.batch) == identity(batch) and self.sent.count(identity(batch)) == 1:
                        yield f"the rejected batch is in {s.exchange.packet}"
        for e, _, got in self.good("DescribeProducers"):
            for p in got["activeProducers"]:
                for s in self.stored:
                    state = s.batch["producerEpoch"], s.batch["baseSequence"] + s.batch["lastOffsetDelta"]
                    if (
                        s.producer == p["producerId"]
                        and s.exchange.before(e)
                        and state > (p["producerEpoch"], p["lastSequence"])
                    ):
                        yield f"the producer was further in {s.exchange.packet}"

    def reads(self):
        for e, asked, got in self.answers["Fetch"]:
            at = asked.get("fetchOffset")
            if at is None or got.get("preferredReadReplica", -1) >= 0:
                continue
            if got["errorCode"] == OUT_OF_RANGE and self.reached(e, WATERMARK, at) and self.retained(e, at):
                yield f"offset {at} was in range before and after"
            for batch in batches(got):
                for s in self.stored:
                    if at <= s.first < batch["baseOffset"] and self.uncompacted(e, s):
                        yield f"offset {s.first} of {s.exchange.packet} is skipped"
                at = batch["baseOffset"] + batch["lastOffsetDelta"] + 1
            parts = self.recording.partitions(e.response["responses"]).values()
            if not e.response.get("throttleTimeMs") and not any(
                p["errorCode"] or (p["records"] or {}).get("batches") for p in parts
            ):
                if self.reached(e, STABLE if e.request.get("isolationLevel") else WATERMARK, at + 1):
                    yield f"no records, although offset {at} was readable"

    def lookups(self):
        for e, asked, got in self.good("ListOffsets"):
            wanted = asked["timestamp"]
            for s in self.stored if got.get("offset", -1) >= 0 and (wanted >= 0 or wanted == -3) else []:
                for offset, (time, *_) in s.records():
                    if offset == got["offset"] and time != got["timestamp"]:
                        yield f"offset {offset} has another time in {s.exchange.packet}"
                    better = time > got["timestamp"] if wanted == -3 else time >= wanted and offset < got["offset"]
                    if better and s.exchange.before(e) and self.retained(e, offset) and self.uncompacted(e, s):
                        yield f"offset {offset} in {s.exchange.packet} is a better answer"

    def ending(self, s):
        """The next request that can end the transaction of an acknowledged batch."""
        for e in self.recording.of("EndTxn", "InitProducerId", "WriteTxnMarkers"):
            if s.exchange.sent < e.sent and e.request.get("transactionalId", "") in (
                "",
                s.exchange.request["transactionalId"],
            ):
                return e
        return None

    def transactions(self):
        for e, kind, value in self.ceilings:
            if kind == STABLE and self.reached(e, WATERMARK, value + 1):
                starts = [v for x, k, v in self.ceilings if k == START and (x is e or e.before(x))]
                for s in self.stored if min(starts, default=value) < value else []:
                    if s.first <= value < s.end and (
                        s.first < value or s.batch["control"] or not s.batch["transactional"]
                    ):
                        yield f"no transaction begins at {value} in {s.exchange.packet}"
        for s in self.stored:
            if s.exchange.api != "Produce" or not s.batch["transactional"] or not (end := self.ending(s)):
                continue
            for e, kind, value in self.floors:
                if kind == STABLE and value > s.first and e.before(end):
                    yield f"{e.packet} passes the open transaction of {s.exchange.packet}"
            if end.api == "EndTxn" and not end.response["errorCode"]:
                yield from self.outcome(s, end)

    def outcome(self, s, end):
        """Reads each response that has the batch as a consumer does."""
        for e, _, got in self.good("Fetch"):
            own = [b for b in batches(got) if b["producerId"] == s.producer]
            if not any(b["baseOffset"] == s.first for b in own):
                continue
            markers = [(b["baseOffset"], b["records"][0]["control"] == "COMMIT") for b in own if b["control"]]
            committed = end.request["committed"]
            if next((commit for at, commit in markers if at > s.first), committed) != committed:
                yield f"the marker differs from EndTxn in {end.packet}"
            since = max((at for at, commit in markers if at < s.first and not commit), default=-1)
            listed = [a["firstOffset"] for a in got["abortedTransactions"] or [] if a["producerId"] == s.producer]
            if e.request["isolationLevel"] and any(since < first <= s.first for first in listed) == committed:
                yield f"the consumer treats offset {s.first} against EndTxn in {end.packet}"


def contradictions(recording):
    logs, leaders, sessions = defaultdict(lambda: Log(recording)), {}, defaultdict(dict)
    for e in recording.of(
        "Produce", "Fetch", "ShareFetch", "ListOffsets", "DeleteRecords", "OffsetForLeaderEpoch", "DescribeProducers"
    ):
        if e.api == "Fetch" and e.request.get("replicaState", e.request).get("replicaId", -1) >= 0:
            continue
        asked = sessions[e.line["conversation"]] if e.api == "Fetch" else {}
        if e.api != "DescribeProducers":
            asked |= recording.partitions(e.request.get("topics") or e.request.get("topicData"))
        for key, got in recording.partitions(e.response.get("topics") or e.response.get("responses")).items():
            logs[key].add(e, asked.get(key, {}), got)
    for (topic, index), log in logs.items():
        for check in log.contents, log.bounds, log.producers, log.reads, log.lookups, log.transactions:
            yield from (f"{topic}-{index}: {reason}" for reason in check())
    for e in recording.of("Metadata", "DescribeTopicPartitions"):
        for key, p in recording.partitions(e.response["topics"]).items():
            if p.get("leaderEpoch", -1) >= 0 and p["leaderId"] >= 0:
                leader, packet = leaders.setdefault((key, p["leaderEpoch"]), (p["leaderId"], e.packet))
                if leader != p["leaderId"]:
                    yield f"{key} has different leaders in {packet} and {e.packet}"
