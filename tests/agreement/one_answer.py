#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""report, groups, txns, top and merge agree on lag, members, rebalances and transactions.

usage: one_answer.py KPARSE CAPTURES
"""

import json
import re
import sys
import tempfile
import unittest
from pathlib import Path

from details import document, output


def figures_of(group):
    lags = [row["lag"] for row in group["offsets"] if row["lag"] is not None]
    return {
        "group": group["group"],
        "lag": sum(lags) if lags else None,
        "members": len(group["members"]),
        "currentMembers": sum(member["gone"] is None for member in group["members"]),
        "generations": group["generations"],
    }


def rebalances_in(report):
    return sum(n or 0 for s in report["timeline"]["series"] if s["name"] == "rebalances" for n in s["values"])


def merged_report(kparse, capture):
    with tempfile.TemporaryDirectory() as folder:
        parts = [Path(folder, f"{n}.kps") for n in (0, 1)]
        for n, part in enumerate(parts):
            output(kparse, "report", "--quiet", "--details", "--no-lint", "--shard", f"{n}/2", "--save", part, capture)
        return document(kparse, "merge", *parts)


def check_top(test, kparse, capture, groups):
    lines = output(kparse, "top", "--quiet", "--format", "ndjson", "--by", "group", capture).splitlines()
    rows = [json.loads(line) for line in lines]
    last = {row["group"]: row for row in rows if row["by"] == "group" and row["time"] == rows[-1]["time"]}
    for name in {group["group"] for group in groups}:
        for in_top, in_groups in (("lag", "lag"), ("members", "currentMembers")):
            # top leaves out idle groups that have neither, and adds up namesakes in several clusters.
            expected = sum(group[in_groups] or 0 for group in groups if group["group"] == name)
            test.assertEqual(last.get(name, {}).get(in_top) or 0, expected, f"{in_top} of {name} in top")


def partitions_in_overview(kparse, capture):
    """By group, the partitions with a lag and all of them, which `groups` gives only as text."""
    overview = output(kparse, "groups", "--quiet", "--all", capture).partition("\n\n")[0]
    rows = [re.split(r" {2,}", line.strip()) for line in overview.splitlines()]
    counts = {row[0]: row[4].replace(",", "").split(" of ") for row in rows if len(row) == 8 and row[4][0].isdigit()}
    return {name: (int(numbers[0]), int(numbers[-1])) for name, numbers in counts.items()}


def agreed_groups(test, kparse, capture):
    """Compares the commands, and returns the figures of each group."""
    groups = [figures_of(group) for group in document(kparse, "groups", capture)["groups"]]
    producers = document(kparse, "txns", capture)["txns"]
    outcomes = [transaction["outcome"] for producer in producers for transaction in producer["transactions"]]
    whole = document(kparse, "report", capture, "--details")
    peaks = {row["group"]: row["peak"] for row in whole["peakLag"]}
    for name, report in (("report", whole), ("merge", merged_report(kparse, capture))):
        details = report["details"]
        test.assertEqual([{key: row[key] for key in groups[0]} for row in details["groups"]], groups, name)
        test.assertEqual(rebalances_in(report), sum(group["generations"] for group in groups), name)
        test.assertEqual({row["group"]: row["peak"] for row in report["peakLag"]}, peaks, name)
        test.assertEqual(details["transactions"]["producers"], len(producers), name)
        for outcome in ("committed", "aborted", "open"):
            test.assertEqual(details["transactions"][outcome], outcomes.count(outcome), f"{outcome} in {name}")
    partitions = partitions_in_overview(kparse, capture) if groups else {}
    for reader in whole["readers"]:
        if reader["partitions"] and reader["group"] in partitions:
            test.assertEqual((reader["partitionsMeasured"], reader["partitions"]), partitions[reader["group"]], reader)
        if reader.get("group") and reader["lag"] is not None and not reader["partial"]:
            lags = [group["lag"] for group in groups if group["group"] == reader["group"].split(" (cluster ")[0]]
            test.assertIn(reader["lag"], lags, reader["group"])
    for group in groups:
        group["partitions"] = partitions.get(group["group"])
        group["readerLags"] = [
            r["lag"] for r in whole["readers"] if r.get("group", "").split(" (")[0] == group["group"]
        ]
        group["peak"] = max(
            (n for name, n in peaks.items() if name.split(" (cluster ")[0] == group["group"]), default=0
        )
        test.assertGreaterEqual(group["peak"], group["lag"] or 0)
    check_top(test, kparse, capture, groups)
    return groups


class RealCaptures(unittest.TestCase):
    kparse = folder = None

    def test_all(self):
        lags = 0
        for capture in sorted(p for p in Path(self.folder).rglob("*.pcap*") if ".json" not in p.name):
            with self.subTest(capture.name):
                lags += sum(group["lag"] is not None for group in agreed_groups(self, self.kparse, capture))
        self.assertGreater(lags, 3)


if __name__ == "__main__":
    RealCaptures.kparse, RealCaptures.folder = sys.argv[1:3]
    if not Path(RealCaptures.folder).is_dir():
        print("skipped: no real captures")
        sys.exit(77)
    unittest.main(argv=sys.argv[:1])
