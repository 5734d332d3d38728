# SPDX-License-Identifier: MIT
"""What a result may replace, with and without -o. The keys and stores come from the programs that users have."""

import gzip
import json
import shutil
import struct
import subprocess
import unittest

from kit.kparse_case import SAMPLES, KparseCase
from kit.releases import all_releases

CAPTURE = SAMPLES / "errors-unknown-topic.pcap"
TLS = SAMPLES.parent / "tls"
KEYS = ["--keylog", TLS / "tls13.keylog.txt"]
PEM = "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n"
SCRIPT = {"steps": [{"request": "ApiVersions", "version": 0}]}


def section(comment, application):
    """A pcapng Section Header Block."""
    body = struct.pack("<IHHq", 0x1A2B3C4D, 1, 0, -1)
    for code, text in (1, comment), (4, application):
        body += struct.pack("<HH", code, len(text)) + text + bytes(-len(text) % 4)
    size = struct.pack("<I", len(body) + 16)
    return b"\n\r\r\n" + size + body + bytes(4) + size


class KeptFiles(KparseCase):
    def setUp(self):
        super().setUp()
        self.extract = ["extract", "--api", "Metadata", CAPTURE]
        self.decrypt = ["decrypt", *KEYS, TLS / "tls13.pcap"]
        self.embed = [*self.decrypt, "--embed-secrets"]
        self.build = ["craft", self.file("script.json", json.dumps(SCRIPT))]
        self.writers = [self.extract, self.decrypt, self.embed, self.build]

    def refused(self, name, kind, *args):
        before = (self.folder / name).read_bytes()
        self.run_kparse(*args, name, status=2)
        self.assertIn(f"{name}: is {kind}", self.said)
        self.assertIn("To replace it on purpose, ", self.said)
        self.assertEqual((self.folder / name).read_bytes(), before)

    def protected(self, name, kind):
        for words in ["report", CAPTURE, "-o"], ["report", CAPTURE, "--save"], self.decrypt, [*self.extract, "-o"]:
            self.refused(name, kind, *words)

    def made(self, command):
        """Runs a command that writes the file x, and returns that name."""
        if not shutil.which(command.split()[0]):
            self.skipTest(f"{command.split()[0]} is not installed")
        (self.folder / "x").unlink(missing_ok=True)
        subprocess.run(command, shell=True, cwd=self.folder, check=True, capture_output=True, input=b"")
        return "x"

    def test_the_last_name_replaces_no_other_file(self):
        others = [
            b"notes\n",
            b"\0",
            b"Written by kparse\n",
            CAPTURE.read_bytes(),
            (TLS / "tls12-embedded-secrets.pcapng").read_bytes(),
            section(b"Written by kparse extract.", b"Mergecap (Wireshark) 4.0.17"),
            section(b"Captured on eth0", b"kparse 0.4.0"),
            section(b"Recorded by kparse proxy. The IP and TCP headers are synthetic.", b"kparse 0.2.0"),
            section(b"anything", b"kparse 0.5.0 (recording)"),
        ]
        for words in self.writers:
            for content in others:
                self.file("other", content)
                self.refused("other", "not an earlier result", *words)
                self.run_kparse(*words, "-o", "other")

    def test_the_last_name_replaces_an_empty_file_and_an_earlier_result(self):
        for words in self.writers:
            self.file("out", "")
            for name in "out", "out", "/dev/null", "-":
                self.run_kparse(*words, name)
            self.file("out", section(b"Written by kparse extract: chosen Kafka frames of a capture.", b"kparse 0.1.0"))
            self.run_kparse(*words, "out")

    def test_extract_does_not_replace_a_crafted_capture(self):
        self.run_kparse(*self.build, "out")
        self.refused("out", "not an earlier result", *self.extract)

    def test_a_copy_of_a_pcapng_file_with_secrets(self):
        self.run_kparse(*self.embed, "first")
        copy = (self.folder / "first").read_bytes()
        blocks = []
        while copy:
            size = struct.unpack_from("<I", copy, 4)[0]
            blocks, copy = [*blocks, copy[:size]], copy[size:]
        rest = b"".join(block for block in blocks[1:] if block[0] != 10)
        for name in "a", "b":
            self.file(name, section(name.encode(), b"Dumpcap") + rest)
        embed = ["decrypt", "--embed-secrets", *KEYS]
        for name in "a", "b", "a":
            self.run_kparse(*embed, name, "out")
        self.refused("a", "not an earlier result", *embed, "out")
        # Up to 0.4.0 a copy had no mark, so only its input shows what it is.
        self.file("old", (self.folder / "out").read_bytes().replace(b"# Embedded by", b"#" * 13))
        self.refused("old", "not an earlier result", *embed, "b")
        self.run_kparse(*embed, "a", "old")

    def test_saved_summaries(self):
        self.run_kparse("report", CAPTURE, "--save", "new.kps")
        files = [self.folder / "new.kps"]
        for release in all_releases():
            files += [*release.rglob("*.kps"), *release.rglob("summary.json")]
        contents = [file.read_bytes() for file in files] + [b'{\n  "kparseSummary": 10\n}']
        for content in [*contents, gzip.compress(contents[0])]:
            self.file("s", content)
            for words in ["merge", "new.kps", "-o"], ["lint", CAPTURE, "--write-baseline"], [*self.build, "-o"]:
                self.refused("s", "a saved summary", *words)
            self.run_kparse("report", "--brief", CAPTURE, "--save", "s")

    def test_captures_that_only_other_tools_read(self):
        for start, kind in (b"GMBU\0\2", "a Microsoft Network Monitor capture"), (b"snoop\0\0\0", "a snoop capture"):
            self.protected(self.file("x", start + bytes(100)).name, kind)

    def test_keys_in_text(self):
        certificates = PEM.replace("PRIVATE KEY", "CERTIFICATE") * 200
        for text in (
            *(PEM.replace("PRIVATE", f"{kind} PRIVATE") for kind in ("RSA", "EC", "DSA", "ENCRYPTED", "OPENSSH")),
            certificates + "Bag Attributes\n    friendlyName: a\n" + PEM,
            "tls.key: |\n  " + PEM.replace("\n", "\n  "),
            "ssl.keystore.key=" + PEM.replace("\n", " \\\n"),
            json.dumps({"private_key": PEM}, indent=2),
            json.dumps({"certificate": PEM.replace("PRIVATE KEY", "CERTIFICATE"), "privateKey": PEM}),
            "KAFKA_SSL_KEYSTORE_KEY=" + PEM,
            'export ssl_key="' + PEM,
            "---- BEGIN SSH2 ENCRYPTED PRIVATE KEY ----\n",
            "PuTTY-User-Key-File-3: ssh-ed25519\n",
        ):
            for encoding in "utf-8", "utf-8-sig", "utf-16":
                self.file("key", text.replace("\n", "\n" if encoding == "utf-8" else "\r\n").encode(encoding))
                self.refused("key", "a private key", "report", CAPTURE, "-o")

    def test_files_of_openssl(self):
        self.made("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=a -keyout rsa -out certificate")
        for command in (
            "openssl rsa -in rsa -traditional -outform DER",
            "openssl rsa -in rsa -traditional -aes128 -passout pass:secret",
            "openssl pkcs8 -topk8 -in rsa -nocrypt -outform DER",
            "openssl pkcs8 -topk8 -in rsa -passout pass:secret -outform DER",
            "openssl ecparam -name prime256v1 -genkey",
            "openssl ecparam -name prime256v1 -genkey -noout -outform DER",
            "openssl genpkey -algorithm ed25519 -outform DER",
        ):
            self.protected(self.made(command + " -out x"), "a private key")
        self.protected(
            self.made("openssl pkcs12 -export -inkey rsa -in certificate -passout pass: -out x"), "a key store"
        )
        for command in "openssl x509 -in certificate", "openssl pkey -in rsa -pubout":
            for form in "PEM", "DER":
                self.run_kparse("report", CAPTURE, "-o", self.made(f"{command} -outform {form} -out x"))

    def test_files_of_ssh_keygen(self):
        self.protected(self.made("ssh-keygen -q -t ed25519 -N '' -f x"), "a private key")

    def test_files_of_keytool(self):
        for kind in "JKS", "JCEKS", "PKCS12":
            options = f"-storetype {kind} -keyalg EC -dname CN=a -storepass secret -keypass secret"
            self.protected(self.made(f"keytool -genkeypair {options} -keystore x"), "a key store")

    def test_a_listing_that_quotes_a_key_is_replaced(self):
        records = [{"key": PEM, "value": "chain\n" + PEM, "headers": [["ssl.key", PEM]]}]
        body = {"acks": 0, "topicData": [{"name": "t", "partitionData": [{"records": [{"records": records}]}]}]}
        capture = self.craft("a.pcapng", {"steps": [{"request": "Produce", "version": 9, "body": body}]})
        for words in ["dump"], ["records", "--full"], ["records", "--format", "csv"], ["records", "--format", "ndjson"]:
            for _ in range(2):
                self.run_kparse(*words, capture, "-o", "listing")


if __name__ == "__main__":
    unittest.main()
