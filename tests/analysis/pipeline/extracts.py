#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""extracts.py KPARSE [FOLDER]: nothing is concluded from the filler of an extract, or from what a selection removed.

With FOLDER, it only compares the selections of each capture there with their original.
"""

import json
import shutil
import struct
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from kit.encoding import crc32c

KPARSE = sys.argv.pop(1)
FOLDER = Path(sys.argv.pop(1)) if len(sys.argv) > 1 else None
TESTS = Path(__file__).resolve().parents[2]
SAMPLES = TESTS.parent / "samples" / "captures"
CLEAN = SAMPLES / "java-4.3-headers-lz4.pcap"
TRACED = SAMPLES / "otel-traceparent.pcap"
REFUSED = SAMPLES / "errors-unknown-topic.pcap"
MID_STREAM = TESTS / "data/captures/busy/steady-a.broker-2.20-23.pcap.zst"
FAULTY = TESTS / "data/captures/busy/broker-frozen-a.stream-2.0-30.pcap.zst"
EVERYTHING = ["--from", "+0s"]
# These report an error code that no rule for several messages has explained.
ERROR_RULES = {"KP-ERR-REFUSED", "KP-ERR-DEGRADED"}


def kparse(*arguments):
    return subprocess.run([KPARSE, *map(str, arguments)], capture_output=True, text=True, check=False, env={})


def result(command, *arguments):
    return json.loads(kparse(command, "--format", "json", *arguments).stdout)


def not_seen(report):
    return {entry["what"] for entry in report["seen"]["notSeen"]}


def serious(*captures):
    return {f["rule"] for f in result("lint", *captures)["findings"] if f["severity"] in ("warning", "error")}


def with_comments(path, *comments):
    """Gives a little-endian pcapng other comments in its section header."""
    data = path.read_bytes()
    texts = [comment.encode() for comment in comments]
    body = data[8:24] + b"".join(struct.pack("<HH", 1, len(t)) + t + bytes(-len(t) % 4) for t in texts) + bytes(4)
    length = struct.pack("<I", len(body) + 12)
    path.write_bytes(data[:4] + length + body + length + data[struct.unpack_from("<I", data, 4)[0] :])
    return path


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)

    def extract(self, capture, *options, name="copy.pcapng"):
        (self.folder / name).unlink(missing_ok=True)
        kparse("extract", *options, capture, "-o", self.folder / name)
        return self.folder / name

    def craft(self, records):
        partition = {"index": 0, "records": records}
        body = {"acks": 0, "timeoutMs": 1000, "topicData": [{"name": "orders", "partitionData": [partition]}]}
        script, capture = self.folder / "script.yaml", self.folder / "crafted.pcap"
        script.write_text(
            json.dumps({"clientId": "shop", "steps": [{"request": "Produce", "version": 9, "body": body}]})
        )
        capture.unlink(missing_ok=True)
        run = kparse("craft", script, "-o", capture)
        self.assertEqual(run.returncode, 0, run.stderr)
        return capture


class Selections(Case):
    def check(self, capture):
        report = result("report", capture)
        findings = result("lint", capture)["findings"]
        rules = {f["rule"] for f in findings}
        kinds = {line["cause"] for line in report["incidents"] + report["events"]}
        if report["errors"]:
            rules |= ERROR_RULES
        packets = report["seen"]["packets"]
        selections = [EVERYTHING, ["--from", "+2s", "--to", "+9s"], ["--api", "Produce"], ["--api", "Fetch,Heartbeat"]]
        selections.append(["--packet", ",".join(map(str, range(1, packets + 1, max(7, packets // 200))))])
        selections += [["--topic", row["topic"]] for row in report["topics"][:1] if row["topic"]]
        for options in selections:
            copy = self.extract(capture, *options)
            if not copy.exists():
                continue
            with self.subTest(capture=capture.name, options=" ".join(options)[:40]):
                self.assertEqual(serious(copy) - rules, set())
                self.assertEqual(
                    [i["cause"] for i in result("report", copy)["incidents"] if i["cause"] not in kinds], []
                )

    def test_a_selection_has_no_trouble_that_its_original_lacks(self):
        captures = sorted(FOLDER.rglob("*.pcap*")) if FOLDER else [CLEAN, REFUSED, MID_STREAM, FAULTY]
        self.assertTrue(captures)
        for capture in captures:
            self.check(capture)


@unittest.skipIf(FOLDER, "they do not depend on the folder")
class Marks(Case):
    def test_every_command_says_what_the_copy_lacks(self):
        copy = self.extract(CLEAN, "--redact-names", *EVERYTHING)
        self.assertEqual(not_seen(result("report", copy)), {"selected", "redacted", "redactedNames"})
        for command in ["report", "frames", "dump", "records", "groups", "txns", "trace", "lint", "audit", "headers"]:
            with self.subTest(command):
                run = kparse(command, copy)
                said = " ".join((run.stdout + run.stderr).split())
                self.assertIn("it is a selection", said)
                self.assertIn("which kparse extract redacted", said)
        self.assertIn("Not all rules were applied", kparse("lint", "--quiet", copy).stdout)

    def test_the_comment_of_released_extracts_is_recognised_among_others(self):
        released = "Written by kparse extract: chosen Kafka frames of a capture. "
        for rest, marks in [
            ("Times and ports are those of the capture", {"selected"}),
            ("Keys, values, header values and secrets are replaced by other bytes.", {"selected", "redacted"}),
        ]:
            copy = with_comments(self.extract(CLEAN, *EVERYTHING), "For the vendor", released + rest)
            self.assertEqual(not_seen(result("report", copy)), marks)
        self.assertEqual(not_seen(result("report", with_comments(copy, "kparse extract is useful"))), set())

    def test_the_marks_survive_another_extract_and_a_merge(self):
        first = self.extract(CLEAN, "--redact", *EVERYTHING, name="first.pcapng")
        self.assertEqual(not_seen(result("report", self.extract(first, "--api", "Produce"))), {"selected", "redacted"})
        self.assertEqual(not_seen(result("report", self.extract(first, "--redact"))), {"selected", "redacted"})
        saved = [self.folder / "a.saved", self.folder / "b.saved"]
        for capture, name in zip([self.extract(FAULTY, *EVERYTHING), CLEAN], saved, strict=True):
            kparse("report", "--save", name, capture)
        merged = result("merge", *saved)
        self.assertIn("selected", not_seen(merged))
        self.assertEqual(merged["incidents"], [])

    def test_only_the_connections_of_the_marked_file_are_spared(self):
        plain = SAMPLES / "plaintext-to-tls-port.pcap"
        self.assertIn("KP-FRAME-TLS", serious(plain))
        self.assertEqual(serious(self.extract(MID_STREAM, *EVERYTHING), plain), serious(plain))

    def test_a_selection_cannot_pass_the_incident_check(self):
        self.assertEqual(kparse("report", "--fail-on-incident", CLEAN).returncode, 0)
        copy = self.extract(CLEAN, *EVERYTHING)
        for options in [[], ["--api", "Produce"]]:
            run = kparse("report", "--fail-on-incident", *options, copy)
            self.assertEqual(run.returncode, 3)
            self.assertIn("inconclusive", run.stderr)
        self.assertEqual(kparse("report", "--fail-on-incident", self.extract(CLEAN, "--redact")).returncode, 0)

    def test_what_one_response_proves_stays(self):
        found = {f["rule"] for f in result("lint", self.extract(REFUSED, *EVERYTHING))["findings"]}
        self.assertTrue(any(rule.startswith("KP-ERR-") for rule in found), found)

    def test_filler_is_no_trace_context_and_no_key(self):
        for options in [[], EVERYTHING]:
            copy = self.extract(TRACED, "--redact", *options)
            self.assertEqual(serious(copy) - serious(TRACED), set())
            headers = {row["name"]: row for row in result("report", copy)["headers"]}
            self.assertIsNone(headers["traceparent"]["invalid"])
            self.assertNotRegex(kparse("report", copy).stdout, "(all|none) valid")
            self.assertNotRegex(kparse("headers", copy).stdout, r"\d malformed")
            self.assertEqual({row["validShare"] for row in result("trace", copy)["topics"]}, {None})
            self.assertNotIn("xx", kparse("trace", "--by", "key", copy).stdout)

    def test_filler_is_not_quoted(self):
        record = {"value": "v", "headers": [["__connect.errors.connector.name", "receipts"]]}
        capture = self.craft([{"records": [record]}])
        self.assertIn("receipts", kparse("lint", "--all", capture).stdout)
        self.assertIn(
            "connector (redacted)", kparse("lint", "--format", "json", self.extract(capture, "--redact")).stdout
        )

    def test_a_batch_of_filler_counts_by_its_header(self):
        for codec in range(1, 5):
            checked = (
                struct.pack(">hiqqqhii", codec, 2, 1700000000000, 1700000000000, -1, -1, -1, 3)
                + b"REDACTED"
                + b"x" * 20
            )
            batch = struct.pack(">qiibI", 0, len(checked) + 9, -1, 2, crc32c(checked)) + checked
            copy = self.extract(self.craft({"hex": batch.hex()}), "--redact")
            seen = result("report", copy)["seen"]
            self.assertEqual((seen["records"], seen["batchesRedacted"], seen["batchesUnread"]), (3, 1, 0))
            self.assertEqual(serious(copy), set())
            self.assertIn("has redacted them", kparse("records", copy).stderr)
            self.assertIn('"code":"redacted"', kparse("dump", "--format", "ndjson", copy).stdout)


if __name__ == "__main__":
    if FOLDER and not FOLDER.is_dir():
        sys.exit(77)
    unittest.main()
