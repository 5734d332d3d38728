#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""excuses_test.py KPARSE: each legal explanation about a log, while it remains and once the capture rules it out.

Those about groups are in coordinator_test.py.
"""

import copy

from kit.incident_run import Run
from log_steps import (
    LATEST,
    NEWEST,
    NOW,
    OTHER_ID,
    TOPIC_ID,
    batch,
    begin,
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
    script,
    time_of,
)
from verdict import (
    CLEANED,
    DISKLESS,
    EXPIRED,
    FORCED_ABORT,
    LOSS,
    RACED,
    RECREATED,
    REELECTED,
    REMOTE,
    SERVER,
    Verdict,
    expect_blame,
)

NOT_LEADER, OUT_OF_ORDER = 6, 45

run = Run()


def blame(name, steps, cause, *legal, rule=SERVER):
    return expect_blame(run, name, run.craft("log", script(steps)), cause, legal, rule)


def loss(name, steps, *legal, lost):
    """Only an error counts the records as lost, or makes an incident."""
    usual, complete = blame(name, steps, "durable-write", *legal, rule=LOSS)
    run.equal(f"{name}: lost records", [usual.counts["lost"], complete.counts["lost"]], [0 if legal else lost, lost])
    incidents = run.json("report", run.folder / "log.pcapng")["incidents"]
    found = [i["summary"] for i in incidents if i["cause"] == "records-lost"]
    run.expect(f"{name}: incidents", len(found) == (0 if legal else 1), found)


def proves(name, steps, cause):
    """The last step turns a notice into an error."""
    got = Verdict(run, run.craft("log", script(steps)))
    severities = sorted(finding["severity"] for finding in got.findings)
    run.equal(name, (got.causes, severities), ({(SERVER, cause)}, ["error", "notice"]))


def later(step):
    return step | {"wait": 900_000}


def by_id(step):
    """The same Produce or Fetch in v13."""
    step = copy.deepcopy(step) | {"version": 13}
    for topic in step["body"].get("topicData") or step["body"]["topics"], step["answer"]["responses"]:
        topic[0].pop("name" if step["request"] == "Produce" else "topic")
        topic[0]["topicId"] = TOPIC_ID
    return step


def by_name(step, version=9):
    """The same Metadata without the topic's id, and before v7 without the leader's epoch."""
    step = copy.deepcopy(step) | {"version": version}
    (topic,) = step["answer"]["topics"]
    del topic["topicId"]
    if version < 7:
        del topic["partitions"][0]["leaderEpoch"]
    return step


def without_start(step):
    """The same Fetch in v4, which has neither a leader epoch nor a log start."""
    step = copy.deepcopy(step) | {"version": 4}
    del step["body"]["topics"][0]["partitions"][0]["currentLeaderEpoch"]
    del step["answer"]["responses"][0]["partitions"][0]["logStartOffset"]
    return step


AB, CD, EF = batch(0, "ab"), batch(2, "cd"), batch(4, "ef")
FAR, ANEW, BEHIND = produce(moved(AB, 100)), produce(moved(CD, 0)), produce(moved(CD, 90))
FIRST, SECOND = numbered(0, "ab", 0), numbered(2, "cd", 2)
START, THIRD_EPOCH = metadata(), metadata(epoch=3)
WRITTEN = [START, produce(AB), produce(CD)]

# A topic that was created again.
blame("writes by name", [START, FAR, ANEW], "append-order", RECREATED)
blame("a small fall by name", [START, FAR, BEHIND], "append-order", RECREATED)
blame("an id from before the pause", [START, FAR, START, later(ANEW)], "append-order", RECREATED)
blame("an id before and after both writes", [START, FAR, later(ANEW), START], "append-order")
blame("an id only after both writes", [by_name(START), FAR, later(ANEW), START], "append-order", RECREATED)
blame("writes by id", [START, by_id(FAR), later(by_id(ANEW))], "append-order")
blame("an id before the first write and in the second", [START, FAR, later(by_id(ANEW))], "append-order")
blame("an id only after the first write", [by_name(START), FAR, later(START), by_id(ANEW)], "append-order", RECREATED)
blame("writes 5 ms apart", [START, FAR, ANEW | {"wait": 5}], "append-order", RECREATED)
blame("reads by name", [START, fetch(0, 2, AB), fetch(0, 2, moved(CD, 0))], "same-records", RECREATED)
blame("reads by id", [START, by_id(fetch(0, 2, AB)), by_id(fetch(0, 2, moved(CD, 0)))], "same-records")
READ = [THIRD_EPOCH, fetch(100, 102, in_epoch(moved(AB, 100), 3), epoch=3), fetch(102, 102, epoch=3)]
SAME_EPOCH = later(fetch(0, 2, in_epoch(AB, 3), epoch=3))  # A new topic may have reached it too.
blame("reads in one epoch above 0", [*READ, SAME_EPOCH], "watermark-order", RECREATED)
blame("reads by id in that epoch", [*READ, by_id(SAME_EPOCH)], "watermark-order")
blame("a read in a lower epoch", [*READ, later(fetch(0, 2, AB))], "watermark-order", RECREATED, REELECTED)
blame("an earlier batch is still there", [*WRITTEN, later(fetch(0, 4, AB, moved(EF, 2)))], "same-records")
blame("only a later batch is still there", [*WRITTEN, fetch(0, 4, moved(EF, 0), CD)], "same-records", RECREATED)
RESTARTED = numbered(0, "cd", 0, epoch=1)
blame(
    "the producer's next epoch", [START, fetch(0, 2, FIRST), later(fetch(0, 2, RESTARTED))], "same-records", RECREATED
)

# A failover, or a new topic on another broker.
NEW_LEADER = metadata(leader=2, epoch=1)
FAILOVER = [START, FAR, *on(2, NEW_LEADER)]
loss("failover with ids", [*FAILOVER, *on(2, BEHIND, NEW_LEADER)], lost=2)
loss("failover to an empty log", [*FAILOVER, *on(2, ANEW, NEW_LEADER)], lost=2)
# The topic may be recreated between the new leader's Metadata and the write by name.
loss("no id after the write", [*FAILOVER, *on(2, later(ANEW))], RECREATED, lost=2)
loss("another id after it", [*FAILOVER, *on(2, later(ANEW), metadata(2, topic_id=OTHER_ID))], RECREATED, lost=2)
loss("the id from a broker that may be behind", [*FAILOVER, *on(2, later(ANEW)), NEW_LEADER], RECREATED, lost=2)
loss("Metadata without the id after it", [*FAILOVER, *on(2, BEHIND, by_name(NEW_LEADER))], RECREATED, lost=2)
# A stalled leader wakes up after the election, and still acknowledges a write with acks=1.
LATE = produce(moved(AB, 100), acks=1)
STALLED = [START, produce(moved(EF, 88), acks=1), *on(2, NEW_LEADER)]
loss("failover before the old leader's last write", [*STALLED, LATE, *on(2, BEHIND, NEW_LEADER)], lost=2)
loss(
    "failover that the old leader denies", [START, LATE, *on(2, NEW_LEADER), START, *on(2, BEHIND, NEW_LEADER)], lost=2
)
BY_EPOCH = [by_name(START), FAR, *on(2, by_name(NEW_LEADER))]
loss("failover with epochs", [*BY_EPOCH, *on(2, BEHIND)], RECREATED, lost=2)
UNNAMED = [START, FAR, *on(2, by_name(NEW_LEADER))]
loss("an id only before the failover", [*UNNAMED, *on(2, BEHIND)], RECREATED, lost=2)
loss("an id in later Metadata", [*UNNAMED, *on(2, BEHIND, NEW_LEADER)], lost=2)
loss("an id in a later Fetch", [*UNNAMED, *on(2, BEHIND, by_id(fetch(92, 92, epoch=1)))], lost=2)
REDIRECT = by_id(produce(EF, NOT_LEADER, currentLeader={"leaderId": 2, "leaderEpoch": 1}))  # KIP-951
loss("an id in a later Produce", [START, FAR, REDIRECT, *on(2, BEHIND, by_id(produce(moved(EF, 92))))], lost=2)
OLD_CLIENT = by_name(NEW_LEADER, 5) | {"instead": "old client"}
loss("failover that an old client also sees", [*FAILOVER, *on(2, OLD_CLIENT, BEHIND, NEW_LEADER)], lost=2)
OLD = [by_name(START, 5), FAR, *on(2, by_name(NEW_LEADER, 5))]
loss("failover with neither", [*OLD, *on(2, BEHIND)], RECREATED, lost=2)
loss("empty log on another broker", [*OLD, *on(2, ANEW)], RECREATED, lost=2)
loss("epoch 0 on another broker", [by_name(START), FAR, *on(2, by_name(metadata(2)), ANEW)], RECREATED, lost=2)
loss("lower epoch", [by_name(metadata(epoch=5)), FAR, later(by_name(metadata(epoch=1))), ANEW], RECREATED, lost=2)
BEFORE_CLOSE = [START | {"instead": "first"}, FAR | {"instead": "first"}, START | {"instead": "first", "closes": True}]
loss("an id from before the broker closed", [*BEFORE_CLOSE, later(ANEW)], RECREATED, lost=2)

# A restart, or an election and back.
HIGH = [START, by_id(fetch(0, 6, AB))]
blame("a fall without an epoch", [*HIGH, by_id(fetch(2, 4, CD, epoch=-1))], "watermark-order", REELECTED)
blame("a fall within an epoch", [*HIGH, by_id(fetch(2, 4, CD))], "watermark-order")
blame("a fall in ListOffsets", [*HIGH, list_offsets(LATEST, 4)], "watermark-order", RECREATED, REELECTED)

# Cleaning.
KEYLESS = batch(2, "cd", {"key": None})
SKIPS = fetch(0, 6, AB, EF)
blame("a hole without keys", [START, produce(AB), produce(KEYLESS), produce(EF), SKIPS], "no-holes", CLEANED)
blame("a hole whose keys do not come again", [*WRITTEN, produce(EF), SKIPS], "no-holes")
# ListOffsets and OffsetForLeaderEpoch have no topic id.
blame("a lookup passes a record", [*WRITTEN, list_offsets(time_of("c"), -1)], "time-lookup", RECREATED, CLEANED)
blame("a lookup has another time", [*WRITTEN, list_offsets(time_of("c"), 2, time_of("d"))], "time-lookup", RECREATED)
EPOCHS = [metadata(epoch=2), fetch(0, 6, in_epoch(AB, 1), in_epoch(CD, 2), epoch=2)]
blame("an epoch ends late", [*EPOCHS, end_of_epoch(1, 4)], "leader-epoch-order", RECREATED, CLEANED)
blame("an epoch ends early", [*EPOCHS, end_of_epoch(1, 1)], "leader-epoch-order", RECREATED)
HELD = fetch(0, 4, AB, stable=2, aborted=[])
blame("a held offset without a log start", [*WRITTEN, without_start(HELD)], "stable-offset", CLEANED)
blame("a held offset above the log start", [*WRITTEN, HELD], "stable-offset")
# Partition.readRecords reads the log start, then the last stable offset, and only then checks the fetch offset.
HELD_AT_END = by_id(fetch(2, 4, stable=2, aborted=[]))
blame("an offset that is held once", [*WRITTEN, HELD_AT_END], "stable-offset", CLEANED)
proves("an offset that is held twice", [*WRITTEN, HELD_AT_END, HELD_AT_END], "stable-offset")

# Tiered storage. Nothing rules it out for an empty response.
blame("an empty response", [*WRITTEN, by_id(fetch(0, 4))], "progress", REMOTE)
PASSED = list_offsets(NEWEST, 1, time_of("b"))
blame("the newest is passed", [*WRITTEN, PASSED], "time-lookup", RECREATED, CLEANED, REMOTE)
blame("the newest has another time", [*WRITTEN, list_offsets(NEWEST, 3, time_of("c"))], "time-lookup", RECREATED)

# A producer's state. producer.id.expiration.ms may be 1, but an open transaction keeps the state.
for how, time, more, legal in (
    ("fresh records", NOW, {}, [EXPIRED]),
    ("old records", NOW - 86_400_000, {}, [EXPIRED]),
    ("old records in a transaction", NOW - 86_400_000, {"transactional": True}, []),
):
    first = numbered(0, "ab", 0, epoch=1, each={"timestamp": time}, **more)
    for cause, second in (
        ("stored-once", moved(first, 2)),
        ("sequence-order", numbered(2, "cd", 5, epoch=1, **more)),
        ("producer-epoch-order", numbered(2, "cd", 0, **more)),
    ):
        blame(f"{cause} after {how}", [START, produce(first), by_id(produce(second))], cause, *legal)
        blame(f"{cause} by name after {how}", [START, produce(first), produce(second)], cause, RECREATED, *legal)

# From Kafka 4.5 on, a new log refuses every sequence number but 0 (KAFKA-15591).
NEXT_REFUSED = produce(SECOND, OUT_OF_ORDER)
blame("the next sequence is refused", [START, produce(FIRST), NEXT_REFUSED], "sequence-order", RECREATED)
blame("the next sequence is refused by id", [START, produce(FIRST), by_id(NEXT_REFUSED)], "sequence-order")
BEFORE_V4 = NEXT_REFUSED | {"version": 3}  # There is no UNKNOWN_PRODUCER_ID yet.
blame("the next sequence is refused in v3", [START, produce(FIRST), BEFORE_V4], "sequence-order", RECREATED, EXPIRED)
# Other producers may have filled a new log beyond the end of the old one.
FAR_AHEAD = produce(numbered(10, "cd", 50))
blame("a sequence is skipped further on", [START, produce(FIRST), FAR_AHEAD], "sequence-order", RECREATED, EXPIRED)

# Transactions.
IN_TXN = FIRST | {"transactional": True}
OPEN = [START, *begin(), produce(IN_TXN)]
REFUSED = produce(SECOND | {"transactional": True}, OUT_OF_ORDER)
blame("a transaction's next sequence is refused", [*OPEN, REFUSED], "sequence-order", RECREATED)
blame("a transaction's next sequence is refused by id", [*OPEN, by_id(REFUSED)], "sequence-order")
ABORT, COMMIT = marker(2, "ABORT"), marker(2, "COMMIT")
blame("an abort marker after a commit", [*OPEN, end_txn(True), fetch(0, 3, IN_TXN, ABORT)], "marker", FORCED_ABORT)
blame("a commit marker after an abort", [*OPEN, end_txn(False), fetch(0, 3, IN_TXN, COMMIT)], "marker")
LISTED = fetch(0, 3, IN_TXN, aborted=[0])
blame("listed after a commit", [*OPEN, end_txn(True), LISTED], "aborted-list", FORCED_ABORT)
blame("listed despite a commit marker", [*OPEN, fetch(0, 3, IN_TXN, COMMIT), LISTED], "aborted-list")

# UnifiedLog.lastStableOffset may return the high watermark if that passes the start of a transaction meanwhile.
UNREPLICATED = [START, *begin(), produce(IN_TXN, acks=1)]
AT_END, FALLEN = by_id(fetch(2, 2)), by_id(fetch(2, 2, stable=0))
blame("a stable offset that is too high once", [*UNREPLICATED, AT_END], "open-transaction", RACED)
proves("a stable offset that is too high twice", [*UNREPLICATED, AT_END, AT_END], "open-transaction")
blame("a stable offset above a replicated batch", [*OPEN, AT_END], "open-transaction")
blame("an open transaction is delivered", [*UNREPLICATED, by_id(fetch(0, 2, IN_TXN, aborted=[]))], "open-transaction")
blame("a stable offset falls after one response", [START, AT_END, FALLEN], "stable-order", RACED)
blame("a stable offset falls after two", [START, AT_END, AT_END, FALLEN], "stable-order")

# Diskless topics.
blame("two leaders in epoch 0", [START, *on(2, metadata(leader=2))], "one-leader", DISKLESS)
blame("two leaders in epoch 3", [THIRD_EPOCH, *on(2, metadata(leader=2, epoch=3))], "one-leader")
run.finish()
