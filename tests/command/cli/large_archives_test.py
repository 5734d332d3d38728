# SPDX-License-Identifier: MIT
"""Archives that expand beyond the limit for a batch, and the progress bar on compressed files."""

import gzip
import json
import random
import re
import struct
import subprocess
import unittest

from containers_test import FIRST, as_tar, as_zip
from kit.kparse_case import KPARSE, KparseCase


def padded(megabytes, seconds=0):
    """A capture of packets that are not IP, and that compress about 100 times."""
    rng = random.Random(seconds)
    header = struct.pack("<4I", seconds, 0, 50_000, 50_000)
    return FIRST[:24] + b"".join(header + bytes(49_500) + rng.randbytes(500) for _ in range(20 * megabytes))


def zstd(content):
    return subprocess.run(["zstd", "-1"], input=content, capture_output=True, check=True).stdout


class LargeArchives(KparseCase):
    def seen(self, file, *environment):
        """What the report has read, after checking its peak memory."""
        words = ["env", *environment, "time", "-f", "%M", KPARSE, "report", "--brief", "--format", "json", file]
        done = subprocess.run(words, capture_output=True, check=True)
        self.assertLess(int(done.stderr), 100 << 10)
        return json.loads(done.stdout)["seen"]

    def test_one_large_capture(self):
        members = {"a.pcap": padded(280) + FIRST[24:]}
        expected = self.seen(self.file("plain", FIRST))["records"]
        for file in self.file("a.zip", as_zip(members)), self.file("a.tar.zst", zstd(as_tar(members))):
            self.assertEqual(self.seen(file)["records"], expected)
            self.run_kparse("report", "--max-batch", "256M", file, status=3)
            self.assertIn("--max-batch", self.said)

    def test_many_captures_with_and_without_room_for_a_copy(self):
        file = self.file("a.tar.zst", zstd(as_tar({f"{n}.pcap": padded(4, n * 7 % 40) for n in range(40)})))
        for folder in self.folder, self.folder / "missing":
            self.assertEqual(self.seen(file, f"TMPDIR={folder}")["packets"], 40 * 80)
        self.assertEqual(list(self.folder.iterdir()), [file])

    def test_a_bomb_behind_another_member(self):
        bomb = zstd(FIRST) + zstd(bytes(1 << 24)) * 10_000
        file = self.file("a.zip", as_zip({"x": random.Random(1).randbytes(1 << 24), "a.pcap": FIRST, "b.pcap": bomb}))
        packets = self.lines("report", "--brief", "--format", "json", file, status=3)[0]["seen"]["packets"]
        self.assertIn("more than 2000 times", self.said)
        self.assertLess(packets * 16, 200 << 20)

    def test_progress_counts_the_bytes_on_disk(self):
        file = self.file("a.gz", gzip.compress(padded(200), 1))
        self.run_kparse("report", "--threads", "1", "--progress", "always", file)
        lines = re.findall(r"(\d+) % .*?, ([\d,]+) packets", self.said)
        self.assertTrue(lines, self.said)
        for percent, packets in lines:
            self.assertAlmostEqual(int(percent), int(packets.replace(",", "")) / 40, delta=15)


if __name__ == "__main__":
    unittest.main()
