# SPDX-License-Identifier: MIT
"""The proxy judges a request as strictly as decode does, and prints each finding once."""

import json
import socket
import subprocess
import time
import unittest

from kit import wire
from kit.encoding import crc32c, sized, string, varint
from kit.proxy_harness import KPARSE, TIMEOUT, ProxyTest
from kit.wire import NO_TAGS, array, compact, compact_array, numbers

JOIN_GROUP, SYNC_GROUP = 11, 14
TOPICS, NULL = array([string("orders")]), numbers("i", -1)
PARTITIONS = array([string("orders") + array([numbers("i", 0)])])

# Kafka 4.4.0's ConsumerProtocol throws SchemaException on each of these.
BAD_SUBSCRIPTIONS = [
    b"",
    TOPICS + NULL,
    numbers("h", 0) + TOPICS,
    numbers("h", 0) + NULL + NULL,
    numbers("h", 0) + array([string(None)]) + NULL,
    numbers("h", 1) + TOPICS + NULL,
    numbers("h", 1) + TOPICS + NULL + NULL,
    numbers("h", 2) + TOPICS + NULL + array([]),
    numbers("h", 3) + TOPICS + NULL + array([]) + NULL,
    numbers("h", -1) + TOPICS + NULL,
]
BAD_ASSIGNMENTS = [b"", numbers("h", 0) + PARTITIONS, numbers("h", 0) + NULL + NULL]
# And it accepts these.
GOOD_SUBSCRIPTIONS = [
    numbers("h", 0) + TOPICS + NULL + b"\1\2",
    numbers("h", 1) + TOPICS + NULL + array([]),
    numbers("h", 9) + TOPICS + NULL + array([]) + NULL + string(None),
]
BODIES = [
    (wire.FIND_COORDINATOR, 3, compact("billing") + b"\0" + NO_TAGS, True),
    (wire.METADATA, 9, compact_array([compact("orders")]) + b"\1\0\0" + NO_TAGS, True),
    (wire.METADATA, 4, TOPICS + b"\1", False),
    (wire.API_VERSIONS, 3, compact("name") + compact("1.0") + NO_TAGS, True),
    (wire.HEARTBEAT, 1, string("g") + numbers("i", 1) + string("m"), False),
]


def join(subscription, client="test"):
    body = string("g") + numbers("ii", 10000, 10000) + string("") + string("consumer")
    return wire.request(JOIN_GROUP, 2, 2, body + array([string("range") + sized(subscription)]), client)


def sync(assignment, client):
    member = compact("m") + bytes([len(assignment) + 1]) + assignment
    body = compact("g") + numbers("i", 1) + compact("m") + b"\0" + compact("consumer") + compact("range")
    return wire.request(SYNC_GROUP, 5, 2, body + compact_array([member]) + NO_TAGS, client, flexible=True)


def produce(client, change):
    record = bytes(3) + varint(-1) + varint(2) + b"hi" + varint(1) + varint(1) + b"h" + varint(1) + b"v"
    now = int(time.time()) * 1000
    checked = change(numbers("hiqqqhii", 0, 0, now, now, -1, -1, -1, 1) + varint(len(record)) + record)
    batch = bytes(8) + sized(numbers("ibI", -1, 2, crc32c(checked)) + checked)
    topics = array([string("t") + array([numbers("i", 0) + sized(batch)])])
    return wire.request(wire.PRODUCE, 3, 2, string(None) + numbers("hi", 1, 1000) + topics, client)


def edits(at):
    """What an encoder can do wrong at one byte."""
    return [
        lambda data: data[:at] + data[at + 1 :],
        lambda data: data[:at] + b"\0" + data[at:],
        lambda data: data[:at] + bytes([(data[at] + 1) % 256]) + data[at + 1 :],
        lambda data: data[:at] + b"\xff" + data[at + 1 :],
    ]


def mistaken_requests():
    """Each has its own client id, so that the proxy does not fold their findings."""
    ids = (f"c{number:04}" for number in range(10000))
    yield from (join(payload, next(ids)) for payload in BAD_SUBSCRIPTIONS)
    yield from (sync(payload, next(ids)) for payload in BAD_ASSIGNMENTS)
    for key, version, body, flexible in BODIES:
        for at in range(len(body)):
            yield from (wire.request(key, version, 2, edit(body), next(ids), flexible) for edit in edits(at))
        yield wire.request(key, version, 2, body, next(ids), not flexible)
        yield from (wire.request(key, other, 2, body, next(ids), flexible) for other in (0, version + 1))
        counts_itself = wire.request(key, version, 2, body, next(ids), flexible)
        yield numbers("i", len(counts_itself)) + counts_itself[4:]
    for at in [0, 1, 5, *range(36, 53)]:
        yield from (produce(next(ids), edit) for edit in edits(at))


