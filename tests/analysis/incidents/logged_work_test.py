#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Completed work against the applications' own logs, in whole captures and with packets dropped or cut."""

import gzip
import json
import random

from kit.incident_run import TESTS, Run
from kit.rewrite import Capture, truncated

# These captures have clients that keep no log, such as a Streams application or the reader of a transactional copy.
UNLOGGED = (
    "b-281-sasl-scram-on-431",
    "b-streams-classic-alos",
    "b-streams-kip1071",
    "connect-standalone",
    "kcat-zstd",
    "librdkafka-txn",
    "mirrormaker2",
)
PREFETCHED = 4  # In these captures, members discard up to this many fetched records when they lose a partition.

run = Run()
if not run.shared:
    print("skipped: the additional real captures are not here")
folder = (run.shared or TESTS / "data/captures") / "real"


def applications(*arguments):
    rows = run.json("report", "--no-lint", *arguments)["applications"]
    return [a for a in rows if a["kind"] not in ("follower", "broker")]


def total(rows, activity, *members):
    return sum(a["work"].get(activity, {}).get(member, 0) for a in rows for member in members)


def within(what, least, value, most):
    run.expect(what, least <= value <= most, f"{value} is not from {least} to {most}")


def compare(entry, log, rows):
    name, whole = entry["name"], entry.get("complete") is not False
    produced = [r for r in log if r["dir"] == "produced" and "error" not in r]
    received = [r for r in log if r["dir"] == "consumed" and r.get("ack") != "RENEW"]
    acknowledged = sum(r.get("txn", "committed") == "committed" for r in produced)
    stored, fetched = total(rows, "stored", "completed"), total(rows, "fetched", "completed")
    if not whole:
        return run.expect(
            f"{name}: a part is no more than the whole", stored <= acknowledged and fetched <= len(received)
        )
    # Some logs do not say which records were aborted.
    aborted = 0 if any("txn" in r for r in produced) else sum(a["failed"].get("aborted", 0) for a in rows)
    least = 0 if entry.get("unloggedWriters") else stored + aborted
    within(f"{name}: acknowledged", least, acknowledged, stored + aborted + total(rows, "stored", "unknown"))
    prefetched = PREFETCHED if "-group-" in name else 0
    within(f"{name}: received", fetched - prefetched, len(received), total(rows, "fetched", "attempts"))
    acks = [r["ack"].lower() for r in received if "ack" in r]
    if acks:
        # A consumer that closes does not send its last implicit acknowledgements.
        accepted = acks.count("accept")
        within(f"{name}: accepted", accepted, total(rows, "accepted", "completed"), accepted + acks.count("implicit"))
        failed = [sum(a["failed"].get(kind, 0) for a in rows) for kind in ("released", "rejected")]
        run.equal(f"{name}: given back", failed, [acks.count("release"), acks.count("reject")])


def compare_damaged(name, whole, damaged):
    for activity in "stored", "fetched", "committed", "accepted":
        within(f"{name}: {activity}", 0, total(damaged, activity, "completed"), total(whole, activity, "completed"))
    right = {(a["name"], *a["clientIds"]): a["work"] for a in whole}
    for row in damaged:
        for activity, wanted in right.get((row["name"], *row["clientIds"]), {}).items():
            got = row["work"].get(activity)
            if got and not got["partial"]:
                most = got["completed"] + got["unknown"]
                within(f"{name}: {row['name']} has {activity}", got["completed"], wanted["completed"], most)


for entry in json.loads((folder / "manifest.json").read_text()):
    path = folder / entry["file"]
    (log,) = path.parent.glob(entry["name"] + ".records.jsonl*")
    keys = ["--keylog", folder / entry["keylog"]] if isinstance(entry.get("keylog"), str) else []
    rows = applications(*keys, path)
    if entry["name"] not in UNLOGGED:
        with (gzip.open if log.suffix == ".gz" else open)(log, "rt") as lines:
            compare(entry, [json.loads(line) for line in lines], rows)
    capture, chance = Capture.read(path), random.Random(entry["name"])
    if capture is None:
        continue
    for how, damaged in {
        "1 % dropped": capture.having(p for p in capture.packets if chance.random() >= 0.01),
        "10 % dropped": capture.having(p for p in capture.packets if chance.random() >= 0.1),
        "cut to 160": truncated(capture, 160),
        "cut to 500": truncated(capture, 500),
    }.items():
        compare_damaged(
            f"{entry['name']}, {how}", rows, applications(*keys, damaged.write(run.folder / "damaged.pcap"))
        )
run.finish()
