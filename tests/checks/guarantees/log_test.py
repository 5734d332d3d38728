#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""log_test.py KPARSE: each guarantee about a log, kept and broken; the ways in which a fact ends; and what held."""

import json

from kit.incident_run import Run
from log_steps import (
    EARLIEST,
    LATEST,
    NEWEST,
    NOW,
    OTHER_ID,
    add_partition,
    batch,
    begin,
    delete_records,
    describe_producer,
    end_of_epoch,
    end_txn,
    fetch,
    in_epoch,
    list_offsets,
    marker,
    metadata,
    moved,
    numbered,
    on,
    produce,
    recreate,
    script,
    share_fetch,
    time_of,
    unseen,
)
from verdict import (
    CLEANED,
    CLIENT,
    COMPLETE,
    DUPLICATE,
    EXPIRED,
    FORCED_ABORT,
    LOSS,
    RECREATED,
    REELECTED,
    REMOTE,
    SERVER,
    Verdict,
    causes_in,
    excuses_of,
    expect_blame,
    keep,
)

OUT_OF_RANGE, TIMED_OUT, TOO_LARGE, NOT_ENOUGH_REPLICAS, NOT_AUTHORIZED, OUT_OF_ORDER = 1, 7, 10, 19, 29, 45
OLD_EPOCH, INVALID_RECORD = 47, 87

run = Run()
tested = []


class Conversation(Verdict):
    def __init__(self, name, steps, cluster="east", options=COMPLETE):
        self.name, self.steps = name, [metadata(cluster=cluster), *steps]
        self.capture = run.craft("log", script(self.steps))
        super().__init__(run, self.capture, *options)

    def expect(self, what, holds):
        run.expect(f"{self.name}: {what}", holds, self)
        if not holds:
            keep(self.capture, self.name)
        return holds

    def names_both(self):
        """Whether a finding has the first packet of a message in the last step, and of one in a cited step."""
        messages = map(json.loads, run.run("dump", "--format", "ndjson", self.capture).stdout.splitlines())
        packets = [(m["requestPacket"], m["packet"]) for m in messages if m["kind"] == "response"]
        earlier = [n for step, pair in zip(self.steps, packets, strict=True) if "cited" in step for n in pair]
        return any(self.naming(first, last) for first in earlier for last in packets[-1])


def cited(step):
    return step | {"cited": True}


def unless(step, *legal):
    """The step has other legal explanations than the rest of its row."""
    return step | {"legal": legal}


def silent(name, *steps):
    got = Conversation(name, steps)
    for one in got, Verdict(run, got.capture):
        harm = [count for count in ("lost", "storedTwice", "changed") if one.counts.get(count)]
        got.expect(f"is silent {harm}{one}", not one.findings and not harm)


def row(cause, before, good, *bad, rule=SERVER, legal=()):
    """After the same steps, one last step keeps the guarantee and each of the others breaks it."""
    tested.append(cause)
    name = f"{cause} {tested.count(cause)}"
    silent(f"{name} good", *before, good)
    for number, last in enumerate(bad, 1):
        excuses = last.pop("legal", legal)
        got = Conversation(f"{name} bad {number}", [*before, last])
        if rule in (SERVER, LOSS):
            expect_blame(run, got.name, got.capture, cause, excuses, rule)
        else:
            got.expect("does not depend on the setting", Verdict(run, got.capture).findings == got.findings)
        if got.expect(f"has its cause, not only {got.causes}", (rule, cause) in got.causes):
            got.expect("names both packets", got.names_both())
            got.expect("blames nobody else", got.of(rule) == got.findings)


def held(name, steps, by_default=None, **counts):
    """`by_default` has the counts that differ without the setting."""
    got = Conversation(f"counts {name}", steps)
    wanted = dict.fromkeys(["acknowledged", "seenAgain", "lost", "storedTwice", "changed"], 0) | counts
    got.expect(f"are {counts}, not {got.counts}", wanted.items() <= got.counts.items())
    usual = Verdict(run, got.capture).counts
    got.expect(f"are by default not {usual}", (wanted | (by_default or {})).items() <= usual.items())


