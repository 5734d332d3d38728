#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A real capture without its first packets says the same about what follows as the whole capture does.

usage: midstream.py KPARSE [FOLDER OF REAL CAPTURES]
"""

import tempfile
from collections import Counter
from pathlib import Path

from kit.results import Checks


def check_messages(checks, what, frames, whole_frames, report, cut):
    times = [f["time"] for f in frames if f["kind"] in ("request", "response") and "error" not in f]
    checks.expect(f"{what}: messages in time order", times == sorted(times))
    requests = [f for f in whole_frames if f["kind"] == "request" and f["packet"] > cut]
    responses = [f for f in whole_frames if f["kind"] == "response" and (f.get("requestPacket") or 0) > cut]
    for member, want in (("requests", requests), ("responses", responses)):
        got = {a["api"]: a[member] for a in report["apis"] if a[member]}
        checks.equal(f"{what}: {member}", got, dict(Counter(f["api"] for f in want)))
    produced = sum(f["records"] for f in requests)
    checks.equal(f"{what}: records produced", report["seen"]["recordsProduced"], produced)


def check_groups(checks, what, got, want, cut):
    def commits(result, after):
        found = [(g["group"], c) for g in result["groups"] for c in g["commits"] if c["packet"] > after]
        return [(group, c["time"], c["partition"], c["offset"]) for group, c in found]

    def committed(result):
        found = [(g["group"], o) for g in result["groups"] for o in g["offsets"]]
        return {(group, o["topic"], o["partition"]): o["committed"] for group, o in found if o["topic"]}

    checks.equal(f"{what}: commits", sorted(commits(got, 0)), sorted(commits(want, cut)))
    last = {key: offset for key, offset in committed(got).items() if offset is not None}
    checks.equal(f"{what}: committed offsets", last, {key: committed(want).get(key) for key in last})


def check_transactions(checks, what, got, want, cut):
    def transactions(result):
        return [t for producer in result["txns"] for t in producer["transactions"]]

    def outline(t):
        return t["begin"], t["end"], t["outcome"], t["durationMs"]

    # Nothing shows whether a producer's first transaction began before the capture, so its beginning may be unknown.
    first = {(t["end"], t["outcome"]) for p in got["txns"] for t in p["transactions"][:1] if t["begin"] is None}
    after = [t for t in transactions(want) if (t["beginPacket"] or 0) > cut and t["complete"]]
    expected = {outline(t) for t in after if (t["end"], t["outcome"]) not in first}
    checks.equal(f"{what}: transactions that are missing", expected - {outline(t) for t in transactions(got)}, set())
    longest = [max((t["durationMs"] or 0 for t in transactions(result)), default=0) for result in (got, want)]
    checks.expect(f"{what}: no transaction grew", longest[0] <= longest[1], longest)


def check_delays(checks, what, got, want, cut):
    def delays(result, after):
        return {
            (r["produced"]["time"], r["partition"], r["offset"], f["time"], f["delayMs"])
            for r in result["trace"]
            if r["produced"] and r["produced"]["packet"] > after
            for f in r["fetched"][:1]  # a later read is a new one if the cut hides that the group is the same
        }

    # A delay is missing where the cut took the only message that pairs a topic's name with its id.
    checks.equal(f"{what}: delays that are invented", delays(got, 0) - delays(want, cut), set())
    return len(delays(got, 0))


def check_findings(checks, what, got, want):
    def serious(result):
        return {f["rule"] for f in result["findings"] if f["severity"] in ("error", "warning")}

    checks.equal(f"{what}: findings that are invented", serious(got) - serious(want), set())


def main():
    checks, delays = Checks(), 0
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "capture.pcap"
        for name, capture in checks.captures():
            want, whole_frames = checks.results(capture.write(path)), checks.frames(path)
            for cut in (len(capture.packets) * n // 8 for n in range(1, 7)):
                what = f"{name} without its first {cut} packets"
                got = checks.results(capture.having(capture.packets[cut:]).write(path))
                check_messages(checks, what, checks.frames(path), whole_frames, got["report"], cut)
                check_groups(checks, what, got["groups"], want["groups"], cut)
                check_transactions(checks, what, got["txns"], want["txns"], cut)
                delays += check_delays(checks, what, got["trace"], want["trace"], cut)
                check_findings(checks, what, got["lint"], want["lint"])
    checks.expect("some delays were compared", delays > 0)
    checks.finish()


if __name__ == "__main__":
    main()
