# SPDX-License-Identifier: MIT
"""wording.py KPARSE: what the text views print for unreadable and encrypted input, and with --all."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

KPARSE = sys.argv.pop(1)
SAMPLES = Path(__file__).resolve().parents[3] / "samples"
JAVA = SAMPLES / "captures" / "java-4.3-headers-lz4.pcap"


def kparse(*arguments):
    return subprocess.run([KPARSE, *map(str, arguments)], capture_output=True, encoding="utf-8", check=False)


class Wording(unittest.TestCase):
    def test_a_missing_file_gives_only_the_error(self):
        with tempfile.TemporaryDirectory() as folder:
            missing = Path(folder) / "missing.pcap"
            for command in (["report"], ["groups"], ["txns"], ["trace"], ["audit"]):
                result = kparse(*command, missing)
                self.assertEqual((result.returncode, result.stdout), (3, ""), command)
                self.assertIn("No such file", result.stderr)
            self.assertIn("error", json.loads(kparse("report", "--format", "json", missing).stdout)["inputs"][0])
            self.assertIn("23 requests", kparse("report", missing, JAVA).stdout)

    def test_encrypted_connections_may_be_kafka(self):
        self.assertIn("4 encrypted with TLS", kparse("report", SAMPLES / "tls" / "tls13.pcap").stdout)

    def test_all_lists_every_header_and_api(self):
        report = json.loads(kparse("report", "--format", "json", JAVA).stdout)
        text = kparse("report", "--all", JAVA).stdout
        headers, clients = text.split("\nHeaders ")[1].split("\nClient ")
        for header in report["headers"]:
            self.assertIn(header["name"], headers)
        for api in report["apis"]:
            self.assertIn(api["api"] + " v", clients)
        self.assertNotIn("--all", text)


if __name__ == "__main__":
    unittest.main()
