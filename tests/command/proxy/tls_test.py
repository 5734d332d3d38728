# SPDX-License-Identifier: MIT
"""TLS to a broker that Python's ssl module plays."""

import contextlib
import os
import socket
import ssl
import subprocess
import tempfile
import threading
import unittest

import wire
from harness import TIMEOUT, ProxyTest, need, receive, wait_until

need("openssl")
KEYS = tempfile.TemporaryDirectory()


def certificate(name, alternative_name):
    """Returns a self-signed certificate and its key."""
    files = f"{KEYS.name}/{name}.pem", f"{KEYS.name}/{name}.key"
    options = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2".split()
    names = ["-subj", f"/CN={name}", "-addext", f"subjectAltName={alternative_name}"]
    subprocess.run(
        ["openssl", *options, *names, "-out", files[0], "-keyout", files[1]], check=True, capture_output=True
    )
    return files


BY_NAME, BY_IP = certificate("by-name", "DNS:localhost"), certificate("by-ip", "IP:127.0.0.1")
CLIENT = certificate("client", "DNS:client.invalid")


class Tls(ProxyTest):
    def serve(self, files, host):
        self.brokers = f"{host}:{self.broker_address[1]}"
        self.server_names = []
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.context.load_cert_chain(*files)
        self.context.num_tickets = 0  # The check at start-up does not wait for them.
        self.context.sni_callback = lambda _socket, name, _context: self.server_names.append(name)

    def accept(self, listener=None):
        return self.enterContext(self.context.wrap_socket(super().accept(listener), server_side=True))

    def test_name_is_sent_and_the_recording_is_plain(self):
        self.serve(BY_NAME, "localhost")
        self.start("--ca", BY_NAME[0])
        client, broker = self.connect()
        large = wire.produce(1, {"t": [0]}, records=os.urandom(3_000_000))
        sender = threading.Thread(target=lambda: (client.sendall(large), client.shutdown(socket.SHUT_WR)))
        sender.start()
        self.assertTrue(receive(broker, len(large) + 1) == large)
        sender.join()
        broker.sendall(reply := wire.produce_response(1, {"t": [(0, 0, 0)]}))
        broker.close()
        self.assertEqual(receive(client, 1000), reply)
        self.assertEqual(self.server_names, ["localhost"] * 2)
        self.assertTrue(self.recorded() == (large, reply))

    def test_client_certificate_and_ip_address(self):
        self.serve(BY_IP, "127.0.0.1")
        self.context.verify_mode = ssl.CERT_REQUIRED
        self.context.load_verify_locations(CLIENT[0])
        self.start("--ca", BY_IP[0], "--cert", CLIENT[0], "--key", CLIENT[1])
        self.assertEqual(self.connect()[1].getpeercert()["subject"], ((("commonName", "client"),),))
        self.assertEqual(self.server_names, [None] * 2)

    def test_missing_client_certificate_is_reported(self):
        self.serve(BY_IP, "127.0.0.1")
        self.start("--ca", BY_IP[0])
        self.context.verify_mode = ssl.CERT_REQUIRED
        self.assertRaises(ssl.SSLError, self.connect)
        wait_until(lambda: "certificate required" in self.notes())

    def test_failed_verification(self):
        for files, host, options, reason in (
            (BY_NAME, "localhost", ["--tls"], "self-signed certificate"),
            (BY_NAME, "localhost", ["--ca", BY_IP[0]], "self-signed certificate"),
            (BY_NAME, "127.0.0.1", ["--ca", BY_NAME[0]], "IP address mismatch"),
            (BY_IP, "localhost", ["--ca", BY_IP[0]], "hostname mismatch"),
        ):
            with self.subTest(reason):
                self.serve(files, host)
                self.launch(*options)
                with contextlib.suppress(OSError):
                    self.accept()
                self.assertEqual(self.proxy.wait(TIMEOUT), 3)
                self.assertIn(f"{self.brokers}: its certificate cannot be verified: {reason}", self.notes())

    def test_unusable_files(self):
        for options, message in (
            (["--ca", "missing.pem"], "No such file"),
            (["--cert", CLIENT[0], "--key", BY_IP[1]], "cannot be used as the PEM key"),
        ):
            done = self.run_proxy(*options)
            self.assertEqual(done.returncode, 3)
            self.assertIn(message, done.stderr)

    def test_a_password_inside_tls_is_no_finding(self):
        self.serve(BY_NAME, "localhost")
        self.start("--ca", BY_NAME[0], "--select", "KP-SASL-PLAINTEXT", "--fail-on", "warning")
        self.connect()
        accepted = wire.numbers("h", 0) + wire.array([wire.string("PLAIN")])
        self.exchange(wire.request(wire.SASL_HANDSHAKE, 1, 1, wire.string("PLAIN")), wire.response(1, accepted))
        done = wire.numbers("h", 0) + wire.string(None) + wire.sized(b"")
        self.exchange(wire.request(36, 0, 2, wire.sized(b"\0alice\0hunter2")), wire.response(2, done))
        self.stop(status=0)


with KEYS:
    unittest.main()
