# SPDX-License-Identifier: MIT
"""Records of messages that a capture or a paste has cut. The bytes follow Kafka's protocol guide and record format."""

import base64
import csv
import gzip
import json
import struct
import unittest
import zlib

from draft_produce_test import BROKER, CLIENT, NDJSON, int32, pcap
from kit.encoding import crc32c, sized, string, varint
from kit.kparse_case import KparseCase

PACKET_HEADERS = 40
BATCH_HEADER = 61
GZIP, SNAPPY, TRANSACTIONAL = 1, 2, 16
PRODUCER = 7


def with_length(data):
    return varint(len(data)) + data


def record(index, value=None):
    header = varint(1) + with_length(b"id") + with_length(b"r-%d" % index)
    return with_length(b"\0\0" + varint(index) + varint(-1) + with_length(value or b"value-%d" % index) + header)


RECORD = len(record(0))


def batch(base, count=5, attributes=0, payload=None, sequence=0):
    payload = payload or b"".join(map(record, range(count)))
    rest = struct.pack(">hiqqqhii", attributes, count - 1, 1475280000000, 1475280000000, PRODUCER, 0, sequence, count)
    return struct.pack(">q", base) + sized(struct.pack(">ibI", 0, 2, crc32c(rest + payload)) + rest + payload)


def old_message(value, attributes=0):
    message = struct.pack(">bbqi", 1, attributes, 1475280000000, -1) + sized(value)
    return bytes(8) + sized(struct.pack(">I", zlib.crc32(message)) + message)


def partition_zero(topic):
    return int32(1) + string(topic) + int32(1) + int32(0)


def produce(records, number=1, acks=1):
    header = struct.pack(">hhi", 0, 3, number) + string("app")
    return sized(header + struct.pack(">hhi", -1, acks, 1000) + partition_zero("orders") + sized(records))


def produced(offset, number=1):
    return sized(int32(number) + partition_zero("orders") + struct.pack(">hqqi", 0, offset, -1, 0))


def fetch(offset=0, number=1, topic="orders"):
    header = struct.pack(">hhi", 1, 4, number) + string("app") + struct.pack(">iiiib", -1, 500, 1, 1 << 20, 1)
    return sized(header + partition_zero(topic) + struct.pack(">qi", offset, 1 << 20))


def fetched(records, number=1, topic="orders", aborted=(), end=99):
    listed = int32(len(aborted)) + b"".join(struct.pack(">qq", PRODUCER, first) for first in aborted)
    return sized(
        int32(number) + int32(0) + partition_zero(topic) + struct.pack(">hqq", 0, end, end) + listed + sized(records)
    )


def records_field(body):
    (topic,) = body.get("topicData") or body["responses"]
    return (topic.get("partitionData") or topic["partitions"])[0]["records"]


