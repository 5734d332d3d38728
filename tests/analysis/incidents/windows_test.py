#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A short, cut or lossy capture of healthy traffic raises no alarm, and no inferred name is wrong.

KPARSE_WINDOWS sets the number of windows of each capture, and KPARSE_SEED their seed.
"""

import json
import os
import random
import re

from kit.incident_run import SAMPLE, Run

from kit.rewrite import truncated  # isort: skip

run = Run()
WINDOWS, SEED = int(os.environ.get("KPARSE_WINDOWS", "8")), os.environ.get("KPARSE_SEED", "1")
STEADY = "busy/steady-*.zst", "outages/steady-*.zst", "incidents/healthy-*.zst"
BUSY_NAMES = dict(re.findall(r"^(\S{22})=(\S+)", (run.shared / "busy/topic-ids.txt").read_text(), re.M))
inferred = 0


def alarms(report):
    errors = {f["rule"]: f["message"] for f in report["findings"] if f["severity"] == "error"}
    return errors | {i["cause"]: i["summary"] for i in report["incidents"]}


def names(report, is_inferred):
    return {
        t["topicId"]: t["topic"]
        for t in report["topics"]
        if t.get("topicId") and t["topic"] and t.get("nameInferred", False) == is_inferred
    }


def check_names(what, report, truth):
    global inferred
    found = {key: name for key, name in names(report, True).items() if key in truth}
    inferred += len(found)
    run.equal(f"{what}: names", found, {key: truth[key] for key in found})


def window(capture, dice):
    first, last = capture.packets[0].time_ns, capture.packets[-1].time_ns
    length = min(dice.choice((3, 10, 15, 20, 30, 45)) * 10**9, last - first)
    begin = dice.randint(first, last - length)
    snaplen, loss, burst = dice.choice((0, 0, 256, 1500)), dice.choice((0, 0, 0.01, 0.05, 0.2)), dice.choice((1, 20))
    packets, dropping = [], 0
    for packet in capture.packets:
        if begin <= packet.time_ns <= begin + length:
            dropping = dropping or burst * (dice.random() < loss / burst)
            packets += [] if dropping else [packet]
            dropping = max(dropping - 1, 0)
    cut = capture.having(packets)
    what = f"{length / 1e9:.0f} s from {(begin - first) / 1e9:.1f}, snaplen {snaplen}, loss {loss} in bursts of {burst}"
    return what, truncated(cut, snaplen) if snaplen else cut


def without_metadata(path, capture):
    frames = map(json.loads, run.run("frames", "--api", "Metadata", "--format", "ndjson", path).stdout.splitlines())
    numbers = {frame["packet"] for frame in frames}
    return capture.having(p for n, p in enumerate(capture.packets, 1) if n not in numbers)


for path in [SAMPLE, *(path for pattern in STEADY for path in sorted(run.shared.glob(pattern)))]:
    whole, capture = run.json("report", path), run.unpack(path)
    truth = BUSY_NAMES | names(whole, False)
    check_names(path.name, run.json("report", without_metadata(path, capture).write(run.folder / "cut.pcap")), truth)
    for n in range(WINDOWS if path != SAMPLE else 0):
        what, cut = window(capture, random.Random(f"{SEED} {path.name} {n}"))
        report = run.json("report", cut.write(run.folder / "cut.pcap"))
        new = {key: text for key, text in alarms(report).items() if key not in alarms(whole)}
        run.equal(f"{path.name}, window {n}: {what}", new, {})
        check_names(f"{path.name}: {what}", report, truth)
run.expect("names were inferred", inferred >= 20, inferred)
run.finish()