AB, CD, EF = batch(0, "ab"), batch(2, "cd"), batch(4, "ef")
FIRST, SECOND = numbered(0, "ab", 0), numbered(2, "cd", 2)
IN_TXN = FIRST | {"transactional": True}
WRITTEN = [cited(produce(AB)), cited(produce(CD))]
OPEN = [*begin(), cited(produce(IN_TXN))]
ABORTED, COMMITTED = [*OPEN, cited(end_txn(False))], [*OPEN, cited(end_txn(True))]
ABORT, COMMIT = marker(2, "ABORT"), marker(2, "COMMIT")
NEW_LEADER = metadata(leader=2, epoch=1)
# These requests name the topic, and a new topic may have any epoch. The epoch of a Fetch rules out an election.
NEW_TOPIC, NEW_TERM = [RECREATED], [RECREATED, REELECTED]

# Offsets and bounds.
row("append-order", [cited(produce(AB))], produce(CD), produce(moved(CD, 1)), produce(moved(CD, 0)), legal=NEW_TOPIC)
row("append-order", [cited(fetch(4, 4))], produce(EF), produce(moved(EF, 3)), legal=NEW_TOPIC)
row("visible-write", WRITTEN, fetch(0, 4, AB), fetch(0, 2, AB), unless(list_offsets(LATEST, 3), *NEW_TERM))
row(
    "watermark-order",
    [cited(fetch(0, 6, AB))],
    fetch(2, 6, CD),
    fetch(2, 4, CD),
    unless(list_offsets(LATEST, 5), *NEW_TERM),
    legal=NEW_TOPIC,
)
row(
    "stable-order",
    [cited(fetch(0, 9, AB, stable=6))],
    fetch(2, 9, CD, stable=6),
    fetch(2, 9, CD, stable=4),
    legal=NEW_TOPIC,
)
row(
    "start-order",
    [cited(fetch(4, 4, start=2))],
    fetch(4, 4, start=3),
    fetch(4, 4, start=1),
    unless(list_offsets(EARLIEST, 1), *NEW_TERM),
    legal=NEW_TOPIC,
)
row("start-order", [cited(delete_records(2))], fetch(2, 4, CD, start=2), fetch(0, 4, AB, CD), legal=NEW_TOPIC)
# Only a later response shows that retention had not removed the offset.
REFUSED = [fetch(0, 6, AB), cited(fetch(2, -1, error=OUT_OF_RANGE))]
row("in-range", REFUSED, fetch(4, 6, EF, start=4), fetch(4, 6, EF), legal=NEW_TOPIC)
row("progress", WRITTEN, fetch(0, 4, throttle=50), fetch(0, 4), legal=[REMOTE])

# Records.
CHANGES = {"key": "x"}, {"value": "x" * 9}, {"value": None}, {"headers": []}, {"timestamp": NOW + 5}
row(
    "same-records",
    [cited(produce(AB))],
    fetch(0, 2, AB),
    *(fetch(0, 2, batch(0, "ab", each)) for each in CHANGES),
    legal=NEW_TOPIC,
)
row("same-records", [cited(fetch(0, 2, AB))], fetch(0, 2, AB), fetch(0, 2, batch(0, "ba")), legal=NEW_TOPIC)
row("same-records", [cited(produce(AB))], share_fetch(AB), share_fetch(batch(0, "ax")))
row(
    "same-records", [cited(produce(FIRST))], fetch(0, 2, FIRST), fetch(0, 2, FIRST | {"producerId": 8}), legal=NEW_TOPIC
)
# A compacted topic rejects records without a key, but its cleaner drops those from before it was compacted.
KEYLESS = [batch(n, letter, {"key": None}) for n, letter in enumerate("abc")]
row(
    "no-holes",
    [cited(produce(one)) for one in KEYLESS],
    fetch(0, 3, *KEYLESS),
    fetch(0, 3, *KEYLESS[::2]),
    unless(fetch(0, 3, *KEYLESS[1:]), RECREATED, CLEANED),
    legal=[CLEANED],
)
for error in TOO_LARGE, NOT_AUTHORIZED, INVALID_RECORD:
    row("rejected-write", [produce(AB), cited(produce(CD, error))], fetch(2, 4, moved(EF, 2)), fetch(2, 4, CD))
