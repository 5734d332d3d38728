#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""In generated histories, every command gives each transaction its true outcome once, or calls it unknown.

    histories_test.py KPARSE [HISTORIES [SEED]]

Where the capture has all of a producer's requests, nothing may be unknown.
"""

import re
import sys
from collections import Counter, defaultdict

import answers
from answers import ABORTED, CLAIMS, COMMITTED
from histories import History
from kit.incident_run import Run
from steps import script

PER_CAPTURE = 100
MOST_UNKNOWN = 0.15  # Of all records. An eighth of the histories lack the coordinator, and a quarter parts of it.

run = Run()
totals = Counter()


def records_with(history, outcome):
    return {place for t in history.transactions if t.outcome == outcome for place in t.records}


def check_txns(what, history, producer):
    """Returns the numbers of committed and aborted records."""
    rows = producer["transactions"]
    truth = {place: t.outcome for t in history.transactions for place in t.records}
    claimed, wrong = Counter(), []
    for row in rows:
        claim = CLAIMS.get(row["outcome"])
        for part in row["partitions"]:
            claimed[claim] += part["records"]
            offsets = range(part["firstOffset"], part["lastOffset"] + 1) if part["lastOffset"] is not None else ()
            wrong += [o for o in offsets if claim and truth.get((part["partition"], o), claim) != claim]
        by_offset = {t.offset: t.outcome for t in history.transactions}
        wrong += [o["offset"] for o in row["offsets"] if claim and by_offset[o["offset"]] != claim]
    run.equal(f"{what}: txns is wrong about the offsets", wrong, [])
    run.equal(f"{what}: records in txns", claimed.total(), len(truth))
    outcomes = [CLAIMS.get(row["outcome"]) for row in rows]
    true = [t.outcome for t in history.transactions]
    run.equal(f"{what}: txns counts too many", Counter(filter(None, outcomes)) - Counter(true), Counter())
    for outcome in COMMITTED, ABORTED:
        run.equal(f"{what}: txns' count", producer[outcome], sum(row["outcome"] == outcome for row in rows))
    if history.clear:
        run.equal(f"{what}: rows of txns", outcomes, true)
        sizes = [sum(part["records"] for part in row["partitions"]) for row in rows]
        run.equal(f"{what}: their records", sizes, [len(t.records) for t in history.transactions])
    if true[-1] in (COMMITTED, ABORTED) and history.view == "dropping" and history.transactions[-1].by_request:
        run.equal(f"{what}: open rows", [row for row in rows if row["outcome"] == "open"], [])
    totals.update(transactions=len(true), rows=len(rows), records=len(truth), clear=history.clear)
    totals["unknown records"] += claimed[None] - len(records_with(history, None))
    return claimed[COMMITTED], claimed[ABORTED]


def check_group(what, history, group):
    shown = group["offsets"][0]["committed"]
    newest = [t for t in history.transactions if t.offset][-1:]
    # An offset counts at once, so it stays if the transaction is open or its coordinator is outside the capture.
    pending = {t.offset for t in newest if not t.outcome or not t.coordinator_seen}
    allowed = {history.committed} | pending | (set() if history.clear else {None})
    run.expect(f"{what}: groups has the offset {shown}, instead of one of", shown in allowed, allowed)
    totals["unknown offsets"] += shown is None


def check_records(what, history, kept):
    run.equal(f"{what}: records drops", (records_with(history, COMMITTED) | records_with(history, None)) - kept, set())
    if history.clear:
        run.equal(f"{what}: records keeps", records_with(history, ABORTED) & kept, set())
    return len(records_with(history, ABORTED) & kept)


def check_report(what, history, report):
    for incident in report["incidents"] + report["events"]:
        if incident["cause"] == "transactions-aborted" and incident["subject"].get("clientId") == history.name:
            most = sum(t.outcome == ABORTED for t in history.transactions)
            run.expect(f"{what}: {incident['summary']}", int(re.match(r"\d+", incident["summary"])[0]) <= most)


def check(histories):
    capture = run.craft("histories", script(*(c for history in histories for c in history.connections)))
    producers = {p["producerId"]: p for p in run.json("txns", "--all", capture)["txns"]}
    groups = {g["group"]: g for g in run.json("groups", "--all", capture)["groups"]}
    report = run.json("report", "--no-lint", "--all", capture)
    rows, unknown = answers.records(run, "--without-aborted", "--api", "Produce", capture)
    kept = defaultdict(set)
    for row in rows:
        kept[row["topic"]].add((row["partition"], row["offset"]))
    aborted = 0
    for history in histories:
        what = f"{history.name} (protocol {1 + history.new_protocol}, {history.view}, markers {history.markers})"
        check_txns(what, history, producers[history.id])
        check_group(what, history, groups[history.name])
        check_report(what, history, report)
        aborted += check_records(what, history, kept[history.name])
    run.expect(f"records keeps {aborted} aborted records, and warns of {unknown}", aborted <= unknown)


def main(count=100, seed=1):
    for first in range(0, count, PER_CAPTURE):
        check([History(number, seed) for number in range(first, min(count, first + PER_CAPTURE))])
    print(", ".join(f"{number} {what}" for what, number in totals.items()))
    run.expect("most histories are clear", totals["clear"] > count / 2)
    run.expect("few records are unknown", totals["unknown records"] <= MOST_UNKNOWN * totals["records"])
    run.expect("few offsets are unknown", totals["unknown offsets"] <= MOST_UNKNOWN * count)
    run.finish()


if __name__ == "__main__":
    main(*map(int, sys.argv[2:]))
