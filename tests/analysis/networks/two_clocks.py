#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""If each direction has its own clock, kparse notices that, and concludes nothing from times and order.

usage: two_clocks.py KPARSE
"""

import json
import re
import subprocess
from dataclasses import replace

from kit.incident_run import SAMPLE, Run
from kit.packets import SYN, segment_of
from kit.paths import TESTS
from kit.rewrite import Capture

run = Run()

MILLISECOND = 10**6
SECOND = 10**9
# From a few milliseconds to longer than the captures, and to a clock that was never set.
SHIFTS = [sign * ms * MILLISECOND for ms in (5, 50, 100, 3_000, 100_000, 3_600_000) for sign in (1, -1)]
SHIFTS.append(-50 * 365 * 86_400 * SECOND)
UNITS = {"µs": 10**3, "ms": MILLISECOND, "s": SECOND}
DOUBT = "the capture's two directions have different clocks"
JAVA = TESTS.parent / "samples/captures/java-4.3-headers-lz4.pcap"


def by_time(capture):
    return capture.having(sorted(capture.packets, key=lambda p: p.time_ns))


def shifted(capture, shift_ns):
    """The server's packets get a later time, but keep their places."""
    return capture.having(
        p if capture.from_client(p) else replace(p, time_ns=p.time_ns + shift_ns) for p in capture.packets
    )


def written(capture, name="copy.pcap"):
    return capture.write(run.folder / name)


def clocks_of(report):
    return [entry["message"] for entry in report["seen"]["notSeen"] if entry["what"] == "clocks"]


def problems_of(report):
    return {f["rule"] for f in report["findings"] if f["severity"] in ("error", "warning")}


def causes_of(report):
    return sorted(incident["cause"] for incident in report["incidents"])


def check_healthy(name, capture, order=by_time):
    whole = run.json("report", written(capture))
    run.equal(f"{name} has one clock and no incident", clocks_of(whole) + causes_of(whole), [])
    for shift_ns in SHIFTS:
        what = f"{name}, shifted by {shift_ns // MILLISECOND} ms"
        report = run.json("report", written(order(shifted(capture, shift_ns))))
        run.equal(f"{what}: the doubt", report["verdict"]["doubt"], DOUBT)
        run.equal(f"{what}: no incident", causes_of(report), [])
        run.equal(f"{what}: no new warning or error", problems_of(report) - problems_of(whole), set())


def check_commands(capture):
    original, copy = written(capture, "original.pcap"), written(by_time(shifted(capture, 3 * SECOND)))
    run.equal("report is inconclusive", run.status("report", "--fail-on-incident", copy), 3)
    run.equal("lint is inconclusive", run.status("lint", "--fail-on", "error", copy), 3)
    diff = subprocess.run([run.kparse, "diff", "--format", "json", original, copy], capture_output=True, check=False)
    found = {d["what"] for d in json.loads(diff.stdout)["diff"]}
    run.equal("diff compares no times", found & {"incident", "latency", "lag"}, set())


def check_stall(capture):
    real = causes_of(run.json("report", written(capture)))
    run.expect("the sample has a fault", real)
    for shift_ms in 50, -100:
        report = run.json("report", written(by_time(shifted(capture, shift_ms * MILLISECOND))))
        run.expect(f"{shift_ms} ms: no slow responses", "slow-responses" not in causes_of(report), causes_of(report))
        number, unit = re.search(r"differ by ([\d.]+) (\S+) or more", "".join(clocks_of(report))).groups()
        lead_ms = float(number) * UNITS[unit] / MILLISECOND
        run.expect(f"{shift_ms} ms: the stated difference", abs(shift_ms) - 1 <= lead_ms <= abs(shift_ms), lead_ms)

    # A queue of the network card holds the server's packets of a few milliseconds back, now and then.
    start_ns = capture.packets[0].time_ns
    late = capture.having(
        replace(p, time_ns=p.time_ns + 3 * MILLISECOND)
        if (p.time_ns - start_ns) % SECOND < 10 * MILLISECOND and not capture.from_client(p)
        else p
        for p in capture.packets
    )
    report = run.json("report", written(by_time(late)))
    run.equal("a few late packets hide no fault", (clocks_of(report), causes_of(report)), ([], real))

    # Once, it holds them back for longer.
    pause = range(start_ns + SECOND, start_ns + SECOND + 100 * MILLISECOND)
    late = capture.having(
        replace(p, time_ns=pause.stop) if p.time_ns in pause and not capture.from_client(p) else p
        for p in capture.packets
    )
    report = run.json("report", written(by_time(late)))
    run.equal("one pause hides no fault", (clocks_of(report), causes_of(report)), ([], real))


java = Capture.read(JAVA)
check_healthy("java", java)
check_healthy("java in the order of the wire", java, order=lambda capture: capture)
check_healthy("java without SYNs", java.having(p for p in java.packets if not segment_of(java.link, p).flags & SYN))
check_healthy("a group", run.unpack(TESTS.parent / "samples/captures/group-rebalance.pcap.gz"))
busy = run.unpack(TESTS / "data/captures/busy/bench-a.jobs.0-30.pcap.zst")
check_healthy("busy", busy)
check_commands(busy)
check_stall(run.unpack(SAMPLE))
run.finish()