row(
    "time-lookup",
    WRITTEN,
    list_offsets(time_of("b") - 1, 1, time_of("b")),
    list_offsets(time_of("b") - 1, 2, time_of("c")),
    list_offsets(time_of("b"), -1),
    legal=[RECREATED, CLEANED],
)
row(
    "time-lookup",
    WRITTEN,
    list_offsets(NEWEST, 3, time_of("d")),
    list_offsets(NEWEST, 1, time_of("b")),
    legal=[RECREATED, CLEANED, REMOTE],
)

# Idempotence.
FORGOTTEN = [RECREATED, EXPIRED]
row("stored-once", [cited(produce(FIRST))], produce(FIRST), produce(moved(FIRST, 2)), legal=FORGOTTEN)
row("stored-once", [cited(fetch(0, 4, FIRST))], fetch(2, 4, SECOND), fetch(2, 4, moved(FIRST, 2)), legal=FORGOTTEN)
SKIPS = numbered(2, "cd", 5)
row(
    "sequence-order",
    [cited(produce(FIRST))],
    produce(SKIPS, OUT_OF_ORDER),
    produce(SKIPS),
    unless(produce(SECOND, OUT_OF_ORDER), RECREATED),
    legal=FORGOTTEN,
)
row("sequence-order", [cited(fetch(0, 4, FIRST))], fetch(2, 4, SECOND), fetch(2, 4, SKIPS), legal=FORGOTTEN)
ZOMBIE = numbered(2, "cd", 0)
row(
    "producer-epoch-order",
    [cited(produce(numbered(0, "ab", 0, epoch=1)))],
    produce(ZOMBIE, OLD_EPOCH),
    produce(ZOMBIE),
    fetch(2, 4, ZOMBIE),
    legal=FORGOTTEN,
)
BOTH = [produce(FIRST), cited(produce(SECOND))]
row("described-producer", BOTH, describe_producer(3), describe_producer(1), legal=[EXPIRED])

# Transactions.
row("stable-offset", WRITTEN, fetch(0, 4, AB, aborted=[]), fetch(0, 4, AB, stable=2, aborted=[]))
row(
    "open-transaction",
    OPEN,
    fetch(0, 2, stable=0, aborted=[]),
    fetch(0, 2, IN_TXN, aborted=[]),
    unless(list_offsets(LATEST, 2, isolation=1), RECREATED),
)
# The coordinator may have aborted it after a timeout, unless EndTxn succeeds later.
FENCED = end_txn(True) | {"answer": {"errorCode": OLD_EPOCH}}
row(
    "open-transaction",
    [*OPEN, cited(list_offsets(LATEST, 3, isolation=1))],
    FENCED,
    end_txn(True),
    legal=[FORCED_ABORT],
)
row(
    "aborted-list",
    ABORTED,
    fetch(0, 3, IN_TXN, ABORT, aborted=[0]),
    cited(fetch(0, 3, IN_TXN, ABORT, aborted=[])),
    fetch(0, 3, IN_TXN, aborted=[]),
)
row(
    "aborted-list",
    COMMITTED,
    fetch(0, 3, IN_TXN, COMMIT, aborted=[]),
    fetch(0, 3, IN_TXN, aborted=[0]),
    legal=[FORCED_ABORT],
)
row("marker", COMMITTED, fetch(0, 3, IN_TXN, COMMIT), fetch(0, 3, IN_TXN, ABORT), legal=[FORCED_ABORT])
row("marker", ABORTED, fetch(0, 3, IN_TXN, ABORT), fetch(0, 3, IN_TXN, COMMIT))

