# SPDX-License-Identifier: MIT
"""dump --packet finds every packet of real captures. The expected values are read from their TCP headers."""

import re
import unittest

from kit.kparse_case import SAMPLES, KparseCase
from kit.packets import read_pcap, segment_of
from kit.paths import TESTS

TLS = TESTS / "data/captures/tls/tls13-kp-chacha20-poly1305-sha256.pcap"


class CitedPackets(KparseCase):
    def test_every_packet(self):
        for capture in TLS, *SAMPLES.glob("*.pcap"):
            link, packets = read_pcap(capture)
            packets = packets[:300]
            text = self.run_kparse("dump", *(f"--packet={n + 1}" for n in range(len(packets))), capture)
            lines = dict(re.findall(r"(?m)^packet (\d+)  (.*)", text))
            for number, packet in enumerate(packets, 1):
                line, segment = lines[str(number)], segment_of(link, packet)
                if segment and (segment.wire == 0 or segment.flags & 5):
                    self.assertIn(f"seq {segment.seq},", line)
                    for bit, name in (1, "FIN"), (2, "SYN"), (4, "RST"), (16, "ACK"):
                        self.assertEqual(name in line, bool(segment.flags & bit), line)

    def test_tls_without_keys(self):
        self.assertIn("TLS record (handshake)", self.run_kparse("dump", "--packet", "1-6", TLS))
        self.assertEqual(self.run_kparse("dump", "--packet", 999999, TLS), "")
        self.assertIn("no such packet", self.said)

    def test_ndjson_has_only_messages(self):
        self.assertEqual(self.run_kparse("dump", "--format", "ndjson", "--packet", 1, TLS), "")
        self.assertIn("TCP SYN", self.said)


if __name__ == "__main__":
    unittest.main()
