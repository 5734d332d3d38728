# SPDX-License-Identifier: MIT
"""kparse records --batches. tests/conformance/dump_log.py compares its rows with kafka-dump-log."""

import csv
import unittest

from fates_test import TOO_LARGE, read, records, send
from header_report_test import client
from kit.kparse_case import SAMPLES, KparseCase

SEGMENTS = SAMPLES.parents[1] / "tests/data/log_segments"
HEADER_SIZE = 61
# Two bytes for the record's length and two for its value's, and one for each of its five other fields.
LARGE, LARGE_SIZE = [{"value": "x" * 1000}], 1009


class Batches(KparseCase):
    def capture(self, *steps):
        return self.craft("a.pcapng", {"connections": [client("shop", 1, *steps)]})

    def batches(self, *args, **how):
        return self.lines("records", "--batches", "--format", "ndjson", *args, **how)

    def columns(self, names, *args, **how):
        return [tuple(row[name] for name in names.split()) for row in self.batches(*args, **how)]

    def test_framing_and_sizes(self):
        codecs = [
            {},
            {"codec": "gzip"},
            {"codec": "snappy", "xerialBlock": 256},
            {"codec": "snappy", "xerial": False},
            {"codec": "lz4"},
            {"codec": "zstd"},
        ]
        capture = self.capture(*(send("", n, records=LARGE, **codec) for n, codec in enumerate(codecs)))
        expected = [("none", None), ("gzip", None), ("xerial", 4), ("raw", 1), ("lz4-frame", 1), ("zstd-frame", 1)]
        self.assertEqual(self.columns("framing blocks", capture), expected)
        for row in self.batches(capture):
            self.assertEqual((row["uncompressedSize"], row["size"]), (LARGE_SIZE, HEADER_SIZE + row["compressedSize"]))
            self.assertEqual(row["compressedSize"] < 200, row["codec"] != "none")
        self.assertRegex(
            self.run_kparse("records", "--batches", capture), r"snappy \(xerial\) 1009 → \d+ B in 4 blocks"
        )

    def test_a_produced_batch_has_its_assigned_offsets(self):
        three = records(*"abc")
        capture = self.capture(send("", 40, sequence=7, records=three), send("", error=TOO_LARGE, records=three))
        found = self.columns("offset nextOffset count baseSequence lastSequence fate error", capture)
        self.assertEqual(
            found, [(40, 43, 3, 7, 9, "stored", None), (None, None, 3, -1, -1, "refused", "MESSAGE_TOO_LARGE")]
        )

    def test_batches_without_records_have_rows(self):
        emptied = {"baseOffset": 0, "records": [], "lastOffsetDelta": 4}
        damaged = {"baseOffset": 5, "records": records("a"), "crcValid": False}
        malformed = {"baseOffset": 6, "records": records("a"), "wrong": {"attributes": 1}}
        capture = self.capture(read(0, emptied, damaged, malformed))
        found = self.columns("count nextOffset crcValid", capture)
        self.assertEqual(found, [(0, 5, True), (1, 6, False), (1, 7, True)])
        self.assertEqual(self.columns("offset", "--fate", "damaged", capture), [(5,), (6,)])
        self.assertEqual([bool(row["problem"]) for row in self.batches(capture)], [False, False, True])

    def test_an_old_wrapper_is_one_batch(self):
        capture = self.capture(read(5, {"baseOffset": 4, "records": records(*"abc"), "magic": 1, "codec": "gzip"}))
        self.assertEqual(
            self.columns("offset nextOffset count producerId fate", capture), [(4, 7, 3, None, "delivered")]
        )

    def test_filters_choose_the_batches_of_matching_records(self):
        capture = self.capture(send("", 0, records=records(*"abc")), send("", 3, records=records(*"def")))
        self.assertEqual(self.columns("offset count", "--key", "e", capture), [(3, 3)])
        self.assertEqual(self.columns("offset", "--offset", "2", capture), [(0,)])
        self.assertEqual(self.columns("offset", "-c", "1", capture), [(0,)])
        self.run_kparse("records", "--batches", "-f", "%o", capture, status=2)

    def test_csv_and_text_have_the_same_rows(self):
        for source in (SAMPLES / "java-4.3-headers-lz4.pcap", SEGMENTS / "pay-ments-0"):
            rows = self.batches(source)
            table = list(
                csv.DictReader(self.run_kparse("records", "--batches", "--format", "csv", source).splitlines())
            )
            cell = {None: "", True: "true", False: "false"}
            as_cells = [{k: str(v) if type(v) in (int, str) else cell[v] for k, v in row.items()} for row in rows]
            self.assertEqual(table, as_cells)
            text = self.run_kparse("records", "--batches", source).splitlines()[1:]
            self.assertEqual([line.split()[3] for line in text], [row["fate"] for row in rows])
            listed = self.lines("records", "--format", "ndjson", source)
            self.assertEqual(sum(row["count"] for row in rows), len(listed))


if __name__ == "__main__":
    unittest.main()
