#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The copies that count in a complete real capture are those that the applications logged as sent and as received."""

from collections import Counter

from kit import conformance

# By capture: how many more copies were delivered than its consumers logged, and why.
NOT_POLLED = {}


def place(record):
    return record["topic"], record["partition"], record["offset"]


def check_produced(listed, log):
    produced = [row for row in listed if row["via"] == "produce"]
    fates = {}
    for row in produced:
        fates.setdefault(place(row), []).append(row["fate"])
    problems = []
    for where, times in Counter(place(r) for r in log if r["dir"] == "produced" and acknowledged(r)).items():
        logged = [r for r in log if r["dir"] == "produced" and place(r) == where]
        written = sum(r.get("txn") in (None, "committed") for r in logged)
        found = Counter(fates.get(where, []))
        # The capture may end before a transaction that its application left open is aborted.
        undecided = sum(r.get("txn") == "open" for r in logged)
        if found["stored"] != written or found["unknown"] > undecided or found.total() - found["repeated"] != times:
            problems.append(f"{where}: {dict(found)}, but the application logged {[r.get('txn') for r in logged]}")
    return problems


def acknowledged(record):
    return record.get("offset") is not None and record["offset"] >= 0 and not record.get("error")


def check_consumed(name, listed, log):
    got = Counter(place(r) for r in log if r["dir"] == "consumed")
    topics = {topic for topic, _, _ in got}
    fetched = [row for row in listed if row["via"] != "produce" and not row.get("follower") and row["topic"] in topics]
    delivered = Counter(place(row) for row in fetched if row["fate"] == "delivered")
    problems = [f"{where} was received but not delivered" for where in got - delivered]
    problems += [f"{place(row)} has an unknown fate" for row in fetched if row["fate"] == "unknown"]
    if (surplus := (delivered - got).total()) != NOT_POLLED.get(name, (0,))[0]:
        problems.append(f"{surplus} deliveries were not received, such as {list(delivered - got)[:3]}")
    return problems


def main():
    args = conformance.parser(__doc__).parse_args()
    tally = conformance.Tally(args)
    for entry in conformance.manifest(args):
        log = conformance.log(entry, "records")
        if not log or entry.get("complete") is False or entry.get("tls"):
            continue
        with tally.guard(entry["name"]):
            options = ("--format", "ndjson", "--bytes", "none", "--names", "all")
            listed = conformance.ndjson(conformance.run(args, "records", *options, conformance.capture(entry)), "")
            tally.add(entry["name"], check_produced(listed, log) + check_consumed(entry["name"], listed, log))
    tally.end()


if __name__ == "__main__":
    main()
