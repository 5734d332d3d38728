# SPDX-License-Identifier: MIT
"""Real captures, split at random and merged, against a single run."""

import random
import sys
import unittest

from kit.parts_case import PLACES, SHARED, PartsCase, causes, causes_by_host, split_by_host

# A request without a response has waited until the last packet of its own host, not the last of all.
WAITING = 0.01


class RealCaptures(PartsCase):
    def test_shards_add_up(self):
        chance = random.Random(35)
        captures = sorted(path for path in (SHARED / "real").rglob("*.pcap*") if ".json" not in path.name)
        self.assertGreater(len(captures), 30)
        for capture in captures:
            with self.subTest(capture.name):
                parts = self.shards(chance.randint(2, 5), "--details", capture)
                chance.shuffle(parts)
                self.assert_same(self.merged(*parts), self.report("--details", capture))

    def test_incidents_are_the_same(self):
        chance = random.Random(35)
        for capture in sorted((SHARED / "incidents").glob("*.pcap.zst")):
            with self.subTest(capture.name, split="shards"):
                merged, single = self.merged(*self.shards(chance.randint(2, 9), capture)), self.report(capture)
                self.assertEqual(causes(merged), causes(single))
                self.assert_same(merged, single)
            with self.subTest(capture.name, split="hosts"):
                files = split_by_host(capture, self.folder)
                merged = self.merged(*self.hosts(files))
                self.assertEqual(causes_by_host(merged), causes_by_host(single))
                single = self.report(*files)
                self.assert_same(merged, single, PLACES, tolerance=WAITING)

    def test_open_transaction_between_client_hosts(self):
        files = split_by_host(
            SHARED / "incidents/open-transaction-a.pcap.zst", self.folder, ["10.20.1.12", "10.20.2.31"]
        )
        merged, single = self.merged(*self.hosts(files)), self.report(*files)
        self.assertEqual(*([c for c in causes(report) if c[0] == "open-transaction"] for report in (merged, single)))
        self.assertIn("open-transaction", str(causes(merged)))
        self.assertIn("each judged the broker", str(merged["merged"]))


if __name__ == "__main__":
    if not SHARED.is_dir():
        print(f"skipped: {SHARED} is not here")
        sys.exit(77)
    unittest.main()
