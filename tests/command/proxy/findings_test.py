# SPDX-License-Identifier: MIT
"""What findings and incidents say about the proxy's own doing, live and from the recording."""

import json
import signal
import socket
import ssl
import struct
import subprocess
import time
import unittest

from kit import wire
from kit.encoding import crc32c, sized, string, varint
from kit.proxy_harness import KPARSE, TIMEOUT, ProxyTest, receive, receive_frame
from kit.wire import numbers

GROUP_AUTHORIZATION_FAILED = 30


def kparse(*words):
    return subprocess.run([KPARSE, *words, "--no-config"], capture_output=True, text=True, timeout=TIMEOUT)


def one_record(value):
    """A batch whose record has no key, and a value of one byte."""
    record = bytes(3) + varint(-1) + varint(1) + bytes([value, 0])
    now = int(time.time() * 1000)
    checked = numbers("hiqqqhii", 0, 0, now, now, -1, -1, -1, 1) + varint(len(record)) + record
    return bytes(8) + sized(numbers("ibI", -1, 2, crc32c(checked)) + checked)


def commented_syn(comment):
    """A pcapng file with one SYN to 0.0.0.0:29092."""

    def block(kind, body):
        return struct.pack("<II", kind, len(body) + 12) + body + struct.pack("<I", len(body) + 12)

    packet = numbers("BBHIBBH", 0x45, 0, 40, 0, 64, 6, 0) + bytes([127, 0, 0, 1, 0, 0, 0, 0])
    packet += numbers("HHIIBBHI", 50000, 29092, 1, 0, 0x50, 2, 65535, 0)
    options = struct.pack("<HHI", 2, 4, 0) + struct.pack("<HH", 1, len(comment)) + comment + bytes(-len(comment) % 4)
    return (
        block(0x0A0D0D0A, struct.pack("<IHHq", 0x1A2B3C4D, 1, 0, -1))
        + block(1, struct.pack("<HHI", 101, 0, 0))
        + block(6, struct.pack("<5I", 0, 0, 1, 40, 40) + packet + options)
    )


