#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`kparse decode` gives pasted bytes the warnings and errors that `kparse lint` gives their capture.

usage: one_verdict.py KPARSE
"""

import collections
import json
import re
import struct
import subprocess
import sys
import tempfile
import textwrap
import unittest
from pathlib import Path

from kit.paths import ROOT, TESTS

RULES = ROOT / "libkparse" / "src" / "checks" / "lint" / "rules"
DECLARATION = re.compile(r'Needs::(\w+)}?,\s+\.id = "([^"]+)",\s+\.severity = Severity::(\w+)')
NEEDS, SEVERITY = {}, {}
for source in RULES.glob("kp_*.cpp"):
    needs, rule, severity = DECLARATION.search(source.read_text()).groups()
    NEEDS[rule], SEVERITY[rule] = needs, severity
IN_DECODE = {rule for rule, needs in NEEDS.items() if needs in ("message", "exchange")}
SHOWN = ("warning", "error")

# Their hit is one exchange, but its bytes alone do not prove the finding.
NEED_MORE = {
    "KP-CRED-IN-CLEAR",  # Pasted bytes may have been sent inside TLS.
    "KP-FRAME-BIG-RSP",  # The client must close the connection.
}
# Their hit depends on the addresses or the time of the capture. Faults that do not are tested separately.
HIT_NEEDS_CAPTURE = {"KP-ADVERTISED", "KP-BATCH-TSRANGE"}


def kparse(*arguments, stdin=b""):
    return subprocess.run([KPARSE, *arguments], input=stdin, capture_output=True, check=False)


def script_of(rule, case):
    fixture = (TESTS / "checks/lint/fixtures" / f"{rule}.yaml").read_text()
    return textwrap.dedent(re.search(rf"^{case}:(.*\n(?:[ #].*\n|\n)*)", fixture + "\n", re.MULTILINE)[1])


def segments(pcapng):
    """The source, destination and payload of each TCP segment in a capture that craft wrote."""
    enhanced_packet, at = 6, 0
    while at < len(pcapng):
        kind, block_size = struct.unpack_from("<II", pcapng, at)
        if kind == enhanced_packet:
            (size,) = struct.unpack_from("<I", pcapng, at + 20)
            ip = pcapng[at + 28 : at + 28 + size]
            source, destination, tcp = (
                (ip[12:16], ip[16:20], ip[20:]) if ip[0] >> 4 == 4 else (ip[8:24], ip[24:40], ip[40:])
            )
            yield source + tcp[:2], destination + tcp[2:4], tcp[4 * (tcp[12] >> 4) :]
        at += block_size


def messages_by_connection(pcapng):
    unread, messages = collections.defaultdict(bytes), collections.defaultdict(list)
    for source, destination, payload in segments(pcapng):
        data = unread[source, destination] + payload
        while len(data) >= 4 and len(data) >= (size := 4 + int.from_bytes(data[:4], "big")):
            messages[frozenset((source, destination))].append(data[:size])
            data = data[size:]
        unread[source, destination] = data
    for ends, data in unread.items():
        if data:
            messages[frozenset(ends)].append(data)
    return list(messages.values())


def play(script):
    """The rules of lint's warnings and errors, and the messages of each connection."""
    with tempfile.TemporaryDirectory() as folder:
        capture = Path(folder, "fixture.pcapng")
        crafted = kparse("craft", "-o", capture, "-", stdin=script.encode())
        assert crafted.returncode == 0, crafted.stderr
        findings = json.loads(kparse("lint", "--format", "json", capture).stdout)["findings"]
        return {f["rule"] for f in findings if f["severity"] in SHOWN}, messages_by_connection(capture.read_bytes())


def decode(messages, *options):
    """The rules that it names, and its exit status."""
    done = kparse("decode", "--binary", *options, "-", stdin=b"".join(messages))
    return set(re.findall(r"(?:warning|error) (KP-[A-Z0-9-]+): [^:]", done.stderr.decode())), done.returncode


def verdict(*steps):
    _, [messages] = play(json.dumps({"steps": steps}))
    return decode(messages, "--fail-on", "warning")


