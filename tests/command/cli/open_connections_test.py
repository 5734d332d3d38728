# SPDX-License-Identifier: MIT
"""The number of open connections follows --memory-budget, and Kafka's are the last to be evicted."""

import json
import struct
import unittest

from kit.encoding import sized, string
from kit.kparse_case import KparseCase
from kit.packets import ACK, ETHERNET, PSH, SYN, Packet, ethernet, sequence_shift, write_pcap

BUDGET = ("--memory-budget", "32M")
LIMIT = 3_750  # A 32nd of the default's 120,000.
REQUEST = sized(struct.pack(">hhi", 18, 0, 1) + string(b"c"))
RESPONSE = sized(struct.pack(">ihihhh", 1, 0, 1, 18, 0, 3))


class OpenConnections(KparseCase):
    def setUp(self):
        super().setUp()
        self.packets = []

    def send(self, client, port, from_server, flags, payload=b"", offset=0):
        """Each side sends one payload, and the server only after REQUEST."""
        ends = [(0x0A010000 + client, 40000), (0x0A000001, port)]
        numbers = [sequence_shift(2 * client + 1), sequence_shift(2 * client + 2)]
        numbers[0] += len(REQUEST) if from_server and payload else 0
        (source, source_port), (to, to_port) = ends[from_server], ends[not from_server]
        ack = 0 if flags == SYN else numbers[not from_server]
        data = ethernet(source, to, source_port, to_port, numbers[from_server] + offset, ack, flags, payload)
        self.packets.append(Packet(1_700_000_000 * 10**9 + 1000 * len(self.packets), data, len(data)))

    def connect(self, client, port=9092, payload=REQUEST):
        self.send(client, port, False, SYN, offset=-1)
        self.send(client, port, True, SYN | ACK, offset=-1)
        self.send(client, port, False, PSH | ACK, payload)

    def respond(self, client, port=9092):
        self.send(client, port, True, PSH | ACK, RESPONSE)

    def report(self, *options):
        write_pcap(self.folder / "in.pcap", ETHERNET, self.packets)
        report = json.loads(self.run_kparse("report", "--format", "json", *options, "in.pcap"))
        limits = {row["name"]: row["limit"] for row in report["seen"]["limits"]}
        return report, limits.get("live connections")

    def test_the_limit_follows_the_budget_and_is_reported(self):
        for client in range(4_000):
            self.connect(client)
            self.respond(client)
        self.assertIsNone(self.report()[1])
        report, limit = self.report(*BUDGET)
        self.assertEqual((report["seen"]["requests"], report["seen"]["responses"]), (4_000, 4_000))
        self.assertEqual((limit, report["incidents"]), (LIMIT, []))
        self.run_kparse("report", "--fail-on-incident", *BUDGET, "in.pcap", status=3)
        self.run_kparse("report", "--fail-on-incident", "in.pcap", status=0)
        for command in ("frames", "lint", "records"):
            self.run_kparse(command, *BUDGET, "in.pcap")
            self.assertRegex(self.said, "too many connections were open.*--memory-budget")

    def test_scans_and_other_protocols_do_not_displace_kafka(self):
        port = 7777  # Only the messages show that it is Kafka's.
        for client in range(3_000):
            self.connect(client, port)
        for other in range(3_000, 11_000, 2):
            self.send(other, 9092, False, SYN, offset=-1)
            self.connect(other + 1, 80, b"GET / HTTP/1.1\r\nHost: a\r\n\r\n")
        for client in range(3_000):
            self.respond(client, port)
        self.assertEqual(self.report(*BUDGET)[1], LIMIT)
        frames = self.lines("frames", "--format", "ndjson", *BUDGET, "in.pcap")
        self.assertEqual(sum(frame.get("latencyNs") is not None for frame in frames), 3_000)

    def test_connections_that_port_leaves_out_are_no_loss(self):
        self.connect(0)
        for other in range(1, 5_000):
            self.send(other, 80, False, SYN, offset=-1)
        self.respond(0)
        report, limit = self.report(*BUDGET, "--port", "9092")
        self.assertEqual((limit, report["seen"]["responses"]), (None, 1))


if __name__ == "__main__":
    unittest.main()
