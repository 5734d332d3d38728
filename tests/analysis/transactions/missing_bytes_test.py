#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Bytes that the capture lacks, or that are slow to arrive, cause no sequence gap, open transaction or wait."""

from kit.incident_run import Run, lines_of
from steps import add, batch, connection, end, fetch, init, produce, script, step

run = Run()


def producer(name, *connections, **settings):
    return run.json("txns", run.craft(name, {**script(*connections), **settings}))["txns"][0]


def outcomes(*arguments, **settings):
    return [row["outcome"] for row in producer(*arguments, **settings)["transactions"]]


# The batch with the sequence number 2 is missing.
first, third = produce(1, 0, batch(0, "ab")), produce(3, 4, batch(4, "ef"))
lost = [{"gap": 150}, {"gap": 60, "from": "server"}]
run.equal("a skipped batch", producer("skipped", connection("app", [first, third]))["sequences"]["gaps"], 1)
run.equal("a dropped batch", producer("dropped", connection("app", [first, *lost, third]))["sequences"]["gaps"], 0)

begun, writer = [init(0.1), add(0.5)], connection("app", [first])
later = {"at": "3s", "request": "ApiVersions", "version": 0, "answer": {}}
run.equal("no end", outcomes("open", connection("app", [*begun, later]), writer), ["open"])
run.equal(
    "a dropped end",
    outcomes("end", connection("app", [*begun, {"at": "2s", **lost[0]}, lost[1], later]), writer),
    ["unknown"],
)

# The client id makes EndTxn longer than the snapshot length.
cut = connection("app", [*begun, end(2, True, clientId="a" * 300)])
run.equal("a cut end", outcomes("cut", cut, writer, snaplen=300), ["unknown"])


def lags(report):
    return [reader["lag"] for reader in report["readers"] if reader.get("group")]


# The group moves from offset 100 to 900 of 1,000, unless the transaction was aborted: its EndTxn has no response.
owner = {"transactionalId": "tx", "producerId": 7, "producerEpoch": 0, "groupId": "g"}
offsets = {n: {"topics": [{"name": "t", "partitions": [{"committedOffset": n}]}]} for n in (100, 900)}
accepted = {"topics": [{"name": "t", "partitions": [{}]}]}
unanswered = {name: value for name, value in end(3, True).items() if name != "answer"}
in_doubt = script(
    connection("app", [init(0.1), step(1, "AddOffsetsToTxn", 3, owner, {}), unanswered]),
    connection("app", [init(8, 1)]),
    connection(
        "app",
        [
            step(0.5, "OffsetFetch", 7, {"groupId": "g"}, offsets[100]),
            step(2, "TxnOffsetCommit", 3, owner | offsets[900], accepted),
        ],
    ),
    connection("reader", [fetch(12, 1000, [], 1000)]),
)
single = run.json("report", run.craft("doubt", in_doubt), "--save", run.folder / "a.kps")
run.json("report", run.craft("other", script(connection("x", [later], "10.0.0.7"))), "--save", run.folder / "b.kps")
merged = run.json("merge", run.folder / "a.kps", run.folder / "b.kps")
run.equal("no lag without the outcome, also after a merge", set(lags(single) + lags(merged)) - {None}, set())

old, new = (producer(f"v{n}", connection("app", [produce(1, 0, batch(0, "a"), version=n)])) for n in (11, 12))
run.equal("only version 12 adds its partitions", (old["partitionsAddedBy"], new["partitionsAddedBy"]), (None, "broker"))


def waits(name, steps, **settings):
    capture = run.craft(name, {**script(connection("reader", steps)), **settings})
    held = run.json("txns", capture)["heldBack"]
    lines = lines_of(run.json("report", "--no-lint", capture))
    return [round(row["heldMs"] / 1000) for row in held], "stable-offset" in str(list(lines))


def polls(*times):
    """Responses of a fetch session that leave out the partition."""
    return [{**fetch(at, 5, [], 0, took="500ms"), "answer": {}} for at in times]


# The last stable offset is 5 at first. When it moved is known only if responses came in between.
record = {"records": [{"value": "a"}]}
held = fetch(1, 4, [{**record, "baseOffset": 4}], 9, stable=5)
released = fetch(21, 5, [{**record, "baseOffset": 5}], 10)
run.equal("a session that shows no change", waits("session", [held, *polls(*range(2, 21)), released]), ([20], True))
run.equal("a response in transit", waits("transit", [held, {**released, "at": "1.1s", "took": "20s"}]), ([0], False))
large = [fetch(at, 5, [{"records": [{"value": "a" * 900}]}], 9, topic="other") for at in range(2, 21)]
run.equal("cut responses", waits("cut-fetches", [held, *large, released], snaplen=500), ([0], False))

run.finish()
