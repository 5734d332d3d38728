# SPDX-License-Identifier: MIT
"""--require with the command that it suggests, --tombstones and --without-aborted."""

import json
import os
import shlex
import unittest
from collections import Counter
from pathlib import Path

from header_report_test import client, fetch, produce
from kit.kparse_case import SAMPLES, KparseCase

REAL = Path(os.environ.get("KPARSE_SHARED", "")) / "captures/real"
if not REAL.is_dir():
    REAL = SAMPLES.parents[1] / "tests/data/captures/real"


def batch(offset, key, producer=1):
    marker = key in ("COMMIT", "ABORT")
    return {
        "baseOffset": offset,
        "producerId": producer,
        "producerEpoch": 0,
        "baseSequence": -1 if marker else offset,
        "transactional": True,
        "control": marker,
        "records": [{"control": key} if marker else {"key": key, "value": "v"}],
    }


def write(offset, key, **other):
    step = produce(**(other or batch(offset, key) | {"baseOffset": 0}))
    step["body"]["transactionalId"] = None if other else "t"
    step["answer"] = {"responses": [{"name": "orders", "partitionResponses": [{"baseOffset": offset}]}]}
    return step


def read(*batches, **partition):
    return fetch() | {"answer": {"responses": [{"topic": "orders", "partitions": [{"records": batches, **partition}]}]}}


def end(committed):
    body = {"transactionalId": "t", "producerId": 1, "producerEpoch": 0, "committed": committed}
    return {"request": "EndTxn", "version": 3, "body": body, "answer": {}}


class Selections(KparseCase):
    def capture(self, *connections):
        return self.craft("it's a.pcapng", {"connections": connections})

    def records(self, *args):
        return [json.loads(line) for line in self.run_kparse("records", "--format", "ndjson", *args).split("\n")[:-1]]

    def missing(self, form, *args):
        """Checks that the suggested commands list what the verdict counts, and returns that number."""
        check = ("headers", f"--require={form}", *args)
        text = self.run_kparse(*check, status=(0, 1, 3))
        if not text.startswith("Required header") or ": missing from" not in text.splitlines()[0]:
            return 0
        counted, listed = Counter(), Counter()
        for row in json.loads(self.run_kparse(*check, "--format", "json", status=(1, 3)))["required"][0]["lacking"]:
            counted[row["copy"] == "produced", row["clientId"], row["host"].strip("[]")] += row["records"]
        for line in text.splitlines():
            if line.startswith("    kparse records "):
                for row in self.records("--bytes", "none", *shlex.split(line)[2:]):
                    listed[row["via"] == "produce", row["clientId"], row["client"].rpartition(":")[0].strip("[]")] += 1
        self.assertEqual(listed, counted)
        return counted.total()


