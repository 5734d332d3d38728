#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""coordinator_test.py KPARSE: each guarantee about groups and transactions, kept and broken; and when a fact ends."""

from coordinator_steps import (
    ACCEPT,
    PRODUCER,
    RELEASE,
    acknowledge,
    acquire,
    add_offsets,
    add_partition,
    beat,
    commit,
    delete_group,
    delete_offset,
    describe,
    describe_consumers,
    describe_txn,
    end_txn,
    fetch,
    heartbeat,
    init,
    join,
    leave,
    list_groups,
    list_txns,
    on,
    produce,
    read,
    script,
    share_beat,
    sync,
    task_beat,
    txn_commit,
)
from kit.incident_run import Run
from verdict import (
    CLIENT,
    COMPLETE,
    EXPIRED,
    HIDDEN,
    LOADING,
    OTHER_CLIENT,
    SERVER,
    Verdict,
    causes_in,
    expect_blame,
    keep,
)

TIMED_OUT, TOO_LARGE, BIG_METADATA, NOT_COORDINATOR, ILLEGAL_GENERATION, UNKNOWN_MEMBER = 7, 10, 12, 16, 22, 25
INVALID_TXN_STATE, NON_EMPTY, UNSTABLE, PRODUCER_FENCED, INVALID_RECORD_STATE = 48, 68, 88, 90, 121
SLOW = {"took": "150ms"}  # The response comes after the next step.

run = Run()
tested = set()


def check(name, steps, causes=()):
    """The setting makes no difference."""
    capture = run.craft("crafted", script(steps, "10.0.0.9"))
    got = Verdict(run, capture)
    run.expect(f"{name} gives {causes or 'nothing'}", got.causes == set(causes), got)
    run.equal(f"{name} with the setting", Verdict(run, capture, *COMPLETE).findings, got.findings)
    keep(capture, name)
    return got


def blame(name, steps, cause, legal=(), host="10.0.0.9"):
    return expect_blame(run, name, run.craft("crafted", script(steps, host)), cause, legal)[0]


def row(cause, before, good, bad, after=(), rule=SERVER, legal=()):
    tested.add(cause)
    name = f"{cause} {run.checked} by {bad.get('request')}"
    check(f"{name}, kept", [*before, good, *after])
    broken = f"{name}, broken", [*before, bad, *after]
    got = blame(*broken, cause, legal) if rule == SERVER else check(*broken, [(rule, cause)])
    run.expect(
        f"{name} names two packets", all(len(f["packets"]) > 1 and f["severity"] != "info" for f in got.findings), got
    )


# Classic groups.
ALONE = [join("a", 1, "a"), sync("a", 1, [0], {"a": [0]})]
PAIR = [join("b", 1) | SLOW, join("a", 1, "ab"), sync("a", 1, [0], {"a": [0], "b": [1]})]
SECOND = [*ALONE, join("a", 2, "a"), sync("a", 2, [0], {"a": [0]})]
STAYS = [heartbeat("a", 1)]
BLIND = [LOADING]  # GroupCoordinatorService.heartbeat turns COORDINATOR_LOAD_IN_PROGRESS into a success.
for wrong in {"leader": "c"}, {"protocolName": "sticky"}:
    row("one-generation", [join("a", 1, "ab") | SLOW], join("b", 1), join("b", 1, **wrong))
for listed in "a", {"a": "t", "b": "other"}:
    row("one-generation", [join("b", 1) | SLOW], join("a", 1, "ab"), join("a", 1, listed))
    row("one-generation", [], join("a", 1, "ab") | SLOW, join("a", 1, listed) | SLOW, [join("b", 1)])
row("generation-order", SECOND, join("a", 3, "a"), join("a", 1, "a"))
row("assignment", PAIR, sync("b", 1, [1]), sync("b", 1, [2]))
row("fenced-generation", SECOND, heartbeat("a", 1, ILLEGAL_GENERATION), heartbeat("a", 1), legal=BLIND)
row("fenced-generation", SECOND, commit(5, "a", 2), commit(5, "a", 1))
row("fenced-generation", ALONE, heartbeat("a", 1), heartbeat("a", 2), legal=BLIND)
OVERTAKEN = [*PAIR, join("a", 2, "ab")]
row("fenced-generation", OVERTAKEN, heartbeat("b", 1, ILLEGAL_GENERATION), heartbeat("b", 1), legal=BLIND)
for removal in leave("a"), heartbeat("a", 1, UNKNOWN_MEMBER), join("b", 2, "b", leader="b"):
    row("fenced-member", [*ALONE, removal], heartbeat("a", 1, UNKNOWN_MEMBER), heartbeat("a", 1), legal=BLIND)
