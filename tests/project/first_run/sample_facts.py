# SPDX-License-Identifier: MIT
"""sample_facts.py KPARSE: checks known facts about samples/ on any system, with only Python and no symbolic links."""

import json
import re
import subprocess
import sys
import tempfile
import unittest
import zipfile
from pathlib import Path

KPARSE = Path(sys.argv.pop(1)).resolve()
SAMPLES = Path(__file__).resolve().parents[3] / "samples"
JAVA = SAMPLES / "captures/java-4.3-headers-lz4.pcap"
STALL = SAMPLES / "incidents/broker-stall.pcap.zst"
RECORD_COUNTS = {
    "captures/group-rebalance.pcap.gz": 162,
    "captures/kafka-0.8-message-sets.pcap": 180,
    "captures/librdkafka-snappy-ipv6.pcap": 48,
    "incidents/broker-stall.pcap.zst": 20275,  # It has all four codecs.
    "tls/tls12-embedded-secrets.pcapng": 48,
}


def kparse(*arguments, stdin=b""):
    return subprocess.check_output([KPARSE, *arguments, "--quiet"], input=stdin, timeout=300).decode("utf-8")


def records(*arguments, stdin=b""):
    lines = kparse("records", "--format", "ndjson", *arguments, stdin=stdin).split("\n")
    return [json.loads(line) for line in lines if line]


def access_entries(file):
    """Pairs of holder and rights. icacls prints the file's name before the first."""
    text = subprocess.check_output(["icacls", file.name], cwd=file.parent, encoding="oem")
    return re.findall(r"^ *(\S.*?):(\(.*\))$", text.removeprefix(file.name), re.MULTILINE)


class Samples(unittest.TestCase):
    def test_record_counts(self):
        self.assertEqual({name: len(records(SAMPLES / name)) for name in RECORD_COUNTS}, RECORD_COUNTS)

    def test_headers_from_a_binary_pipe(self):
        names = [name for record in records("-", stdin=JAVA.read_bytes()) for name, _ in record["headers"]]
        self.assertEqual([names.count(name) for name in ("traceparent", "größe", "tag")], [34, 34, 102])

    def test_key_log(self):
        self.assertEqual(len(records("--keylog", SAMPLES / "tls/tls13.keylog.txt", SAMPLES / "tls/tls13.pcap")), 48)

    def test_avro(self):
        values = kparse("records", "--decode-values", "--value", "Ann", "-f", "%s", SAMPLES / "values/orders.pcapng")
        self.assertIn('"customer":{"name":"Ann"},"total":"19.99"', values)

    def test_incident(self):
        report = json.loads(kparse("report", "--format", "json", "--threads", "2", STALL))
        self.assertEqual(report["seen"]["requests"], 9277)
        self.assertEqual(report["incidents"][0]["cause"], "no-response")

    def test_files_with_non_ascii_names(self):
        with tempfile.TemporaryDirectory(suffix=" größe 東京") as name:
            capture, page, summary = (Path(name, file) for file in ("é.pcap", "é.html", "é.summary"))
            capture.write_bytes(JAVA.read_bytes())
            for _ in range(2):  # The second run replaces the files.
                kparse("report", "--format", "html", "--output", page, "--save", summary, Path(name, "*.pcap"))
            self.assertIn("orders.lz4", page.read_text("utf-8"))
            self.assertEqual(json.loads(kparse("merge", "--format", "json", summary))["seen"]["records"], 240)

    def test_archive(self):
        if "archives" not in json.loads(subprocess.check_output([KPARSE, "--version", "--format=json"]))["features"]:
            self.skipTest("this build reads no archives")
        with tempfile.TemporaryDirectory() as name:
            with zipfile.ZipFile(Path(name, "a.zip"), "w", zipfile.ZIP_DEFLATED) as archive:
                archive.write(JAVA, "a.pcap")
            self.assertEqual(len(records(Path(name, "a.zip"))), 240)

    def refused(self, source, output):
        words = [KPARSE, "extract", "--api", "Produce", source, "--output", output]
        self.assertEqual(subprocess.run(words, capture_output=True).returncode, 2)

    def test_guards_of_outputs(self):
        with tempfile.TemporaryDirectory() as name:
            capture = Path(name, "a.pcap")
            capture.write_bytes(JAVA.read_bytes())
            self.refused(capture, capture)
            capture.chmod(0o444)
            self.refused(JAVA, capture)

    @unittest.skipUnless(sys.platform == "win32", "needs Windows for its access control lists")
    def test_access_control_lists(self):
        user = subprocess.check_output(["whoami"], encoding="oem").strip().lower()
        with tempfile.TemporaryDirectory() as name:
            plain, secret = Path(name, "plain"), Path(name, "secret")
            for _ in range(2):
                kparse("records", JAVA, "--output", plain)
                kparse("records", JAVA, "--secrets", "show", "--output", secret)
                self.assertIn("(I)", "".join(rights for _, rights in access_entries(plain)))  # It inherits.
                entries = access_entries(secret)
                self.assertTrue(entries)
                for holder, rights in entries:
                    self.assertIn(holder.lower(), (user, "owner rights"))
                    self.assertNotIn("(I)", rights)
            subprocess.check_output(["icacls", plain, "/deny", "*S-1-1-0:(R)"])
            self.refused(JAVA, plain)
            subprocess.check_output(["icacls", plain, "/reset"])


if __name__ == "__main__":
    unittest.main()