class Crafted(Selections):
    def test_three_options_take_the_same_forms(self):
        capture = self.capture(client("shop", 1, produce({"ta": "1", "tb": "x y"}, {"tb": None}, {"-it's": "1"}, {})))
        forms = {"ta": 3, "t*": 2, "t?": 2, "*": 1, "*=1": 2, "tb=x *": 3, "ta=0x31": 3, "tb=null": 3, "-it's": 3}
        forms |= {"ta: 1": 3, "t?: x y": 3, "ta: 2": 4, "ta:1": 4}
        for form, lacking in (forms | {"TA": 4, "ta,tb": 4, "ta=": 4}).items():
            with self.subTest(form):
                self.assertEqual(self.missing(form, capture), lacking)
                self.assertEqual(len(self.records(f"--header={form}", capture)), 4 - lacking)

    def test_a_colon_may_be_in_a_name_or_before_a_value(self):
        records = {"a: b": "1"}, {"a": "b"}, {"a": "k=v"}, {"a": {"hex": "00ff"}}
        capture = self.capture(client("shop", 1, produce(*records)))
        for form, lacking in {"a: b": 2, "a: b=1": 3, "a: k=v": 3, "a: 00ff": 3, "a=00ff": 4, "a: 62": 4}.items():
            with self.subTest(form):
                self.assertEqual(self.missing(form, capture), lacking)
                self.assertEqual(len(self.records(f"--header={form}", capture)), 4 - lacking)
        self.assertIn("write NAME=VALUE", self.run_kparse("headers", "--require", "a:b", capture, status=1))
        capture = self.capture(client("shop", 1, produce({"a: b": "1", "c": "1"})))
        self.run_kparse("extract", "--redact", capture, "-o", "b.pcapng")
        self.run_kparse("headers", "--require", "a: b", "b.pcapng")
        self.run_kparse("headers", "--require", "c: 1", "b.pcapng", status=3)

    def test_the_command_keeps_filters_and_exemptions(self):
        capture = self.capture(
            client("shop", 1, produce({}, {"a": "1"})),
            client("app", 2, fetch({}, {"a": "1"}), fetch({}, {}, topic="other"), read(batch(2, "COMMIT"))),
            client("tool", 3, fetch({}, topic="__consumer_offsets"), fetch({}, topic="other", version=3, magic=1)),
        )
        for filters, lacking in {"": 3, "--topic=or*": 1, "--topic=*er*": 3, "--client=app": 3, "--api=0": 1}.items():
            with self.subTest(filters):
                self.assertEqual(self.missing("a", *filters.split(), capture), lacking)

    def test_the_worst_verdict_is_first(self):
        capture = self.capture(client("shop", 1, produce({"a": "1"})))
        text = self.run_kparse("headers", "--require", "a*", "--require", "b", capture, status=1)
        self.assertEqual(text.splitlines()[0], "Required header b: missing from 1 record.")
        self.assertNotIn("Nothing stands out", text)

    def test_filler_is_not_accused(self):
        self.run_kparse("extract", "--redact", self.capture(client("shop", 1, produce({"a": "1"}))), "-o", "b.pcapng")
        self.run_kparse("headers", "--require", "a*", "b.pcapng")
        self.run_kparse("headers", "--require", "a=1", "b.pcapng", status=3)
        # Some batches of web-tracker, which always sends the header, become filler.
        self.run_kparse("extract", "--redact", SAMPLES.parent / "incidents/broker-stall.pcap.zst", "-o", "c.pcapng")
        (check,) = self.lines("headers", "--require=traceparent", "--format=json", "c.pcapng", status=1)[0]["required"]
        self.assertEqual([row["clientId"] for row in check["lacking"]], ["log-shipper"])

    def assert_keys(self, option, capture, expected):
        traced = json.loads(self.run_kparse("trace", option, "--by", "key", "--format", "json", capture))["trace"]
        self.assertEqual({row["mark"] for row in traced}, set(expected))
        self.assertCountEqual([row["key"] for row in self.records(option, capture)], expected)

    def test_tombstones(self):
        records = [{"key": "a", "value": None}, {"key": "b", "value": "null"}, {"key": "c", "value": ""}]
        self.assert_keys("--tombstones", self.capture(client("shop", 1, write(0, "", records=records))), "a")

    def test_endtxn_decides_for_every_copy(self):
        steps = [write(0, "a"), read(batch(0, "a")), end(False), write(2, "b"), end(True), write(4, "c")]
        capture = self.capture(client("shop", 1, *steps))
        self.assert_keys("--without-aborted", capture, "bc")
        self.assertIn("kept 1 record whose transaction has an unknown outcome", self.said)
        self.assertEqual(self.records("--without-aborted", "--api", "Fetch", capture), [])

    def test_a_marker_ends_only_its_producers_transaction(self):
        steps = [read(batch(0, "a"), batch(1, "b", 2)), read(batch(2, "ABORT"), batch(3, "COMMIT", 2))]
        self.assert_keys("--without-aborted", self.capture(client("app", 1, *steps)), "b")
        self.assertEqual(self.said, "")

    def test_skipped_offsets_may_hide_a_commit(self):
        steps = [read(batch(0, "a")), read(batch(2, "b"), batch(3, "ABORT"))]
        self.assert_keys("--without-aborted", self.capture(client("app", 1, *steps)), "a")
        self.assertIn("unknown outcome", self.said)

    def test_a_fetch_responses_list_applies_to_the_produced_copy(self):
        steps = [write(0, "a"), read(batch(0, "a"), abortedTransactions=[{"producerId": 1, "firstOffset": 0}])]
        self.assertEqual(self.records("--without-aborted", self.capture(client("app", 1, *steps))), [])

    def test_clusters_count_their_producer_ids_apart(self):
        def cluster(number, *steps):
            metadata = {"request": "Metadata", "version": 9, "answer": {"clusterId": f"c{number}"}}
            return client(f"app{number}", number, *steps, metadata) | {"server": f"10.0.{number}.9:9092"}

        capture = self.capture(cluster(1, write(0, "a"), end(False)), cluster(2, write(0, "b")))
        self.assert_keys("--without-aborted", capture, "b")


class Real(Selections):
    def test_the_suggested_command_agrees(self):
        total = 0
        for capture in sorted(path for folder in (REAL, SAMPLES) for path in folder.rglob("*.pcap*")):
            if capture.suffix not in (".pcap", ".pcapng", ".zst", ".gz"):
                continue
            for form in ("traceparent", "t*=*1*"):
                with self.subTest(capture=capture.name, form=form):
                    total += self.missing(form, capture)
        self.assertGreater(total, 0)


if __name__ == "__main__":
    unittest.main()
