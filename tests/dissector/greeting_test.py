# SPDX-License-Identifier: GPL-2.0-or-later
"""The command and both dissectors decode Kafka behind a proxy's greeting (RFC 1928, RFC 1929 and RFC 9110, 9.3.6)."""

import itertools
import json
import os
import subprocess
from pathlib import Path

import craft
from lua_case import PLUGIN, ROOT, LuaCase, main
from lua_order_test import fetch, produce
from lua_wireshark import LuaWireshark

SECRET = craft.SECRET.encode()
GRANTED = b"\5\0\0\1" + bytes(6)
SOCKS = [b"\5\1\0", b"\5\0", b"\5\1\0\1\x0a\0\0\x09\x23\x84", GRANTED]
LOGIN = [b"\5\2\0\2", b"\5\2", b"\1\5alice\x09" + SECRET, b"\1\0", b"\5\1\0\3\6broker\x23\x84", GRANTED]
CONNECT = [
    b"CONNECT broker:9092 HTTP/1.1\r\nProxy-Authorization: Bearer " + SECRET + b"\r\n\r\n",
    b"HTTP/1.1 200 Connection established\r\n\r\n",
]
KAFKA = [*produce(0, "sent", b"v"), *fetch(1, "fetched", b"v")]


class Greetings(LuaCase):
    def setUp(self):
        super().setUp()
        self.sharks = [self.shark] + ([self.enterContext(LuaWireshark(PLUGIN))] if PLUGIN else [])

    def capture(self, turns, port=9092, later=()):
        """The client and the server take turns. `later` has pairs of a side and its bytes."""
        pcap = craft.Pcap(self.path, port)
        for side, data in [*zip(itertools.cycle((0, 1)), turns), *later]:
            pcap.send(side, data)
        pcap.close()

    def kparse(self, *words):
        done = subprocess.run([os.environ["KPARSE"], *words], capture_output=True, check=False)
        self.assertIn(done.returncode, (0, 1, 3), done.stderr)
        return done.stdout, done.stderr

    def rows(self, *words):
        return [json.loads(line) for line in self.kparse(*words, "--format", "ndjson")[0].splitlines()]

    def test_records_are_found(self):
        # Wireshark's own dissectors have the ports 1080 and 3128.
        for greeting, port in itertools.product((SOCKS, LOGIN, CONNECT), (9092, 29092, None)):
            port = port or (3128 if greeting is CONNECT else 1080)
            self.capture(greeting + KAFKA, port)
            self.assertEqual([row["key"] for row in self.rows("records", self.path)], ["sent", "fetched"])
            for shark, passes in itertools.product(self.sharks, ([], ["-2"])):
                with self.subTest(greeting=greeting[0], port=port, plugin=shark.plugins, passes=passes):
                    packets = shark.packets(self.path, ["kparse.record.key.text", "kparse.request_in"], *passes)
                    keys = [key for packet in packets for key in packet.get("kparse.record.key.text", [])]
                    self.assertEqual(keys, ["sent", "fetched"])
                    self.assertEqual(sum("kparse.request_in" in packet for packet in packets), 2)
                    self.assertNotRegex(str(packets), "missing|skipped|[Mm]alformed")

    def test_tls_is_decrypted(self):
        source = ROOT / "tests/data/captures/tls/tls13-kp-chacha20-poly1305-sha256"
        names, selection = ["tcp.srcport", "tcp.payload"], ("-Y", "tcp.stream == 0 && tcp.len > 0")
        packets = self.shark.packets(f"{source}.pcap", names, *selection)
        tls = [
            (int(packet["tcp.srcport"] != packets[0]["tcp.srcport"]), bytes.fromhex(packet["tcp.payload"][0]))
            for packet in packets
        ]

        def messages():
            rows = self.rows("dump", "--keylog", f"{source}.keylog.txt", self.path)
            return [row["body"] for row in rows if "body" in row]

        self.capture([], later=tls)
        expected = messages()
        self.assertGreater(len(expected), 1)
        for greeting in SOCKS, LOGIN, CONNECT:
            self.capture(greeting, later=tls)
            self.assertEqual(messages(), expected)

    def test_the_password_is_in_no_output(self):
        refused = [*LOGIN[:3], b"\1\1"], [CONNECT[0], b"HTTP/1.1 407 No\r\n\r\n"]
        copy = Path(self.path + ".copy")
        for turns in LOGIN + KAFKA, CONNECT + KAFKA, LOGIN[:3], CONNECT[:1], *refused:
            self.capture(turns)
            copy.unlink(missing_ok=True)
            self.kparse("extract", "--redact", self.path, "-o", copy)
            if KAFKA[0] in turns:
                self.assertEqual(len(self.rows("records", copy)), 2)
            outputs = [copy.read_bytes() if copy.exists() else b""]
            self.assertNotIn(b"alice", outputs[0])
            self.assertNotIn(b"broker", outputs[0])
            for command in ["dump"], ["lint", "--format", "json"], ["report", "--format", "json"]:
                outputs += self.kparse(*command, self.path)
            for shark, passes in itertools.product(self.sharks, ([], ["-2"])):
                outputs.append(shark.read(self.path, "-T", "pdml", "-J", "kparse", *passes).encode())
            for output in outputs:
                self.assertNotIn(SECRET, output)
                self.assertNotIn(SECRET.hex().encode(), output)


if __name__ == "__main__":
    main()
