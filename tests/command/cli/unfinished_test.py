# SPDX-License-Identifier: MIT
"""A check never passes an input that it has not finished."""

import gzip
import lzma
import signal
import struct
import subprocess
import unittest

from containers_test import FIRST, as_tar
from kit.kparse_case import KPARSE, SAMPLES, KparseCase
from kit.linux_only import needs_linux

CHECKS = ["lint", "--fail-on", "error"], ["audit", "--fail-on", "refused"], ["report", "--fail-on-incident"]
OTHER_PACKETS = (FIRST[24:32] + struct.pack("<II", 1000, 1000) + bytes(1000)) * 2000


class Unfinished(KparseCase):
    def expect(self, status, content, *options):
        file = self.file("capture", content)
        self.run_kparse("report", file, "--save", "saved", *options, status=status)
        for words in *([*check, file, *options] for check in CHECKS), ["merge", "saved", "--fail-on-incident"]:
            self.run_kparse(*words, "--quiet", status=status)
            reason = "was not read to its end" if words[0] == "merge" else "what came before it is analysed"
            self.assertEqual(reason in self.said, status == 3, self.said)

    def test_a_cut_last_packet_is_normal(self):
        for content in FIRST, FIRST[:-5], FIRST + OTHER_PACKETS[:7], gzip.compress(FIRST[:-5]):
            self.expect(0, content)
        self.expect(0, gzip.compress(FIRST + OTHER_PACKETS)[:-100])

    def test_damage(self):
        self.expect(3, FIRST + b"\xff" * 100)
        self.expect(3, FIRST + struct.pack("<4I", 0, 0, 200_000, 60) + FIRST[24:])
        packed = gzip.compress(FIRST + OTHER_PACKETS)
        self.expect(3, packed[:-8] + bytes(8))  # A wrong checksum.

    def test_the_end_of_a_pcapng_file(self):
        self.run_kparse("extract", "--redact", self.file("a.pcap", FIRST), "copy")
        copy = (self.folder / "copy").read_bytes()
        self.expect(0, copy[:-9])
        self.expect(3, copy + struct.pack("<7I", 6, 1 << 20, 0, 0, 0, 60, 60) + bytes(5000))

    def test_a_limit(self):
        self.expect(3, lzma.compress(FIRST + OTHER_PACKETS), "--max-batch", "300K")

    def test_batches_that_lint_skipped(self):
        text = self.run_kparse(*CHECKS[0], "--max-batch", "1", self.file("a.pcap", FIRST), status=3)
        for said in text, self.said:
            self.assertIn("batches were not checked", said)

    def test_a_saved_summary_of_a_cut_archive(self):
        archive = as_tar({"a.pcap": FIRST, "b.pcap": FIRST, "third.pcap": FIRST})
        file = self.file("cut.tar", archive[: archive.index(b"third.pcap") + 100])
        self.run_kparse("report", file, "--save", "saved", status=3)
        self.run_kparse("merge", "saved", "--fail-on-incident", status=3)

    def test_a_tar_that_is_cut_between_members(self):
        archive = as_tar({"a.pcap": FIRST, "second.pcap": FIRST})
        self.run_kparse(*CHECKS[0], self.file("cut.tar", archive[: archive.index(b"second.pcap")]), status=3)
        self.assertIn("no end marker", self.said)

    def test_records_without_a_whole_batch(self):
        records = (SAMPLES / "../code/records.bin").read_bytes()
        self.run_kparse("decode", "--records", "--fail-on", "error", records[:40].hex(), status=3)
        self.assertIn("no whole batch", self.said)

    def test_signals_on_a_pipe(self):
        for check in CHECKS:
            for number, status in (signal.SIGINT, 0), (signal.SIGTERM, 3):
                with subprocess.Popen([KPARSE, *check, "-"], stdin=subprocess.PIPE, stdout=subprocess.DEVNULL) as run:
                    run.stdin.write(FIRST + OTHER_PACKETS)  # More than a pipe holds, so the start has been read.
                    run.stdin.flush()
                    run.send_signal(number)
                    self.assertEqual(run.wait(60), status, check)

    def test_ctrl_c_on_a_file(self):
        file = self.file("long.pcap", FIRST + OTHER_PACKETS)
        with file.open("r+b") as sparse:
            sparse.truncate(file.stat().st_size + (16 << 30))  # Empty packets.
        for check in CHECKS:
            words = [KPARSE, *check, file, "--progress", "always"]
            with subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as run:
                run.stderr.read(1)
                run.send_signal(signal.SIGINT)
                self.assertIn(b"reading was stopped before the end", run.stderr.read())
                self.assertEqual(run.wait(), 3)

    @needs_linux("/dev/full")
    def test_a_failure_outweighs_other_trouble(self):
        (self.folder / "empty").mkdir()
        for trouble in ["missing.pcap"], ["empty"], ["-o", "/dev/full"]:
            self.run_kparse(*CHECKS[0], "-q", SAMPLES / "plaintext-to-tls-port.pcap", *trouble, status=1)
            self.assertIn(trouble[-1], self.said)
            self.run_kparse(*CHECKS[2], "-q", SAMPLES / "../incidents/broker-stall.pcap.zst", *trouble, status=1)

    def test_the_option_of_lint_given_to_report(self):
        self.run_kparse("report", "--fail-on", "error", self.file("a.pcap", FIRST), status=3)
        self.assertIn("--fail-on means --fail-on-incident", self.said)


if __name__ == "__main__":
    unittest.main()