row("occupied-group", ALONE, delete_group(NON_EMPTY), delete_group(), STAYS, legal=BLIND)
row("occupied-group", ALONE, commit(5, error=UNKNOWN_MEMBER), commit(5), [leave("a")])
LISTED = [*ALONE, list_groups("Stable")]
for description in (
    describe({}),
    describe({"a": [1]}),
    describe({"a": [0]}, "sticky"),
    list_groups("Empty"),
):
    row("described-group", LISTED, describe({"a": [0]}), description, STAYS, legal=BLIND)
row("described-group", LISTED, describe({"a": [0]}), list_groups(), STAYS, legal=[HIDDEN, LOADING])
for cause, before in (
    ("fenced-generation", SECOND),
    ("fenced-member", [*ALONE, leave("a")]),
    ("occupied-group", [*ALONE, delete_group()]),
    ("described-group", [*ALONE, describe({})]),
):
    blame(f"{cause} by a commit", [*before, commit(5, "a", 1)], cause)
    got = Verdict(run, run.craft("crafted", script([*before, *STAYS, commit(5, "a", 1)], "10.0.0.9")))
    run.equal(f"{cause} by a commit after a heartbeat", [f["severity"] for f in got.findings], ["error", "notice"])
row("described-group", [*ALONE, leave("a")], describe({}), describe({"a": [0]}))
row("foreign-commit", [*PAIR, sync("b", 1, [1])], commit(5, "a", 1), commit(5, "b", 1), rule=CLIENT)

STATIC = {"version": 9, "body": ALONE[0]["body"] | {"memberId": "", "groupInstanceId": "one"}}
row("assignment", [], join("a", 1, "a", skipAssignment=True) | STATIC, ALONE[0] | STATIC, [sync("a", 1, [0])])
check("recreated group", [*SECOND, leave("a"), join("b", 1, "b", leader="b"), sync("b", 1, [1], {"b": [1]})])
check("recreated with the same number", [*ALONE, join("b", 1, "b", leader="b"), sync("b", 1, [1], {"b": [1]})])
check("expired member", [*ALONE, describe({}), delete_group(), heartbeat("a", 1, UNKNOWN_MEMBER)])
check("loading coordinator", [*SECOND, on("a", heartbeat("a", 1), 9093)])
check("reloaded coordinator", [*SECOND, heartbeat("a", 2, NOT_COORDINATOR), heartbeat("a", 1)])
check("missed join", [*ALONE, on("a", {"gap": 90}), *[heartbeat("a", 2)] * 3])
check("overtaken heartbeat", [*PAIR, heartbeat("b", 1) | SLOW, join("a", 2, "ab")])
check("second plan", [*PAIR, sync("a", 1, [0], {"a": [1], "b": [0]}), sync("b", 1, [1])])
check("filtered list", [*ALONE, list_groups() | {"body": {"statesFilter": ["Empty"]}}, *STAYS])
check("another broker's list", [*ALONE, on("tool", list_groups(), 9093), *STAYS])

# KIP-848 and Streams groups.
OWNER = [beat("a", 0, 1, [0, 1]), beat("a", 1, 1, owned=[0, 1]), beat("b", 0, 2, [])]
REVOKING = [*OWNER, beat("a", 1, 1, [0])]
row("one-owner", OWNER, beat("b", 2, 2, [2]), beat("b", 2, 2, [1]), [beat("a", 1, 1)])
row("one-owner", REVOKING, beat("a", 1, 2, owned=[0]), beat("a", 1, 1), [beat("b", 2, 2, [1]), beat("a", 1, 2)])
row(
    "one-owner",
    [task_beat("a", 0, 1, [0])],
    task_beat("b", 0, 2, [1]),
    task_beat("b", 0, 2, [0]),
    [task_beat("a", 1, 1)],
)
row("subscribed-topics", [], beat("a", 0, 1, [0]), beat("a", 0, 1, [0], topic="other"))
row("generation-order", [*OWNER, beat("a", 1, 3)], beat("a", 1, 3), beat("a", 1, 2))
row("fenced-generation", OWNER, beat("a", 1, 2), beat("a", 2, 2))
row("fenced-member", [*OWNER, beat("a", -1, -1)], beat("a", 0, 4), beat("a", 1, 4))
for description in describe_consumers(2, [0, 1]), describe_consumers(1, [0, 2]), describe_consumers(1, [0]):
    row("described-group", OWNER[:2], describe_consumers(1, [0, 1]), description, [beat("a", 1, 1)])
