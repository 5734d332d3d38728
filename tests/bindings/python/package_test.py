# SPDX-License-Identifier: MIT
"""Reports, messages, options, errors and signals."""

import copy
import html
import os
import runpy
import subprocess
import sys
import threading
import typing
import unittest
from datetime import UTC, datetime, timedelta

import duckdb
import pyarrow
import pyarrow.parquet

import kparse
from python_case import CLUSTER, JAVA, SAMPLES, PythonCase

# ApiVersions v0 with correlation id 7 from the client "demo", and a response with error 35.
REQUEST = bytes.fromhex("0000000e0012000000000007000464656d6f")
RESPONSE = bytes.fromhex("0000000a00000007002300000000")


class Reports(PythonCase):
    def test_report_is_the_commands_json(self):
        self.assertEqual(kparse.report(JAVA), self.report(JAVA))
        made = kparse.report([str(CLUSTER)], details=True, lint=False, api=["Produce", 1], to=timedelta(seconds=20))
        self.assertEqual(made, self.report("--details", "--no-lint", "--api", "Produce,Fetch", "--to", "+20s", CLUSTER))
        start = datetime(2026, 12, 26, 8, 2, 30, tzinfo=UTC)
        self.assertEqual(kparse.report(CLUSTER, from_=start), self.report("--from", "08:02:30", CLUSTER))

    def test_report_has_the_commands_tables(self):
        report = kparse.report(CLUSTER)
        for name in ("summary", "incidents", "events", "topics", "brokers", "apis", "errors", "timeline"):
            text = self.run_kparse("report", "--table", name, CLUSTER)
            self.assertEqual(report.to_csv(name), text)
            header, *lines = text.splitlines()
            self.assertEqual([",".join(row) for row in report.table(name)], [header] * len(lines))
            self.assertEqual(pyarrow.Table.from_pylist(report.table(name)).num_rows, len(lines))
        self.assertEqual(report.table()[0]["requests"], report["seen"]["requests"])
        self.assertRaisesRegex(kparse.UsageError, "timeline", report.table, "lag")
        self.assertRaisesRegex(kparse.UsageError, "brief", kparse.report(JAVA, brief=True).table, "incidents")
        with self.assertWarnsRegex(kparse.CaptureWarning, "encrypted"):
            self.assertEqual(kparse.report(CLUSTER.parents[1] / "tls/tls13.pcap").table("errors"), [])

    def test_notebook_gets_the_html_report(self):
        report = kparse.report(JAVA)
        self.assertEqual(report.to_html(), self.run_kparse("report", "--format", "html", JAVA))
        self.assertIn(html.escape(report.to_html()), report._repr_html_())
        self.assertEqual(report.to_text(), self.run_kparse("report", JAVA))
        self.assertEqual(copy.deepcopy(report), report)

    def test_separate_reports_have_the_page_of_the_command(self):
        reports = kparse.report([JAVA, CLUSTER], separate=True, brief=False)
        self.assertEqual(reports.to_html(), self.run_kparse("report", "--separate", "--format", "html", JAVA, CLUSTER))
        self.assertIn(html.escape(reports.to_html()), reports._repr_html_())
        with self.assertRaises(kparse.InputError) as raised:
            kparse.report([JAVA, self.folder / "missing.pcap"], separate=True)
        self.assertIn(">unreadable<", raised.exception.result.to_html())

    def test_save_and_merge(self):
        files = [self.folder / f"{shard}.kps" for shard in range(2)]
        for shard, file in enumerate(files):
            kparse.save(CLUSTER, file, shard=(shard, 2))
        self.assertEqual(kparse.merge(self.folder), self.merged(*files))
        self.assertRaisesRegex(kparse.DataError, "not a saved summary", kparse.merge, JAVA)

    def test_topic_ids(self):
        topic_id = next(topic["topicId"] for topic in kparse.report(JAVA)["topics"] if topic["topicId"])
        names, saved = self.folder / "topics.txt", self.folder / "java.kps"
        names.write_text(f"{topic_id}=renamed\n")
        self.assertIn("renamed", kparse.report(JAVA, topic_ids=names).to_text())
        self.assertRaisesRegex(kparse.UsageError, "takes files", kparse.report, JAVA, topic_ids={topic_id: "a"})
        kparse.save(JAVA, saved)
        names.write_text("-K0VpgQ5RyGbxMXwWq_xbA=other\n")
        self.assertIn("named only at the merge", kparse.merge(saved, topic_ids=names).to_text())

    def test_keywords_are_discoverable(self):
        (options,) = typing.get_args(typing.get_type_hints(kparse.records)["options"])
        keywords = typing.get_type_hints(options)
        self.assertLessEqual({"topic", "key", "from_", "client_id", "max_batch", "registry"}, keywords.keys())
        self.assertFalse({"format", "output", "interface", "template", "select"} & keywords.keys())
        self.assertEqual(keywords["names"], typing.Literal["first", "all"] | None)

    def test_encode_fills_in_defaults(self):
        # In Kafka's MetadataRequest.json, topics is empty and allowAutoTopicCreation is true by default.
        self.assertEqual(kparse.encode({}, message="MetadataRequest", version=4, defaults=True), b"\0\0\0\0\1")
        self.assertRaisesRegex(kparse.DataError, "topics", kparse.encode, {}, message="MetadataRequest", version=4)

    def test_errors_name_their_cause(self):
        for options, cause in (
            ({"topik": "a"}, "did you mean topic"),
            ({"max_batch": "much"}, "'much' for max_batch"),
            ({"topic": []}, "empty list"),
            ({"from_": datetime(2026, 1, 1)}, "time zone"),
            ({"output": "a"}, "only for the command line"),
            ({"topic": "a\0b"}, "null character"),
        ):
            self.assertRaisesRegex(kparse.UsageError, cause, kparse.report, JAVA, **options)
            self.assertRaisesRegex(kparse.UsageError, cause, kparse.records, JAVA, **options)
        self.assertRaisesRegex(FileNotFoundError, "missing.pcap", kparse.report, "missing.pcap")
        self.assertRaisesRegex(kparse.InputError, "README.md", list, kparse.frames(SAMPLES / "README.md"))
        self.assertRaisesRegex(duckdb.Error, "missing.pcap", duckdb.from_arrow(kparse.frames("missing.pcap")).fetchall)

    def test_readable_files_are_not_lost(self):
        with self.assertRaises(kparse.InputError) as caught:
            kparse.report([JAVA, "missing.pcap"])
        self.assertEqual(caught.exception.result["apis"], kparse.report(JAVA)["apis"])
        file = self.folder / "a.parquet"
        self.assertRaises(kparse.InputError, kparse.records([JAVA, "missing.pcap"]).to_parquet, file)
        self.assertEqual(pyarrow.parquet.read_table(file), pyarrow.table(kparse.records(JAVA)))
        self.assertRaises(kparse.InputError, kparse.records("missing.pcap").to_parquet, file)
        self.assertGreater(pyarrow.parquet.read_table(file).num_rows, 0)
        self.assertEqual(os.listdir(self.folder), ["a.parquet"])

    def test_no_input_or_key_log_is_replaced(self):
        text = b"CLIENT_RANDOM " + b"a" * 64 + b" " + b"b" * 96
        keys, config = self.file("keys", text), self.file("config", b"")
        self.assertRaisesRegex(kparse.UsageError, "key log", kparse.save, JAVA, keys)
        self.assertRaisesRegex(kparse.UsageError, "also an input", kparse.save, JAVA, config, config=config)
        self.assertRaisesRegex(
            kparse.UsageError, "also an input", kparse.findings(JAVA, config=config).to_parquet, config
        )
        self.assertEqual((keys.read_bytes(), config.read_bytes()), (text, b""))

    def test_no_capture_is_replaced(self):
        capture = self.file("a.pcap", JAVA.read_bytes())
        self.assertRaisesRegex(kparse.UsageError, "is a capture", kparse.save, JAVA, capture)
        self.assertRaisesRegex(kparse.UsageError, "also an input", kparse.frames(self.folder).to_parquet, capture)
        self.assertEqual(capture.read_bytes(), JAVA.read_bytes())

    def test_what_was_not_seen_is_a_warning(self):
        for read in (list, pyarrow.table, lambda table: duckdb.from_arrow(table).fetchall()):
            table = kparse.records(SAMPLES / "lost-packets.pcap")
            with self.assertWarnsRegex(kparse.CaptureWarning, "not seen: .* lost"):
                read(table)
            self.assertIn("lost", table.warnings[0])