# Leaders.
EPOCHS = [metadata(epoch=2), cited(fetch(0, 6, in_epoch(AB, 1), in_epoch(CD, 2), epoch=2))]
row(
    "leader-epoch-order",
    EPOCHS,
    fetch(4, 6, in_epoch(EF, 2), epoch=2),
    unless(fetch(4, 6, in_epoch(EF, 1), epoch=2), RECREATED),
    fetch(0, 6, in_epoch(AB, 2), epoch=2),
)
row(
    "leader-epoch-order",
    EPOCHS,
    end_of_epoch(1, 2),
    end_of_epoch(1, 1),
    unless(end_of_epoch(1, 4), RECREATED, CLEANED),
    legal=NEW_TOPIC,
)
row("one-leader", [cited(NEW_LEADER)], metadata(leader=1, epoch=2), metadata(leader=1, epoch=1))
REPLACED = fetch(2, 4, in_epoch(moved(EF, 2), 1), epoch=1)
FAILED_OVER = [*WRITTEN, NEW_LEADER]
row("durable-write", FAILED_OVER, *on(2, produce(EF), produce(moved(EF, 2)), REPLACED), rule=LOSS, legal=NEW_TOPIC)

# The client's side.
UNSURE = [produce(FIRST), cited(produce(SECOND, TIMED_OUT))]
RENUMBERED = numbered(4, "cd", 0, epoch=1)
row(
    "retry-once",
    UNSURE,
    produce(SECOND),
    produce(RENUMBERED),
    produce(numbered(4, "cd", 0, producer=8)),
    rule=DUPLICATE,
)
OVERTAKEN = [cited(produce(AB, NOT_ENOUGH_REPLICAS)), cited(produce(moved(CD, 0)))]
row("retry-order", OVERTAKEN, produce(moved(EF, 2)), produce(moved(AB, 2)), rule=CLIENT)

run.equal("rows without a case", causes_in("log_guarantees.h") - set(tested), set())

# Facts end, or never applied.
silent("retention", *WRITTEN, fetch(0, -1, error=OUT_OF_RANGE), list_offsets(EARLIEST, 2), fetch(2, 4, CD, start=2))
silent("retention before a lookup", *WRITTEN, list_offsets(EARLIEST, 2), list_offsets(NOW, 2, time_of("c")))
got = Conversation("unseen deletion of new records", [*WRITTEN, list_offsets(NOW, 2, time_of("c"))], options=())
got.expect("is named as an excuse", [CLEANED in excuses_of(f) for f in got.findings] == [True])
silent("log start inside a batch", *WRITTEN, delete_records(1), fetch(1, 4, AB, CD, start=1))
silent("producer state deleted", produce(FIRST), delete_records(2), produce(SKIPS, logStartOffset=2))
NEWER, COMPACTED = batch(4, "acd", {"value": "new"}), batch(0, "b", {"offset": 1}, lastOffsetDelta=1)
silent("compaction", *WRITTEN, produce(NEWER), fetch(0, 7, AB, CD, NEWER), fetch(0, 7, COMPACTED, NEWER))
TOMBSTONES = batch(0, "ab", {"value": None})
silent("delete horizon", produce(TOMBSTONES), fetch(0, 9, TOMBSTONES | {"deleteHorizon": NOW + 86400000}))
for sent, stored in ("none", "zstd"), ("gzip", "lz4"), ("snappy", "none"):
    silent(f"recompression from {sent}", produce(AB | {"codec": sent}), fetch(0, 2, AB | {"codec": stored}))
SNAPPY = AB | {"codec": "snappy"}
silent("recompression with the same codec", produce(SNAPPY | {"xerial": False}), fetch(0, 2, SNAPPY))
silent("corrected maxTimestamp", produce(AB | {"maxTimestamp": -1}), fetch(0, 2, AB))
STAMPED = AB | {"timestampType": "LogAppendTime", "maxTimestamp": NOW + 1200}
silent(
    "LogAppendTime",
    produce(AB, logAppendTimeMs=NOW + 1200),
    fetch(0, 2, STAMPED),
    list_offsets(NOW + 500, 0, NOW + 1200),
)
for magic, members in (0, ["key", "value"]), (1, ["key", "value", "timestamp"]):
    old = {"magic": magic, "baseOffset": 0, "records": [{name: r[name] for name in members} for r in AB["records"]]}
    silent(f"down-conversion to magic {magic}", produce(FIRST), fetch(0, 2, old, version=magic + 1), fetch(0, 2, FIRST))
