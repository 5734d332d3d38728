# SPDX-License-Identifier: MIT
"""What the tests of merged reports share: a cluster's capture by host, and what must equal a single run."""

import json
import os
import subprocess
from pathlib import Path

from kit.kparse_case import SAMPLES, KparseCase
from kit.paths import TESTS

SHARED = Path(os.environ.get("KPARSE_SHARED", SAMPLES.parents[1] / "tests/data")) / "captures"
if not SHARED.is_dir():
    SHARED = TESTS / "data/captures"
CLUSTER = SAMPLES.parent / "incidents" / "broker-stall.pcap.zst"
BROKERS = ["10.20.0.11", "10.20.0.12", "10.20.0.13"]

# A merged report says that these may differ.
INEXACT = {"merged", "findings", "guarantees", "incidents", "events"}
# These point into the captures.
PLACES = {"inputs", "clocks", "conversation", "capture", "packet", "firstCapture", "firstPacket", "lastPacket"}
PLACES |= {"responseCapture", "responsePacket", "lastCapture", "packets"}


def without(value, names):
    if isinstance(value, dict):
        return {name: without(item, names) for name, item in value.items() if name not in names}
    return [without(item, names) for item in value] if isinstance(value, list) else value


def differences(a, b, tolerance, path=""):
    if isinstance(a, dict) and isinstance(b, dict):
        return [
            line for name in {**a, **b} for line in differences(a.get(name), b.get(name), tolerance, f"{path}.{name}")
        ]
    if isinstance(a, list) and isinstance(b, list) and len(a) == len(b):
        return [
            line
            for i, pair in enumerate(zip(a, b, strict=True))
            for line in differences(*pair, tolerance, f"{path}[{i}]")
        ]
    if isinstance(a, float) and isinstance(b, float) and abs(a - b) <= tolerance * abs(b):
        return []
    return [] if a == b else [f"{path}: {str(a)[:200]} != {str(b)[:200]}"]


def causes(report):
    """The failures come first. Lint finds some lost records by comparing connections, which one part cannot do."""
    lines = report["incidents"] + report["events"]
    return [(line["cause"], line["subject"]) for line in lines if line["cause"] != "records-lost"]


def causes_by_host(report):
    """Leaves out the kinds that the summaries of different brokers measure apart."""
    return [cause for cause in causes(report) if cause[0] not in ("fetch-gap", "stable-offset")]


def may_have_new_leader(report):
    """Then a merge cannot rule out lost records."""
    changes = [series for series in report["timeline"]["series"] if series["name"] == "leaderChanges"]
    return any(any(series["values"]) for series in changes) or any(
        event["cause"] in ("closed-by-server", "connect-failed") for event in report["events"]
    )


def split_by_host(capture, folder, hosts=BROKERS):
    """What tcpdump would have captured on each host."""
    packets = subprocess.check_output(["zstd", "-dcf", capture])
    files = []
    for host in hosts:
        tcpdump = ["tcpdump", "--nano", "-r", "-", "-w", "-", "host", host]
        files.append(Path(folder) / f"{host}.pcap")
        files[-1].write_bytes(subprocess.run(tcpdump, input=packets, capture_output=True, check=True).stdout)
    return files


class PartsCase(KparseCase):
    def report(self, *args, command="report", **how):
        return json.loads(self.run_kparse(command, "--format", "json", *args, **how))

    def merged(self, *args, **how):
        return self.report(*args, command="merge", **how)

    def save(self, name, *args):
        self.run_kparse("report", "--save", name, *args)
        return name

    def shards(self, count, *args):
        return [self.save(f"{i}.kps", "--shard", f"{i}/{count}", *args) for i in range(count)]

    def hosts(self, files, *args):
        everyone = ",".join(file.stem for file in files)
        return [
            self.save(f"{file.stem}.kps", file, "--captured-on", file.stem, "--captured-hosts", everyone, *args)
            for file in files
        ]

    def assert_same(self, merged, single, ignored=frozenset(), tolerance=0):
        """Takes whole reports, or one section of each."""
        if "verdict" in merged and "lost records were looked for only" in (merged["verdict"]["doubt"] or ""):
            self.assertTrue(may_have_new_leader(single))
            verdict = {name: single["verdict"][name] for name in ("result", "coverage", "doubt")}
            merged = merged | {"verdict": merged["verdict"] | verdict}
        found = differences(without(merged, INEXACT | ignored), without(single, INEXACT | ignored), tolerance)
        self.assertEqual(found[:10], [])
