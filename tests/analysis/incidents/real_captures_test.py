#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Real captures at other speeds, cut short, damaged and overlaid: the fault keeps its line, and no failure is made up.

--all-pairs overlays each fault with every other, instead of with one.
"""

import itertools
import json
import random
import sys
from dataclasses import replace

from kit.faults import shows
from kit.incident_run import SAMPLE, Run, brief, instant

from kit.packets import renumbered  # isort: skip

run = Run()
OWN = {
    "path": SAMPLE,
    "cause": "broker-stall",
    "start": "2026-12-26T08:02:17.274Z",
    "end": "2026-12-26T08:02:23.274Z",
    "culprit": {"broker": 2, "address": "10.20.0.12:9092"},
}
NAMED_IN_REAL = {
    "brokers/k01001-sasl-plain.pcap": {"! authentication-failed": {"clientId": "bad-password"}},
    "kafka4/b-cluster-controller-kill.pcap": {"controller-failover": {}},
    "kafka4/b-cluster-not-enough-replicas.pcap": {"! not-enough-replicas": {"topic": "steady3"}},
    "security/sasl-fail-plain-java.pcap": {"! authentication-failed": {"clientId": "payments-java"}},
    "security/sasl-fail-scram-user-kp.pcap": {"! authentication-failed": {"clientId": "inventory-py"}},
}
# Only its group's commits show this fault. The two copies of a cluster in an overlay have the same groups and ids.
SHOWN_BY_COMMITS = "consumer-stopped-a.pcap.zst"
# A lost commit or fetch looks like a reader's pause, so these faults need more evidence in a capture with losses.
HIDDEN_BY_LOSS = SHOWN_BY_COMMITS, "consumer-stopped-c.pcap.zst", "slow-replication-a.pcap.zst"
OF_A_STOPPED_BROKER = "connect-failed", "closed-by-server", "no-response", "requests-refused"


def is_it(line, truth, network="10.20."):
    party = truth["culprit"] | {"address": truth["culprit"]["address"].replace("10.20.", network)}
    return shows(line, truth | {"culprit": party})


def lines_in(capture):
    report = run.json("report", "--no-lint", capture.write(run.folder / "rewritten.pcap"))
    return report["incidents"], report["incidents"] + report["events"]


def check(what, capture, truths, must_name, kinds=None):
    """`truths` are (fault, network). With `kinds`, each failure must have one of them."""
    failures, lines = lines_in(capture)
    if kinds is not None:
        run.equal(f"{what}: new failures", [i["summary"] for i in failures if i["cause"] not in kinds], [])
    for truth in truths if must_name else []:
        run.expect(f"{what}: shows {truth[0]['cause']}", any(is_it(line, *truth) for line in lines), brief(lines))


def at_speed(capture, speed):
    first = capture.packets[0].time_ns
    return capture.having(replace(p, time_ns=first + round((p.time_ns - first) / speed)) for p in capture.packets)


def check_variants(truth, capture):
    name, truths = truth["path"].name, [(truth, "10.20.")] if truth["cause"] != "none" else []
    # Another speed moves measurements across the thresholds.
    for speed in (0.5, 2) if truths else ():
        check(f"{name} at {speed} times its speed", at_speed(capture, speed), truths, True)
    packets, dice = capture.packets, random.Random(1)
    first, last = packets[0].time_ns, packets[-1].time_ns
    start, end = (round(instant(truth[k]) * 1e9) for k in ("start", "end")) if truths else (first, last)
    middle, outage = (start + end) // 2, range(first + 3 * 10**9, first + 15 * 10**9)
    stray = (replace(p, time_ns=p.time_ns + 3600 * 10**9) if n == 5000 else p for n, p in enumerate(packets))
    kinds = {line["cause"] for line in lines_in(capture)[1]} if truths else set()
    for how, variant, must_name in (
        ("until the middle", (p for p in packets if p.time_ns < middle), False),
        ("from the middle", (p for p in packets if p.time_ns >= middle), False),
        ("with 12 s missing", (p for p in packets if p.time_ns not in outage), False),
        ("with one wrong timestamp", stray, True),
        ("with 3 % missing", (p for p in packets if dice.random() > 0.03), True),
        ("cut to 128 bytes", (replace(p, data=p.data[:128]) for p in packets), False),
        ("with requests only", filter(capture.from_client, packets), False),
        ("with responses only", itertools.filterfalse(capture.from_client, packets), False),
    ):
        must_name = must_name and not (how == "with 3 % missing" and name in HIDDEN_BY_LOSS)
        check(f"{name} {how}", capture.having(variant), truths, must_name, kinds)


def moved(truth, capture, start_ns):
    """The same on the network 10.21.0.0/16, with its fault beginning at `start_ns`."""

    def move(end):
        return end[0][:1] + bytes([21]) + end[0][2:], end[1]

    shift = start_ns - round(instant(truth["start"]) * 1e9)
    packets = (capture.readdressed(p, move, move) for p in capture.packets)
    return [replace(p, time_ns=p.time_ns + shift, data=renumbered(capture.link, p.data, 1)) for p in packets]


def check_overlay(a, capture_a, b, capture_b):
    first, last = capture_a.packets[0].time_ns, capture_a.packets[-1].time_ns
    others = moved(b, capture_b, round(instant(a["start"]) * 1e9))
    # One capture point sees both clusters, so both must end together.
    begin, end = max(first, others[0].time_ns), min(last, others[-1].time_ns)
    both = sorted((p for p in capture_a.packets + others if begin <= p.time_ns <= end), key=lambda p: p.time_ns)
    truths = [
        (truth, network) for truth, network in ((a, "10.20."), (b, "10.21.")) if truth["path"].name != SHOWN_BY_COMMITS
    ]
    check(f"{a['path'].name} with {b['path'].name}", capture_a.having(both), truths, True)


if run.shared:
    folder = run.shared / "incidents"
    listed = json.loads((folder / "manifest.json").read_text())["captures"]
    # Those with a note were taken on an overloaded machine, where other faults are real too.
    truths = [{**entry, "path": folder / entry["file"]} for entry in listed if "note" not in entry]
    for file, wanted in NAMED_IN_REAL.items():
        if not (run.shared / "real" / file).exists():  # the repository has only some
            continue
        run.expect_lines(file, run.json("report", "--no-lint", run.shared / "real" / file), wanted, OF_A_STOPPED_BROKER)
else:
    print("skipped: the additional real captures are not here")
    truths = [OWN]
faults = []
for truth in truths:
    capture = run.unpack(truth["path"])
    check_variants(truth, capture)
    if truth["cause"] != "none":
        faults.append((truth, capture))
step = min(5, len(faults) - 1)
pairs = zip(faults, faults[step:] + faults[:step], strict=True)
for a, b in itertools.permutations(faults, 2) if "--all-pairs" in sys.argv else pairs:
    check_overlay(*a, *b)
run.finish()