silent(
    "new leader epoch", *WRITTEN, fetch(4, 4), NEW_LEADER, *on(2, fetch(0, 2, AB, epoch=1), fetch(2, 4, CD, epoch=1))
)
silent("stale metadata", NEW_LEADER, *on(2, metadata()))
ANEW = [produce(moved(EF, 0)), fetch(0, 2, moved(EF, 0))]
silent("recreated topic", *WRITTEN, fetch(0, 4, AB, CD), *recreate(), *ANEW)
silent("new topic id", *WRITTEN, fetch(0, 4, AB, CD), metadata(leader=2, topic_id=OTHER_ID), *on(2, *ANEW))
silent("lagging follower", *WRITTEN, fetch(4, 4), *on(2, fetch(0, 2, AB), *[fetch(2, 2)] * 5))
silent("gap in the writes", produce(FIRST), *unseen("Produce"), produce(numbered(4, "ef", 4)), fetch(2, 6, SECOND))
silent("gap over a retry", produce(AB, NOT_AUTHORIZED), *unseen("Produce"), produce(CD), fetch(0, 4, AB, CD))
NEXT_TXN = numbered(3, "cd", 2, transactional=True)
silent(
    "gap over EndTxn",
    *OPEN,
    *unseen("EndTxn"),
    add_partition(),
    produce(NEXT_TXN),
    end_txn(True),
    fetch(0, 6, IN_TXN, ABORT, NEXT_TXN, marker(5, "COMMIT"), aborted=[0]),
)
WEST = metadata(leader=2, cluster="west", brokers=(3, 4), topic_id=OTHER_ID)
silent("two clusters", *WRITTEN, *on(4, WEST, *ANEW), fetch(0, 4, AB, CD))
silent("acks=1 before replication", produce(AB, acks=1), fetch(0, 0), list_offsets(LATEST, 0))
silent("overtaken response", produce(AB), fetch(0, 2, AB) | {"took": "900ms"}, produce(CD))
silent("marker on its way", *COMMITTED, fetch(0, 2, stable=0, aborted=[]))
silent("stored after a timeout", produce(AB, TIMED_OUT), fetch(0, 2, AB))
silent("retry of a batch from before the capture", fetch(4, 4), produce(FIRST))
silent("sequence wraps", produce(numbered(0, "ab", 2**31 - 2)), produce(numbered(2, "cd", 0)))
silent("listed beyond the response", fetch(0, 9, AB, aborted=[4]))

silent("newest record not yet replicated", produce(AB), produce(CD, acks=1), list_offsets(NEWEST, -1))
AS_REPLICA = list_offsets(LATEST, 4)
AS_REPLICA["body"]["replicaId"] = -2
silent("lookup of the log end", produce(AB), produce(CD, acks=1), AS_REPLICA, fetch(0, 2, AB))
silent("epoch only in the request", fetch(0, 6, AB), fetch(2, 4, CD, epoch=2))
MANY = [batch(n, "a", {"key": str(n)}) for n in range(20)]
HORIZONS = [batch(20, "z", {"value": None}) | {"deleteHorizon": NOW + 86400000 + delay} for delay in (0, 7000)]
silent(
    "delete horizons of two replicas", fetch(0, 21, *MANY, HORIZONS[0]), *on(2, fetch(19, 21, MANY[-1], HORIZONS[1]))
)
RELAYED = on(3, metadata(brokers=(3, 4)), produce(CD) | {"took": "900ms"})
silent("both sides of a proxy", *RELAYED, produce(batch(2, "cd", {"headers": [["via", "proxy"]]})))
SAME_TAIL = {"headers": [["type", "x" * 300]], "timestamp": NOW}
ALIKE = numbered(0, "a", 0, each=SAME_TAIL), numbered(1, "b", 0, producer=8, each=SAME_TAIL)
silent("similar batches", produce(ALIKE[0], TIMED_OUT), produce(ALIKE[1]), fetch(0, 2, *ALIKE))

