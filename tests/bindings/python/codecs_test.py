# SPDX-License-Identifier: MIT
"""Header sets and xerial snappy. The expected bytes are from Kafka's own encoder and from the formats' definitions."""

import base64
import gzip
import json
import unittest

import kparse
from kit.pages import ROOT

XERIAL = bytes.fromhex("82534e4150505900 00000001 00000001")


class HeaderSets(unittest.TestCase):
    def test_order_and_empty_apart_from_null(self) -> None:
        wire = bytes.fromhex("06 0261 0231 0261 01 0262 00")
        self.assertEqual(kparse.encode_header_set([("a", "1"), (b"a", None), ("b", bytearray())]), wire)
        self.assertEqual(kparse.decode_header_set(memoryview(wire)), [("a", b"1"), ("a", None), ("b", b"")])
        self.assertEqual(kparse.encode_header_set({"é": "é"}).hex(), "0204c3a904c3a9")
        self.assertEqual(kparse.encode_header_set([]), b"\0")

    def test_records_that_kafka_wrote(self) -> None:
        with gzip.open(ROOT / "tests/data/golden/varints.jsonl.gz") as lines:
            records = [row for row in map(json.loads, lines) if row.get("writtenByKafka") and row.get("headers")]
        self.assertGreater(len(records), 5)
        for record in records:
            headers = [(name, None if value is None else base64.b64decode(value)) for name, value in record["headers"]]
            wire = kparse.encode_header_set(headers)
            self.assertEqual(wire.hex(), record["hex"][-2 * len(wire) :])
            self.assertEqual(kparse.decode_header_set(wire), headers)

    def test_a_name_that_is_not_utf8_keeps_its_bytes(self) -> None:
        wire = bytes.fromhex("02 04ff00 00")
        self.assertEqual(kparse.encode_header_set(kparse.decode_header_set(wire)), wire)

    def test_the_mistake_is_named(self) -> None:
        with self.assertRaisesRegex(kparse.DataError, "an unsigned varint instead of a zigzag varint") as caught:
            kparse.decode_header_set(b"\x04\x02a\x00\x04id\x0bhello world")
        error = caught.exception
        self.assertEqual((error.kind, error.field, error.offset), ("not-zigzag", "headers[1].value", 7))
        self.assertEqual(error.result[0], ("a", b""))

    def test_a_message_has_the_kind_of_its_mistake_too(self) -> None:
        with self.assertRaises(kparse.DataError) as caught:
            kparse.decode(bytes.fromhex("00000018000a000300000001000464656d6f0862696c6c696e670000"))
        self.assertEqual(caught.exception.kind, "missing-tag-buffer")

    def test_wrong_types(self) -> None:
        for headers in ([("a", 5)], [(None, "x")], ("id", "42"), "ab"):
            with self.subTest(headers), self.assertRaises(TypeError):
                kparse.encode_header_set(headers)
        with self.assertRaisesRegex(TypeError, "fromhex"):
            kparse.decode_header_set("00")


class Xerial(unittest.TestCase):
    def test_both_ways(self) -> None:
        blocks = XERIAL + bytes.fromhex("00000005 030868656c 00000004 02046c6f")
        self.assertEqual(kparse.encode_xerial("hello"), XERIAL + bytes.fromhex("00000007 051068656c6c6f"))
        self.assertEqual(kparse.encode_xerial(b"hello", block_size=3), blocks)
        self.assertEqual(kparse.encode_xerial(b""), XERIAL)
        self.assertEqual(kparse.encode_xerial(bytes(100_000))[20:23], b"\x80\x80\x02")
        self.assertEqual(kparse.decode_xerial(blocks), b"hello")
        self.assertEqual(kparse.decode_xerial(XERIAL), b"")
        self.assertEqual(kparse.decode_xerial(b"\x05\x10hello"), b"hello")

    def test_the_mistake_is_named(self) -> None:
        with self.assertRaisesRegex(kparse.DataError, "little-endian") as caught:
            kparse.decode_xerial(XERIAL + bytes.fromhex("07000000 051068656c6c6f"))
        self.assertEqual((caught.exception.kind, caught.exception.offset), ("block-length", 16))

    def test_errors(self) -> None:
        with self.assertRaises(kparse.DataError) as caught:
            kparse.decode_xerial(XERIAL + bytes.fromhex("00000005 030868656c 00000004 02046c"))
        self.assertEqual(caught.exception.result, b"hel")
        with self.assertRaisesRegex(kparse.DataError, "limit of 4 bytes"):
            kparse.decode_xerial(b"\x05\x10hello", max_size=4)
        with self.assertRaises(kparse.UsageError):
            kparse.encode_xerial(b"hello", block_size=0)
        with self.assertRaises(TypeError):
            kparse.encode_xerial(None)


if __name__ == "__main__":
    unittest.main()
