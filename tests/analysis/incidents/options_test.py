#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`kparse explain`, --fail-on-incident and the tables of events."""

import csv
import subprocess

from kit.incident_run import Run
from traffic import Traffic, every, healthy_traffic

run = Run()
USAGE = 2


def explain(*words):
    done = subprocess.run([run.kparse, "explain", *words], capture_output=True, text=True, check=False)
    return done.returncode, " ".join((done.stdout + done.stderr).split())


for word, status, texts in (
    ("throttled", 0, ["throttle time", "A failure:", "Usual reasons", "kafka-configs"]),
    ("KP-CRC", 0, ["KP-CRC", "CRC"]),
    ("nonsense", USAGE, ["'nonsense' is no kind"]),
    ("broker-stall", USAGE, ["earlier releases", "no-response, no-reply"]),
):
    got, text = explain(word)
    run.expect(f"explain {word}", got == status and all(part in text for part in texts), (got, text))
listed = explain()[1]
run.expect("explain lists the kinds", all(kind in listed for kind in ("connect-failed", "hot-partition")), listed)


def writes(name, **how):
    traffic = healthy_traffic()
    link = traffic.link()
    for at in every(0.5):
        link.produce(at, round(2 * at), **how)
    return traffic.write(run.folder / f"{name}.pcap")


# Responses of 150 ms are an event, but no failure.
healthy, slow, refused = writes("healthy"), writes("slow", took=0.15), writes("refused", error=29)
VALUES = "", "=throttled", "=throttled,slow-responses"
for capture, statuses in (healthy, [0, 0, 0]), (slow, [0, 0, 1]), (refused, [1, 1, 1]):
    saved = run.folder / "saved.kps"
    run.run("report", "--no-lint", "--save", saved, capture)
    for command, *source in ("report", "--no-lint", capture), ("merge", saved):
        got = [run.status(command, f"--fail-on-incident{value}", *source) for value in VALUES]
        run.equal(f"{command} --fail-on-incident, {capture.stem}", got, statuses)
for options, status in (
    (["--fail-on-incident=high"], USAGE),
    (["--fail-on-incident=broker-stall"], USAGE),
    (["--fail-on-incident", "throttled"], USAGE),
    (["--fail-on-incident", "--brief"], USAGE),
    (["--fail-on-incident", "--filter", "port 1"], 3),
    (["--fail-on-incident", "--filter", "dst port 9092"], 3),
):
    run.equal(" ".join(options), run.status("report", "--no-lint", *options, healthy), status)

for capture, table, rows in (
    (slow, "events", [("slow-responses", "1", "app")]),
    (slow, "incidents", []),
    (refused, "events", []),
    (refused, "incidents", [("requests-refused", "1", "app")]),
):
    found = csv.DictReader(run.run("report", "--no-lint", "--table", table, capture).stdout.splitlines())
    run.equal(f"--table {table}, {capture.stem}", [(r["cause"], r["brokerId"], r["clientId"]) for r in found], rows)

for name, end, is_incomplete in ("in flight", 30.1, False), ("overdue", 35, True):
    traffic = Traffic()
    link = traffic.link()
    for at in every(0.5):
        link.produce(at, round(2 * at), took=0.3)
    first = min(p.time_ns for p in traffic.packets)
    traffic.packets = [p for p in traffic.packets if 10.1 < (p.time_ns - first) / 1e9 < 30.1]
    traffic.link("other", at=29).metadata(end)
    text = run.run("report", "--all", "--no-lint", traffic.write(run.folder / "cut.pcap")).stdout
    said = "without a response" in text, "without a request" in text
    run.equal(f"a request that is {name} at the end", said, (is_incomplete, False))
run.finish()
