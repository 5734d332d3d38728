#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Both dissectors and the command find Kafka, its records and their headers where a capture makes that hard."""

import json
import os
import random
import struct
import subprocess
import zlib
from pathlib import Path

import craft
import lua_case
from kit.encoding import crc32c, sized, string, uvarint, varint
from lua_wireshark import SCRIPT, LuaWireshark

UNMATCHED = "kparse.unmatched_records"


def part(data):
    return varint(-1) if data is None else varint(len(data)) + data


def record(index, value, headers=(), key=None):
    body = b"\0\0" + varint(index) + part(key) + part(value) + varint(len(headers))
    body += b"".join(part(name) + part(content) for name, content in headers)
    return varint(len(body)) + body


def batch_of(*records):
    rest = struct.pack(">hiqqqhii", 0, len(records) - 1, 1, 1, -1, -1, -1, len(records)) + b"".join(records)
    return bytes(8) + sized(struct.pack(">ibI", 0, 2, crc32c(rest)) + rest)


def marked(mark, value=b"v"):
    return batch_of(record(0, value, [(b"mark", mark.encode())]))


def old_message(value):
    rest = struct.pack(">bbqi", 1, 0, 1, -1) + sized(value)
    return bytes(8) + sized(struct.pack(">I", zlib.crc32(rest)) + rest)


def produce(number, records, client="craft", version=7):
    topic = string("orders") + struct.pack(">ii", 1, 0) + sized(records)
    return craft.request(0, version, number, struct.pack(">hhii", -1, 1, 0, 1) + topic, client)


def produced(number):
    return craft.response(
        number, struct.pack(">i", 1) + string("orders") + struct.pack(">iihqqqi", 1, 0, 0, 0, -1, 0, 0)
    )


def fetch(number):
    return craft.request(1, 4, number, struct.pack(">iiiibi", -1, 0, 0, 1000, 0, 0))


def fetched_v4(number, *sets, topic="orders"):
    partitions = b"".join(struct.pack(">ihqqi", n, 0, 9, 9, -1) + sized(records) for n, records in enumerate(sets))
    return craft.response(number, struct.pack(">ii", 0, 1) + string(topic) + struct.pack(">i", len(sets)) + partitions)


def fetched_v13(number, *sets, topic=b"0123456789abcdef"):
    partitions = b"".join(
        struct.pack(">ihqqqbi", n, 0, 9, 9, 0, 0, -1) + uvarint(len(records) + 1) + records + b"\0"
        for n, records in enumerate(sets)
    )
    return craft.response(number, bytes(11) + b"\2" + topic + uvarint(len(sets) + 1) + partitions + b"\0\0")


def unknown_layout(number, *sets):
    return craft.response(number, b"\0\0future" + b"\xffgap".join(sets))


def smpp(command, sequence, body=b""):
    return struct.pack(">IIII", 16 + len(body), command, 0, sequence) + body


