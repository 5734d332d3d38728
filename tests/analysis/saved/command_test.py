# SPDX-License-Identifier: MIT
"""report --save, --shard and merge, on the samples."""

import json
import random
import socket
import subprocess
import sys
import unittest
from pathlib import Path

from kit.parts_case import BROKERS, CLUSTER, PLACES, SAMPLES, SHARED, PartsCase, causes, split_by_host

JAVA = SAMPLES / "java-4.3-headers-lz4.pcap"
HERE = Path(__file__).parent


class Merging(PartsCase):
    def test_one_summary_is_the_report(self):
        merged = self.merged(self.save("a.kps", "--details", CLUSTER))
        self.assertEqual(merged.pop("merged"), {"parts": 1, "caveats": []})
        self.assertEqual(merged, self.report("--details", CLUSTER))

    def test_shards(self):
        parts = self.shards(3, "--details", CLUSTER)
        merged, single = self.merged(*reversed(parts)), self.report("--details", CLUSTER)
        self.assert_same(merged, single)
        self.assertEqual(causes(merged), causes(single))
        self.assertEqual(causes(merged)[0][0], "no-response")
        for part in parts:
            self.assertTrue(0 < self.merged(part)["seen"]["requests"] < single["seen"]["requests"])
        self.assert_same(self.merged("--brief", *parts), self.report("--brief", CLUSTER))
        self.assertIn("Merged from 3 saved summaries", self.run_kparse("merge", *parts))
        self.assertIn("Merged from 3 saved summaries", self.run_kparse("merge", "--format", "html", *parts))

    def test_listings_of_shards_are_disjoint(self):
        def lines(*args):
            return self.run_kparse("records", "--format", "ndjson", "--names", "all", CLUSTER, *args).splitlines()

        self.assertEqual(sorted(lines("--shard", "0/2") + lines("--shard", "1/2")), sorted(lines()))

    def test_findings_are_folded_and_named(self):
        def counts(report):
            return sorted((f["rule"], f["clientId"], f["topic"], f["count"]) for f in report["findings"])

        options = ["--select", "KP-ERR*,KP-TOPIC-ID-UNKNOWN,KP-SLOW", CLUSTER]
        single = counts(self.report(*options))
        self.assertTrue(single)
        self.assertEqual(counts(self.merged(*self.shards(4, *options))), single)

    def test_connections_between_hosts_count_once(self):
        files = split_by_host(CLUSTER, self.folder)
        merged = self.merged(*self.hosts(files, "--details"))
        self.assert_same(merged, self.report("--details", *files), PLACES)
        self.assertEqual(merged["seen"]["requests"], self.report(CLUSTER)["seen"]["requests"])
        self.assertNotIn("twice", str(merged["merged"]))

    def test_it_says_what_is_missing(self):
        def not_seen(*parts):
            return {entry["what"]: entry["message"] for entry in self.merged(*parts)["seen"]["notSeen"]}

        self.assertIn("shard 1/3", not_seen(*self.shards(3, JAVA)[::2])["missingShards"])
        self.assertIn("shard 1/3", self.said)
        files = split_by_host(CLUSTER, self.folder)
        self.assertIn(BROKERS[2], not_seen(*self.hosts(files)[:2])["missingHosts"])
        content = files[0].read_bytes()
        files[0].write_bytes(content[: len(content) // 2])
        self.assertIn(f"to {BROKERS[0]}:", not_seen(*self.hosts(files))["otherHost"])

    def test_it_says_where_it_is_not_exact(self):
        files = split_by_host(CLUSTER, self.folder, BROKERS[:2])
        self.assertIn("counts twice", str(self.merged(*(self.save(f"{f.stem}.kps", f) for f in files))["merged"]))
        for details in ([], ["--details"]):
            parts = self.shards(2, "--max-events", "1K", *details, CLUSTER)
            self.assertIn("--max-events", self.said)
            merged = self.merged(*parts)
            self.assertIn("0.kps had more events than --max-events", merged["merged"]["caveats"][0])
            self.assertEqual(merged["apis"], self.report(CLUSTER)["apis"])
            self.assertEqual(causes(merged)[0][0], "no-response")
            self.assert_same(merged["peakLag"], self.report(CLUSTER)["peakLag"], PLACES)

    def test_size_does_not_follow_the_messages(self):
        def saved_bytes(copies):
            capture = self.folder / "tiled.pcap"
            subprocess.run(
                [sys.executable, HERE.parents[1] / "bench/tile.py", CLUSTER, capture, str(copies)], check=True
            )
            return (self.folder / self.save("a.kps", "--no-lint", capture)).stat().st_size

        self.assertLess(saved_bytes(24), 2.1 * saved_bytes(6))

    def test_lag_is_exact_whatever_max_events_says(self):
        files = split_by_host(CLUSTER, self.folder)
        merged, single = self.merged(*self.hosts(files, "--max-events", "1K")), self.report(*files)
        self.assert_same(merged["peakLag"], single["peakLag"], PLACES)
        self.assertEqual(causes(merged), causes(single))

    def test_waiting_ends_with_the_capture(self):
        cut = self.folder / "cut.pcap"
        subprocess.run(["editcap", "-B", "2026-12-26T08:02:22Z", CLUSTER, cut], check=True)
        single = self.report(cut)
        self.assertTrue(single["waiting"])
        self.assertEqual(self.merged(*self.shards(16, cut))["brokerLatency"], single["brokerLatency"])

    def test_no_waiting_if_the_capture_lacks_fins(self):
        # The connections of the earlier copies fall silent, which looks like a filter that drops FINs.
        capture, minute = self.folder / "tiled.pcap", SHARED / "incidents/healthy-a.pcap.zst"
        subprocess.run([sys.executable, HERE.parents[1] / "bench/tile.py", minute, capture, "3"], check=True)
        single = self.report("--no-lint", capture)
        self.assertIn("FIN packets", str(single["seen"]["notSeen"]))
        self.assertEqual(self.merged(*self.shards(2, "--no-lint", capture))["brokerLatency"], single["brokerLatency"])

    def test_nat_on_the_clients_host(self):
        client, service, broker = "10.20.1.11", "10.96.0.1", BROKERS[0]
        (own,) = split_by_host(split_by_host(CLUSTER, self.folder, [client])[0], self.folder, [broker])
        # The client's host has each packet before and after the service's address is translated.
        content = own.read_bytes()
        both, at = bytearray(content[:24]), 24
        while at < len(content):
            record = content[at : at + 16 + int.from_bytes(content[at + 8 : at + 12], "little")]
            addresses = record[42:50].replace(socket.inet_aton(broker), socket.inet_aton(service))
            copies = [record[:42] + addresses + record[50:], record]
            both += b"".join(copies if record[42:46] == socket.inet_aton(client) else reversed(copies))
            at += len(record)
        files = {client: self.file("client.pcap", bytes(both)), broker: own}

        def merged(*more):
            everyone = ["--captured-hosts", ",".join([client, broker, *more])]
            return self.merged(
                self.save("a.kps", files[client], "--captured-on", client, *everyone),
                self.save("b.kps", files[broker], "--captured-on", ",".join([broker, *more]), *everyone),
            )

        self.assertIn("they count twice", str(merged()["merged"]))
        listed = merged(service)
        self.assertEqual(listed["apis"], self.report(own)["apis"])
        self.assertEqual((listed["seen"]["notSeen"], "twice" in str(listed["merged"])), ([], False))

    def test_hosts_that_overlap(self):
        everyone = ["--captured-hosts", ",".join(BROKERS[:2]), CLUSTER]
        first = self.save("a.kps", "--captured-on", BROKERS[0], *everyone)
        second = self.save("b.kps", "--captured-on", BROKERS[1], *everyone)
        self.assertIn("neither end on their own host", str(self.merged(first, second)["merged"]))
        self.run_kparse("merge", first, self.save("c.kps", "--captured-on", ",".join(BROKERS[:2]), *everyone), status=3)
        self.assertIn(f"both have {BROKERS[0]}", self.said)

    def test_summaries_that_do_not_belong_together(self):
        self.save("a.kps", "--shard", "0/2", JAVA)
        for options, cause in (
            (["--shard", "0/2", JAVA], "the same connections"),
            (["--shard", "1/3", JAVA], "into 2 and 3 shards"),
            (["--shard", "1/2", JAVA, CLUSTER], "the same captures in the same order"),
            (["--shard", "1/2", "--topic", "a", JAVA], "only b.kps was made with --topic"),
            (["--shard", "1/2", "--brief", JAVA], "only b.kps was made with --brief"),
        ):
            self.assertEqual(self.run_kparse("merge", "a.kps", self.save("b.kps", *options), status=3), "")
            self.assertIn(cause, self.said)
        self.run_kparse("merge", "--details", "a.kps", status=2)
        self.assertIn("a.kps was saved without --details", self.said)

    def test_wrong_options(self):
        capture = self.file("a.pcap", JAVA.read_bytes())
        for options in (
            ["--shard", "2/2"],
            ["--shard", "0/0"],
            ["--shard", "1"],
            ["--shard", "-1/2"],
            ["--captured-on", "10.0.0.1"],
            ["--captured-on", "broker1", "--captured-hosts", "10.0.0.1"],
            ["--save", "x", "--separate"],
            ["--save", "x", "-o", "./x"],
            ["--save", capture],
        ):
            self.run_kparse("report", *options, JAVA, status=2)
        self.assertEqual([path.name for path in self.folder.iterdir()], ["a.pcap"])
        self.assertEqual(capture.read_bytes(), JAVA.read_bytes())


class Files(PartsCase):
    def refusal(self, content):
        self.assertEqual(self.run_kparse("merge", self.file("x.kps", content), status=3), "")
        return self.said

    def test_damage_is_named(self):
        good = (self.folder / self.save("a.kps", JAVA)).read_bytes()
        self.assertIn(
            "format version 8, and this kparse reads up to 7", self.refusal(good.replace(b" 7\n", b" 8\n", 1))
        )
        self.assertIn("line ends", self.refusal(good.replace(b"\n", b"\r\n")))
        self.assertIn("followed by another", self.refusal(good + good))
        self.assertIn("empty", self.refusal(b""))
        for other in (JAVA.read_bytes(), json.dumps(self.report(JAVA))):
            self.assertIn("not a saved summary", self.refusal(other))
        chance = random.Random(1)
        for at in [*range(21, 60), *chance.sample(range(60, len(good)), 40)]:
            self.assertIn("truncated", self.refusal(good[:at]))
            self.assertRegex(self.refusal(good[:at] + bytes([good[at] ^ 0x40]) + good[at + 1 :]), "damaged")

    def test_standard_input_and_directories(self):
        (self.folder / "parts").mkdir()
        saved = (self.folder / self.save("parts/a.kps", JAVA)).read_bytes()
        self.assertEqual(self.merged("-", stdin=saved), self.merged("parts"))

    def test_version_1_opens_whole(self):
        # The two shards of samples/captures/kraft-two-nodes.pcapng with --details. Never write them anew.
        merged = self.merged(HERE / "version1-0.kps", HERE / "version1-1.kps")
        single = self.report("--details", SAMPLES / "kraft-two-nodes.pcapng")
        self.assertEqual(merged["merged"]["parts"], 2)
        newer = {"clusterId", "queuedMeanMs", "queuedBehind"}
        for name in ("apis", "topics", "clients", "brokers", "groups", "peakLag", "timeline", "details"):
            self.assert_same(merged[name], single[name], PLACES | newer)
        self.assertGreater(len(merged["apis"]), 5)


if __name__ == "__main__":
    unittest.main()
