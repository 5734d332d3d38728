# SPDX-License-Identifier: MIT
"""Produce v3 without a transactional id field, as in the first draft of KIP-82.

The bytes follow Kafka's protocol guide (Produce v2 and v3) and the KIP's message format with int32 headers.
"""

import json
import struct
import unittest
import zlib

from kit.encoding import sized, string
from kit.kparse_case import KparseCase

PROFILE = ("--draft-headers", "kip82-int32")
NDJSON = ("--format", "ndjson")
SECONDS = 1475280000
CLIENT, BROKER = 0, 1
ABSENT, NULL = b"", b"\xff\xff"
ACKS = [1, 0, -1, 0, 0, 1, -1]


def int32(number):
    return struct.pack(">i", number)


def request(number, id_field=ABSENT, acks=1, timeout=30000, topics=("orders",), value=b"ordered"):
    headers = int32(1) + int32(1) + sized(b"cli-7")
    message = struct.pack(">bbq", 2, 0x10, SECONDS * 1000) + sized(b"key") + sized(headers) + sized(value)
    records = bytes(8) + sized(struct.pack(">I", zlib.crc32(message)) + message)
    data = b"".join(string(topic) + int32(1) + int32(0) + sized(records) for topic in topics)
    header = struct.pack(">hhi", 0, 3, number) + string("draft-client")
    return sized(header + id_field + struct.pack(">hii", acks, timeout, len(topics)) + data)


def response(number):
    return sized(int32(number) + int32(1) + string("orders") + struct.pack(">iihqqi", 1, 0, 0, number, -1, 0))


def exchanges(id_field, **how):
    for number, acks in enumerate(ACKS):
        yield CLIENT, request(number, id_field, acks, **how)
        if acks != 0:
            yield BROKER, response(number)


def pcap(segments, port=9092, handshake=True, snaplen=65535):
    packets = [(CLIENT, b"", 0x02), (BROKER, b"", 0x12)] if handshake else []
    packets += [(side, data, 0x18) for side, data in segments]
    out = struct.pack("<IHHiIII", 0xA1B2C3D4, 2, 4, 0, 0, snaplen, 101)
    ports, hosts, sequence = (40000, port), (0x0A000001, 0x0A000002), [1000, 5000]
    for number, (side, data, flags) in enumerate(packets):
        peer = 1 - side
        ip = struct.pack(">BxH4xBB2xII", 0x45, 40 + len(data), 64, 6, hosts[side], hosts[peer])
        tcp = struct.pack(">HHIIBBH4x", ports[side], ports[peer], sequence[side], sequence[peer], 0x50, flags, 65535)
        kept = (ip + tcp + data)[:snaplen]
        out += struct.pack("<IIII", SECONDS, number * 150, len(kept), 40 + len(data)) + kept
        sequence[side] += len(data) or 1
    return out


class DraftProduce(KparseCase):
    def capture(self, segments, **how):
        return self.file("in.pcap", pcap(segments, **how))

    def requests(self, capture, *options):
        return [line for line in self.lines("dump", capture, *NDJSON, *options) if "clientId" in line]

    def findings(self, capture, *options):
        result = json.loads(self.run_kparse("lint", capture, "--format", "json", "--fail-on", "never", *options))
        return sorted(finding["rule"] for finding in result["findings"])

    def assert_read(self, capture, *options):
        found = self.requests(capture, *PROFILE, *options)
        self.assertEqual([(r["version"], r["body"]["acks"]) for r in found], [(3, acks) for acks in ACKS])
        self.assertEqual({r["body"]["topicData"][0]["name"] for r in found}, {"orders"})

    def test_both_layouts_on_one_connection(self):
        cases = [
            (id_field, acks, timeout, ["orders"] * topics)
            for acks in (-1, 0, 1, 2)
            for timeout in (0, 1, 256, 30000, 65536, 2**31 - 1)
            for topics in (0, 1, 256)
            for id_field in (ABSENT, NULL, *(string("t" * length) for length in range(6)))
        ]
        found = self.requests(self.capture((CLIENT, request(n, *case)) for n, case in enumerate(cases)), *PROFILE)
        for line, (id_field, acks, timeout, topics) in zip(found, cases, strict=True):
            body = line["body"]
            self.assertNotIn("error", line)
            self.assertEqual("transactionalId" in body, id_field != ABSENT)
            self.assertEqual((body["acks"], body["timeoutMs"], len(body["topicData"])), (acks, timeout, len(topics)))

    def test_acks_0_is_paired_by_order_if_correlation_ids_repeat(self):
        segments = [(CLIENT, request(7, acks=0, timeout=2**20)), (CLIENT, request(7, value=b"acknowledged"))]
        capture = self.capture([*segments, (BROKER, response(7))] * 2)
        lines = self.run_kparse("records", capture, *PROFILE).splitlines()
        self.assertEqual(["acknowledged" in line for line in lines if "orders-0@7" in line], [True, True])

    def test_mid_stream_on_another_port(self):
        segments = [(CLIENT, request(0)[-30:]), *exchanges(ABSENT)]
        self.assert_read(self.capture(segments, port=50000, handshake=False))

    def test_truncated_requests(self):
        for id_field in (ABSENT, NULL, string("tx")):
            self.assert_read(self.capture(exchanges(id_field, value=bytes(5000)), snaplen=200))

    def test_topic_filter(self):
        self.assert_read(self.capture(exchanges(ABSENT)), "--topic", "orders")
        self.assertEqual(self.said, "")

    def test_records_and_report(self):
        capture = self.capture(exchanges(ABSENT))
        self.assertEqual(self.run_kparse("records", capture, *PROFILE).count("1(client.id)=cli-7"), len(ACKS))
        self.assertRegex(self.run_kparse("report", capture, *PROFILE), r"orders .*client\.id.* 100 %")

    def test_lint_finds_the_same_in_both_layouts(self):
        for topics in (["orders"], ["orders", "orders"]):
            shipped = self.findings(self.capture(exchanges(NULL, topics=topics)), *PROFILE)
            self.assertEqual("KP-DUP-TOPIC" in shipped, len(topics) == 2)
            self.assertEqual(self.findings(self.capture(exchanges(ABSENT, topics=topics)), *PROFILE), shipped)

    def test_extract(self):
        self.run_kparse("extract", self.capture(exchanges(ABSENT)), "out", "--topic", "orders", "--redact", *PROFILE)
        self.assert_read("out")
        self.assertNotIn(b"ordered", (self.folder / "out").read_bytes())

    def test_decode(self):
        for data in (request(1), request(1, NULL)):
            self.assertIn('"timeoutMs":30000', self.run_kparse("decode", data.hex(), *PROFILE))
            self.assertIn("timeoutMs = 30000", self.run_kparse("decode", data.hex(), "--annotate", *PROFILE))

    def test_malformed_without_a_profile(self):
        self.run_kparse("decode", request(1).hex(), status=1)
        for handshake in (True, False):
            capture = self.capture(exchanges(ABSENT), handshake=handshake)
            self.assertEqual(["error" in line for line in self.requests(capture)], [True] * len(ACKS))
            self.assertIn("--draft-headers", self.said)
            self.run_kparse("lint", capture, "--fail-on", "error", status=1)


if __name__ == "__main__":
    unittest.main()
