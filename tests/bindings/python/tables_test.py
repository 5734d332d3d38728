# SPDX-License-Identifier: MIT
"""Tables have the rows of the ndjson output, in each of their readers."""

import base64
import contextlib
import json
import os
import re
import unittest
from datetime import UTC, datetime, timedelta

import duckdb
import polars
import pyarrow
import pyarrow.parquet

import kparse
from python_case import CLUSTER, JAVA, SAMPLES, SHARED, PythonCase

JSON_COLUMNS = {"error", "tls", "carrier", "key_decoded", "value_decoded", "key_schema", "value_schema"}
DEFAULTS = {"injected": False, "role_guessed": False, "offset_exact": True}
EPOCH = datetime.fromtimestamp(0, UTC)


def snake_case(name):
    return re.sub("[A-Z]", lambda letter: "_" + letter[0].lower(), name)


def as_bytes(value):
    if isinstance(value, dict):
        return base64.b64decode(value["base64"])
    return None if value is None else value.encode()


def expected_row(line, columns):
    row = {name: DEFAULTS.get(name) for name in columns} | {snake_case(name): value for name, value in line.items()}
    row.pop("mistakes", None)
    if "rule" in row:
        row["name_inferred"] = bool(row["name_inferred"])
    seconds, fraction = row["time"].rstrip("Z").split(".")
    row["time_ns"] = int(datetime.fromisoformat(seconds + "Z").timestamp()) * 10**9 + int(fraction)
    row["time"] = EPOCH + timedelta(microseconds=row["time_ns"] // 1000)
    for name in {"key", "value", "token"} & row.keys():
        row[name] = as_bytes(row[name])
    row |= {name: None for name in ("key_size", "value_size") if row.get(name) == -1}
    if "headers" in row:
        row["headers"] = [{"name": str(name), "value": as_bytes(value)} for name, value, *_ in row["headers"]]
    return row


def parsed(row):
    as_json = JSON_COLUMNS - {"error"} if "fate" in row else JSON_COLUMNS
    return {name: json.loads(value) if value and name in as_json else value for name, value in row.items()}


class Tables(PythonCase):
    def compare(self, command, capture, *words, **options):
        table = {"records": kparse.records, "frames": kparse.frames, "lint": kparse.findings}[command](
            capture, **options
        )
        lines = [
            json.loads(line)
            for line in self.run_kparse(command, "--format", "ndjson", capture, *words).split("\n")[:-1]
        ]
        arrow = pyarrow.table(table)
        arrow.validate(full=True)
        rows = list(table)
        self.assertEqual(len(rows), len(lines))
        for row, line in zip(rows, lines, strict=True):
            self.assertEqual(parsed(row), expected_row(line, table.columns))
        self.assertEqual(pyarrow.Table.from_pylist(rows, arrow.schema), arrow)
        self.assertEqual(polars.DataFrame(table).to_arrow().cast(arrow.schema), arrow)
        self.assertEqual(pyarrow.table(duckdb.sql('select * from "table"')).cast(arrow.schema), arrow)
        return len(rows)

    def test_batches(self):
        self.assertGreater(self.compare("records", JAVA, "--batches", batches=True), 0)
        self.assertIn("next_offset", kparse.records(JAVA, batches=True).columns)
        self.assertIn("value", kparse.records(JAVA, batches=False).columns)

    def compare_all(self, captures):
        for command in ("records", "frames", "lint"):
            rows = 0
            for capture in captures:
                with self.subTest(command, capture=capture.name):
                    rows += self.compare(command, capture)
            self.assertGreater(rows, 20)

    def test_a_table_is_true_if_it_has_a_row(self):
        self.assertFalse(kparse.records(JAVA, topic="absent"))
        self.assertFalse(kparse.findings(JAVA, select="KP-CRC"))
        table = kparse.frames(JAVA, count=3)
        self.assertTrue(table)
        self.assertEqual(len(list(table)), 3)
        self.assertTrue(table)
        self.assertRaises(kparse.InputError, bool, kparse.frames(self.folder / "missing.pcap"))

    def test_samples(self):
        self.compare_all([*sorted(SAMPLES.glob("*.pcap*")), *sorted(SAMPLES.parent.glob("tls/*.pcap*")), CLUSTER])

    @unittest.skipUnless(SHARED.is_dir(), f"{SHARED} is not here")
    def test_real_captures(self):
        self.compare_all(sorted(path for path in (SHARED / "real").rglob("*.pcap*") if ".json" not in path.name))

    def test_options_that_add_members(self):
        values = SAMPLES.parent / "values/orders.pcapng"
        self.assertGreater(self.compare("records", values, "--decode-values", decode_values=True), 0)
        self.assertGreater(self.compare("records", SAMPLES / "otel-traceparent.pcap", "--recognise", recognise=True), 0)
        self.assertEqual(self.compare("records", JAVA, "--count", 3, count=3), 3)
        self.assertEqual(self.compare("records", JAVA, "--topic", "none", topic="none"), 0)

    def test_text_is_valid_and_bytes_are_exact(self):
        record = {"key": {"hex": "ff00"}, "value": None, "headers": [["XXXX", None], ["a", ""], ["a", "1"]]}
        body = {"acks": 0, "topicData": [{"name": "YYYY", "partitionData": [{"records": [{"records": [record]}]}]}]}
        capture = self.craft("a.pcapng", {"steps": [{"request": "Produce", "version": 9, "body": body}]})
        capture.write_bytes(capture.read_bytes().replace(b"XXXX", b"a\xff\0b").replace(b"YYYY", b"t\xc3\xc3\xa9"))
        self.compare("records", capture)
        (row,) = polars.DataFrame(kparse.records(capture)).to_dicts()
        self.assertEqual((row["topic"], row["key"], row["value"]), ("t\ufffd\xe9", b"\xff\0", None))
        self.assertEqual([tuple(h.values()) for h in row["headers"]], [("a\ufffd\0b", None), ("a", b""), ("a", b"1")])

    def test_timeline(self):
        report = kparse.report(CLUSTER)
        series = report["timeline"]["series"]
        rows = list(kparse.timeline(CLUSTER))
        expected = [(s["name"], s["labels"].get("topic"), value) for s in series for value in s["values"]]
        self.assertEqual([(row["name"], row["topic"], row["value"]) for row in rows], expected)
        self.assertEqual(rows[1]["time"] - rows[0]["time"], timedelta(milliseconds=report["timeline"]["stepMs"]))
        self.assertEqual(rows[0]["time"], datetime.fromisoformat(report["timeline"]["start"]))

    def test_lazy_polars_reads_for_each_scan(self):
        records = kparse.records(CLUSTER, names="all")
        lazy, eager = records.scan_polars(), polars.DataFrame(records)

        def joined(frame):
            sides = [frame.filter(via=via).select("topic", "partition", "offset") for via in ("produce", "fetch")]
            return sides[0].join(sides[1], on=["topic", "partition", "offset"]).collect().height

        self.assertEqual(joined(lazy), joined(eager.lazy()))
        self.assertTrue(lazy.head(9000).collect().equals(eager.head(9000)))
        self.assertTrue(lazy.filter(via="produce").head(5).collect().equals(eager.filter(via="produce").head(5)))
        self.assertEqual(lazy.select(polars.len()).collect().item(), eager.height)

    def test_relative_path_stays_with_its_directory(self):
        with contextlib.chdir(SAMPLES):
            records = kparse.records(JAVA.name)
        self.assertEqual(len(list(records)), len(list(kparse.records(JAVA))))

    def test_log_segments(self):
        data = SAMPLES.parents[1] / "tests/data/log_segments"
        self.assertEqual(self.compare("records", data / "orders-0"), 20)
        self.assertEqual(self.compare("records", data / "__consumer_offsets-0"), 4)
        copy = self.folder / "copy.log"
        copy.write_bytes(min(data.glob("orders-0/*.log")).read_bytes())
        self.assertEqual(self.compare("records", copy, "--offset", "3-", offset="3-"), 9)

    def test_parquet_and_self_join(self):
        records = kparse.records(JAVA)
        file = self.folder / "records.parquet"
        rows = records.to_parquet(file, compression="snappy")
        self.assertEqual(pyarrow.parquet.read_table(file), pyarrow.table(records))
        self.assertEqual(duckdb.sql("select count(*) from records a, records b").fetchall(), [(rows * rows,)])

    def test_files_keep_their_links_and_owners(self):
        link, target, loop = self.folder / "latest", self.folder / "monday", self.folder / "loop"
        link.symlink_to("monday")
        loop.symlink_to("loop")
        kparse.save(JAVA, link)
        self.assertRaises(OSError, kparse.save, JAVA, loop)
        self.assertTrue(link.is_symlink() and loop.is_symlink() and target.stat().st_size > 0)
        if os.geteuid() == 0:
            os.chown(target, 1234, 2345)
            kparse.save(JAVA, link)
            self.assertEqual((target.stat().st_uid, target.stat().st_gid), (1234, 2345))

    def test_files_are_no_more_readable_than_inputs_and_content(self):
        self.addCleanup(os.umask, os.umask(0o022))
        days, file = self.folder / "days", self.folder / "out"
        days.mkdir()
        (days / "a.pcap").write_bytes(JAVA.read_bytes())
        embedded = SAMPLES / "../tls/tls12-embedded-secrets.pcapng"
        for write in kparse.save, lambda path, file: kparse.frames(path).to_parquet(file):
            for source, mode, expected in (days, 0o644, 0o644), (days, 0o600, 0o600), (embedded, 0o644, 0o600):
                (days / "a.pcap").chmod(mode)
                file.unlink(missing_ok=True)
                for _ in "new", "replaced":
                    write(source, file)
                    self.assertEqual(file.stat().st_mode & 0o777, expected)
                    file.chmod(0o644)

    def test_files_follow_the_rule_of_the_command(self):
        tls, keys = SAMPLES / "../tls/tls13.pcap", SAMPLES / "../tls/tls13.keylog.txt"
        writers = {"saved": kparse.save, "rows": lambda path, file, **how: kparse.frames(path, **how).to_parquet(file)}
        for name, write in writers.items():
            file = self.folder / name
            write(tls, file, keylog=keys)
            earlier = file.read_bytes()
            self.assertEqual(file.stat().st_mode & 0o777, 0o600)
            self.assertRaises(kparse.InputError, write, self.folder / "missing.pcap", file)
            self.assertRaisesRegex(kparse.InputError, "was kept, because no Kafka", write, tls, file)
            file.chmod(0o444)
            self.assertRaisesRegex(kparse.UsageError, "write-protected", write, JAVA, file)
            self.assertEqual(file.read_bytes(), earlier)
            file.chmod(0o640)
            write(JAVA, file)
            self.assertEqual(file.stat().st_mode & 0o777, 0o640)
            with open(self.folder / "log", "wb", buffering=0) as log:
                log.write(b"before")
                write(JAVA, f"/dev/fd/{log.fileno()}")
            self.assertEqual((self.folder / "log").read_bytes(), b"before" + file.read_bytes())


class Credentials(PythonCase):
    def test_they_need_asking_for(self):
        record = {"value": "pg://app:pw1@db", "headers": [["Authorization", "Bearer t0ken1"], ["tenant", "acme"]]}
        body = {"acks": 0, "topicData": [{"name": "t", "partitionData": [{"records": [{"records": [record]}]}]}]}
        capture = self.craft("a.pcapng", {"steps": [{"request": "Produce", "version": 9, "body": body}]})
        for options, value, header in (
            ({}, b"pg://app:***@db", b"(redacted)"),
            ({"secrets": "show"}, b"pg://app:pw1@db", b"Bearer t0ken1"),
        ):
            (row,) = pyarrow.table(kparse.records(capture, **options)).to_pylist()
            self.assertEqual(row["value"], value)
            self.assertEqual([h["value"] for h in row["headers"]], [header, b"acme"])


if __name__ == "__main__":
    unittest.main()