held(
    "former leader",
    [produce(AB), *on(2, produce(CD), produce(EF)), produce(batch(2, "x"), acks=1)],
    by_default={"lost": 0},
    acknowledged=7,
    lost=1,
)
held("skipped once", [*WRITTEN, produce(EF), fetch(0, 6, AB, EF), fetch(0, 6, AB, CD, EF)], acknowledged=6, seenAgain=6)
held(
    "changed after a gap",
    [*WRITTEN, *unseen("Metadata"), metadata(), fetch(0, 4, batch(0, "ax"), CD)],
    acknowledged=4,
    seenAgain=3,
    changed=1,
)
held("unread", WRITTEN, acknowledged=4)
held("half read", [*WRITTEN, fetch(0, 4, AB)], acknowledged=4, seenAgain=2)
held("read twice", [*WRITTEN, fetch(0, 6, AB, CD, EF), fetch(0, 6, AB, CD)], acknowledged=4, seenAgain=4)
held("read before the response", [produce(AB) | {"took": "900ms"}, fetch(0, 2, AB)], acknowledged=2, seenAgain=2)
held("rejected", [produce(AB), produce(CD, TOO_LARGE), produce(EF, acks=0)], acknowledged=2)
held("retried", [produce(FIRST), produce(FIRST), fetch(0, 2, FIRST)], acknowledged=2, seenAgain=2)
held("compacted", [*WRITTEN, produce(NEWER), fetch(0, 7, COMPACTED, NEWER)], acknowledged=7, seenAgain=4)
held("with a marker", [*COMMITTED, fetch(0, 3, IN_TXN, COMMIT)], acknowledged=2, seenAgain=2)
held(
    "changed",
    [produce(AB), produce(batch(2, "c")), *[fetch(0, 3, AB, batch(2, "x"))] * 2],
    acknowledged=3,
    seenAgain=2,
    changed=1,
)
held("lost", [*FAILED_OVER, *on(2, produce(moved(EF, 2)), REPLACED, NEW_LEADER)], acknowledged=6, seenAgain=2, lost=2)
held("perhaps stored twice", [*UNSURE, produce(RENUMBERED)], acknowledged=4)
held(
    "stored twice",
    [*UNSURE, produce(RENUMBERED), *[fetch(0, 6, FIRST, SECOND, RENUMBERED)] * 2],
    acknowledged=4,
    seenAgain=4,
    storedTwice=2,
)
got = Conversation("one of a batch changed", [produce(AB), fetch(0, 2, batch(0, "ax"))])
got.expect(f"counts one, not {got.counts}", got.counts.get("changed") == 1)

# Redpanda's rm_stm::last_stable_offset, read_from_partition and get_leader_term depart from Kafka on purpose.
for cluster, severity in ("redpanda.1234", "info"), ("east", "error"):
    for cause, steps, wanted in (
        ("stable-offset", [fetch(0, 4, AB, stable=2, aborted=[])], severity),
        ("progress", [fetch(0, 4)], severity),
        ("one-leader", [metadata(leader=2, cluster=cluster)], severity),
        ("same-records", [fetch(0, 4, batch(0, "ax"))], "error"),
    ):
        got = Conversation(f"{cause} in {cluster}", [*WRITTEN, *steps], cluster)
        said = {(f["severity"], "Redpanda" in f["message"]) for f in got.findings}
        got.expect(f"is an {wanted}", got.causes == {(SERVER, cause)} and said == {(wanted, wanted == "info")})
        if wanted == "info":
            got.expect("is the same by default", Verdict(run, got.capture).findings == got.findings)
run.finish()