class Messages(unittest.TestCase):
    def test_round_trip(self):
        message = kparse.decode(REQUEST)
        self.assertEqual((message["message"], message["version"]), ("ApiVersionsRequest", 0))
        self.assertEqual(message["header"]["clientId"], "demo")
        self.assertEqual(kparse.encode(message), REQUEST)
        self.assertEqual(kparse.encode(message, frame=False), REQUEST[4:])
        body = kparse.decode(RESPONSE[8:], message="ApiVersionsResponse", version=0)
        self.assertEqual(body["body"], {"errorCode": 35, "apiKeys": []})
        self.assertEqual(kparse.encode(body), RESPONSE[8:])
        self.assertEqual(
            kparse.encode({"authBytes": b"\1"}, message="SaslAuthenticateRequest", version=1), b"\0\0\0\1\1"
        )

    def test_check_exchange(self):
        other = RESPONSE[:4] + b"\1" + RESPONSE[5:]
        self.assertEqual(kparse.check_exchange(REQUEST, bytearray(RESPONSE)), [])
        self.assertEqual([finding["rule"] for finding in kparse.check_exchange(REQUEST, other)], ["KP-CORR"])
        self.assertEqual(kparse.check_exchange(REQUEST, other, ignore=["KP-CORR"]), [])

    def test_check(self):
        self.assertEqual(kparse.check(REQUEST), [])
        self.assertEqual(kparse.check(RESPONSE, response="ApiVersionsResponse", version=0), [])
        self.assertEqual([f["mistakes"][0]["kind"] for f in kparse.check(REQUEST[4:])], ["missing-size"])
        for options in ({"response": "Fetc", "version": 4}, {"response": "Fetch"}, {"ignore": "KP-NOPE"}):
            self.assertRaises(kparse.UsageError, kparse.check, RESPONSE, **options)

    def test_data_error_has_field_and_offset(self):
        # FindCoordinator v3, whose key has the classic length 7 where a compact one belongs.
        request = bytes.fromhex("0000001a 000a 0003 00000001 0004 64656d6f 00 0007 62696c6c696e67 00 00")
        with self.assertRaises(kparse.DataError) as raised:
            kparse.decode(request)
        self.assertEqual((raised.exception.field, raised.exception.offset), ("key", 19))

    def test_the_pytest_sample(self):
        sample = runpy.run_path(str(SAMPLES.parent / "client-tests/test_encoder.py"))
        tests = [function for name, function in sample.items() if name.startswith("test_")]
        self.assertEqual(len(tests), 3)
        for test in tests:
            test()

    def test_several_and_broken(self):
        self.assertEqual(kparse.decode_all(REQUEST + RESPONSE)[1]["body"]["errorCode"], 35)
        self.assertRaisesRegex(kparse.DataError, "decode_all", kparse.decode, REQUEST + RESPONSE)
        self.assertRaises(kparse.DataError, kparse.decode, b"hello")
        self.assertRaisesRegex(
            kparse.DataError, "apiKeys", kparse.decode, RESPONSE[8:-1], message="ApiVersionsResponse", version=0
        )
        with self.assertRaisesRegex(kparse.DataError, "errorCode"):
            kparse.encode({"errorCode": 1 << 20, "apiKeys": []}, message="ApiVersionsResponse", version=0)
        self.assertRaisesRegex(kparse.UsageError, "FetchRequest", kparse.decode, REQUEST, message="FechRequest")


