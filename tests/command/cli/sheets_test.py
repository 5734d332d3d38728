# SPDX-License-Identifier: MIT
"""--table: folders with bad captures, hostile names, and wrong calls. tests/agreement checks the figures."""

import base64
import csv
import io
import unittest

from kit.craft_steps import commit, connection, produce
from kit.kparse_case import SAMPLES, KparseCase

TABLES = ("summary", "incidents", "events", "topics", "brokers", "clients", "apis", "errors", "timeline")
HEALTHY = SAMPLES / "otel-traceparent.pcap"
STALL = SAMPLES.parent / "incidents/broker-stall.pcap.zst"
TLS = SAMPLES.parent / "tls/tls13.pcap"


class Sheets(KparseCase):
    def rows(self, *words, status=0):
        (self.folder / "out.csv").unlink(missing_ok=True)  # A table without Kafka traffic would not replace it.
        self.run_kparse(*words, "-o", "out.csv", status=status)
        text = (self.folder / "out.csv").read_bytes().decode()
        header, *lines = csv.reader(io.StringIO(text, newline=""), strict=True)
        self.assertNotIn(header, lines)
        self.assertEqual(len(header), len(set(header)))
        return [dict(zip(header, line, strict=True)) for line in lines]

    def test_a_selection_shows_and_applies_to_each_capture(self):
        words = "report", "--table", "summary", "--from", "+1s"
        rows = self.rows(*words, "--separate", HEALTHY, STALL)
        self.assertEqual(rows, self.rows(*words, HEALTHY) + self.rows(*words, STALL))
        self.assertEqual(self.rows(*words, "--api", "Metadata", STALL)[0]["coverage"], "selected")

    def test_a_bad_capture_is_in_every_table_and_has_no_zero(self):
        self.file("night/good.pcap", HEALTHY.read_bytes())
        (self.folder / "night/link.pcap").symlink_to("gone")
        (self.folder / "none").mkdir()
        bad = {"night/link.pcap": "unreadable", "none": "unreadable"}
        for name, content, coverage in (
            ("night/text.pcap", "permission denied\n", "unreadable"),
            ("night/zero.pcap.gz", "", "unreadable"),
            ("night/header.pcap", HEALTHY.read_bytes()[:24], "empty"),
            ("night/tls.pcap", TLS.read_bytes(), "encrypted"),
        ):
            self.file(name, content)
            bad[name] = coverage
        for table in TABLES:
            rows = self.rows("report", "--separate", "--table", table, "night", "none", status=3)
            rows = [row for row in rows if row["capture"] != "night/good.pcap"]
            self.assertEqual({row["capture"]: row["coverage"] for row in rows}, bad, table)
            for row in rows:
                self.assertNotIn("0", row.values())
                self.assertEqual(row.get("verdict", "inconclusive"), "inconclusive")

    def test_the_verdict_is_that_of_the_check(self):
        for words, status, verdict in (
            ([HEALTHY], 0, "noIncident"),
            ([HEALTHY, "--api", "Produce"], 0, "noIncident"),
            ([STALL], 1, "incident"),
            ([TLS], 3, "inconclusive"),
            ([HEALTHY, "--topic", "absent"], 3, "inconclusive"),
        ):
            (row,) = self.rows("report", "--format", "csv", "--fail-on-incident", *words, status=status)
            self.assertEqual(row["verdict"], verdict)

    def test_what_was_not_analysed_is_empty(self):
        (row,) = self.rows("report", "--format", "csv", "--brief", STALL)
        self.assertEqual([row["verdict"], row["incidents"], row["errorFindings"]], ["inconclusive", "", ""])

    def test_top_does_not_call_encrypted_traffic_idle(self):
        row = self.rows("top", "--format", "csv", TLS)[0]
        self.assertNotIn("0", row.values())
        self.assertIn("encrypted", row["notSeen"])

    def test_an_empty_table_has_its_header(self):
        self.assertEqual(self.rows("report", "--separate", "--table", "incidents", HEALTHY), [])
        for words in (["report", "--table", "topics"], ["groups"], ["txns"]):
            (header,) = self.run_kparse(*words, "--format", "csv", TLS).splitlines()
            self.assertIn("capture", header.split(","))
            self.assertIn("encrypted", self.said)

    def test_names_stay_text(self):
        for name, cell in (("=1+1", "'=1+1"), ("@a", "'@a"), ('a,"b"\r\nc', 'a,"b"\r\nc'), ("a;-b", "a;'-b")):
            script = {"connections": [connection(name, [produce(0.1, name, 3), commit(0.2, name, name, 1)])]}
            capture = self.craft("+x.pcapng", script).name
            (row,) = self.rows("report", "--table", "topics", capture)
            self.assertEqual([row["capture"], row["topic"], row["producers"]], ["'+x.pcapng", cell, cell])
            self.assertEqual(row["producedRecords"], "3")
            (row,) = self.rows("groups", "--format", "csv", capture)
            self.assertEqual([row["group"], row["lagOffsets"]], [cell, "2"])
            self.assertEqual(self.rows("top", "--format", "csv", capture)[1]["topic"], cell)

    def test_a_client_has_one_row(self):
        software = {"clientSoftwareName": "lib", "clientSoftwareVersion": "1.2"}
        hello = {"request": "ApiVersions", "version": 3, "body": software, "answer": {}}
        token = base64.b64encode(b"\0ada\0secret").decode()
        login = [
            {"request": "SaslHandshake", "version": 1, "body": {"mechanism": "PLAIN"}, "answer": {}},
            {"request": "SaslAuthenticate", "version": 1, "body": {"authBytes": token}, "answer": {}},
        ]
        connections = [
            connection("app", [hello, *login, produce(1, "a", 1)], client="10.0.0.1:40000"),
            connection("app", [hello, *login, produce(2, "b", 1)], client="10.0.0.2:40000"),
            connection("app", [produce(3, "a", 1)], client="10.0.0.1:40001"),
            connection("reader", [commit(4, "g", "a", 1)], client="10.0.0.3:40000"),
        ]
        app, reader = self.rows("report", "--table", "clients", self.craft("x.pcapng", {"connections": connections}))
        expected = {"clientId": "app", "software": "lib", "softwareVersion": "1.2", "user": "ada", "connections": "3"}
        expected |= {"hosts": "10.0.0.1, 10.0.0.2", "producedTopics": "a, b", "fetchedTopics": "", "groups": ""}
        self.assertEqual({name: app[name] for name in expected}, expected)
        self.assertIn("ApiVersions v3", app["apiVersions"].split(", "))
        self.assertEqual([reader["groups"], reader["software"], reader["producedTopics"]], ["g", "", ""])

    def test_invalid_utf8_is_replaced(self):
        capture = self.file("x.pcap", HEALTHY.read_bytes().replace(b"pay-traced", b"pay\xfftraced"))
        self.assertIn("pay\ufffdtraced", self.rows("report", "--table", "topics", capture)[0]["producers"])

    def test_merged_tables_equal_those_of_one_run(self):
        for shard in range(2):
            self.run_kparse("report", "--shard", f"{shard}/2", "--save", f"{shard}.kps", STALL)
        for table in TABLES:
            self.assertEqual(
                self.rows("merge", "--table", table, "0.kps", "1.kps"), self.rows("report", "--table", table, STALL)
            )

    def test_wrong_calls(self):
        self.run_kparse("report", "--brief", "--save", "brief.kps", HEALTHY)
        for words, message in (
            (["report", "--table", "lag", HEALTHY], "timeline"),
            (["report", "--table", "apis", "--format", "json", HEALTHY], "--table writes CSV"),
            (["report", "--table", "incidents", "--brief", HEALTHY], "--brief leaves out"),
            (["merge", "--table", "incidents", "brief.kps"], "saved without the incidents"),
        ):
            self.assertEqual(self.run_kparse(*words, status=2), "")
            self.assertIn(message, self.said)
        self.run_kparse("report", "-o", "x.csv", HEALTHY)
        self.assertIn("did you mean --format csv?", self.said)


if __name__ == "__main__":
    unittest.main()
