# SPDX-License-Identifier: MIT
"""TLS to a broker that Python's ssl module plays."""

import contextlib
import os
import signal
import socket
import ssl
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path

from kit import wire
from kit.encoding import sized, string
from kit.proxy_harness import KPARSE, TIMEOUT, ProxyTest, need, receive, wait_until

need("openssl")
PASSWORD = "pa=sé#7"
KEYS = tempfile.TemporaryDirectory()
STORES = Path(__file__).resolve().parents[2] / "data/stores"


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

    def start_with_certificate(self, *options):
        self.serve(BY_IP, "127.0.0.1")
        self.start("--ca", BY_IP[0], "--cert", CLIENT[0], "--key", CLIENT[1], *options)

    def socket_of_another_user(self):
        if os.geteuid() != 0:
            self.skipTest("only root can act as another user")
        os.seteuid(65534)
        try:
            other = self.enterContext(socket.socket())
        finally:
            os.seteuid(0)
        other.settimeout(TIMEOUT)
        return other

    def test_a_client_certificate_is_only_for_its_user(self):
        other, hasty = self.socket_of_another_user(), self.socket_of_another_user()
        self.start_with_certificate()
        other.connect(self.address)
        self.assertEqual(other.recv(1), b"")
        wait_until(lambda: "user with id 65534" in self.notes())
        self.assertRegex(self.notes(), "client certificate.*--allow-other-users")
        # Linux lists a closed socket as root's.
        self.proxy.send_signal(signal.SIGSTOP)
        os.waitpid(self.proxy.pid, os.WUNTRACED)
        hasty.connect(self.address)
        hasty.sendall(wire.heartbeat(1))
        hasty.close()
        self.proxy.send_signal(signal.SIGCONT)
        wait_until(lambda: "whose user is unknown" in self.notes())
        self.connect()
        self.send(wire.heartbeat(2))

    def test_other_users_can_be_allowed(self):
        self.client = self.socket_of_another_user()
        self.start_with_certificate("--allow-other-users")
        self.client.connect(self.address)
        self.broker = self.accept()
        self.send(wire.heartbeat(1))

    def test_its_user_is_recognised_over_ipv6(self):
        try:
            socket.create_server(("::1", 0), family=socket.AF_INET6).close()
        except OSError:
            self.skipTest("this machine has no IPv6")
        # Java connects to an IPv4 address from an IPv6 socket.
        for listen, host in ("[::1]:0", "::1"), ("127.0.0.1:0", "::ffff:127.0.0.1"):
            self.start_with_certificate("--listen", listen)
            self.client, self.broker = self.dial((host, self.address[1])), self.accept()
            self.send(wire.heartbeat(1))
            self.stop()

    def test_the_recording_says_that_the_login_was_encrypted(self):
        self.start_with_certificate()
        self.connect()
        accepted = wire.response(1, wire.numbers("h", 0) + wire.array([string("PLAIN")]))
        self.exchange(wire.request(wire.SASL_HANDSHAKE, 1, 1, string("PLAIN")), accepted)
        done = wire.response(2, wire.numbers("h", 0) + string(None) + sized(b""))
        self.exchange(wire.request(wire.SASL_AUTHENTICATE, 0, 2, sized(b"\0alice\0hunter2")), done)
        self.stop()
        redacted, unmarked = self.folder / "redacted.pcapng", self.folder / "unmarked.pcapng"
        subprocess.run([KPARSE, "extract", "--redact", self.recording, redacted], check=True, capture_output=True)
        unmarked.write_bytes(self.recording.read_bytes().replace(b"uses TLS", b"uses ???"))
        for capture, is_reported in (self.recording, False), (redacted, False), (unmarked, True):
            findings = subprocess.run([KPARSE, "lint", "--no-config", capture], capture_output=True, check=True).stdout
            self.assertEqual(b"KP-SASL-PLAINTEXT" in findings, is_reported, capture)

    def test_missing_client_certificate_is_reported(self):
        self.serve(BY_IP, "127.0.0.1")
        self.start("--ca", BY_IP[0], "-o", self.folder / "findings")
        self.context.verify_mode = ssl.CERT_REQUIRED
        self.dial().sendall(wire.request(wire.API_VERSIONS, 0, 0))
        self.assertRaises(ssl.SSLError, self.accept)
        wait_until(lambda: "certificate required" in self.notes())
        self.stop()
        findings = (self.folder / "findings").read_text()
        self.assertRegex(findings, "KP-TLS-ALERT.*certificate required")
        self.assertNotIn("KP-APIV-NOREPLY", findings)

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

    def properties(self, text, protocol="SSL"):
        (self.folder / "client.properties").write_text(f"\ufeff# Test\r\nsecurity.protocol : {protocol} \r\n{text}")
        return "--properties", self.folder / "client.properties"

    def openssl(self, words):
        subprocess.run(["openssl", *words.split(), "-passout", "pass:" + PASSWORD], cwd=self.folder, check=True)

    def test_stores_from_properties(self):
        self.openssl(f"pkcs12 -export -nokeys -in {BY_IP[0]} -out trust.p12")
        self.openssl(f"pkcs12 -export -in {CLIENT[0]} -inkey {CLIENT[1]} -out own.jks")
        self.openssl(f"pkey -aes256 -in {CLIENT[1]} -out locked.key")
        authority, chain, key = (Path(name).read_text() for name in (BY_IP[0], CLIENT[0], self.folder / "locked.key"))
        (self.folder / "both.pem").write_text(key + chain)
        typed = PASSWORD.replace("=", "\\=").replace("é", "\\u00e9")
        inline = {"truststore.certificates": authority, "keystore.certificate.chain": chain, "keystore.key": key}
        for text in (
            f"ssl.truststore.location=trust.p12\nssl.truststore.password={typed}\n"
            f"ssl.keystore.location=own.jks\nssl.keystore.password={typed}",
            f"ssl.truststore.location={BY_IP[0]}\nssl.keystore.location=both.pem\nssl.key.password={PASSWORD}",
            f"ssl.ca.location={BY_IP[0]}\nssl.certificate.location={CLIENT[0]}\nssl.key.location={CLIENT[1]}",
            "".join(f"ssl.{name}=" + pem.strip().replace("\n", "\\\n   ") + "\n" for name, pem in inline.items())
            + f"ssl.key.password {typed}",
        ):
            with self.subTest(text):
                self.serve(BY_IP, "127.0.0.1")
                self.context.verify_mode = ssl.CERT_REQUIRED
                self.context.load_verify_locations(CLIENT[0])
                self.start(*self.properties(text))
                self.assertEqual(self.connect()[1].getpeercert()["subject"], ((("commonName", "client"),),))
                self.stop()

    def test_wrong_properties_quote_no_password(self):
        self.openssl(f"pkcs12 -export -nokeys -in {BY_IP[0]} -out trust.p12")
        self.openssl(f"pkey -aes256 -in {CLIENT[1]} -out locked.key")
        (self.folder / "old.jks").write_bytes(bytes.fromhex("feedfeed00000002"))
        for text, status, message in (
            ("ssl.truststore.location=trust.p12\nssl.truststore.password=hunter2", 3, "password of this PKCS#12"),
            ("ssl.truststore.location=old.jks\nssl.truststore.password=hunter2", 3, "truncated or damaged"),
            ("ssl.keystore.location=trust.p12\nssl.keystore.password=" + PASSWORD, 3, "it has no private key"),
            (
                f"ssl.certificate.location={CLIENT[0]}\nssl.key.location=locked.key\nssl.key.password=hunter2",
                3,
                "ssl.key.password",
            ),
            ("ssl.truststore.location=trust.p12 \\\nssl.truststore.password=hunter2", 2, "backslash"),
            ("bootstrap.servers=a,\\\nsasl.password hunter2", 2, "backslash"),
            ("ssl.truststore.certificates=hunter2", 3, "ssl.truststore.certificates: cannot be used"),
            ("ssl.key.password=${file:/hunter2:key}", 2, "ssl.key.password uses a config provider"),
        ):
            done = self.run_proxy(*self.properties(text))
            self.assertEqual(done.returncode, status, done.stderr)
            self.assertIn(message, done.stderr)
            self.assertNotRegex(done.stdout + done.stderr, "hunter2|" + PASSWORD)

    def java_store(self, kind, name, password, more=""):
        text = f"ssl.{kind}.location={STORES / name}\n{more}\n"
        return text if password is None else f"{text}ssl.{kind}.password={password}\n"

    def test_trust_stores_that_java_reads(self):
        pem = (STORES / "ca.pem").read_text()
        (self.folder / "one-line.pem").write_text(pem.replace("\n", " "))
        with_password = "t.p12 t-nomac.p12 t-clear.p12 t-nopw.p12 t-rc2.p12 t-rc2-nomac.p12 t-3des.p12 t-secret.p12"
        with_password += " t.jks t.jceks t-leaf.jks k-keypw.p12 k-keypw.jks"
        for name, password in (
            *((name, "changeit") for name in with_password.split()),
            *((name, None) for name in ("t-clear.p12", "t-nopw.p12", "t.jks", "t.jceks", self.folder / "one-line.pem")),
            ("t-emptypw.p12", ""),
            ("t-rc2-emptypw.p12", ""),
            ("t-uni.jks", "p\\u00e4ss\\ud83d\\ude00"),
            ("t-uni.jks", "p\u00e4ss\U0001f600"),
        ):
            with self.subTest(name, password=password):
                self.serve((STORES / "server.pem", STORES / "server.key"), "127.0.0.1")
                self.start(*self.properties(self.java_store("truststore", name, password)))
                self.stop()

    def test_key_stores_that_java_reads(self):
        for name in "k.jks k.p12 k-nomac.p12 k-old.p12 k-keypw.jks k-keypw.jceks k-keypw.p12".split():
            with self.subTest(name):
                self.serve((STORES / "server.pem", STORES / "server.key"), "127.0.0.1")
                self.context.verify_mode = ssl.CERT_REQUIRED
                self.context.load_verify_locations(STORES / "ca.pem")
                text = self.java_store("keystore", name, "changeit", "ssl.key.password=keysecret" * ("keypw" in name))
                self.start(*self.properties(text + self.java_store("truststore", name, "changeit")))
                self.assertEqual(self.connect()[1].getpeercert()["subject"], ((("commonName", "client"),),))
                self.stop()

    def test_an_unusable_store_gets_its_reason(self):
        for name in ("t.p12", "t.jks", "ca.pem"):
            (self.folder / name).write_bytes((STORES / name).read_bytes()[:300])
        (self.folder / "empty").touch()
        for kind, names, password, reason in (
            ("truststore", ["t.p12", "t-nomac.p12", "t-rc2-nomac.p12", "t.jks", "t.jceks"], "hunter2", "is wrong"),
            ("truststore", ["t.p12", "t-nomac.p12"], None, "needs its password"),
            ("truststore", ["t-empty.p12", "t-empty.jks"], "changeit", "this store has no certificate"),
            ("truststore", [self.folder / name for name in ("t.p12", "t.jks", "ca.pem")], "changeit", "truncated"),
            ("truststore", [self.folder / "empty"], "changeit", "is empty"),
            ("truststore", ["t-secret.jceks"], "changeit", "keytool -importkeystore"),
            ("keystore", ["k-keypw.p12", "k-keypw.jks", "k-keypw.jceks"], "changeit", "ssl.key.password"),
            ("keystore", ["k.p12", "k.jks"], None, "needs its password"),
            ("keystore", ["t.p12", "t.jks"], "changeit", "no private key"),
        ):
            for name in names:
                with self.subTest(name, reason=reason):
                    done = self.run_proxy(*self.properties(self.java_store(kind, name, password)))
                    self.assertEqual(done.returncode, 3, done.stderr)
                    self.assertIn(reason, done.stderr)
                    self.assertNotRegex(done.stderr, "hunter2|changeit")

    def test_the_name_to_verify(self):
        self.serve(BY_NAME, "127.0.0.1")
        self.start(*self.properties(f"ssl.ca.location={BY_NAME[0]}\nssl.endpoint.identification.algorithm="))
        self.stop()
        self.serve(CLIENT, "SSL://client.invalid")
        self.start("--ca", CLIENT[0], "--map", "client.invalid=127.0.0.1")
        self.assertEqual(self.server_names, ["client.invalid"])

    def test_unusable_files(self):
        for options, message in (
            (["--ca", "missing.pem"], "No such file"),
            (["--cert", CLIENT[0], "--key", BY_IP[1]], "cannot be used as the key of --cert"),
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
