# SPDX-License-Identifier: MIT
"""A broker's files as users have them. tests/conformance/dump_log.py checks the records themselves."""

import base64
import csv
import gzip
import json
import re
import shutil
import struct
import unittest
import zlib
from pathlib import Path

from kit.kparse_case import SAMPLES, KparseCase
from kit.linux_only import needs_linux

DATA = Path(__file__).resolve().parents[2] / "data/log_segments"
FIRST = "00000000000000000000.log"
SEGMENT = (DATA / "orders-0" / FIRST).read_bytes()
PRINTED = (DATA / "orders-0.txt").read_text(encoding="utf-8")
# Where the batches with the offsets 4 to 7 and 8 to 11 start.
SECOND, THIRD = map(int, re.findall(r"position: (\d+)", PRINTED)[1:3])
UUID = "0123456789abcdef0123456789abcdef"


def flipped(at):
    return SEGMENT[:at] + bytes([SEGMENT[at] ^ 0x55]) + SEGMENT[at + 1 :]


class LogSegments(KparseCase):
    def records(self, *args, **how):
        return self.lines("records", "--format", "ndjson", *args, **how)

    def offsets(self, *args, **how):
        return [record["offset"] for record in self.records(*args, **how)]

    def offsets_in(self, content, **how):
        return self.offsets(self.file(f"orders-0/{FIRST}", content), **how)

    def test_no_connection_is_invented(self):
        record = self.records(DATA / "orders-0")[0]
        self.assertEqual(self.said, "")
        self.assertEqual(record["via"], "segment")
        self.assertEqual({record[name] for name in ("packet", "conversation", "client", "server", "clientId")}, {None})
        row = next(csv.DictReader(self.run_kparse("records", "--format", "csv", DATA / "orders-0").splitlines()))
        self.assertEqual((row["packet"], row["time"], row["key"]), ("", record["time"], "none-0"))

    def test_the_sample_for_consumers_agrees_with_java(self):
        def hexed(data):
            if data is None:
                return None
            return (base64.b64decode(data["base64"]) if isinstance(data, dict) else data.encode()).hex()

        sample = SAMPLES.parent / "consumer-edges"
        records = self.records(sample / "consumer-edges.log")
        found = [
            {name: record[name] for name in ("offset", "timestamp")}
            | {name: hexed(record[name]) for name in ("key", "value")}
            | {"headers": [[hexed(name), hexed(value)] for name, value in record["headers"]]}
            for record in records
            if record["fate"] == "stored" and not record["control"]
        ]
        java = (sample / "consumer-edges.ndjson").read_text(encoding="utf-8").splitlines()
        self.assertEqual(found, list(map(json.loads, java)))

    def test_filters(self):
        folder = DATA / "orders-0"
        self.assertEqual(self.offsets("--header", "tenant=south", "--offset", "5-", "-c", "3", folder), [5, 9, 13])
        self.assertEqual(self.offsets("--key", "lz4-*", "--topic", "ord*", "-p", "0", folder), [12, 13, 15])
        # The producer paused for 4.5 s before offset 12.
        time = self.records(folder)[12]["time"]
        self.assertEqual(self.offsets("--from", time, folder), list(range(12, 20)))
        self.assertEqual(self.offsets("--from", "-2s", folder), list(range(12, 20)))
        self.assertEqual(self.offsets("--to", "+2s", folder), list(range(12)))
        for option in (("--topic", "other"), ("-p", "1"), ("--to", "2001-01-01"), ("--key", "absent")):
            self.assertEqual(self.offsets(*option, folder), [])
            self.assertRegex(self.said, f"No (records|segments) match.*{option[0]}")

    def test_the_decoded_text_of_an_internal_topic_is_searched(self):
        folder = DATA / "__consumer_offsets-0"
        commits = [r["offset"] for r in self.records(folder) if "OffsetCommitValue" in str(r.get("valueDecoded"))]
        self.assertTrue(commits)
        self.assertEqual(self.offsets("--value", "OffsetCommitValue", folder), commits)

    def test_torn_last_batch(self):
        for end in (THIRD + 1, THIRD + 11, THIRD + 17, THIRD + 61, len(SEGMENT) - 20):
            self.assertEqual(self.offsets_in(SEGMENT[:end]), list(range(8)))
            self.assertRegex(self.said, f"incomplete.* at byte {THIRD}\n")
        self.assertEqual(self.offsets_in(SEGMENT[:-20] + bytes(1000)), list(range(8)))
        self.assertIn("incomplete", self.said)

    def test_preallocated_and_empty(self):
        self.assertEqual(self.offsets_in(SEGMENT + bytes(3_000_000)), list(range(12)))
        self.assertEqual(self.said, "")
        for content in (b"", bytes(5000)):
            self.assertEqual(self.offsets_in(content), [])
            self.assertIn("No records were found", self.said)

    def test_damage_in_the_middle(self):
        zeroed = SEGMENT[:SECOND] + bytes(THIRD - SECOND) + SEGMENT[THIRD:]
        for content in (zeroed, *(flipped(SECOND + at) for at in (8, 9, 10, 11, 16, 90))):
            offsets = self.offsets_in(content, status=(0, 3))
            self.assertEqual(offsets[:4] + offsets[-4:], [0, 1, 2, 3, 8, 9, 10, 11])
            self.assertIn(f"at byte {SECOND}", self.said)
        self.assertEqual(self.offsets_in(flipped(SECOND + 18)), list(range(12)))
        self.assertIn("wrong CRC", self.said)
        self.offsets_in(flipped(SECOND + 5))
        self.assertIn("offsets go back", self.said)
        self.assertEqual(self.offsets_in(flipped(16), status=3), list(range(4, 12)))
        self.offsets_in(b"some text\n" * 100, status=3)

    def test_message_without_timestamp(self):
        body = struct.pack(">bbi1si1s", 0, 0, 1, b"k", 1, b"v")
        path = self.file("old", struct.pack(">qiI", 7, len(body) + 4, zlib.crc32(body)) + body)
        self.assertEqual([(r["offset"], r["time"], r["value"]) for r in self.records(path)], [(7, None, "v")])

    @needs_linux("log segments in a pipe")
    def test_unknown_topic(self):
        for path in (self.file("ticket-12/copy.bin", SEGMENT), self.file(f"{FIRST}.gz", gzip.compress(SEGMENT)), "-"):
            records = self.records(path, stdin=SEGMENT)
            self.assertEqual([(r["topic"], r["partition"]) for r in records], [(None, None)] * 12)
            self.assertIn("topic and partition are unknown", self.said)

    def test_log_directory(self):
        data = self.folder / "data"
        shutil.copytree(DATA, data, ignore=shutil.ignore_patterns("*.txt", "__*"))
        for name in ("meta.properties", "orders-0/00000000000000000000.index", "orders-0/leader-epoch-checkpoint"):
            (data / name).write_bytes(bytes(100))
        places = list(dict.fromkeys(self.run_kparse("records", "--fate", "all", "-f", "%t %p\n", data).splitlines()))
        self.assertEqual((places, self.said), (["orders 0", "orders 1", "pay-ments 0", "prices 0"], ""))
        self.assertEqual(self.offsets(*sorted(data.glob("orders-0/*"))), list(range(20)))
        self.assertEqual(self.offsets(data / "orders-0/*.log"), list(range(20)))
        self.offsets(data / "orders-0/00000000000000000000.index", status=3)
        self.assertIn("Name the .log file", self.said)

        (data / f"orders-0/{FIRST}.deleted").write_bytes(SEGMENT)
        for state in ("delete", "future", "stray"):
            folder = self.file(f"data/a.b-c-12.{UUID}-{state}/{FIRST}", SEGMENT).parent
            self.assertEqual({(r["topic"], r["partition"]) for r in self.records(folder)}, {("a.b-c", 12)})
        self.assertEqual(self.offsets("--topic", "orders,a.*", "-p", "0,12", data), list(range(20)))
        self.assertRegex(self.said, r"(?s)\.log\.deleted.*-delete")

    def test_internal_topics(self):
        folder = DATA / "__consumer_offsets-0"
        self.assertIn('"offset":17', self.run_kparse("records", folder))
        self.assertIn('""offset"":17', self.run_kparse("records", "--format", "csv", folder))
        self.assertIn('"offset":17', self.run_kparse("decode", "--records", folder / FIRST))

    def test_secrets(self):
        salt = re.search('"salt":"(.*?)"', (DATA / "__cluster_metadata-0.txt").read_text())[1]
        raw = base64.b64decode(salt)
        for words in ((), ("--format", "ndjson"), ("--format", "csv"), ("--bytes", "hex"), ("-f", "%s")):
            text = self.run_kparse("records", *words, DATA / "__cluster_metadata-0")
            self.assertIn("(redacted)", text)
            self.assertNotRegex(text, "|".join(map(re.escape, (salt, raw.hex(), raw.decode()))))

    def test_decode_withholds_a_fetch_of_the_metadata_log_with_a_damaged_batch(self):
        message = ["--message", "FetchResponse", "--version", 12]
        intact = (DATA / "__cluster_metadata-0" / FIRST).read_bytes()
        for records in intact, intact[:-2] + bytes([intact[-2] ^ 1]) + intact[-1:]:
            topic = {"topic": "__cluster_metadata", "partitions": [{"records": base64.b64encode(records).decode()}]}
            body = self.run_kparse("encode", "--defaults", *message, stdin=json.dumps({"responses": [topic]}).encode())
            decoded = self.run_kparse("decode", *message, stdin=body.encode(), status=int(records != intact))
            self.assertEqual("__cluster_metadata" in decoded, records == intact)

    @needs_linux("log segments in a pipe")
    def test_internal_logs_are_recognised_under_any_name(self):
        def contents(*args, **how):
            return [(r["topic"], r["value"], r.get("valueDecoded")) for r in self.records(*args, **how)]

        for folder in DATA.glob("__*-0"):
            expected, segment = contents(folder), (folder / FIRST).read_bytes()
            for name in f"host-1/{FIRST}", "copy.bin":
                self.assertEqual(contents(self.file(name, segment)), expected)
            self.assertEqual([row[1:] for row in contents("-", stdin=segment)], [row[1:] for row in expected])
            decoded = self.run_kparse("decode", "--records", folder / FIRST)
            self.assertEqual(self.run_kparse("decode", "--records", segment.hex()), decoded)

    def test_refusals(self):
        for option in (("--client", "a"), ("--port", "9092"), ("--api", "Fetch"), ("--shard", "0/2")):
            self.assertEqual(self.run_kparse("records", "--format", "csv", *option, DATA / "orders-0", status=2), "")
            self.assertIn(f"{option[0]} is only for captures", self.said)
        self.run_kparse("records", SAMPLES / "java-4.3-headers-lz4.pcap", DATA / "orders-0" / FIRST, status=3)
        self.assertIn("on its own", self.said)

    def test_other_commands_name_records(self):
        archive = shutil.make_archive(str(self.folder / "data"), "tar", DATA)
        for path in (DATA, DATA / "orders-0", DATA / "unused-0" / FIRST, self.file("copy", SEGMENT), archive):
            for command in ("report", "frames", "lint"):
                self.run_kparse(command, path, status=3)
                self.assertIn("kparse records", self.said)
        self.run_kparse("decode", DATA / "orders-0" / FIRST, status=2)
        self.assertIn("kparse records", self.said)


if __name__ == "__main__":
    unittest.main()
