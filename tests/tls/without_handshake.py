#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""TLS 1.3 captures cut at random packets, and the commands on captures without handshakes.

usage: without_handshake.py KPARSE CAPTURES [MORE_CAPTURES]
"""

import collections
import json
import os
import random
import struct
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from kit.raw_pcap import read_pcap

KPARSE, *FOLDERS = sys.argv[1:]
ENCRYPTED = Path(FOLDERS[0]) / "encrypted"
KEYS = ENCRYPTED / "brokers-a.keylog.txt"


def run(*arguments):
    environment = {name: value for name, value in os.environ.items() if name != "SSLKEYLOGFILE"}
    return subprocess.run([KPARSE, *map(str, arguments)], capture_output=True, check=True, env=environment)


def report(*arguments):
    return json.loads(run("report", "--format", "json", *arguments).stdout)


def streams(*arguments):
    """The whole messages of each connection and direction, in order."""
    found = collections.defaultdict(list)
    for line in run("dump", "--format", "ndjson", "--quiet", *arguments).stdout.splitlines():
        message = json.loads(line)
        if message["kind"] in ("request", "response") and "error" not in message:
            found[message["client"], message["server"], message["kind"]].append(message)
    return found


def identity(message):
    body = message["body"] if message["kind"] == "request" else None
    return message["correlationId"], message["size"], message["time"], body


class WithoutHandshake(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.work = Path(folder.name)

    def unpacked(self, name):
        path = self.work / f"{name}.pcap"
        subprocess.run(["zstd", "-qdf", ENCRYPTED / f"{name}.pcap.zst", "-o", path], check=True)
        return path

    def check_cut(self, capture, keys, whole, cut):
        head, packets = read_pcap(capture)
        rest = self.work / "rest.pcap"
        rest.write_bytes(head + b"".join(packets[cut:]))
        found = streams("--keylog", keys, rest)
        self.assertLessEqual(found.keys(), whole.keys())
        count = 0
        for key, messages in whole.items():
            # A message that begins in the last packet of an earlier one may share a record with it.
            first = next(
                (
                    i
                    for i, m in enumerate(messages)
                    if m["packet"] > cut and (i == 0 or messages[i - 1]["lastPacket"] < m["packet"])
                ),
                len(messages),
            )
            # Responses cannot be recognised on a connection that has no request left.
            if key[2] == "response" and not found[(*key[:2], "request")]:
                first = len(messages)
            mine = [identity(m) for m in found[key]]
            self.assertGreaterEqual(len(mine), len(messages) - first, key)
            self.assertEqual(mine, [identity(m) for m in messages[len(messages) - len(mine) :]], key)
            count += len(mine)
        return count

    def test_a_cut_capture_has_all_messages_from_the_first_complete_one(self):
        rng = random.Random(int(os.environ.get("KPARSE_SEED", "56")))
        logs = {path.name: path for folder in FOLDERS for path in Path(folder).glob("tls/tls13-*.keylog.txt")}
        pairs = [(log.with_name(name.replace(".keylog.txt", ".pcap")), log) for name, log in sorted(logs.items())]
        pairs += [(self.unpacked(name), KEYS) for name in ("updated-a", "old-a")]
        compared = 0
        for capture, keys in pairs:
            whole = streams("--keylog", keys, capture)
            packets = len(read_pcap(capture)[1])
            for cut in [rng.randrange(4, 16), *(rng.randrange(packets) for _ in range(5))]:
                with self.subTest(capture=capture.name, cut=cut):
                    compared += self.check_cut(capture, keys, whole, cut)
        self.assertGreater(compared, 1000)

    def test_decrypt_writes_the_same_messages(self):
        capture, plain = ENCRYPTED / "updated-a.pcap.zst", self.work / "plain.pcapng"
        run("decrypt", "--keylog", KEYS, capture, plain)
        expected = {key: list(map(identity, some)) for key, some in streams("--keylog", KEYS, capture).items()}
        self.assertEqual(len(expected), 4)
        run("decrypt", "--keylog", KEYS, ENCRYPTED / "frozen-a.pcap.zst", self.work / "all.pcapng")
        data, at, times = (self.work / "all.pcapng").read_bytes(), 0, []
        while at < len(data):
            kind, length, _, high, low = struct.unpack_from("<5I", data, at)
            times += [(high, low)] if kind == 6 else []
            at += length
        self.assertGreater(len(times), 1000)
        self.assertTrue(times == sorted(times))
        self.assertEqual({key: list(map(identity, some)) for key, some in streams(plain).items()}, expected)

    def test_no_secret_is_in_any_output(self):
        secrets = [line.split()[2].lower() for line in KEYS.read_text().splitlines() if len(line.split()) == 3]
        for command in (["report", "--all"], ["report", "--format", "html"], ["dump"], ["lint"]):
            done = run(*command, "--verbose", "--keylog", KEYS, ENCRYPTED / "updated-a.pcap.zst")
            output = (done.stdout + done.stderr).decode().lower()
            self.assertGreater(len(output), 50)
            self.assertEqual([secret for secret in secrets if secret[:16] in output], [])

    def test_estimates_and_incidents_need_no_usual_port(self):
        capture = self.unpacked("frozen-a")
        head, packets = read_pcap(capture)
        link_header = {1: 14, 113: 16, 276: 20}[struct.unpack_from("<I", head, 20)[0]]
        moved = [bytearray(packet) for packet in packets]
        for packet in moved:
            tcp = 16 + link_header + 4 * (packet[16 + link_header] & 15)
            ports = struct.unpack_from(">HH", packet, tcp)
            struct.pack_into(">HH", packet, tcp, *(port - 2000 if 9000 < port < 9200 else port for port in ports))
        (self.work / "moved.pcap").write_bytes(head + b"".join(moved))
        usual, other = report(capture), report(self.work / "moved.pcap")
        self.assertEqual({incident["cause"] for incident in other["incidents"]}, {"no-reply"})
        self.assertIn("Encrypted data", other["incidents"][0]["summary"])
        roles = [collections.Counter(row["role"] for row in result["tlsEstimates"]) for result in (usual, other)]
        self.assertGreater(roles[0]["producer"], 5)
        self.assertEqual(roles[1], roles[0])

    def test_merged_shards_have_the_estimates_and_incidents_of_one_run(self):
        capture = ENCRYPTED / "frozen-a.pcap.zst"
        parts = [self.work / f"{n}.kparse" for n in (0, 1)]
        for n, part in enumerate(parts):
            run("report", "--shard", f"{n}/2", "--save", part, capture)
        merged, whole = json.loads(run("merge", "--format", "json", *parts).stdout), report(capture)
        self.assertEqual({incident["cause"] for incident in merged["incidents"]}, {"no-reply"})
        producers = [[row for row in result["tlsEstimates"] if row["role"] == "producer"] for result in (merged, whole)]
        self.assertEqual(producers[0], producers[1])

    def test_packets_that_the_capture_lacks_are_no_stall(self):
        head, packets = read_pcap(self.unpacked("frozen-a"))
        seconds = [struct.unpack_from("<I", packet)[0] - struct.unpack_from("<I", packets[0])[0] for packet in packets]
        # The broker freezes after 15 s.
        kept = [packet for packet, second in zip(packets, seconds, strict=True) if second < 4 or 9 < second < 14]
        (self.work / "lossy.pcap").write_bytes(head + b"".join(kept))
        result = report(self.work / "lossy.pcap")
        self.assertEqual(result["incidents"], [])
        self.assertIn("lost", [entry["what"] for entry in result["seen"]["notSeen"]])

    def test_text_and_html_call_them_estimates(self):
        for form in ("text", "html"):
            output = run("report", "--format", form, ENCRYPTED / "chacha-a.pcap.zst").stdout.decode()
            self.assertIn("Estimates for encrypted clients", output)

    def test_the_totals_have_the_share_that_stayed_encrypted(self):
        lines = run("report", "--keylog", KEYS, ENCRYPTED / "frozen-a.pcap.zst").stdout.decode().splitlines()
        self.assertRegex("\n".join(lines), r"(?m)^Still encrypted: [\d.]+ % of the traffic .* on 5 TLS connections")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
