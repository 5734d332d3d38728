# SPDX-License-Identifier: MIT
"""Captures in archives, directories and pipes, and captures that were damaged on their way."""

import bz2
import gzip
import io
import lzma
import shutil
import struct
import subprocess
import tarfile
import unittest
import zipfile

from kit.kparse_case import SAMPLES, KparseCase

FIRST = (SAMPLES / "java-4.3-headers-lz4.pcap").read_bytes()
SECOND = (SAMPLES / "kafka-0.8-message-sets.pcap").read_bytes()


def as_zip(members):
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in members.items():
            archive.writestr(name, content)
    return data.getvalue()


def as_tar(members):
    data = io.BytesIO()
    with tarfile.open(fileobj=data, mode="w") as archive:
        for name, content in members.items():
            info = tarfile.TarInfo(name)
            info.size = len(content)
            archive.addfile(info, io.BytesIO(content))
    return data.getvalue()


class Containers(KparseCase):
    def counts(self, *args, **how):
        seen = self.lines("report", "--brief", "--format", "json", *args, **how)[0]["seen"]
        return seen["requests"], seen["responses"], seen["records"]

    def test_one_capture(self):
        expected = self.counts(self.file("plain", FIRST))
        for name, content in {
            "xz": lzma.compress(FIRST),
            "bz2": bz2.compress(FIRST),
            "zip": as_zip({"a.pcap": FIRST}),
            "tar.gz": gzip.compress(as_tar({"a.pcap.gz": gzip.compress(FIRST)})),
            "listening": b"tcpdump: listening on eth0, link-type EN10MB (Ethernet)\n" + FIRST,
        }.items():
            with self.subTest(name):
                self.assertEqual(self.counts(self.file(name, content)), expected)
                self.assertEqual(self.counts("-", stdin=content), expected)

    def test_several_captures(self):
        expected = self.counts(self.file("dir/a.pcap", FIRST), self.file("dir/b.pcap", SECOND))
        members = {"x/a.pcap": FIRST, "notes.txt": b"hello\n", "x/b.pcap": SECOND}
        self.file("dir/notes.txt", "hello\n")
        for path in ("dir", self.file("zip", as_zip(members)), self.file("txz", lzma.compress(as_tar(members)))):
            self.assertEqual(self.counts(path), expected)
            self.assertIn("notes.txt", self.said)
        self.assertEqual(self.counts("dir/*.pcap"), expected)
        self.assertEqual(self.counts("-", stdin=FIRST + SECOND), expected)

    def test_many_captures_with_names_in_any_script(self):
        class Stream(io.RawIOBase):
            data = b""

            def write(self, data):
                self.data += data
                return len(data)

        def shifted(seconds):
            """The capture's first packet, at another time."""
            (size,) = struct.unpack_from("<I", FIRST, 32)
            return FIRST[:24] + struct.pack("<I", seconds) + FIRST[28 : 40 + size]

        members = {f"захват/日本-{n}-{'x' * (n % 3 * 60)}.pcap": shifted(10**9 - 100 * n) for n in range(1100)}
        with zipfile.ZipFile(stream := Stream(), "w", zipfile.ZIP_DEFLATED) as archive:
            for name, content in members.items():
                archive.writestr(name, content)
        tar = as_tar(members)
        for suffix, content in {
            "zip": as_zip(members),
            "streamed": stream.data,
            "tar": tar,
            "tgz": gzip.compress(tar),
        }.items():
            with self.subTest(suffix):
                path = self.file(suffix, content)
                inputs = self.lines("report", "--brief", "--format", "json", path)[0]["inputs"]
                self.assertEqual(
                    {(one["file"], one["packets"]) for one in inputs}, {(f"{path}/{n}", 1) for n in members}
                )

    def test_an_empty_shard_is_named(self):
        self.run_kparse("frames", "--shard", "999/1000", self.file("a.pcap", FIRST))
        self.assertIn("No connections match --shard 999/1000", self.said)

    def test_limits(self):
        bomb = FIRST[:24] + (struct.pack("<IIII", 1, 0, 60000, 60000) + bytes(60000)) * 300
        for options in ([], ["--max-ratio", "1000000", "--max-batch", "2M"]):
            self.run_kparse("frames", *options, self.file("bomb", bz2.compress(bomb)), status=3)
            self.assertIn("--max-batch" if options else "--max-ratio", self.said)

    def test_a_cut_archive_is_read_up_to_the_cut(self):
        self.assertGreater(self.counts(self.file("cut", as_tar({"a.pcap": FIRST})[:20000]))[0], 5)
        self.assertIn("what came before it", self.said)

    @unittest.skipUnless(shutil.which("tcpdump"), "tcpdump is not installed")
    def test_tcpdump_text(self):
        def latencies(content):
            return [m.get("latencyNs") for m in self.lines("frames", "--format", "ndjson", "-", stdin=content)]

        for options in ("-x", "-XX -tttt", "-X -tt", "-x -ttt", "-x -ttttt", "-x -#"):
            text = subprocess.run(["tcpdump", "-nr-", *options.split()], input=FIRST, capture_output=True, check=True)
            self.assertEqual(latencies(text.stdout), latencies(FIRST), options)
        self.assertEqual(latencies(text.stdout.replace(b"\n", b"\r")), latencies(FIRST))

    def test_damage_is_named(self):
        for content, cause in (
            (FIRST.replace(b"\n", b"\r\n"), "terminal"),
            (FIRST.decode("cp437").encode("utf-16"), "PowerShell"),
            (b"snoop\0\0\0" + bytes(40), "editcap"),
        ):
            self.run_kparse("frames", self.file("damaged", content), status=3)
            self.assertIn(cause, self.said)

    def test_pipes_are_read_twice(self):
        path = self.file("a.pcap", FIRST)
        self.run_kparse("diff", "-", path, stdin=FIRST)
        self.run_kparse("extract", "--api", "Produce", "-", "piped.pcapng", stdin=FIRST)
        self.run_kparse("extract", "--api", "Produce", path, "file.pcapng")
        self.assertEqual((self.folder / "piped.pcapng").read_bytes(), (self.folder / "file.pcapng").read_bytes())

    def test_an_input_is_not_overwritten(self):
        self.run_kparse(
            "extract", "--api", "Produce", self.file("a.pcap", FIRST), self.file("b.pcap", SECOND), status=2
        )
        self.assertEqual((self.folder / "b.pcap").read_bytes(), SECOND)

    def test_a_capture_alone_means_report(self):
        self.assertEqual(self.run_kparse(self.file("a.pcap", FIRST)), self.run_kparse("report", self.folder / "a.pcap"))


if __name__ == "__main__":
    unittest.main()