class Fixtures(unittest.TestCase):
    def test_decode_agrees_with_lint(self):
        found = set()
        for rule in sorted(IN_DECODE):
            for case in ("hit", "miss"):
                with self.subTest(rule=rule, case=case):
                    of_lint, connections = play(script_of(rule, case))
                    of_decode = set().union(*(decode(messages)[0] for messages in connections))
                    self.assertEqual(of_decode, (of_lint & IN_DECODE) - HIT_NEEDS_CAPTURE)
                    found |= of_decode
        self.assertGreater(len(found), 50)

    def test_an_address_that_is_wrong_everywhere(self):
        brokers = [{"nodeId": 1, "host": "0.0.0.0", "port": 9092}]
        step = {"request": "Metadata", "version": 9, "answer": {"brokers": brokers}}
        self.assertEqual(verdict(step), ({"KP-ADVERTISED"}, 1))

    def test_a_timestamp_in_seconds(self):
        partition = {"index": 0, "records": [{"records": [{"value": "v", "timestamp": 1767225600}]}]}
        body = {"acks": 0, "topicData": [{"name": "orders", "partitionData": [partition]}]}
        self.assertEqual(verdict({"request": "Produce", "version": 9, "body": body}), ({"KP-BATCH-TSRANGE"}, 1))

    def test_no_rule_asks_for_more_than_it_needs(self):
        single = set()
        for rule, needs in NEEDS.items():
            if needs == "traffic" and SEVERITY[rule] in SHOWN:
                script = script_of(rule, "hit")
                _, connections = play(script)
                has_timing = re.search(r"\b(took|pause|at|close|closedBy)\b", script)
                if len(connections) == 1 and len(connections[0]) <= 2 and not has_timing:
                    single.add(rule)
        self.assertEqual(single, NEED_MORE)


class ExitStatus(unittest.TestCase):
    """Correct bytes may say that something is wrong. That is shown, and does not fail an encoder's test."""

    def test_error_code(self):
        step = {"request": "Heartbeat", "version": 4, "body": {"groupId": "g"}, "answer": {"errorCode": 30}}
        self.assertEqual(verdict(step), ({"KP-ERR-REFUSED"}, 0))

    def test_failed_authentication(self):
        step = {"request": "SaslAuthenticate", "version": 1, "answer": {"errorCode": 58}}
        self.assertEqual(verdict(step), ({"KP-SASL-FAIL"}, 0))

    def test_throttle_time(self):
        step = {"request": "Heartbeat", "version": 4, "body": {"groupId": "g"}, "answer": {"throttleTimeMs": 500}}
        self.assertEqual(verdict(step), ({"KP-THROTTLE"}, 0))

    def test_old_version(self):
        step = {"request": "Produce", "version": 2, "body": {"acks": 1}, "answer": {}}
        self.assertEqual(verdict(step), ({"KP-OLDVER"}, 0))

    def test_a_response_that_omits_a_partition_fails(self):
        topics = [{"name": "orders", "partitions": [{"partitionIndex": 0, "timestamp": -1}]}]
        step = {"request": "ListOffsets", "version": 4, "body": {"topics": topics}, "answer": {"topics": []}}
        self.assertEqual(verdict(step), ({"KP-RESPONSE-INCOMPLETE"}, 1))


class ApiVersions(unittest.TestCase):
    """KIP-511: only UNSUPPORTED_VERSION (35) comes in version 0, whatever the request's version."""

    REQUEST = bytes.fromhex("00000011 0012 0003 00000007 0001 63 00 0261 0231 00")

    def exchange(self, error_code, rest="00000001 0012 0000 0002"):
        content = bytes.fromhex(f"00000007 {error_code:04x} {rest}")
        response = struct.pack(">i", len(content)) + content
        steps = [{"bytes": self.REQUEST.hex()}, {"bytes": response.hex(), "from": "server"}]
        of_lint, [messages] = play(json.dumps({"steps": steps}))
        rules, status = decode(messages, "--fail-on", "warning")
        self.assertEqual(rules, of_lint)
        return rules, status

    def test_a_refusal_in_version_0(self):
        self.assertEqual(self.exchange(35), (set(), 0))

    def test_a_refusal_in_another_layout_gets_the_verdict_of_lint(self):
        for rest in ("", "02 0012 0000 0002 00 00000000 00", "01 0012 0000 0002"):
            with self.subTest(rest):
                self.exchange(35, rest)

    def test_a_success_in_version_0(self):
        rules, status = self.exchange(0)
        self.assertEqual((len(rules), status), (1, 1))


if __name__ == "__main__":
    KPARSE = sys.argv.pop(1)
    unittest.main()