class Threads(PythonCase):
    def test_the_gil_is_released(self):
        # The reading ends only if another thread can write.
        for read in (lambda path: kparse.report(path)["seen"]["records"], lambda path: len(list(kparse.records(path)))):
            os.mkfifo(pipe := self.folder / "pipe")
            writer = threading.Thread(target=lambda pipe=pipe: pipe.write_bytes(JAVA.read_bytes()))
            writer.start()
            self.assertEqual(read(pipe), kparse.report(JAVA)["seen"]["records"])
            writer.join()
            pipe.unlink()

    def test_ctrl_c(self):
        for call in (
            "kparse.report(path)",
            "list(kparse.records(path))",
            "kparse.frames(path).to_parquet(path + '.parquet')",
            # Arrow's interface can only fail with an errno. The interrupt follows as soon as Python code runs.
            "with contextlib.suppress(OSError): pyarrow.table(kparse.findings(path))",
        ):
            with self.subTest(call):
                os.mkfifo(pipe := self.folder / "pipe")
                prelude = "import contextlib, kparse, pyarrow, signal"
                handler = "signal.signal(signal.SIGINT, signal.default_int_handler)"
                child = subprocess.Popen(
                    [sys.executable, "-c", f"{prelude}; {handler}; path = {str(pipe)!r}\n{call}"],
                    stderr=subprocess.PIPE,
                    text=True,
                )
                self.addCleanup(child.kill)
                # The pipe stays open, so only the signal can end the reading.
                with open(pipe, "wb", buffering=0) as writer:
                    pipe.unlink()
                    writer.write(JAVA.read_bytes())
                    child.send_signal(2)
                    self.assertIn("KeyboardInterrupt", child.communicate(timeout=120)[1])
                self.assertEqual(os.listdir(self.folder), [])


if __name__ == "__main__":
    unittest.main()