row("claimed-partition", REVOKING, beat("a", 1, 1, owned=[0, 1]), beat("a", 1, 1, owned=[2]), rule=CLIENT)
check("expired owner", [*OWNER, beat("b", 2, 3, [0, 1]), beat("a", 0, 4, [])])
check("overtaken release", [*REVOKING, beat("a", 1, 2, owned=[0]) | SLOW, beat("b", 2, 2, [1]), beat("a", 2, 2)])

# Offsets. No capture shows that it has every client that commits.
ELSEWHERE = [OTHER_CLIENT]
for answer in read(4), read(6), read(-1), read(5, metadata="other"), read(5, committedLeaderEpoch=9):
    row("committed-offset", [commit(5)], read(5), answer, legal=ELSEWHERE)
row("committed-offset", [*ALONE, commit(5, "a", 1)], read(5), read(4), legal=ELSEWHERE)
row("committed-offset", [commit(5), commit(6, error=BIG_METADATA)], read(5), read(6), legal=ELSEWHERE)
for deletion in delete_group(), delete_offset():
    row("committed-offset", [commit(5), deletion], read(-1), read(5), legal=ELSEWHERE)
EVERY_OFFSET = read(5) | {"body": {"groupId": "g", "topics": None}}
OTHER_TOPIC = EVERY_OFFSET | {"answer": {"topics": [read(5)["answer"]["topics"][0] | {"name": "other"}]}}
row("committed-offset", [commit(5)], EVERY_OFFSET, OTHER_TOPIC, legal=[OTHER_CLIENT, HIDDEN])
row("commit-beyond-end", [fetch(5)], commit(5), commit(6), [fetch(5)], CLIENT)
check("outdated watermark", [fetch(5), commit(6), fetch(6)])
check("commit after a timeout", [commit(5), commit(6, error=TIMED_OUT), read(6)])
check("commit in flight", [commit(5), on("b", commit(6)) | SLOW, read(6)])
check("concurrent commits", [on("b", commit(6)) | SLOW, commit(5), read(5)])
check("missed commit", [commit(5), on("tool", {"gap": 90}), read(6), read(6)])
check("another cluster", [commit(5), on("tool", read(2), 9093)])
check("unseen owner", [*ALONE, commit(5, "a", 1), join("a", 3, leader="c"), sync("a", 3, [0]), read(9)])
RESTARTED = [join("b", 1) | STATIC, sync("b", 1, [0])]
check("unseen static owner", [ALONE[0] | STATIC, ALONE[1], commit(5, "a", 1), *RESTARTED, read(9)])
RESET = [*ALONE, commit(5, "a", 1), leave("a"), read(0) | {"wait": 10_000}]
check("unseen reset", RESET)
blame("reset of a local server", RESET, "committed-offset", ELSEWHERE, "127.0.0.1")

# Transactions.
OPEN = [init(), add_partition(), produce()]
PENDING = [init(), commit(5), add_offsets(), txn_commit(8)]
row("unique-producer-id", [init(name=None)], init(producer=8, name=None), init(name=None))
row("granted-epoch", [init()], init(1), init())
row("granted-epoch", OPEN, end_txn(True, grants=1), end_txn(True, grants=0))
row("fenced-producer", [*OPEN, on("b", init(2))], end_txn(True, PRODUCER_FENCED), end_txn(True))
row("fenced-producer", [], init(), init(producer=8), [add_offsets()])
row("one-outcome", [*OPEN, end_txn(True)], end_txn(False, INVALID_TXN_STATE), end_txn(False))
for description in (
    describe_txn("Empty"),
    describe_txn(producerEpoch=3),
    describe_txn(transactionTimeoutMs=5),
    describe_txn(partition=1),
    list_txns(8),
):
    row("described-transaction", [*OPEN, list_txns(7)], describe_txn(), description, [end_txn(True)])
