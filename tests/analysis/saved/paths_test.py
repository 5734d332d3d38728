# SPDX-License-Identifier: MIT
"""Merged shards give the events that concern all connections between one host and one server.

version6-0.kps and version6-1.kps are the two shards that 0.7.0 saved of lossy_capture(path, 9092).
"""

import unittest
from pathlib import Path

from kit import wire
from kit.packets import ACK, ETHERNET, PSH, SYN, Packet, ethernet, sequence_shift, write_pcap
from kit.parts_case import PartsCase

HERE = Path(__file__).parent
CLIENT, SERVER, MS = 0x0A000001, 0x0A000002, 1_000_000
CONNECTIONS, EXCHANGES, LOSSES = 6, 120, 24


def lossy_capture(path, port):
    """The connections take turns, and every fifth request is retransmitted after 200 ms."""
    packets, now = [], 1_767_225_600_000 * MS
    sent = [[sequence_shift(2 * c), sequence_shift(2 * c + 1)] for c in range(CONNECTIONS)]

    def send(c, side, flags, data=b"", delay=1, lost=False):
        nonlocal now
        ends = (SERVER, CLIENT, port, 40000 + c) if side else (CLIENT, SERVER, 40000 + c, port)
        packet = ethernet(*ends, sent[c][side], sent[c][1 - side], flags, data)
        now += delay * MS
        packets.append(Packet(now, packet, len(packet)))
        sent[c][side] += 0 if lost else len(data) + bool(flags & SYN)

    for c in range(CONNECTIONS):
        for side, flags in ((0, SYN), (1, SYN | ACK), (0, ACK)):
            send(c, side, flags)
    for n in range(EXCHANGES):
        c, is_lost = n % CONNECTIONS, n % (EXCHANGES // LOSSES) == 0
        if is_lost:
            send(c, 0, PSH | ACK, wire.heartbeat(n), 50, lost=True)
        send(c, 0, PSH | ACK, wire.heartbeat(n), 200 if is_lost else 50)
        send(c, 1, PSH | ACK, wire.heartbeat_response(n))
        send(c, 0, ACK)
    write_pcap(path, ETHERNET, packets)
    return path


def recoveries(report):
    return [line["summary"] for line in report["incidents"] if line["cause"] == "retransmissions"]


class Paths(PartsCase):
    def assert_as_whole(self, capture, shards):
        whole = recoveries(self.report(capture))
        self.assertEqual(len(whole), 1)
        self.assertIn(f"TCP had to recover {LOSSES} segments", whole[0])
        self.assertEqual(recoveries(self.merged(*shards)), whole)

    def test_a_usual_port_and_one_above_the_clients(self):
        for port in (9092, 61000):
            with self.subTest(port):
                capture = lossy_capture(self.folder / "lossy.pcap", port)
                self.assert_as_whole(capture, self.shards(3, capture))

    def test_shards_of_an_earlier_release(self):
        capture = lossy_capture(self.folder / "lossy.pcap", 9092)
        self.assert_as_whole(capture, [HERE / "version6-0.kps", HERE / "version6-1.kps"])


if __name__ == "__main__":
    unittest.main()
