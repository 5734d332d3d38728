#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Every command gives a transaction the same outcome, also where the capture shows only a part of the evidence."""

import answers
from kit.conformance import lines
from kit.incident_run import TESTS, Run
from steps import add, batch, connection, end, fetch, init, marker, produce, script

run = Run()


def check(name, arguments, counts, kept):
    """`counts` are the committed and aborted records. `kept` are the offsets that --without-aborted leaves."""
    run.equal(f"{name}: txns", answers.counted_by_txns(run, *arguments), counts)
    for command in answers.records, answers.trace:
        rows, _ = command(run, "--without-aborted", *arguments)
        run.equal(f"{name}: {command.__name__}", {(row["partition"], row["offset"]) for row in rows}, kept)


def offsets(*ranges):
    return {(0, offset) for some in ranges for offset in some}


# Without the connection to the coordinator. By the application's log, its read_committed consumer got 13 of 17 records.
real = TESTS / "data/captures/real/clients/aiokafka-txn.pcap"
log = lines(real.with_suffix(".records.jsonl.gz"))
produced, consumed = (
    {(r["partition"], r["offset"]) for r in log if r["dir"] == way} for way in ("produced", "consumed")
)
run.equal("the application's log", (len(consumed), len(produced - consumed)), (13, 4))
check("no coordinator", ["--filter", "not port 40436", real], (13, 4), consumed)

# An aborted transaction begins at 3, so the marker at 2 has ended another one, whose outcome is unknown.
first, second = batch(0, "ab"), batch(2, "cd", baseOffset=3)
writer = connection("writer", [produce(1, 0, first), produce(2, 3, batch(2, "cd"))])
reader = connection("reader", [fetch(3, 3, [second, marker(5, "ABORT", at=2.5)], 6, aborted=[3])], "10.0.0.2")
capture = run.craft("later", script(writer, reader))
check("a later abort", [capture], (0, 2), offsets(range(2)))
run.equal("a later abort: unknown records", answers.records(run, "--without-aborted", capture)[1], 2)

# With KIP-890 each transaction has its own epoch, and its marker has the next. The capture has only the last EndTxn.
writes, reads = [], []
for epoch in range(10):
    at, offset = 1 + epoch, 11 * epoch
    writes.append(produce(at, offset, batch(0, "0123456789", epoch), version=12))
    stored = [batch(0, "0123456789", epoch, baseOffset=offset), marker(offset + 10, "COMMIT", epoch + 1, at + 0.2)]
    reads.append(fetch(at + 0.5, offset, stored, offset + 11))
coordinator = connection("writer", [end(11, False, epoch=9, version=5)], begin="10.9s")
capture = run.craft(
    "epochs", script(connection("writer", writes), connection("reader", reads[:9], "10.0.0.2"), coordinator)
)
check("ten epochs", [capture], (90, 10), offsets(*(range(11 * n, 11 * n + 10) for n in range(9))))


def causes_with_markers(outcome):
    """A consumer at the end of the log reads one transaction each second."""
    steps = [fetch(0.1, 0, [], 0, took="500ms")]
    for n in range(30):
        stored = [batch(n, "a", baseOffset=2 * n), marker(2 * n + 1, outcome, at=n + 0.9)]
        steps.append(fetch(n + 1, 2 * n, stored, 2 * n + 2, aborted=[2 * n] if outcome == "ABORT" else []))
    return [i["cause"] for i in run.incidents(run.craft(outcome, script(connection("reader", steps))))]


run.equal("thirty fetched aborts", causes_with_markers("ABORT"), ["transactions-aborted"])
run.equal("thirty fetched commits", causes_with_markers("COMMIT"), [])

# The coordinator aborts the open transaction before it answers a successor's InitProducerId.
old = connection("writer", [init(1), add(2), produce(3, 0, batch(0, "abc"))])
steps = [init(5, epoch=2), add(6, epoch=2), produce(7, 4, batch(0, "de", 2)), end(8, True, epoch=2)]
capture = run.craft("successor", script(old, connection("writer", steps, begin="4s")))
check("a successor", [capture], (2, 3), offsets(range(4, 6)))
run.equal("a successor: unknown records", answers.records(run, "--without-aborted", capture)[1], 0)

run.finish()
