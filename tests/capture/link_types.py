#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""link_types.py KPARSE: a Kafka exchange inside each link type and tunnel is read, filtered, or named as not read."""

import json
import shutil
import struct
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from kit.encapsulations import LINK_TYPES, NESTED, ethernet

KPARSE = sys.argv.pop(1)
# ApiVersions v0 and its response, as the Kafka protocol guide lays them out.
REQUEST = struct.pack(">ihhih", 11, 18, 0, 7, 1) + b"c"
RESPONSE = struct.pack(">iihihhh", 16, 7, 0, 1, 18, 0, 3)
# Wireshark reads these only with a preference set, only on macOS, or not at all.
NOT_IN_TSHARK = {
    "pppd",
    "pktap 149",
    "802.11 labelled as Ethernet",
    "802.11, decrypted in place",
    "vxlan on another port",
}


def exchange(version):
    """The IP packets of one connection."""
    sent, packets = [1000, 5000], []
    for side, flags, payload in [(0, 0x02, b""), (1, 0x12, b""), (0, 0x18, REQUEST), (1, 0x18, RESPONSE)]:
        ports = (40000, 9092) if side == 0 else (9092, 40000)
        tcp = struct.pack(">HHIIBBHI", *ports, sent[side], sent[1 - side], 0x50, flags, 65535, 0) + payload
        sent[side] += len(payload) or 1
        prefix = b"\x0a\0\0" if version == 4 else b"\x20\x01\x0d\xb8" + bytes(11)
        addresses = prefix + bytes([1 + side]) + prefix + bytes([2 - side])
        if version == 4:
            packets.append(
                struct.pack(">BBHHHBBH", 0x45, 0, 20 + len(tcp), len(packets), 0, 64, 6, 0) + addresses + tcp
            )
        else:
            packets.append(struct.pack(">IHBB", 0x60000000, len(tcp), 6, 64) + addresses + tcp)
    return packets


def kparse(*arguments):
    return subprocess.run([KPARSE, *map(str, arguments)], capture_output=True, text=True, check=False)


class LinkTypes(unittest.TestCase):
    def setUp(self):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)

    def write(self, link_type, packets, order="<"):
        path = self.folder / f"{len(list(self.folder.iterdir()))}.pcap"
        records = [struct.pack(order + "IIII", 1, n, len(p), len(p)) + p for n, p in enumerate(packets)]
        path.write_bytes(struct.pack(order + "IHHQII", 0xA1B2C3D4, 2, 4, 0, 65535, link_type) + b"".join(records))
        return path

    def captures(self, kinds):
        """Each has one connection over IPv4 and one over IPv6."""
        for name, (link_type, wrap) in kinds.items():
            order = ">" if "big-endian" in name else "<"
            yield name, self.write(link_type, [wrap(p) for p in exchange(4) + exchange(6)], order)

    def matched(self, *arguments):
        result = kparse("report", "--format", "json", *arguments)
        self.assertEqual(result.returncode, 0, result.stderr)
        return json.loads(result.stdout)["seen"]["matched"]

    def test_are_read(self):
        for name, path in self.captures(LINK_TYPES | NESTED):
            with self.subTest(name):
                self.assertEqual(self.matched(path), 2)

    @unittest.skipUnless(shutil.which("tshark") and shutil.which("mergecap"), "tshark is not installed")
    def test_tshark_finds_the_same_payloads(self):
        kinds = {k: v for k, v in (LINK_TYPES | NESTED).items() if k not in NOT_IN_TSHARK}
        merged = self.folder / "merged.pcapng"
        subprocess.run(["mergecap", "-a", "-w", merged, *[path for _, path in self.captures(kinds)]], check=True)
        command = ["tshark", "-r", merged, "-T", "fields", "-e", "tcp.payload"]
        lines = subprocess.run(command, capture_output=True, text=True, check=True).stdout.splitlines()
        for n, name in enumerate(kinds):
            with self.subTest(name):
                self.assertEqual(lines[8 * n : 8 * n + 8], ["", "", REQUEST.hex(), RESPONSE.hex()] * 2)

    def test_are_filtered(self):
        for name, path in self.captures(LINK_TYPES):
            with self.subTest(name):
                self.assertEqual(self.matched("--filter", "tcp port 9092", path), 2)
                self.assertEqual(self.matched("--filter", "host 2001:db8::1", path), 1)
                self.assertEqual(self.matched("--filter", "tcp port 9093", path), 0)

    def test_a_filter_that_does_not_compile_for_one_file_is_an_error(self):
        plain = self.write(1, [ethernet(p) for p in exchange(4)])
        raw = self.write(101, exchange(6))
        for command in ("report", "frames", "lint", "groups"):
            result = kparse(command, "--quiet", "--filter", "vlan or port 9092", plain, raw)
            self.assertEqual(result.returncode, 2)
            self.assertIn("link type 101 (RAW): no VLAN support", result.stderr)  # tcpdump prints the same reason


if __name__ == "__main__":
    unittest.main()
