#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""not_seen.py KPARSE: every command says what it could not see, and what a selection that matches nothing missed.

Each capture here is a sample with a known defect applied, so the expected numbers follow from the change itself.
"""

import json
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from kit.encapsulations import NOT_READ, ORDINARY
from kit.packets import Packet, read_pcap, replace, segment_of, write_pcap
from kit.paths import TESTS

KPARSE = sys.argv.pop(1)
SAMPLES = TESTS.parent / "samples" / "captures"
# According to tshark: 5 connections to 10.66.2.1:9092, clients checkout-lz4 and billing-1, topic orders.lz4,
# group billing.
CLEAN = SAMPLES / "java-4.3-headers-lz4.pcap"
DRAFT = SAMPLES / "drafts" / "kip82-varint.pcap"
TLS = SAMPLES.parent / "tls" / "tls13.pcap"
ANALYSES = ["frames", "dump", "records", "groups", "txns", "trace", "lint", "audit"]
COMMANDS = ["report", *ANALYSES, "diff", "extract"]


def kparse(*arguments):
    return subprocess.run([KPARSE, *map(str, arguments)], capture_output=True, text=True, check=False, env={})


class NotSeen(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        self.link, self.packets = read_pcap(CLEAN)

    def write(self, packets, link=None):
        write_pcap(self.folder / "in.pcap", self.link if link is None else link, packets)
        return self.folder / "in.pcap"

    def said(self, command, capture, *options):
        """Standard error; of report, its text on one line."""
        more = {
            "diff": [capture],
            "decrypt": [self.folder / "out"],
            "extract": [self.folder / "out", "--packet", "1-9"],
        }
        result = kparse(command, capture, *more.get(command, []), *options)
        return " ".join(result.stdout.split()) if command == "report" else result.stderr

    def assert_all_say(self, text, capture, *options, commands=COMMANDS):
        for command in commands:
            with self.subTest(command=command, text=text):
                self.assertIn(text, self.said(command, capture, *options))

    def test_a_typing_error_beside_a_valid_name(self):
        options = ["--topic", "orders.lz4", "--topic", "ordres"]
        self.assert_all_say("No requests match --topic ordres", CLEAN, *options, commands=["report", "frames", "lint"])
        self.assertEqual(kparse("lint", "--fail-on", "error", CLEAN, *options).returncode, 0)

    def test_responses_alone_do_not_pass_a_check(self):
        responses = self.write([p for p in self.packets if segment_of(self.link, p).source[1] == 9092])
        self.assertEqual(kparse("audit", "--fail-on", "refused", responses).returncode, 3)

    def test_a_complete_capture_gives_no_message(self):
        noise = [Packet(self.packets[-1].time_ns, data, len(data)) for data in ORDINARY]
        capture = self.write(self.packets + noise)
        self.assertIn("The capture is complete", self.said("report", capture, "--all"))
        for command in COMMANDS[1:]:
            self.assertEqual(self.said(command, capture), "", command)

    def test_link_types_and_tunnels_are_named(self):
        for name, (link, wrap) in NOT_READ.items():
            wrapped = [wrap(p.data[14:]) for p in self.packets[:3]]
            capture = self.write([Packet(1, data, len(data)) for data in wrapped], link)
            self.assertRegex(self.said("frames", capture), "3 packets of .*, which kparse does not read")
            self.assert_all_say(name, capture, commands=["report", "frames"])
        text = f"{len(self.packets)} packets of link type 147"
        self.assert_all_say(text, self.write(self.packets, 147), commands=[*COMMANDS, "decrypt"])

    def test_malformed_packets(self):
        capture = self.write([*self.packets, Packet(self.packets[-1].time_ns, bytes(10), 10)])
        self.assert_all_say("1 packet with truncated or malformed", capture, commands=[*COMMANDS, "decrypt"])

    def test_snapshot_length(self):
        capture = self.write([replace(p, data=p.data[:128]) for p in self.packets])
        self.assert_all_say("truncated by the snapshot length", capture, commands=[*COMMANDS, "decrypt"])
        self.assertIn(f"{sum(len(p.data) > 128 for p in self.packets)} packets in", self.said("records", capture))

    def test_lost_bytes_also_under_a_selection(self):
        lost = max(self.packets[:40], key=lambda p: p.wire)
        capture = self.write([p for p in self.packets if p is not lost])
        text = f"{segment_of(self.link, lost).wire:,} bytes lost in 1 connection"
        self.assert_all_say(text, capture)
        self.assert_all_say(text, capture, "--api", "Metadata", commands=["report", "frames"])

    def test_one_direction(self):
        for missing, kept in (("responses", "target"), ("requests", "source")):
            capture = self.write([p for p in self.packets if getattr(segment_of(self.link, p), kept)[1] == 9092])
            self.assert_all_say(f"{missing} on 5 connections: only packets from the", capture)

    def test_one_direction_that_is_not_recognised(self):
        segments = [(p, segment_of(self.link, p)) for p in self.packets]
        blank = [replace(p, data=p.data[: s.payload] + b"\xee" * s.wire) for p, s in segments if s.source[1] == 9092]
        self.assert_all_say("on 5 connections: only packets from one side", self.write(blank))

    def test_tls_without_keys(self):
        self.assert_all_say("--keylog", TLS, commands=[*COMMANDS, "decrypt"])

    def test_draft_messages(self):
        self.assert_all_say("--draft-headers", DRAFT)
        self.assertEqual(json.loads(kparse("report", "--format", "json", DRAFT).stdout)["seen"]["crcBad"], 0)
        self.assertEqual(self.said("records", DRAFT, "--draft-headers", "kip82-varint"), "")

    def test_quiet_and_json(self):
        capture = self.write(self.packets, 147)
        for command in ANALYSES:
            self.assertEqual(self.said(command, capture, "--quiet"), "")
        blind = json.loads(kparse("audit", "--format", "json", capture).stdout)["blind"]
        not_seen = json.loads(kparse("report", "--format", "json", capture).stdout)["seen"]["notSeen"]
        for entries in (blind, not_seen):
            self.assertIn(("linkType", len(self.packets)), [(e["what"], e["count"]) for e in entries])

    def test_an_empty_result_is_only_claimed_when_something_was_read(self):
        capture = self.write(self.packets, 147)
        for arguments in (["lint"], ["audit"], ["groups"], ["txns"], ["trace"], ["diff", capture]):
            self.assertTrue(kparse(*arguments, capture).stdout.startswith("Nothing was analysed"), arguments)

    def test_fail_on(self):
        unread = self.write(self.packets, 147)
        for status, arguments in [
            (3, ["lint", "--fail-on", "error", unread]),
            (3, ["lint", "--fail-on", "error", TLS]),
            (1, ["lint", "--fail-on", "info", TLS]),
            (3, ["lint", "--fail-on", "error", "--topic", "ordres", CLEAN]),
            (0, ["lint", "--fail-on", "error", CLEAN]),
            (0, ["lint", "--fail-on", "never", unread]),
            (0, ["lint", unread]),
            (3, ["audit", "--fail-on", "refused", TLS]),
            (1, ["audit", "--fail-on", "unknown", TLS]),
            (3, ["audit", "--fail-on", "unknown", unread]),
            (0, ["audit", unread]),
        ]:
            self.assertEqual(kparse(*arguments).returncode, status, arguments)

    def test_a_selection_that_matches_nothing(self):
        for option, value, seen in [
            ("--topic", "ordres", "Topics seen: orders.lz4"),
            ("--group", "g", "Groups seen: billing"),
            ("--client", "c", "Client ids seen: checkout-lz4, billing-1"),
            ("--api", "DeleteTopics", "APIs seen: ApiVersions, Fetch, FindCoordinator"),
            ("--host", "192.0.2.1", "Hosts seen: 10.66.2.101, 10.66.2.1:9092"),
            ("--conversation", "7", "Connection numbers seen: 0 to 4"),
            ("--port", "10092", "Server ports seen: 9092"),
            ("--to", "2001-01-01T00:00:00.000000000Z", "Times seen: 20"),
        ]:
            self.assert_all_say(f"match {option} {value}. {seen}", CLEAN, option, value)
        self.assert_all_say("10.66.2.1:9092", CLEAN, "--filter", "port 1", commands=["report", *ANALYSES, "decrypt"])
        self.assert_all_say("Server ports seen: 9092", CLEAN, "--port", "1", commands=["decrypt"])
        self.assertIn("meets all of them", self.said("frames", CLEAN, "--api", "ApiVersions", "--topic", "orders.lz4"))
        for command in ANALYSES:
            self.assertEqual(self.said(command, CLEAN, "--topic", "orders.lz4", "--port", "9092"), "", command)

    def test_listed_values_are_printable(self):
        capture = self.write(
            [replace(p, data=p.data.replace(b"checkout-lz4", b"check\x1b[31mz4")) for p in self.packets]
        )
        self.assert_all_say(r"check\x1b[31mz4", capture, "--client", "c", commands=["report", "frames"])


if __name__ == "__main__":
    unittest.main()
