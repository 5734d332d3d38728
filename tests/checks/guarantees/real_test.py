#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""real_test.py KPARSE CAPTURES [PATTERN]: Apache Kafka keeps its guarantees, however much of a capture is missing.

PATTERN, a regular expression, selects captures by their paths.
"""

import json
import random
import re
import sys
from collections import Counter

from kit.incident_run import Run
from kit.rewrite import truncated
from recording import read
from verdict import LOSS, SERVER, Verdict, keep

# The captures that came from Apache Kafka unaltered, according to each folder's README.
REAL = dict.fromkeys(["real", "incidents", "outages", "busy", "cloud", "tls", "encrypted", "mangled"], "") | {
    "clients": "(?!restamped|reused|marked)",
    "everyday": "denied|killed|rejoins|steady|.*half",
    "guarantees": "(?!redpanda|removed-format)",
    "implementers": "time-",
    "questions": "(?!refusal-layout|too-new|fetch-offset)",
    "sources": r".*\.pcap\.zst",
    "tasks": "crash-loop|killed",
    "tickets": "(?!hint-|compression-floor)",
}
# A failing leader acknowledged so many offsets with acks=1, and the next leader acknowledged other batches there. The
# manifest does not say so, but `dump` shows it: see packets 50726 and 52509 of the first, and 22924 and 25963 of the
# second.
LOST = {"broker-down-c": 13, "broker-stall-c": 30 + 30 + 47}
# In this capture a proxy made the producer store one record twice.
STORED_TWICE = {"epoch-duplicate-a": 1}
# These programs write records that are in no application's log.
PARTLY_LOGGED = "kcat|mirrormaker|streams"

run = Run()
totals = Counter()


def entries(path):
    return json.loads(path.read_text()) if path.exists() else []


def captures():
    mangled = entries(run.shared / "mangled/index.json")
    # Where two copies of a segment differ, one has bytes that the broker never sent.
    unreal = {f for e in mangled if e["conflictFrames"] or e["source"][0].startswith("mock") for f in e["files"]}
    unreal.add("reuse.pcap")  # Connections that overlapped were put one after the other.
    for folder, pattern in REAL.items():
        if not (run.shared / folder).is_dir():
            print(f"skipped: the captures of {folder} are not here")
        for path in sorted((run.shared / folder).rglob("*.pcap*")):
            if re.match(pattern, path.name) and path.name not in unreal and re.search("".join(sys.argv[3:]), str(path)):
                yield path


def damaged(capture, dice):
    packets, count = capture.packets, len(capture.packets)
    first, last = dice.randint(0, count // 2), dice.randint(count * 2 // 3, count)
    yield f"packets {first + 1}-{last}", capture.having(packets[first:last])
    length = dice.choice([160, 256, 512, 1024])
    yield f"snap length {length}", truncated(capture, length)
    percent = dice.choice([1, 5, 20])
    yield f"{percent} % dropped", capture.having(p for p in packets if dice.random() * 100 >= percent)
    size = dice.randint(5, 5 + count // 20)
    bursts = [packets[at : at + size] for at in range(0, count, size)]
    yield f"bursts of {size} dropped", capture.having(p for burst in bursts if dice.random() > 0.15 for p in burst)


def logged_limits(path, manifest):
    """How many records the applications sent, if they logged all of them."""
    log = path.with_suffix(".records.jsonl")
    entry = manifest.get(path.stem)
    if not entry or not log.exists() or entry.get("unloggedWriters") or re.search(PARTLY_LOGGED, path.name):
        return {}
    records = [json.loads(line) for line in log.read_bytes().splitlines()]
    sent = sum(record["dir"] == "produced" and not record.get("error") for record in records)
    return {"acknowledged": sent}


def check(name, path, options, limits):
    wrong = run.wrong
    got = Verdict(run, path, *options, causes=False)
    counts = Counter(got.counts)
    run.expect(f"{name} blames no server", not got.of(SERVER) and (limits["lost"] or not got.of(LOSS)), got)
    limits = limits | {"seenAgain": counts["acknowledged"]}
    run.expect(f"{name} stays within {limits}", all(counts[key] <= limits[key] for key in limits), got.counts)
    if run.wrong > wrong:
        keep(path, name)
    return got


def check_report(name, path, options, lint):
    report = run.json("report", "--details", "--threads", 1, path, *options)
    # The same kind stands for a consumer that skipped records, which breaks no guarantee.
    lost = [i for i in report["incidents"] if i["cause"] == "records-lost" and "continued at offset" in i["summary"]]
    run.expect(f"{name}: lint confirms the incident", not lost or bool(lint.of(LOSS)), lost)
    proven = any(finding["severity"] == "error" for finding in lint.of(LOSS))
    listed = any(i["cause"] == "records-lost" for i in report["incidents"])
    run.expect(f"{name}: a proven loss is an incident", listed or not proven)
    run.equal(
        f"{name}: the report has the loss", any(f["rule"] == LOSS for f in report["findings"]), bool(lint.of(LOSS))
    )
    run.equal(f"{name}: the report's counts", report.get("guarantees", {}), lint.counts)


def main():
    if not run.shared:
        print("skipped: the real captures are not here")
        sys.exit(77)
    manifest = {e["name"]: e for folder in ("real", "tls") for e in entries(run.shared / folder / "manifest.json")}
    for path in captures():
        name, stem = str(path.relative_to(run.shared)), path.name.partition(".pcap")[0]
        keys = "*.keylog.txt" if path.parent.name == "encrypted" else f"{stem}.key*"
        options = [word for log in path.parent.glob(keys) for word in ("--keylog", log)]
        logged = logged_limits(path, manifest)
        limits = {"lost": LOST.get(stem, 0), "changed": 0, "storedTwice": STORED_TWICE.get(stem, 0)} | logged
        whole = check(name, path, options, limits)
        run.equal(f"{name} has a loss", bool(whole.of(LOSS)), stem in LOST)
        if stem in LOST:
            run.equal(f"{name}: the loss is an error", {f["severity"] for f in whole.of(LOSS)}, {"error"})
        check_report(name, path, options, whole)
        totals.update(whole.counts, captures=1, withLogs=int(bool(logged)))
        capture = read(run, path)
        if not capture:
            print(f"skipped: damaged copies of {name}, which cannot be converted to pcap")
            continue
        limits["acknowledged"] = whole.counts.get("acknowledged", 0)
        for how, copy in damaged(capture, random.Random(name)):
            if copy.packets:
                check(f"{name}, {how}", copy.write(run.folder / "damaged.pcap"), options, limits)
                totals["damagedCopies"] += 1
    print(dict(totals))
    run.expect("records were seen again", totals["seenAgain"] > 0)
    run.finish()


main()