row("described-transaction", [*OPEN, end_txn(True)], describe_txn("PrepareCommit"), describe_txn("CompleteAbort"))
row("described-transaction", [*OPEN, end_txn(True)], describe_txn("CompleteCommit"), list_txns(8), legal=[EXPIRED])
for outcome in True, False:
    row("transactional-offset", PENDING, read(5), read(8), [end_txn(outcome)], legal=ELSEWHERE)
row("transactional-offset", PENDING, read(-1, True, errorCode=UNSTABLE), read(5, True), [end_txn(True)])
row("transactional-offset", [*PENDING, end_txn(False)], read(5), read(8), legal=ELSEWHERE)
row("committed-offset", [*PENDING, end_txn(True)], read(8, True), read(5, True), legal=ELSEWHERE)
row("incomplete-transaction", [*OPEN[:2], produce(TOO_LARGE)], end_txn(False), end_txn(True), rule=CLIENT)
row("incomplete-transaction", [*OPEN[:2], produce() | SLOW], end_txn(False), end_txn(True), rule=CLIENT)
row("unadded-partition", [init()], add_partition(), add_partition(1), [produce(), end_txn(True)], CLIENT)
row("unadded-partition", [init()], add_offsets(), add_partition(), [txn_commit(8), end_txn(True)], CLIENT)
row("described-transaction", OPEN, describe_txn("CompleteAbort", producerEpoch=1), describe_txn("Empty"), [init(2)])
check("unseen successor", [*OPEN, describe_txn(producerEpoch=2), init(4)])
check("marker on its way", [*PENDING, end_txn(True), read(5), read(8)])
check("unseen transaction coordinator", [commit(5), txn_commit(8), read(8, True)])
check("timed-out transaction", [*PENDING, read(5, True), end_txn(True, PRODUCER_FENCED)])
check("repeated EndTxn", [*OPEN, *[end_txn(True, grants=1)] * 2])
check("repeated InitProducerId", [init(), *[init(1, producerId=7, producerEpoch=0)] * 2])
check("next transaction", [*OPEN, end_txn(True), add_partition(), end_txn(False)])
check("expired transactional id", [init(4), init(producer=8)])
check("ids of another cluster", [init(), on("b", init(), 9093)])
check("implicit add", [init(), produce() | {"version": 12}, end_txn(True, grants=1)])
BATCHED = {"version": 5, "body": {"transactions": [PRODUCER | {"topics": [{"name": "t", "partitions": [0]}]}]}}
check("add in the brokers' version", [init(), add_partition() | BATCHED | {"answer": {}}, produce(), end_txn(True)])
check("split batch", [*OPEN[:2], produce(TOO_LARGE), produce(), end_txn(True)])

# Share groups.
HELD = [acquire("a", 0, 9)]
# Only an empty group can be reset, and a session may end once the heartbeat interval has passed.
for joined, legal in ([], ELSEWHERE), ([share_beat("a", 5000)], []), ([share_beat("a", 50)], ELSEWHERE):
    accepted, released = ([*joined, *HELD, acknowledge("a", 2, 4, kind)] for kind in (ACCEPT, RELEASE))
    row("share-settled", accepted, acquire("b", 5, 9, 2), acquire("b", 4, 9, 2), legal=legal)
    row("delivery-count", released, acquire("b", 3, 4, 2), acquire("b", 3, 4), legal=legal)
row(
    "one-holder",
    [*HELD, acquire("b", 0, 9, 2)],
    acknowledge("a", 0, 9, ACCEPT, INVALID_RECORD_STATE),
    acknowledge("a", 0, 9, ACCEPT),
)
check("failed acknowledgement", [*HELD, acknowledge("a", 0, 9, ACCEPT, INVALID_RECORD_STATE), acquire("b", 0, 9, 2)])
check("reset share group", [*HELD, acknowledge("a", 0, 9, ACCEPT), acquire("b", 0, 9) | {"wait": 60_000}])

run.equal("the rows that have a test", tested, causes_in("coordinator_guarantees.h"))
# Only a connection that stays open shows that the server has not restarted, however short the time.
GRANT = {"request": "InitProducerId", "version": 4, "body": {"transactionalId": None}, "answer": {"producerId": 7}}
for close, causes in ("open", {(SERVER, "unique-producer-id")}), ("fin", set()):
    links = [{"begin": begin, "close": close, "steps": [GRANT]} for begin in ("0ms", "500ms")]
    run.equal(f"one producer id twice, {close}", Verdict(run, run.craft("ids", {"connections": links})).causes, causes)
run.finish()
