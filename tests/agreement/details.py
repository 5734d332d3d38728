#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""report --details, trace, txns and lint give the same answers, on the samples and on crafted captures.

usage: details.py KPARSE SAMPLES
The expected values of the crafted captures follow from the times and offsets in their scripts.
"""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

TOPIC_ID = "AAECAwQFBgcICQoLDA0ODw"


def output(kparse, *args):
    return subprocess.run([kparse, *map(str, args)], capture_output=True, check=True, text=True).stdout


def document(kparse, command, capture, *more):
    return json.loads(output(kparse, command, "--quiet", "--format", "json", *more, capture))


def count_findings(kparse, rule, capture):
    lines = output(kparse, "lint", "--quiet", "--format", "ndjson", "--select", rule, capture).splitlines()
    return sum(f.get("count", 1) for f in map(json.loads, lines) if f.get("rule") == rule)


def check_agreement(test, kparse, capture):
    """Compares the commands on one capture, and returns the details of its report."""
    details = document(kparse, "report", capture, "--details")["details"]
    traced = document(kparse, "trace", capture, "--limit", "0")["delays"]
    members = ("topic", "client", "host", "group", "delayMs")
    test.assertEqual(
        [[row[m] or None for m in members] for row in details["delays"]],
        [[row[m] or None for m in members] for row in traced if row["delayMs"]["max"] is not None],
    )
    for row in traced:
        test.assertLessEqual(row["matched"], row["records"])
    resent = details["transactions"]["repeatedBatches"]
    duplicates = count_findings(kparse, "KP-SEQ-DUP", capture)
    # KP-SEQ-DUP leaves out the retry of a refused batch.
    errors = document(kparse, "report", capture, "--no-lint")["errors"]
    failures = sum(e["count"] for e in errors if e["api"] == "Produce")
    test.assertTrue(duplicates <= resent <= duplicates + failures, (duplicates, resent, failures))
    test.assertEqual(sum(p["sequences"]["repeated"] for p in document(kparse, "txns", capture)["txns"]), resent)
    test.assertEqual(sum(row["answers"] for row in details["stuck"]), count_findings(kparse, "KP-FETCH-STUCK", capture))
    return details


def batch(count, **header):
    return [{**header, "records": [{"value": "v"}] * count}]


def produce(at, records, offset=None, error=0, took="1ms"):
    topics = [{"name": "orders", "partitionData": [{"index": 0, "records": records}]}]
    step = {"request": "Produce", "version": 9, "at": at, "took": took, "body": {"acks": -1, "topicData": topics}}
    if offset is not None:
        partitions = [{"index": 0, "baseOffset": offset, "errorCode": error}]
        step["answer"] = {"responses": [{"name": "orders", "partitionResponses": partitions}]}
    return step


def fetch(at, offset, count):
    """Fetches by topic id. The response comes 1 ms after `at`."""
    asked = [{"topicId": TOPIC_ID, "partitions": [{"partition": 0, "fetchOffset": offset}]}]
    got = [{"partitionIndex": 0, "highWatermark": 20, "records": batch(count, baseOffset=offset) if count else []}]
    answer = {"responses": [{"topicId": TOPIC_ID, "partitions": got}]}
    return {"request": "Fetch", "version": 13, "at": at, "body": {"topics": asked}, "answer": answer}


def client(name, *steps):
    return {"clientId": name, "steps": list(steps)}


class Agreement(unittest.TestCase):
    kparse = samples = None

    def craft(self, *connections):
        """Returns a capture in which the topic id gets its name only at the end."""
        answer = {"topics": [{"name": "orders", "topicId": TOPIC_ID}]}
        metadata = client("admin", {"request": "Metadata", "version": 12, "at": "60s", "answer": answer})
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        script, capture = Path(folder.name, "script.json"), Path(folder.name, "capture.pcapng")
        script.write_text(json.dumps({"connections": [*connections, metadata]}))
        output(self.kparse, "craft", script, capture)
        return capture

    def details(self, *connections):
        return check_agreement(self, self.kparse, self.craft(*connections))

    def test_samples(self):
        rows = 0
        for capture in sorted(Path(self.samples).glob("*.pcap*")):
            with self.subTest(capture.name):
                rows += len(check_agreement(self, self.kparse, capture)["delays"])
        self.assertGreater(rows, 3)

    def test_fetch_by_id_before_the_produce_response(self):
        details = self.details(
            client("writer", produce("100ms", batch(3), 7, took="50ms")),
            client("reader", fetch("104ms", 7, 3), fetch("400ms", 7, 3)),
        )
        [row] = details["delays"]
        self.assertEqual((row["topic"], row["client"], row["records"]), ("orders", "reader", 3))
        self.assertAlmostEqual(row["delayMs"]["max"], 5, delta=0.3)

    def test_delay_of_a_resent_batch_runs_from_the_attempt_that_was_written(self):
        records = batch(2, producerId=74, producerEpoch=0, baseSequence=5)
        not_leader, timed_out = 6, 7
        for error, expected in ((timed_out, 1001), (not_leader, 101)):
            with self.subTest(error=error):
                details = self.details(
                    client("writer", produce("100ms", records, -1, error), produce("1s", records, 7)),
                    client("reader", fetch("1100ms", 7, 2)),
                )
                self.assertAlmostEqual(details["delays"][0]["delayMs"]["max"], expected, delta=0.3)
                self.assertEqual(details["transactions"]["repeatedBatches"], 1)

    def test_a_split_batch_is_not_a_resend(self):
        def part(sequence, count):
            return batch(count, producerId=74, producerEpoch=0, baseSequence=sequence)

        too_large = 10
        steps = [produce("1s", part(0, 4), -1, too_large), produce("2s", part(0, 2), 0), produce("3s", part(2, 2), 2)]
        counts = self.details(client("writer", *steps))["transactions"]
        self.assertEqual((counts["repeatedBatches"], counts["sequenceGaps"]), (0, 0))

    def test_a_topic_filter_makes_no_response_incomplete(self):
        asked = {"topics": [{"topic": name, "partitions": [{"partition": 0}]} for name in "ab"]}
        answer = {"responses": [{"topic": name, "partitions": [{"partitionIndex": 0}]} for name in "ab"]}
        capture = self.craft(client("reader", {"request": "Fetch", "version": 11, "body": asked, "answer": answer}))
        found = document(self.kparse, "lint", capture, "--topic", "a", "--select", "KP-RESPONSE-INCOMPLETE")
        self.assertEqual(found["findings"], [])

    def test_stuck_fetch(self):
        [row] = self.details(client("reader", *(fetch(f"{s}s", 5, 2) for s in (1, 2, 3, 4))))["stuck"]
        self.assertAlmostEqual(row.pop("ms"), 3000, delta=0.3)
        where = {"client": "reader", "host": "10.0.0.1", "topic": "orders", "topicId": TOPIC_ID, "partition": 0}
        self.assertEqual(row, {**where, "offset": 5, "behind": 15, "answers": 4})

    def test_consumers_that_each_read_from_the_beginning_are_not_stuck(self):
        readers = [{**client("reader", fetch(f"{s}s", 0, 2)), "begin": f"{s - 1}s"} for s in (2, 4, 6, 8)]
        self.assertEqual(self.details(*readers)["stuck"], [])

    def test_the_pause_after_a_member_from_before_the_capture_dies_is_not_zero(self):
        def heartbeat(at, member, epoch, **answer):
            body = {"groupId": "g", "memberId": member, "memberEpoch": epoch}
            answer = {"memberId": member, "memberEpoch": epoch or 6, **answer}
            return {"request": "ConsumerGroupHeartbeat", "version": 1, "at": at, "body": body, "answer": answer}

        assignment = {"topicPartitions": [{"topicId": TOPIC_ID, "partitions": [0]}]}
        killed = client("reader", heartbeat("1s", "old", 4))
        restarted = client("reader", heartbeat("31s", "new", 0, assignment=assignment))
        self.assertIsNone(self.details(killed, restarted)["groups"][0]["standstillMs"])
        self.assertEqual(self.details(restarted)["groups"][0]["standstillMs"], 0)


if __name__ == "__main__":
    Agreement.kparse, Agreement.samples = sys.argv[1:3]
    unittest.main(argv=sys.argv[:1])
