#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Compares kparse's estimates for encrypted connections with the decrypted truth, on the captures of record.py.

The exit status is 1 if a count or median shown for a producer, consumer or group is over 25 % off or has no truth.

The manual's figures are for Kafka 4 with Java, librdkafka, KafkaJS and franz-go, with and without the handshakes.
"""

import argparse
import csv
import json
import math
import os
import subprocess
import sys
import tempfile
from collections import Counter, defaultdict
from datetime import datetime
from pathlib import Path
from typing import Any

Row = dict[str, Any]
Connection = tuple[str, str, str]  # client host, server and number
TOLERANCE, LATE_SECONDS = 0.25, 3
PERCENTILES = {"p50": 50, "p90": 90, "p99": 99}
GROUP_APIS = "Heartbeat ConsumerGroupHeartbeat JoinGroup SyncGroup LeaveGroup OffsetCommit OffsetFetch TxnOffsetCommit"
ROLES = {"Produce": "producer", "Fetch": "consumer"} | dict.fromkeys(GROUP_APIS.split(), "group")


def output(*command: str | Path) -> str:
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout


def decrypt(kparse: str, capture: Path, start: float) -> list[Row]:
    """Returns the truth about the requests that were complete at `start` or later."""
    frames = output(kparse, "frames", "--format", "csv", "--keylog", capture.with_suffix(".keylog.txt"), capture)
    roles: dict[Connection, list[str]] = defaultdict(list)  # of each request, by connection
    waits: dict[Connection, list[float]] = defaultdict(list)
    sent: dict[tuple[Connection, str], float] = {}
    for frame in csv.DictReader(frames.splitlines()):
        connection = frame["client"].rpartition(":")[0], frame["server"], frame["conversation"]
        request, time = (connection, frame["correlationId"]), datetime.fromisoformat(frame["time"]).timestamp()
        if frame["kind"] == "request" and time >= start:
            roles[connection].append(ROLES.get(frame["api"], "unknown"))
            sent[request] = time
        elif frame["kind"] == "response" and request in sent:
            waits[connection].append(1000 * (time - sent.pop(request)))
    if not roles:
        sys.exit(f"{capture}: no request could be decrypted")
    members = defaultdict(list)
    for connection, requests in roles.items():
        counts = Counter(requests)
        role, count = counts.most_common(1)[0]
        role = role if 2 * count > len(requests) else "unknown"
        if 4 * counts["consumer"] >= len(requests):  # it may first ask for the offsets of each partition singly
            role = "consumer"
        if len(requests) < 4:
            role = "idle"
        members[(*connection[:2], role)].append(connection)
    rows = []
    for (client, server, role), connections in sorted(members.items()):
        count = sum(len(roles[connection]) for connection in connections)
        times = sorted(wait for connection in connections for wait in waits[connection])
        latency = None
        if 2 * len(times) > count:  # with acks=0, only the first few requests have a response
            ranks = {name: math.ceil(len(times) * percent / 100) for name, percent in PERCENTILES.items()}
            latency = {"count": len(times)} | {name: round(times[rank - 1], 3) for name, rank in ranks.items()}
        rows.append({"client": client, "server": server, "role": role, "requests": count, "latencyMs": latency})
    return rows


def measure(kparse: str, capture: Path, late: bool) -> tuple[list[Row], Row]:
    """Returns the truth, and the report made without keys."""
    start = float(output("capinfos", "-TrSa", capture).split()[-1]) + LATE_SECONDS if late else 0
    cache = capture.with_suffix(".late.truth.json" if late else ".truth.json")
    if not cache.exists() or cache.stat().st_mtime < capture.stat().st_mtime:
        cache.write_text("[\n" + ",\n".join(map(json.dumps, decrypt(kparse, capture, start))) + "\n]\n")
    with tempfile.NamedTemporaryFile(suffix=".pcap") as cut:
        if late:
            output("editcap", "-F", "pcap", "-A", f"{start:.6f}", capture, cut.name)
        # The exit status is not checked, since a capture without readable messages counts as a failure.
        command = [kparse, "report", "--quiet", "--format", "json", cut.name if late else str(capture)]
        report = subprocess.run(command, stdout=subprocess.PIPE).stdout
    return json.loads(cache.read_text()), json.loads(report)


def figures(row: Row) -> Row:
    return {"requests": row.get("requests")} | {name: (row.get("latencyMs") or {}).get(name) for name in PERCENTILES}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("kparse")
    parser.add_argument("dir", type=Path)
    parser.add_argument(
        "--late", action="store_true", help=f"leave out the first {LATE_SECONDS} s, with the handshakes"
    )
    options = parser.parse_args()
    os.environ.pop("SSLKEYLOGFILE", None)
    counts: Counter[str] = Counter()
    errors: dict[str, list[float]] = defaultdict(list)  # of the figures that are shown
    print("Each figure is estimate / truth, and the error. Times are in milliseconds.")
    print(f"{'capture':20}{'role':9}" + "".join(f"{name:>27}" for name in figures({})))
    for capture in sorted(options.dir.glob("*.pcap")) or sys.exit(f"{options.dir} has no captures"):
        rows, report = measure(options.kparse, capture, options.late)
        truths, estimates = (
            {(row["client"], row["server"], row["role"]): row for row in table}
            for table in (rows, report.get("tlsEstimates", []))
        )
        for key in sorted(truths | estimates):
            judged = key[2] in ROLES.values()
            counts.update(rows=judged and key in truths, right=judged and key in truths and key in estimates)
            line = f"{capture.stem:20}{key[2]:9}"
            for name, estimate in figures(estimates.get(key, {})).items():
                truth, off = figures(truths.get(key, {}))[name], ""
                if estimate is not None:
                    error = estimate / truth - 1 if truth else math.inf
                    off = f"{error:+.0%}" if truth else "extra"
                    errors[name] += [abs(error)] if judged else []
                elif judged and truth is not None:
                    counts[name] += 1
                line += f"{'-' if estimate is None else estimate} / {'-' if truth is None else truth}{off:>7}".rjust(27)
            print(line, flush=True)
        for incident in report["incidents"]:
            counts["incidents"] += 1
            print(f"{capture.stem:20}incident: {incident['cause']}")
    print(f"\nproducer, consumer and group rows: {counts['rows']}; roles right: {counts['right']}")
    for name, label in ("requests", "counts"), ("p50", "medians"):
        worst = f"{max(errors[name]):.1%}" if errors[name] else "-"
        print(f"{label}: {len(errors[name])} shown, {counts[name]} withheld or missing; worst error: {worst}")
    print(f"incidents: {counts['incidents']}")
    return int(any(error > TOLERANCE for error in errors["requests"] + errors["p50"]))


if __name__ == "__main__":
    sys.exit(main())