class CutRecords(KparseCase):
    def capture(self, segments, missing):
        """The longest messages lack their last `missing` bytes."""
        snaplen = PACKET_HEADERS + max(len(data) for _, data in segments) - missing
        return self.file("in.pcap", pcap(segments, snaplen=snaplen))

    def cut_fetch(self, records, missing, topic="orders", **how):
        return self.capture([(CLIENT, fetch(topic=topic)), (BROKER, fetched(records, topic=topic, **how))], missing)

    def dumped(self, capture):
        (line,) = [line for line in self.lines("dump", capture, *NDJSON) if "error" in line]
        return records_field(line["body"])

    def listed(self, capture, *options):
        return [
            (line["offset"], line.get("unverified", False))
            for line in self.lines("records", capture, *NDJSON, *options)
        ]

    def test_every_cut_of_two_batches(self):
        size = len(batch(0, 3))
        for missing in range(1, 2 * size - 20, 7):
            capture = self.cut_fetch(batch(0, 3) + batch(3, 3), missing)
            whole, rest = divmod(2 * size - missing, size)
            unverified = max(rest - BATCH_HEADER, 0) // RECORD
            expected = [(n, n >= 3 * whole) for n in range(3 * whole + unverified)]
            self.assertEqual(self.listed(capture, "--unverified"), expected, missing)
            field = self.dumped(capture)
            self.assertEqual((field["sizeInBytes"], field["capturedBytes"]), (2 * size, 2 * size - missing))
            self.assertEqual((len(field["batches"]), "cutBatch" in field), (whole, rest >= BATCH_HEADER))
            self.assertEqual(len(field.get("cutBatch", {}).get("records", [])), unverified)

    def test_a_fetch_that_began_before_the_capture(self):
        later = [(CLIENT, fetch(5, number=2)), (BROKER, fetched(batch(5), number=2))]
        capture = self.file("late.pcap", pcap([(BROKER, fetched(batch(0))), *later]))
        self.assertEqual(self.listed(capture), [(n, False) for n in range(5, 10)])
        self.assertRegex(self.said, "records may be missing.* 1 response without a request")
        for selection in (("--api", "Produce"), ("--api", "ShareFetch"), ("--from", "+1h"), ("--host", "192.0.2.9")):
            self.listed(capture, *selection)
            self.assertNotIn("may be missing", self.said)
        for without_records in ([], [(BROKER, fetched(b"", topic="t" * 99))]):
            self.listed(self.file("whole.pcap", pcap(without_records + later)))
            self.assertNotIn("may be missing", self.said)

    def test_a_share_fetch_without_its_request(self):
        partitions = [{"records": [{"records": [{"value": "v"}]}]}]
        step = {"request": "ShareFetch", "version": 1, "answer": {"responses": [{"partitions": partitions}]}}
        script = {"handshake": False, "acks": False, "lose": [1], "steps": [step, step]}
        self.assertEqual(len(self.listed(self.craft("share.pcapng", script), "--api", "ShareFetch")), 1)
        self.assertIn("1 response without a request", self.said)

    def test_whole_batches_are_counted_everywhere(self):
        capture = self.cut_fetch(batch(0) + batch(5), RECORD + 1)
        self.assertEqual(self.listed(capture), [(n, False) for n in range(5)])
        self.assertRegex(self.said, "3 whole records.*left out.*--unverified")
        self.assertEqual(sum(line.get("records") or 0 for line in self.lines("frames", capture, *NDJSON)), 5)
        report = json.loads(self.run_kparse("report", capture, "--format", "json"))
        self.assertEqual(report["topics"][0]["fetched"]["records"], 5)

    def test_marks(self):
        capture = self.cut_fetch(batch(0, 1) + batch(1, 2), 1)
        cut = self.dumped(capture)["cutBatch"]
        self.assertEqual((cut["unverified"], cut["crcValid"], cut["count"], "error" in cut), (True, None, 2, False))
        lines = self.run_kparse("records", capture, "--unverified").splitlines()[1:]
        self.assertEqual(["[unverified]" in line for line in lines], [False, True])
        rows = csv.DictReader(self.run_kparse("records", capture, "--unverified", "--format", "csv").splitlines())
        self.assertEqual([row["unverified"] for row in rows], ["", "true"])
        self.assertNotIn("unverified", self.run_kparse("records", capture, "--format", "csv"))
        self.assertEqual(self.listed(capture, "--unverified", "--offset", "1"), [(1, True)])
        self.assertEqual(self.listed(capture, "--unverified", "--without-header", "id"), [])

    def test_produced_records_get_their_offsets(self):
        capture = self.capture([(CLIENT, produce(batch(0, 3))), (BROKER, produced(40))], 1)
        self.assertEqual(self.listed(capture, "--unverified"), [(40, True), (41, True)])
        capture = self.capture([(CLIENT, produce(batch(0, 3), acks=0))], 1)
        self.assertEqual(self.listed(capture, "--unverified"), [(None, True)] * 2)
        capture = self.capture([(CLIENT, produce(old_message(b"value") * 3)), (BROKER, produced(40))], 1)
        self.assertEqual(self.listed(capture), [(40, False), (41, False)])

    def test_the_brokers_partial_batch_is_not_delivered(self):
        for missing in (0, 1):
            capture = self.cut_fetch(batch(0) + batch(5)[:-RECORD], missing)
            self.assertEqual(self.listed(capture, "--unverified"), [(n, False) for n in range(5)])
            self.assertNotIn("whole record", self.said)
            self.assertNotIn("cutBatch", self.run_kparse("dump", capture))

    def test_a_wrong_length_is_no_cut(self):
        request = produce(batch(0)).replace(sized(batch(0)), int32(9999) + batch(0))
        for missing in (0, 1):
            capture = self.capture([(CLIENT, request), (BROKER, produced(0))], missing)
            self.assertEqual(self.listed(capture, "--unverified"), [])
            self.assertNotIn("capturedBytes", self.run_kparse("dump", capture))

    def test_aborted(self):
        records = b"".join(batch(base, 2, TRANSACTIONAL) for base in (0, 2, 4))
        lines = self.lines("records", self.cut_fetch(records, 1, aborted=[2]), "--unverified", *NDJSON)
        self.assertEqual([line["fate"] == "aborted" for line in lines], [False, False, True, True, True])

    def test_compressed(self):
        plain = b"".join(map(record, range(200)))
        packed = batch(0, 200, GZIP, gzip.compress(plain))
        offsets = [offset for offset, _ in self.listed(self.cut_fetch(packed, 200), "--unverified")]
        self.assertTrue(0 < len(offsets) < 200)
        self.assertEqual(offsets, list(range(len(offsets))))

        literal = record(0) + record(1)
        raw_snappy = bytes([len(literal), len(literal) - 1 << 2]) + literal
        for records in (batch(0, 2, SNAPPY, raw_snappy), old_message(gzip.compress(old_message(plain)), GZIP)):
            capture = self.cut_fetch(records, 5)
            self.assertEqual(self.listed(capture, "--unverified"), [])
            self.assertIn("No record can be decompressed", self.said)
            cut = self.dumped(capture)["cutBatch"]
            self.assertEqual(("remark" in cut, "error" in cut), (True, False))

    def test_no_conclusion_from_the_missing_rest(self):
        steps = []
        for n in range(30):
            batches = b"".join(batch(base, sequence=base) for base in (10 * n, 10 * n + 5))
            steps += [(CLIENT, fetch(10 * n, n)), (BROKER, fetched(batches, n, end=300))]
        for n in range(30):
            count = 20 if n % 2 else 1
            offset = 300 + n // 2 * 21 + n % 2
            steps += [
                (CLIENT, produce(batch(0, count, sequence=offset), 50 + n)),
                (BROKER, produced(offset, 50 + n)),
            ]
        rules = []
        for missing in (0, 150):
            found = self.run_kparse("lint", self.capture(steps, missing), "--fail-on", "never", *NDJSON)
            rules.append({json.loads(line)["rule"] for line in found.splitlines() if '"rule"' in line})
        self.assertLessEqual(rules[1] - rules[0], {"KP-GAP", "KP-SNAPLEN"})

    def test_pastes(self):
        start = produce(batch(0))[: -RECORD - 1]
        escaped = "".join(f"\\x{byte:02x}" for byte in start)
        for text in (
            start.hex(),
            start.hex() + "...",
            start.hex() + "4\u2026",
            start.hex(" ") + " ...",
            base64.b64encode(start + b"\0\0\0").decode()[: len(start) * 4 // 3 + 1] + "...",
            f'write(3, "{escaped}"..., 300) = 300',
            f"b'{escaped}...",
            f"<Buffer {start.hex(' ')} ... 23 more bytes>",
            str(list(start))[:-1] + ", ...]",
        ):
            (line,) = self.lines("decode", stdin=text.encode(), status=1)
            cut = records_field(line["body"])["cutBatch"]
            self.assertEqual((len(cut["records"]), cut["unverified"]), (3, True), text)
        annotated = self.run_kparse("decode", "--format", "text", start.hex() + "...", status=1)
        self.assertRegex(annotated, r"(?s)unverified.*r-2.*incomplete record")
        (line,) = self.lines("decode", "--records", batch(0)[:-1].hex() + "...")
        self.assertEqual((line["batches"], len(line["cutBatch"]["records"])), ([], 4))

    def test_secrets(self):
        def compact(text):
            return bytes([len(text) + 1]) + text

        # A ConfigRecord of Kafka's metadata log, after its frame version, type and version.
        config = b"\x01\x04\x00\x04" + compact(b"1") + compact(b"ssl.key.password") + compact(b"hunter2") + b"\0"
        records = batch(0, 3, payload=b"".join(record(n, config) for n in range(3)))
        capture = self.cut_fetch(records, 1, topic="__cluster_metadata")
        secret = "hunter2|68 ?75 ?6e ?74|aHVudGVy|h1bnRlcj|odW50ZXIy"
        for command in (
            ("dump", capture),
            ("records", "--unverified", capture),
            ("decode", "--records", records[:-1].hex()),
        ):
            for form in ("text", "ndjson" if command[0] != "decode" else "json"):
                self.assertNotRegex(self.run_kparse(*command, "--format", form), secret)
        self.assertIn("hunter2", self.run_kparse("dump", capture, "--secrets", "show"))


if __name__ == "__main__":
    unittest.main()
