# SPDX-License-Identifier: MIT
"""Latencies in captures that lack bytes or packets."""

import csv
import json
import unittest

from kit.craft_steps import fetch, produce
from kit.kparse_case import KparseCase

# The second and the third exchange have a message of three packets.
STEPS = [produce(1, "t", took="5ms"), produce(2, "t", 200, took="400ms"), fetch(3, "t", 200, took="30ms")]


class CutLatency(KparseCase):
    def capture(self, **settings):
        return self.craft("test.pcapng", {"steps": STEPS, **settings})

    def messages(self, capture, kind):
        return [row for row in self.lines("frames", "--format", "ndjson", capture) if row["kind"] == kind]

    def ends(self, capture):
        rows = self.messages(capture, "request") + self.messages(capture, "response")
        return [(row["lastPacket"], row["time"], row.get("latencyNs")) for row in rows]

    def longest_ms(self, capture):
        apis = json.loads(self.run_kparse("report", "--format", "json", capture))["apis"]
        return {api["api"]: (api["latencyMs"] or {}).get("max") for api in apis}

    def test_the_snapshot_length_changes_no_time(self):
        whole = self.ends(self.capture())
        self.assertEqual([round(latency / 1e6) for _, _, latency in whole[3:]], [5, 400, 30])
        for snaplen in (128, 256, 1500):
            self.assertEqual(self.ends(self.capture(snaplen=snaplen)), whole, snaplen)

    def test_a_latency_that_was_not_measured_is_null_and_in_no_percentile(self):
        large = self.messages(self.capture(), "request")[1]
        for settings in {}, {"snaplen": 256}:
            capture = self.capture(lose=[large["lastPacket"]], **settings)
            responses = self.messages(capture, "response")
            self.assertEqual([row["latencyNs"] is None for row in responses], [False, True, False])
            rows = csv.DictReader(self.run_kparse("frames", "--format", "csv", capture).splitlines())
            self.assertEqual([not row["latencyNs"] for row in rows if row["kind"] == "response"], [False, True, False])
            self.assertEqual(round(self.longest_ms(capture)["Produce"]), 5)


if __name__ == "__main__":
    unittest.main()
