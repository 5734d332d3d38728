# SPDX-License-Identifier: MIT
"""decode reads less than a message: a header set, the end of a dump, and an array in a log line."""

import unittest

from annotate_test import batch, fetch_response, record, spelled
from kit import wire
from kit.kparse_case import KparseCase

BATCH = batch(record(b"parcel-77", [(b"tenant", b"acme")]))
HEADERS = b"\x04\x04id\x027\x0ctenant\x01"


def hex_dump(data, start):
    rows = ((at, data[at : at + 16]) for at in range(start, len(data), 16))
    return "".join(f"{at:08x}: {row.hex(' ', 2 if len(row) == 16 else -2)}\n" for at, row in rows)


class HeaderSets(KparseCase):
    def test_a_right_one(self):
        for options in ["--header-set"], []:
            self.assertEqual(
                self.lines("decode", *options, HEADERS.hex()), [{"headers": [["id", "7"], ["tenant", None]]}]
            )
            self.assertEqual("as with --header-set" in self.said, not options)
            self.assertEqual(spelled(self.run_kparse("decode", "-x", *options, HEADERS.hex())), HEADERS.hex())
        self.assertEqual(self.lines("decode", "--header-set", "00"), [{"headers": []}])

    def test_mistakes(self):
        for data, options, kind, offset, expected in (
            (b"\x02\x04id\x0bhello world", [], "not-zigzag", 4, "16"),
            (b"\0\0\0\1\x04id\x027", ["--header-set"], "width", 0, "02"),
        ):
            (line,) = self.lines("decode", *options, data.hex(), status=1)
            mistake = line["mistakes"][0]
            self.assertEqual((mistake["kind"], mistake["offset"], mistake["expected"]), (kind, offset, expected))
            self.assertIn(mistake["message"], self.said)
            self.assertEqual(spelled(self.run_kparse("decode", "-x", *options, data.hex(), status=1)), data.hex())

    def test_other_bytes_are_not_taken_for_one(self):
        for data in b"\x05\x10hello", b"hello, world", b"\0user\0secret", wire.heartbeat_response(2)[4:]:
            self.assertEqual(self.run_kparse("decode", data.hex(), status=2), "")

    def test_secrets(self):
        for length in range(0, 20):
            data = b"\x02\x0cCookie" + bytes([length]) + b"QZJXKVQZ"
            for form in "json", "text":
                out = self.run_kparse("decode", "--header-set", "--format", form, data.hex(), status=(0, 1))
                self.assertNotRegex(out + self.said, "JXK|4a ?58 ?4b")
        self.assertIn("JXK", self.run_kparse("decode", "--secrets", "show", (b"\x02\x0cCookie\x06JXK").hex()))

    def test_conflicts(self):
        self.run_kparse("decode", "--header-set", "--records", "00", status=2)
        self.assertIn("--header-set cannot be used with", self.said)


class MissingStarts(KparseCase):
    MESSAGES = (wire.produce(1, {"parcels": [0]}, records=BATCH), fetch_response(BATCH))

    def test_any_part_of_the_start_may_be_missing(self):
        for data in self.MESSAGES:
            for start in range(5, data.index(BATCH)):
                for words in [data[start:].hex()], ["--records", data[start:].hex()], [hex_dump(data, start)]:
                    with self.subTest(words):
                        (line,) = self.lines("decode", *words, status=1)
                        self.assertEqual(line["batches"][0]["records"][0]["value"], "parcel-77")
                        self.assertIn(f"skipped {data.index(BATCH) - start} byte", self.said)

    def test_several_partitions_and_a_cut_end(self):
        data = wire.produce(1, {"parcels": [0, 1, 2]}, records=BATCH)[17:-5]
        self.assertEqual(len(self.lines("decode", data.hex(), status=1)), 2)
        self.assertIn("skipped 8 bytes that", self.said)
        self.assertIn(f"skipped {8 + len(BATCH) - 5} bytes after", self.said)

    def test_only_a_right_crc_proves_a_batch(self):
        self.assertEqual(self.run_kparse("decode", (self.MESSAGES[0][17:-1] + b"x").hex(), status=2), "")


class LogLines(KparseCase):
    START = ", ".join(map(str, BATCH[:70]))

    def test_other_brackets_change_nothing(self):
        alone = self.run_kparse("decode", "--records", f"[{self.START}, ...]", status=(0, 1, 3))
        self.assertIn(f'"batchLength":{len(BATCH) - 12}', alone)
        for line in (
            "Fetched { end: 900, bytes: [%s, ...], parsed: [] }",
            "[main] partitions=[0, 1] bytes=[%s, ... 18 more] offsets=[900, 901] {done}",
            "Fetched { bytes: [%s, ..], topics: [orders], leader: [3] }",
        ):
            self.assertEqual(self.run_kparse("decode", "--records", line % self.START, status=(0, 1, 3)), alone)
            self.assertIn("bytes are missing", self.said)

    def test_bytes_after_the_dots_are_refused(self):
        for text in f"[{self.START}, ...] [1, 2, 3, 4]", f"[{self.START}, ..., 1, 2]":
            self.run_kparse("decode", "--records", text, status=3)
            self.assertIn("abbreviated", self.said)
            self.assertNotIn("Node.js", self.said)


if __name__ == "__main__":
    unittest.main()
