#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Real captures at other speeds, cut short, damaged and overlaid: no wrong cause or culprit gets high confidence.

--all-pairs overlays each fault with every other, instead of with one.
"""

import itertools
import json
import random
import sys
from dataclasses import replace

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
    "brokers/k01001-sasl-plain.pcap": [("authentication-failed", {"clientId": "bad-password"})],
    "kafka4/b-cluster-broker-restart.pcap": [],  # a controlled shutdown
    "kafka4/b-cluster-controller-kill.pcap": [("broker-down", {"broker": 1}), ("controller-failover", {"broker": 1})],
    "kafka4/b-cluster-not-enough-replicas.pcap": [
        ("broker-down", {"broker": 3}),
        ("not-enough-replicas", {"topic": "steady3"}),
    ],
    "security/sasl-fail-plain-java.pcap": [("authentication-failed", {"clientId": "payments-java"})],
    "security/sasl-fail-scram-user-kp.pcap": [("authentication-failed", {"clientId": "inventory-py"})],
}


def is_it(incident, truth, network="10.20."):
    got, want = incident["culprit"], truth["culprit"]
    if incident["cause"] != truth["cause"]:
        return False
    if "topicPartition" in want:
        return f"{got.get('topic')}-{got.get('partition')}" == want["topicPartition"]
    return got.get("address", "").split(":")[0] == want["address"].split(":")[0].replace("10.20.", network)


def check(what, capture, truths, must_name):
    """`truths` are (fault, network)."""
    found = run.incidents(capture.write(run.folder / "rewritten.pcap"))
    wrong = [i for i in found if i["confidence"] == "high" and not any(is_it(i, *truth) for truth in truths)]
    run.equal(f"{what}: wrongly blamed", brief(wrong), [])
    for truth in truths if must_name else []:
        # Beside another fault, a client may only be affected.
        spared = [i["cause"] for i in found if "address" not in i["culprit"] and len(truths) > 1]
        named = any(is_it(i, *truth) for i in found) or truth[0]["cause"] in spared
        run.expect(f"{what}: names {truth[0]['cause']}", named, brief(found))
    return found


def at_speed(capture, speed):
    first = capture.packets[0].time_ns
    return capture.having(replace(p, time_ns=first + round((p.time_ns - first) / speed)) for p in capture.packets)


def check_variants(truth, capture):
    name, truths = truth["path"].name, [(truth, "10.20.")] if truth["cause"] != "none" else []
    check(f"{name} at half speed", at_speed(capture, 0.5), truths, True)
    check(f"{name} at double speed", at_speed(capture, 2), truths, True)
    first, last = capture.packets[0].time_ns, capture.packets[-1].time_ns
    start, end = (round(instant(truth[k]) * 1e9) for k in ("start", "end")) if truths else (first, last)
    middle = (start + end) // 2
    found = check(
        f"{name} until the middle", capture.having(p for p in capture.packets if p.time_ns < middle), truths, False
    )
    ended = [i for i in found if truths and is_it(i, truth) and i["end"]]
    run.equal(f"{name} until the middle: it has no end", brief(ended), [])
    check(f"{name} from the middle", capture.having(p for p in capture.packets if p.time_ns >= middle), truths, False)
    # Packets that only the capture lacks are no fault of the cluster.
    outage = (first + 3 * 10**9, first + 15 * 10**9)
    check(
        f"{name} with 12 s missing",
        capture.having(p for p in capture.packets if not outage[0] < p.time_ns < outage[1]),
        truths,
        False,
    )
    stray = [replace(p, time_ns=p.time_ns + 3600 * 10**9) if n == 5000 else p for n, p in enumerate(capture.packets)]
    check(f"{name} with one wrong timestamp", capture.having(stray), truths, True)
    dice = random.Random(1)
    check(f"{name} with 3 % missing", capture.having(p for p in capture.packets if dice.random() > 0.03), truths, True)
    check(
        f"{name} cut to 128 bytes",
        capture.having(replace(p, data=p.data[:128]) for p in capture.packets),
        truths,
        False,
    )
    check(f"{name} with requests only", capture.having(filter(capture.from_client, capture.packets)), truths, False)
    check(
        f"{name} with responses only",
        capture.having(itertools.filterfalse(capture.from_client, capture.packets)),
        truths,
        False,
    )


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
    check(f"{a['path'].name} with {b['path'].name}", capture_a.having(both), [(a, "10.20."), (b, "10.21.")], True)


if run.shared:
    folder = run.shared / "incidents"
    listed = json.loads((folder / "manifest.json").read_text())["captures"]
    # Those with a note were taken on an overloaded machine, where other faults are real too.
    truths = [{**entry, "path": folder / entry["file"]} for entry in listed if "note" not in entry]
    for file, wanted in NAMED_IN_REAL.items():
        if not (run.shared / "real" / file).exists():  # the repository has only some
            continue
        found = run.incidents(run.shared / "real" / file)
        named = [(i["cause"], {k: i["culprit"].get(k) for k in c}) for i, (_, c) in zip(found, wanted, strict=False)]
        run.equal(file, (len(found), named), (len(wanted), wanted))
        kinds = [o["kind"] for o in run.json("report", run.shared / "real" / file)["operations"]]
        run.equal(f"{file}: a graceful restart", "graceful-restart" in kinds, not wanted)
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
