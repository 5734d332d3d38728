#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An EndTxn or a marker must not decide the writes of another transaction, whose end the capture lacks.

Each record's value begins with its true outcome. A command may call any of them unknown, except those in `proved`.
"""

import answers
from answers import ABORTED, COMMITTED
from kit.incident_run import Run
from steps import add, batch, connection, end, init, produce, script, write_marker

run = Run()


def write(at, offset, sequence, value, epoch=0, partition=0):
    return produce(at, offset, batch(sequence, [value], epoch), partition)


def coordinator(*steps):
    return connection("broker-2-txn-marker-sender", list(steps), "10.0.1.2")


def check(name, *connections, proved=()):
    capture = run.craft(name, script(*connections))
    values = {(r["partition"], r["offset"]): r["value"] for r in answers.records(run, capture)[0]}
    written = sum(s["request"] == "Produce" for c in connections for s in c["steps"])
    run.equal(f"{name}: listed records", len(values), written)
    truth = {place: value.split()[0] for place, value in values.items()}
    committed = {place for place in truth if truth[place] == COMMITTED}

    for command in answers.records, answers.trace:
        what = f"{name}: {command.__name__}"
        rows, unknown = command(run, "--without-aborted", capture)
        kept = {(row["partition"], row["offset"]) for row in rows}
        run.equal(f"{what} drops committed records", committed - kept, set())
        run.expect(f"{what} keeps aborted records without a warning", len(kept - committed) <= unknown)
        run.equal(f"{what} keeps proved aborts", [values[p] for p in kept - committed if values[p] in proved], [])

    claims = {
        place: claim
        for _, claim, part in answers.writes(run, capture)
        for place in truth
        if claim and part["records"] and place[0] == part["partition"]
        if part["firstOffset"] <= place[1] <= part["lastOffset"]
    }
    run.equal(f"{name}: txns is wrong about", [values[p] for p in claims if claims[p] != truth[p]], [])
    run.equal(f"{name}: txns does not decide", set(proved) - {values[p] for p in claims}, set())
    for outcome, count in zip((COMMITTED, ABORTED), answers.counted_by_txns(run, capture), strict=True):
        least = sum(value.startswith(outcome) for value in proved)
        most = sum(true == outcome for true in truth.values())
        run.expect(f"{name}: txns", least <= count <= most, f"has {count} {outcome}")


# Each case also runs with the outcomes exchanged.
for one, other in (COMMITTED, ABORTED), (ABORTED, COMMITTED):
    commits = one == COMMITTED

    # The first transaction ended at another coordinator, before this broker took over.
    steps = [write(1, 0, 0, one), add(100, partition=1), write(101, 0, 0, other, partition=1), end(102, not commits)]
    check(f"new coordinator, first {one}", connection("app", steps), proved=[other])

    # The second marker is refused with NOT_LEADER_OR_FOLLOWER (6), and goes to another leader. Later this one is back.
    steps = [write(1, 0, 0, f"{one} first"), write(3, 2, 1, f"{one} second"), write(100, 50, 20, other)]
    markers = coordinator(write_marker(2, commits), write_marker(4, commits, error=6), write_marker(101, not commits))
    check(f"refused marker, first {one}", connection("app", steps), markers, proved=[f"{one} first"])

    # The marker at offset 1 is not in the capture, and the later one belongs to the next epoch.
    steps = [write(1, 0, 0, other, epoch=4), write(30, 2, 0, one, epoch=5)]
    markers = coordinator(write_marker(31, commits, epoch=5))
    check(f"marker of the next epoch, first {other}", connection("app", steps), markers, proved=[one])

    # The response to an EndTxn that timed out comes after its retry, in the middle of the next transaction.
    slow = [init(0.1), add(0.2), write(0.3, 0, 0, other), end(1, not commits, took="32s")]
    retry = [end(31, not commits), add(31.1), write(31.2, 2, 1, one), end(35, commits)]
    check(f"late response, first {other}", connection("app", slow), connection("app", retry, begin="30s"), proved=[one])

# As in aiokafka, InitProducerId shares the connection of the writes. The one with the other requests is missing.
steps = [init(1), write(2, 0, 0, "committed first"), write(4, 2, 1, "committed second")]
check("restart after unseen commits", connection("app", steps), connection("app", [init(10, epoch=2)], begin="9s"))

# `kafka-transactions.sh abort` writes a marker to one partition. The coordinator does not know, and commits the rest.
steps = [init(1), add(2), add(2.1, partition=1), write(3, 0, 0, ABORTED), write(4, 0, 0, COMMITTED, partition=1)]
admin = connection("adminclient-1", [write_marker(6, False)], "10.0.0.2")
check("an operator's abort", connection("app", [*steps, end(10, True)]), admin)

run.finish()
