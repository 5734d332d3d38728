# SPDX-License-Identifier: MIT
"""The time that requests spend behind earlier ones on their connection, in `report`."""

import json
import unittest
from collections import Counter, defaultdict
from pathlib import Path
from typing import Any

from kit.kparse_case import KparseCase
from kit.paths import ROOT

Json = dict[str, Any]
# librdkafka 0.11.4 commits after each record, on the connection of its long polls of 1 s.
COMMITS = ROOT / "tests/data/captures/advice/queued-a.pcap.zst"
SENTENCE = "OffsetCommit spent 99 % of its latency (mean 1.00s) behind earlier Fetch requests on the same connection."


def pipelined(api: str, sent_ms: int, answered_ms: int) -> Json:
    step = {"request": api, "version": 3, "answer": {}, "body": {"acks": 1} if api == "Produce" else {}}
    return {**step, "pipelined": True, "at": f"{1000 + sent_ms}ms", "took": f"{answered_ms - sent_ms}ms"}


class QueuedLatency(KparseCase):
    def text(self, *args: object) -> str:
        return " ".join(self.run_kparse(*args).split())

    def apis(self, command: str, *args: object) -> dict[str, Json]:
        return {row["api"]: row for row in json.loads(self.run_kparse(command, "--format", "json", *args))["apis"]}

    def mean_waits_ms(self, capture: Path) -> dict[str, float]:
        """From the times of `frames`: a request waits from its own end to that of the previous response."""
        previous: dict[int, int] = defaultdict(int)
        waits: Counter[str] = Counter()
        responses: Counter[str] = Counter()
        for frame in self.lines("frames", "--format", "ndjson", capture):
            if frame["kind"] == "response":
                hours, minutes, seconds = frame["time"][11:-1].replace(".", "").split(":")
                end_ns = (int(hours) * 60 + int(minutes)) * 60 * 10**9 + int(seconds)
                waits[frame["api"]] += max(0, previous[frame["conversation"]] - (end_ns - frame["latencyNs"]))
                responses[frame["api"]] += 1
                previous[frame["conversation"]] = end_ns
        return {api: waits[api] / count / 1e6 for api, count in responses.items()}

    def test_commits_behind_long_polls(self) -> None:
        waits, apis = self.mean_waits_ms(COMMITS), self.apis("report", COMMITS)
        for api in ("OffsetCommit", "Heartbeat", "LeaveGroup", "Produce"):
            self.assertAlmostEqual(apis[api]["queuedMeanMs"], waits[api], places=2)
        # A commit directly follows a heartbeat, but the long poll before both takes the time.
        self.assertEqual(apis["OffsetCommit"]["queuedBehind"], {"Fetch": apis["OffsetCommit"]["queuedMeanMs"]})
        self.assertIn(SENTENCE, self.text("report", COMMITS))
        self.assertRegex(self.text("report", COMMITS), r"by broker include time behind .*\(Heartbeat, OffsetCommit\)")
        self.assertIn(SENTENCE, self.text("report", "--format", "html", COMMITS))

    def test_filters_and_threads_change_nothing(self) -> None:
        whole = self.apis("report", COMMITS)["OffsetCommit"]
        for options in (["--api", "OffsetCommit"], ["--topic", "tasks"], ["--threads", 1], ["--threads", 4]):
            self.assertEqual(self.apis("report", *options, COMMITS)["OffsetCommit"], whole)
            self.assertIn(SENTENCE, self.text("report", *options, COMMITS))

    def test_shards(self) -> None:
        for shard in (0, 1):
            self.run_kparse("report", "--shard", f"{shard}/2", "--save", f"part{shard}", COMMITS)
        self.assertEqual(self.apis("merge", "part0", "part1"), self.apis("report", COMMITS))
        self.assertIn(SENTENCE, self.text("merge", "part0", "part1"))

    def test_pipelined_produce(self) -> None:
        # The latencies are 1, 1.9, 2.8 and 3.7 s, of which 0, 0.9, 1.8 and 2.7 s are waits.
        capture = self.craft("a.pcapng", {"steps": [pipelined("Produce", 100 * i, 1000 * (i + 1)) for i in range(4)]})
        self.assertEqual(self.apis("report", capture)["Produce"]["queuedBehind"], {"Produce": 1350})
        self.assertIn("57 % of its latency (mean 2.35s) behind earlier Produce requests", self.text("report", capture))

    def test_short_waits_get_no_sentence(self) -> None:
        capture = self.craft("a.pcapng", {"steps": [pipelined("Produce", i, 10 + i) for i in range(4)]})
        self.assertAlmostEqual(self.apis("report", capture)["Produce"]["queuedMeanMs"], 27 / 4)
        self.assertNotIn("behind", self.text("report", capture))

    def test_a_stall_needs_all(self) -> None:
        capture = ROOT / "samples/incidents/broker-stall.pcap.zst"
        self.assertNotIn("behind earlier", self.text("report", capture))
        self.assertIn("behind earlier Produce requests", self.text("report", "--all", capture))

    def test_a_wait_counts_for_the_api_that_took_most_of_it(self) -> None:
        ends = [("Produce", 100), ("Metadata", 250), ("Produce", 350), ("ListGroups", 360), ("Heartbeat", 370)]
        capture = self.craft("a.pcapng", {"steps": [pipelined(api, i, end) for i, (api, end) in enumerate(ends)]})
        self.assertEqual(self.apis("report", capture)["Heartbeat"]["queuedBehind"], {"Produce": 356})

    def test_an_unknown_request_is_not_counted(self) -> None:
        steps = [pipelined("Metadata", 0, 100), pipelined("Heartbeat", 10, 200)]
        self.assertEqual(self.apis("report", self.craft("a.pcapng", {"steps": steps}))["Heartbeat"]["queuedMeanMs"], 90)
        capture = self.craft("b.pcapng", {"steps": steps, "lose": [4]})  # The first packet after the handshake.
        row = self.apis("report", capture)["Heartbeat"]
        self.assertEqual((row["queuedMeanMs"], row["queuedBehind"]), (0, {}))

    def test_an_older_summary_has_no_figure(self) -> None:
        stored = ROOT / "tests/data/released/0.6.0/stored"
        row = self.apis("merge", stored / "0.kps", stored / "1.kps")["Produce"]
        self.assertGreater(row["responses"], 0)
        self.assertEqual((row["queuedMeanMs"], row["queuedBehind"]), (None, None))


if __name__ == "__main__":
    unittest.main()
