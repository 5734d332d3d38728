#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The analyzers against what the applications measured, on captures of a real cluster that start in mid-stream.

usage: details_real.py KPARSE CAPTURES     CAPTURES: the folder with manifest.json; status 77 if it is not there
"""

import json
import sys
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
from details import check_agreement, document

TOLERANCE_MS = 1000


class Incidents(unittest.TestCase):
    kparse = folder = None

    def captures(self, cause=None):
        entries = json.loads((self.folder / "manifest.json").read_text())["captures"]
        chosen = [(e, self.folder / e["file"]) for e in entries if cause in (None, e["cause"])]
        self.assertTrue(chosen)
        return chosen

    def test_commands_agree_and_delays_are_those_of_the_consumers(self):
        for entry, capture in self.captures():
            with self.subTest(entry["file"]):
                details = check_agreement(self, self.kparse, capture)
                self.assertTrue(details["delays"])
                self.assertEqual(details["limits"], [])
                if entry["cause"] != "none":
                    continue
                self.assertEqual(details["stuck"], [])
                for row in details["delays"]:
                    # A record is older when the application gets it than when the Fetch response is on the wire.
                    self.assertLessEqual(row["delayMs"]["max"], entry["applicationsSaw"][row["client"]]["maxMs"] + 50)
                    self.assertIn(row["client"], entry["atStart"]["groups"][row["group"]]["members"])

    def test_transactions_of_a_healthy_cluster(self):
        for entry, capture in self.captures("none"):
            producers = [p for p in document(self.kparse, "txns", capture)["txns"] if p["transactionalId"]]
            self.assertTrue(producers)
            for producer in producers:
                with self.subTest(entry["file"], producer=producer["transactionalId"]):
                    most = entry["applicationsSaw"][producer["clients"][0]["clientId"]]["maxMs"] + TOLERANCE_MS
                    transactions = producer["transactions"]
                    for t in transactions:
                        self.assertLessEqual(t["durationMs"] or t["openMs"] or 0, most)
                        partitions = [(p["topic"], p["partition"]) for p in t["partitions"]]
                        self.assertEqual(len(partitions), len(set(partitions)))
                    # Only the first may have begun before the capture, and only the last may end after it.
                    self.assertIsNone(transactions[0]["begin"])
                    for t in transactions[1:-1]:
                        self.assertIn(t["outcome"], ("committed", "aborted"))
                        self.assertIsNotNone(t["durationMs"])

    def test_a_hanging_transaction_lasts_as_long_as_its_producer_measured(self):
        for entry, capture in self.captures("open-transaction"):
            culprit = entry["culprit"]
            producers = document(self.kparse, "txns", capture)["txns"]
            [producer] = [p for p in producers if p["transactionalId"] == culprit["transactionalId"]]
            longest = max(t["durationMs"] or 0 for t in producer["transactions"])
            self.assertAlmostEqual(
                longest, entry["applicationsSaw"][culprit["clientId"]]["maxMsDuring"], delta=TOLERANCE_MS
            )

    def test_groups_of_a_healthy_cluster(self):
        for entry, capture in self.captures("none"):
            groups = {g["group"]: g for g in document(self.kparse, "groups", capture)["groups"]}
            self.assertEqual(set(groups), set(entry["atStart"]["groups"]))
            for name, expected in entry["atStart"]["groups"].items():
                with self.subTest(entry["file"], group=name):
                    group = groups[name]
                    self.assertEqual({m["clientId"] for m in group["members"]}, set(expected["members"]))
                    assigned = {p for partitions in expected["members"].values() for p in partitions}
                    self.assertEqual({f"{o['topic']}-{o['partition']}" for o in group["offsets"]}, assigned)
                    for row in group["offsets"]:
                        # Consumers that keep up never commit a lower offset, and commit every two seconds.
                        key = (row["topic"], row["partition"])
                        commits = [c for c in group["commits"] if (c["topic"], c["partition"]) == key]
                        self.assertEqual(row["committed"], max(c["offset"] for c in commits if c["answered"]))
                        self.assertLess(row["lag"], 100)


if __name__ == "__main__":
    Incidents.kparse, Incidents.folder = sys.argv[1], Path(sys.argv[2])
    if not (Incidents.folder / "manifest.json").exists():
        print(f"skipped: {Incidents.folder} is not there")
        sys.exit(77)
    unittest.main(argv=sys.argv[:1])