class Finding(lua_case.LuaCase):
    def setUp(self):
        super().setUp()
        if self.shark.version != "4.0":  # Later versions give the client's port, 40000, to this protocol.
            self.shark.command += ["--disable-protocol", "sapni"]
        self.sharks = [self.shark] + ([self.enterContext(LuaWireshark(lua_case.PLUGIN))] if lua_case.PLUGIN else [])

    def capture(self, *packets, port=9092, handshake=False):
        """A packet is (side, bytes), or also has the number of bytes that the snapshot length cuts off."""
        pcap = craft.Pcap(self.path, port)
        if not handshake:
            pcap.file.seek(24)
            pcap.file.truncate()
        for side, data, *cut in packets:
            pcap.packet(side, data, cut=cut[0]) if cut else pcap.send(side, data)
        pcap.file.close()
        return self.path

    def command(self, *options):
        words = [os.environ["KPARSE"], "records", "--format", "ndjson", *options, self.path]
        done = subprocess.run(words, capture_output=True, text=True, check=False)
        return [json.loads(line) for line in done.stdout.splitlines()], done.stderr

    def assert_marks(self, expected, *options, command=("--unmatched",)):
        for shark in self.sharks:
            self.assertEqual(
                shark.values(self.path, "kparse.record.header", "-2", *options), [f"mark: {m}" for m in expected]
            )
        if command is not None:
            self.assertEqual([r["headers"][0][1] for r in self.command(*command)[0]], list(expected))

    def notices(self, shark, *options):
        lines = shark.run("-n", "-r", shark.readable(self.path), "-T", "fields", "-e", "kparse.record", *options).stderr
        return [line for line in lines.splitlines() if line.startswith("kparse: ")]

    def test_odd_client_ids_hide_no_request(self):
        for client in ("", "a", "app", "app\n", "app\0", "\1\2"):
            for port, handshake in (9092, False), (29092, False), (29092, True):
                with self.subTest(client=client, port=port, handshake=handshake):
                    packets = []
                    for n, mark in enumerate("abc"):
                        packets += [(0, produce(n, marked(mark, bytes(4000)), client)), (1, produced(n))]
                    self.capture(*packets, port=port, handshake=handshake)
                    self.assert_marks("abc", command=())

    def test_size_in_a_segment_of_its_own(self):
        packets = []
        for n, mark in enumerate("abc"):
            request = produce(n, marked(mark))
            packets += [(0, request[:4]), (0, request[4:]), (1, produced(n))]
        self.capture(*packets, port=29092)
        for shark in self.sharks:
            self.assertEqual(shark.values(self.path, "kparse.record.header", "-2"), ["mark: b", "mark: c"])
            self.assertIn("missing", self.notices(shark)[0])

    def test_decode_as_on_either_port(self):
        packets = [(1, produced(0))]
        for n, mark in enumerate("abc", 1):
            packets += [(0, produce(n, marked(mark))), (1, produced(n))]
        for first in 0, 1:
            self.capture(*packets[first:], port=29092)
            for port in 40000, 29092:
                self.assert_marks("abc", "-d", f"tcp.port=={port},kparse")

    def test_connection_is_taken_back_from_smpp(self):
        packets = [(1, craft.response(4, bytes(15)))]
        for n, mark in enumerate("abcd"):
            packets += [(0, produce(n, marked(mark))), (1, produced(n))]
        self.capture(*packets, port=29092)
        for shark in self.sharks:
            for passes in ["-2"], []:
                found = shark.values(self.path, "kparse.record.header", *passes)
                if shark is self.shark and len(found) < 4:
                    self.assertIn("Add port 29092", self.notices(shark, *passes)[0])
                    found = shark.values(self.path, "kparse.record.header", "-o", "kparse.tcp.port:29092", *passes)
                self.assertEqual(found, [f"mark: {mark}" for mark in "abcd"])

    def test_smpp_is_not_claimed(self):
        rng = random.Random(1)
        for first in 1, 0x1FFF0, 0x44142, 0x7FFFFF00:
            packets = [(0, smpp(9, first, b"esme\0secret\0\0\x34\0\0\0")), (1, smpp(0x80000009, first, b"smsc\0"))]
            for sequence in range(first + 1, first + 60):
                text = rng.randbytes(rng.randrange(140))
                body = rng.choice([b"", b"CMT"]) + b"\0\1\1" + b"4915112345678\0\1\1" + b"4917612345678\0" + bytes(8)
                command, side = rng.choice([(4, 0), (5, 1), (0x15, 0)])
                packets.append(
                    (
                        side,
                        smpp(command, sequence, b"" if command == 0x15 else body + b"\0" + bytes([len(text)]) + text),
                    )
                )
                packets.append((1 - side, smpp(command | 1 << 31, sequence, b"" if command == 0x15 else b"id\0")))
            for port in 2775, 29092:
                self.capture(*packets, port=port)
                for shark in self.sharks:
                    protocols = shark.values(self.path, "frame.protocols", "-2", "-Y", "!kparse && smpp")
                    self.assertEqual((len(protocols), self.notices(shark, "-2")), (len(packets), []))

    def test_similar_protocols_are_not_claimed(self):
        modbus = [(0, struct.pack(">HHHBBHHB", n, 0, 23, 1, 16, 19, 8, 16) + b"PUMP STATION NO7") for n in range(1, 30)]
        zookeeper = [(0, sized(bytes(12) + struct.pack(">i", 10000) + bytes(8) + sized(bytes(16)) + b"\0"))]
        for packets, port in (modbus, 502), (modbus, 15020), (zookeeper, 27755):
            self.capture(*packets, port=port, handshake=True)
            for shark in self.sharks:
                self.assertEqual((shark.read(self.path, "-Y", "kparse"), self.notices(shark)), ("", []))

    def test_healthy_tunnels_give_no_notice(self):
        proxy = (0, b"PROXY TCP4 10.1.1.1 10.0.0.2 1234 29092\r\n")
        proxied = self.capture(proxy, (0, produce(1, marked("a"))), (1, produced(1)), port=29092, handshake=True)
        for self.path in proxied, lua_case.ROOT / "samples/tls/tls12-embedded-secrets.pcapng":
            for shark in self.sharks:
                self.assertEqual(self.notices(shark), [])

    def test_a_single_pass_reports_a_gap(self):
        self.path = lua_case.SAMPLES / "lost-packets.pcap"
        for shark in self.sharks:
            self.assertIn("may be missing", self.notices(shark)[0])

    def test_reload_keeps_the_heuristic_first(self):
        """The GUI dissects a packet before it calls proto.init(), which is left out here."""
        plugin = Path(self.shark.folder("home/.local/lib/wireshark/plugins")) / SCRIPT.name
        plugin.write_text(SCRIPT.read_text().replace("function proto.init()", "local function _()"))
        self.capture((0, produce(1, marked("a"))), port=29092)
        self.assertNotIn("smpp", self.shark.values(self.path, "frame.protocols")[0])

    def test_batches_without_their_request(self):
        for response in fetched_v4, fetched_v13, unknown_layout:
            self.capture(
                (1, response(7, marked("a") + marked("b"), marked("c"))),
                (1, response(8, marked("d"))),
                (1, response(9, b"\0")),
            )
            self.assert_marks("abcd")
            self.assertIn("--unmatched", self.command()[1])
            self.assertEqual(self.command()[0], [])
            self.assertNotIn("may be missing", self.command("--unmatched")[1])
            for options in ["--topic", "orders"], ["--partition", "0"]:
                self.assertIn("may be missing", self.command("--unmatched", *options)[1])
            for shark in self.sharks:
                rows = [json.loads(row) for row in shark.values(self.path, "kparse.record.json", "-2", "-Y", UNMATCHED)]
                self.assertEqual({(r["topic"], r["partition"], r["unmatched"]) for r in rows}, {(None, None, True)})
                self.assertEqual(len(shark.values(self.path, "kparse.list.header", "-2")), 4)
                self.assertEqual(len(self.notices(shark, "-2")), 1)
                self.assertIn("topic and partition are unknown", shark.read(self.path, "-2", "-O", "kparse"))

    def test_one_exported_response_on_any_port(self):
        for size in 10, 5000, 700_000:
            response = fetched_v13(5, marked("a", bytes(size)))
            start = response.index(b"\xff\xff\xff\xff") + 4 + len(uvarint(len(marked("a", bytes(size))) + 1))
            for port in 9092, 29092:
                for packets in [(1, response)], [(1, response[:start]), (1, response[start:])]:
                    with self.subTest(size=size, port=port, packets=len(packets)):
                        self.capture(*packets, port=port)
                        self.assert_marks("a")

    def test_batch_inside_a_value_is_not_listed(self):
        inner = marked("inner")
        outer = marked("outer", inner + fetched_v4(1, inner) + bytes(50))
        damaged = outer[:-1] + b"!"
        for response in fetched_v4, fetched_v13, unknown_layout:
            first = (1, fetched_v4(6, marked("first")))
            for sets, marks in ([outer], ["outer"]), ([damaged, marked("next")], ["next"]), ([outer[:-30]], []):
                self.capture(first, (1, response(7, *sets)))
                self.assert_marks(["first", *marks])
            self.capture(first, (1, response(7, outer), 30))
            self.assert_marks(["first"])
        self.capture(first, (1, unknown_layout(7, old_message(inner) + marked("b"))))
        self.assert_marks(["first", "b"])
        for response in fetched_v4, fetched_v13:
            self.capture((1, response(7, marked("a") + outer[:-30], old_message(inner) + marked("b"))))
            self.assert_marks("ab")

    def test_packet_with_records_keeps_its_values(self):
        self.capture((0, fetch(8)), (1, fetched_v4(7, marked("a")) + fetched_v4(8, marked("b"))))
        self.assert_marks("b", command=None)
        for shark in self.sharks:
            self.assertEqual(shark.values(self.path, "kparse.record.header"), ["mark: b"])
            self.assertEqual(len(self.notices(shark)), 1)

    def test_metadata_log_keeps_its_secrets(self):
        name, secret = b"ssl.key.password", craft.SECRET.encode()
        records = batch_of(
            record(0, b"\1\4\0\4\2" + b"1" + uvarint(len(name) + 1) + name + uvarint(len(secret) + 1) + secret + b"\0")
        )
        for response in (
            fetched_v4(7, records, topic="__cluster_metadata"),
            fetched_v13(7, records, topic=bytes(15) + b"\1"),
        ):
            self.capture((1, response))
            self.assertEqual([r["value"] for r in self.command("--unmatched")[0]], ["(redacted)"])
            for shark in self.sharks:
                (row,) = shark.values(self.path, "kparse.record.json", "-2")
                self.assertEqual(json.loads(row)["value"], "(redacted)")
                self.assertNotIn(craft.SECRET, shark.read(self.path, "-2", "-O", "kparse"))

    def test_records_that_lack_a_header(self):
        tagged = [(b"tenant", b"a")]
        records = batch_of(
            record(0, b"v", tagged, b"k0"), record(1, None, (), b"k1"), record(2, b"", [(b"tenant", b"b")], b"k2")
        )
        self.capture((0, produce(1, records)), handshake=True)
        for shark in self.sharks:
            for typed, keys in ("tenant", ["k1"]), ("tenant=a", ["k1", "k2"]), ("tenant: b", ["k0", "k1"]):
                self.assertEqual(
                    shark.values(self.path, "kparse.list.key", "-o", f"kparse.without_header:{typed}"), keys
                )
            self.assertEqual(shark.values(self.path, "kparse.record.valueLength"), ["1", "-1", "0"])

    def test_labels_differ(self):
        values = [None, b"null", b"", b"(empty)", b"\0\0\0\x10", b"00000010", b"0x00000010"]
        self.capture(
            (0, produce(1, batch_of(*(record(n, v, [(b"h", v)]) for n, v in enumerate(values))))), handshake=True
        )
        expected = ["null", '"null"', "(empty)", '"(empty)"', "0x00000010 (binary)", "00000010", "0x00000010"]
        for shark in self.sharks:
            rows = [line.removeprefix(" " * 12) for line in shark.read(self.path, "-O", "kparse").splitlines()]
            self.assertEqual([row[10:] for row in rows if row.startswith("Header h: ")], expected)
            self.assertEqual([row[7:] for row in rows if row.startswith("Value: ")][: len(values)], expected)

    def test_header_fields_need_no_setting(self):
        headers = [(b"traceparent", b"00-1"), (b"tenant", b"t"), (b"app id", b"odd"), (b"app_id", b"plain")]
        self.capture((0, produce(1, batch_of(record(0, b"v", headers)))), handshake=True)
        for shark in self.sharks:
            self.assertIn("\tkparse.list.header.traceparent\t", shark.run("-G", "fields").stdout)
            self.assertEqual(shark.values(self.path, "kparse.list.header")[:2], ["traceparent: 00-1", "tenant: t"])
            folder = Path(shark.folder("home/.config/wireshark"))
            (folder / "kparse_header_fields").write_text('"app id",""\n"app_id",""\n')
            columns = ", ".join(
                f'"C", "%Cus:kparse.{name}"'
                for name in ("list.header.tenant", "header.tenant", "header.app_id", "header.app_id_")
            )
            (folder / "preferences").write_text(f"gui.column.format: {columns}\n")
            self.assertEqual(shark.read(self.path, "-Y", "kparse").split(), ["t", "t", "plain", "odd"])

    def test_fields_before_a_cut(self):
        response = fetched_v4(1, marked("a") + marked("b", bytes(3000)))
        start = response.index(marked("a"))
        self.capture((0, fetch(1)), (1, response[:start]), (1, response[start:], 2000), handshake=True)
        for shark in self.sharks:
            self.assertEqual(shark.values(self.path, "kparse.topic", "-2"), ["orders"])
            self.assertEqual(shark.values(self.path, "kparse.record.header", "-2"), ["mark: a"])
            self.assertTrue(self.notices(shark, "-2"))

    def test_one_notice_for_each_kind_of_loss(self):
        broken = batch_of(record(0, b"v")[:-1])
        self.capture(*((0, produce(n, broken)) for n in range(3)), handshake=True)
        for shark in self.sharks:
            self.assertEqual(len(self.notices(shark, "-2")), 1)
        self.capture((0, produce(1, marked("a"))), (1, produced(1)), port=29092, handshake=True)
        for shark in self.sharks:
            self.assertEqual(self.notices(shark, "-2"), [])


lua_case.main()