def verdicts(findings):
    """The rule, the severity and the likeliest mistake of each warning and error."""
    members = ("kind", "field", "offset", "expected")
    return {
        (f["rule"], f["severity"], *(m.get(name) for m in f.get("mistakes", [])[:1] for name in members))
        for f in findings
        if f["severity"] in ("warning", "error")
    }


class Strictness(ProxyTest):
    def send_alone(self, request):
        """On a new connection, which the broker closes without a response. Returns the client's address."""
        client, broker = self.connect()
        address = "{}:{}".format(*client.getsockname())
        client.sendall(request)
        client.shutdown(socket.SHUT_WR)
        while broker.recv(4096):
            pass
        broker.close()
        while client.recv(4096):
            pass
        client.close()
        return address

    def compare(self, requests):
        """Returns how many of them decode rejects."""
        self.start("--format", "json", "-o", self.folder / "live.json", "--fail-on", "warning")
        requests = [(self.send_alone(request), request) for request in requests]
        self.stop(status=1)
        live = json.loads((self.folder / "live.json").read_text())["findings"]
        failures = 0
        for address, request in requests:
            words = [KPARSE, "decode", "--frame", "--fail-on", "warning", request.hex()]
            done = subprocess.run(words, capture_output=True, text=True, timeout=TIMEOUT, check=False)
            if done.returncode == 0:
                continue
            failures += 1
            with self.subTest(request=request.hex()):
                expected = verdicts(json.loads(done.stdout.splitlines()[0])["findings"])
                got = verdicts(f for f in live if f.get("client") == address)
                self.assertTrue(expected)
                self.assertEqual(expected - got, set(), got)
        return failures

    def test_the_proxy_reports_what_decode_does(self):
        self.assertGreater(self.compare(mistaken_requests()), 200)

    def test_a_little_endian_header_is_all_that_the_proxy_sees(self):
        valid = [wire.request(key, version, 2, body, flexible=flexible) for key, version, body, flexible in BODIES]
        for start, end in ((0, 4), (4, 6), (6, 8), (12, 14)):
            swapped = [request[:start] + request[start:end][::-1] + request[end:] for request in valid]
            self.assertEqual(self.compare(swapped), len(valid))

    def test_a_size_that_is_too_small_fails_too(self):
        request = wire.heartbeat(1)
        self.start("--fail-on", "error")
        self.send_alone(numbers("i", len(request) - 5) + request[4:])
        self.stop(status=1)

    def test_a_payload_is_an_error_if_java_cannot_parse_it(self):
        self.start("--format", "json", "-o", self.folder / "live.json", "--select", "KP-GROUP-PAYLOAD")
        bad = [self.send_alone(join(payload, f"s{n}")) for n, payload in enumerate(BAD_SUBSCRIPTIONS)]
        bad += [self.send_alone(sync(payload, f"a{n}")) for n, payload in enumerate(BAD_ASSIGNMENTS)]
        for payload in GOOD_SUBSCRIPTIONS:
            self.send_alone(join(payload))
        self.stop()
        live = json.loads((self.folder / "live.json").read_text())["findings"]
        self.assertEqual([(f["client"], f["severity"]) for f in live], [(address, "error") for address in bad])

    def test_a_user_can_allow_the_habit_of_a_library(self):
        for options, status in (((), 1), (("--set", "KP-GROUP-PAYLOAD.strict=0"), 0)):
            self.start("--fail-on", "warning", *options)
            self.connect()
            refusal = numbers("ihi", 0, 14, -1) + string("") * 3 + array([])
            self.exchange(join(numbers("h", 1) + TOPICS + NULL), wire.response(2, refusal))
            self.stop(status=status)

    def test_each_finding_is_printed_once(self):
        for show in ("frames", "dump", "findings"):
            with self.subTest(show), open(self.folder / "stdout", "w") as stdout:
                self.start("--show", show, stdout=stdout)
                self.connect()
                for number in (1, 2, 3):
                    self.exchange(wire.heartbeat(number), wire.heartbeat_response(number, 30))
                self.send_alone(join(numbers("h", 1) + TOPICS + NULL))
                self.send_alone(wire.request(wire.FIND_COORDINATOR, 3, 2, compact("billing") + b"\0" + NO_TAGS))
                self.stop()
                text = " ".join((self.folder / "stdout").read_text().split())
                for part in (
                    "Grant the principal READ",
                    "KP-ERR-REFUSED ×3",
                    "KP-GROUP-PAYLOAD",
                    "ends before ownedPartitions",
                    "The group leader writes all assignments",
                    "KP-TAGBUF",
                    "lacks its tag buffer",
                    "no ApiVersions request",
                ):
                    self.assertEqual(text.count(part), 1, (part, text))


if __name__ == "__main__":
    unittest.main()
