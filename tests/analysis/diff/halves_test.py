#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Two parts of a steady capture do not differ, and a fault is among the first three differences.

usage: halves_test.py KPARSE [CAPTURES]     Without CAPTURES, it uses the sample incident.
Which captures are steady, and when a fault began, is taken from their manifests and names.
"""

import json
import sys

sys.dont_write_bytecode = True
from diff_run import SAMPLE, DiffRun, instant, names
from kit.faults import kinds_of

# Where the first part begins, where the second begins, and where it ends, as shares of the capture.
CUTS = [(0, 0.5, 1), (0, 0.25, 1), (0, 0.8, 1), (0.2, 0.6, 0.9)]
LEAST_SHARE_FOUND = 0.9


def parts(run, capture, *times):
    return [
        capture.having(p for p in capture.packets if begin <= p.time_ns / 1e9 < end).write(run.folder / f"{n}.pcap")
        for n, (begin, end) in enumerate([times[:2], times[1:]])
    ]


def check_steady(run, path, cuts=CUTS, until=None):
    capture = run.unpack(path)
    first = capture.packets[0].time_ns / 1e9
    length = (until or capture.packets[-1].time_ns / 1e9 + 0.001) - first
    for cut in cuts:
        result = run.diff(*parts(run, capture, *(first + share * length for share in cut)))
        # A part between two polls of a monitor has no traffic at all, and diff must say so.
        found = [name for name in names(result) if name != ("loss", "requests")]
        run.expect(f"{path.name} cut at {cut} has no difference", not found, found)


def shows_fault(run, path, start, causes):
    files = parts(run, run.unpack(path), 0, instant(start), float("inf"))
    result = run.diff(*files)
    stored = run.diff(*map(run.store, files))
    of_reports = [d for d in result["diff"] if d["what"] not in ("field", "fieldShare", "connect")]
    run.equal(f"{path.name}: reports give the same differences", stored["diff"], of_reports)
    found = any(d["what"] == "incident" and d["path"] in causes and d["new"] for d in result["diff"][:3])
    if not found:
        print(f"not among the first three: {path.name} {causes}: {names(result)[:3]}")
    return found


def manifest(run, folder):
    entries = json.loads((run.shared / folder / "manifest.json").read_text())["captures"]
    return [(path, entry) for entry in entries if (path := run.shared / folder / entry["file"]).exists()]


def steady_captures(run):
    yield from (path for path, e in manifest(run, "outages") if not e["faults"] and not e["events"])
    yield from (path for path, e in manifest(run, "incidents") if e["injected"] == "No fault." and "note" not in e)
    yield from sorted(run.shared.glob("busy/steady-*"))


def check_outages(run):
    found = []
    for path, entry in manifest(run, "outages"):
        faults = [f for f in entry["faults"] if f["visible"] and f["start"] > entry["from"]]
        if faults and entry["view"].startswith("broker"):
            causes = [kind for fault in faults for kind in kinds_of(fault)]
            found.append(shows_fault(run, path, min(f["start"] for f in faults), causes))
    if not found:
        print("skipped: the brokers' views of outages are not here")
        return
    print(f"the fault is among the first three differences in {sum(found)} of {len(found)} broker views")
    run.expect("enough faults are found", sum(found) >= LEAST_SHARE_FOUND * len(found))


def main():
    run = DiffRun()
    if run.shared:
        for path in steady_captures(run):
            check_steady(run, path)
        check_outages(run)
    else:
        frozen = "2026-12-26T08:02:17.274Z"
        check_steady(run, SAMPLE, CUTS[:2], until=instant(frozen))
        run.expect("the stall is found", shows_fault(run, SAMPLE, frozen, ["no-response"]))
    run.finish()


if __name__ == "__main__":
    main()