class Findings(ProxyTest):
    def begin(self, *options):
        self.start("--format", "json", "-o", self.folder / "live.json", *options)
        self.connect()
        self.exchange(
            wire.request(wire.API_VERSIONS, 0, 0), wire.api_versions_response(0, [(0, 0, 9), (12, 0, 4), (36, 0, 2)])
        )

    def findings(self, *options, status=0):
        """Stops the proxy. Returns the warnings and errors, which must be the same from the recording."""
        self.stop(signal.SIGTERM, status)
        done = kparse("lint", "--format", "json", self.recording, *options)
        self.assertEqual(done.returncode, status, done.stderr)
        live, recorded = (
            [
                (f["rule"], f.get("injected", False), f["message"])
                for f in json.loads(text)["findings"]
                if f["severity"] in ("warning", "error")
            ]
            for text in ((self.folder / "live.json").read_text(), done.stdout)
        )
        self.assertEqual(live, recorded)
        return live

    def marks(self, *options, status=0):
        return [finding[:2] for finding in self.findings(*options, status=status)]

    def causes(self):
        return [
            i["cause"] for i in json.loads(kparse("report", "--format", "json", self.recording).stdout)["incidents"]
        ]

    def test_an_injected_error_counts_unless_it_is_allowed(self):
        for options, status in ((("--fail-on", "error"), 1), (("--fail-on", "error", "--allow-injected"), 0)):
            self.begin("--fault", "api=Heartbeat,error=GROUP_AUTHORIZATION_FAILED", *options)
            self.exchange(wire.heartbeat(1), wire.heartbeat_response(1))
            self.assertEqual(self.marks(*options, status=status), [("KP-ERR-REFUSED", True)])
        self.assertIn("Injected fault: Heartbeat", kparse("lint", self.recording).stdout)
        self.assertIn("Injected fault: Heartbeat", kparse("lint", "--api", "Heartbeat", self.recording).stdout)
        result = json.loads(kparse("lint", "--format", "sarif", self.recording).stdout)["runs"][0]["results"][0]
        self.assertIs(result["properties"]["injected"], True)

    def test_the_same_error_from_the_broker_still_counts(self):
        baseline = self.folder / "baseline.json"
        self.begin("--fault", "api=Heartbeat,error=GROUP_AUTHORIZATION_FAILED", "--write-baseline", baseline)
        self.exchange(wire.heartbeat(1), wire.heartbeat_response(1))
        self.stop()
        self.assertEqual(kparse("lint", "--baseline", baseline, "--fail-on", "error", self.recording).returncode, 0)
        options = "--fail-on", "error", "--allow-injected"
        self.begin("--fault", "api=Heartbeat,nth=1,error=GROUP_AUTHORIZATION_FAILED", *options)
        self.exchange(wire.heartbeat(1), wire.heartbeat_response(1))
        self.exchange(wire.heartbeat(2), wire.heartbeat_response(2, GROUP_AUTHORIZATION_FAILED))
        self.assertEqual(self.marks(*options, status=1), [("KP-ERR-REFUSED", True), ("KP-ERR-REFUSED", False)])
        self.assertEqual(self.causes(), ["injected-fault", "requests-refused"])
        self.assertEqual(kparse("lint", "--baseline", baseline, "--fail-on", "error", self.recording).returncode, 1)

    def test_a_server_that_gives_an_offset_twice_breaks_a_guarantee(self):
        options = "--fail-on", "error", "--set", "KP-RESPONSE-IMPOSSIBLE.complete-history=1"
        self.begin(*options)
        for number, offset in enumerate((10, 11, 12, 12, 13), 1):
            request = wire.produce(number, {"t": [0]}, records=one_record(number))
            self.exchange(request, wire.produce_response(number, {"t": [(0, 0, offset)]}))
        ((rule, injected, message),) = self.findings(*options, status=1)
        self.assertEqual((rule, injected), ("KP-RESPONSE-IMPOSSIBLE", False))
        self.assertIn("(append-order)", message)
        self.assertEqual(json.loads((self.folder / "live.json").read_text())["guarantees"]["acknowledged"], 5)

    def test_a_cut_does_not_hide_a_malformed_request(self):
        self.begin("--fault", "api=Produce,cut=request")
        self.client.sendall(wire.produce(1, {"t": [0]}, acks=5))
        self.assertEqual(receive(self.client, 1), b"")
        marks = self.marks()
        self.assertIn(("KP-ACKS-INVALID", False), marks)
        self.assertEqual([rule for rule, injected in marks if injected], ["KP-NO-RESPONSE"])

    def test_an_incident_that_is_a_fault(self):
        self.begin("--fault", "api=Heartbeat,throttle=2s")
        self.exchange(wire.heartbeat(1), wire.heartbeat_response(1))
        time.sleep(0.5)  # Only the throttle time within the recording makes an incident.
        self.exchange(wire.metadata(2), wire.metadata_response(2, []))
        self.assertIn(("KP-THROTTLE", True), self.marks())
        self.assertEqual(self.causes(), ["injected-fault"])
        self.assertIn("kparse proxy injected faults", kparse("report", self.recording).stdout)
        self.assertEqual(kparse("report", "--fail-on-incident", self.recording).returncode, 1)
        self.assertEqual(kparse("report", "--fail-on-incident", "--allow-injected", self.recording).returncode, 0)

    def test_a_small_delay_does_not_excuse_a_slow_broker(self):
        options = "--set", "KP-SLOW.slow-ms=300"
        for delay, wait, injected in (("1s", 0, True), ("1ms", 0.5, False)):
            self.begin("--fault", f"api=Heartbeat,delay={delay}", *options)
            self.send(wire.heartbeat(1))
            time.sleep(wait)
            self.broker.sendall(wire.heartbeat_response(1))
            receive_frame(self.client)
            self.assertEqual(self.marks(*options), [("KP-SLOW", injected)])

    def test_injected_errors_are_no_election(self):
        self.begin("--fault", "api=Produce,refuse=NOT_LEADER_OR_FOLLOWER")
        for number in range(15):
            self.client.sendall(wire.produce(number, {"t": [0]}))
            receive_frame(self.client)
        self.stop()
        self.assertNotIn("leader-election", kparse("report", self.recording).stdout)

    def test_an_unreachable_broker(self):
        self.recording.write_bytes(commented_syn(b"kparse proxy: unreachable broker kafka:29092: Host not found"))
        (finding,) = json.loads(kparse("lint", "--format", "json", self.recording).stdout)["findings"]
        self.assertEqual(finding["rule"], "KP-ADVERTISED")
        self.assertRegex(finding["message"], "kafka:29092.*Host not found.*--map ADVERTISED=REACHABLE")

    def test_the_filler_is_never_the_clients_mistake(self):
        login = wire.request(wire.SASL_AUTHENTICATE, 1, 1, sized(b"\0user\0hunter2"))
        large = wire.request(wire.SASL_AUTHENTICATE, 1, 1, sized(b"\0user\0" + b"hunter2" * 20))
        handshake = wire.request(wire.SASL_HANDSHAKE, 1, 5, string("PLAIN"))
        cases = {
            "a token behind a wrong size": handshake[:4][::-1] + handshake[4:] + login,
            "a little-endian size": login[:4][::-1] + login[4:],
            "a little-endian size that is negative": large[:4][::-1] + large[4:],
            "a short length": wire.request(wire.SASL_AUTHENTICATE, 1, 1, string("\0user\0hunter2")),
            "no request": b"\xff\xfehunter2" * 9,
        }
        for name, data in cases.items():
            with self.subTest(name):
                self.begin()
                self.send(data)
                self.client.shutdown(socket.SHUT_WR)
                self.assertEqual(receive(self.broker, 1), b"")
                self.broker.close()
                self.assertEqual(receive(self.client, 1), b"")
                self.assertTrue(self.findings())
                text = kparse("lint", "--all", self.recording).stdout
                self.assertNotRegex(text, "xx|78 78|2021161080|30840")
                self.assertNotIn(b"hunter2", self.recording.read_bytes())

    def test_a_tls_client(self):
        self.begin()
        self.connect()
        hello = ssl.MemoryBIO()
        session = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).wrap_bio(ssl.MemoryBIO(), hello, server_hostname="localhost")
        self.assertRaises(ssl.SSLWantReadError, session.do_handshake)
        self.send(hello.read())
        self.broker.close()
        self.assertEqual(receive(self.client, 1), b"")
        ((rule, _, message),) = self.findings()
        self.assertEqual(rule, "KP-FRAME-TLS")
        self.assertIn("kparse proxy expects plaintext", message)


if __name__ == "__main__":
    unittest.main()
