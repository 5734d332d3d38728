#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Findings are the same whether a topic id gets its name late or has it from the start.

usage: late_names.py KPARSE SAMPLES
"""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

TOPIC_ID = "AAECAwQFBgcICQoLDA0ODw"
TRACEPARENT = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"
METADATA = {"request": "Metadata", "version": 12, "answer": {"topics": [{"name": "orders", "topicId": TOPIC_ID}]}}


def lint(capture, *options):
    done = subprocess.run([KPARSE, "lint", "--format", "json", *options, capture], capture_output=True, check=True)
    return json.loads(done.stdout)["findings"], done.stderr


def produce(records, *, by_id, partition=0):
    topic = {"topicId": TOPIC_ID} if by_id else {"name": "orders"}
    data = [{**topic, "partitionData": [{"index": partition, "records": [{"records": records}]}]}]
    return {"request": "Produce", "version": 13 if by_id else 9, "body": {"acks": 0, "topicData": data}}


def fetch_by_id(records):
    topic = {"topicId": TOPIC_ID, "partitions": [{"partitionIndex": 0, "records": [{"records": records}]}]}
    return {"request": "Fetch", "version": 13, "answer": {"responses": [topic]}}


def traced(value):
    return {"value": "v", "headers": [["traceparent", value]]}


class LateNames(unittest.TestCase):
    def only_finding(self, rule, *steps):
        with tempfile.TemporaryDirectory() as folder:
            script, capture = Path(folder, "script.yaml"), Path(folder, "late.pcapng")
            script.write_text(json.dumps({"steps": [*steps, METADATA]}))
            subprocess.run([KPARSE, "craft", script, "-o", capture], check=True)
            [finding], _ = lint(capture, "--select", rule)
        self.assertEqual(finding["topic"], "orders")
        return finding["message"]

    def test_samples(self):
        captures = sorted(Path(SAMPLES).rglob("*.pcap*"))
        self.assertTrue(captures)
        for capture in captures:
            with self.subTest(capture.name):
                self.assertEqual(lint(capture), lint(capture, "--names", "all"))

    def test_a_share_is_of_the_whole_topic(self):
        steps = produce([traced(TRACEPARENT)], by_id=False), fetch_by_id([{"value": "v"}] * 3)
        self.assertIn("25 % of the records", self.only_finding("KP-HDR-TRACE", *steps))

    def test_a_client_that_uses_both_forms(self):
        steps = produce([{"key": "k", "value": "v"}], by_id=False), produce([{"value": "v"}], by_id=True)
        self.assertIn("1 record without a key, while others", self.only_finding("KP-KEY-NULL", *steps))

    def test_keys_are_compared_across_both_forms(self):
        records = [{"key": key, "value": "v"} for key in "abc"]
        steps = produce(records, by_id=False), produce(records, by_id=True, partition=1)
        self.assertIn("3 keys were sent", self.only_finding("KP-KEY-SPLIT", *steps))

    def test_a_recreated_topic_is_one_finding(self):
        before = {**METADATA, "answer": {"topics": [{"name": "orders", "topicId": "B" + TOPIC_ID[1:]}]}}
        empty = produce([{"key": "k", "value": ""}], by_id=False)
        self.assertIn("2 empty values", self.only_finding("KP-NULL-EMPTY", before, empty, METADATA, empty))

    def test_a_fetched_copy_is_no_second_finding(self):
        self.only_finding("KP-HDR-TRACE-BAD", produce([traced("x")], by_id=False), fetch_by_id([traced("x")]))


if __name__ == "__main__":
    KPARSE, SAMPLES = sys.argv[1:]
    unittest.main(argv=sys.argv[:1])
