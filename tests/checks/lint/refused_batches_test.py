#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""refused_batches_test.py KPARSE: what lint says became of a batch that the broker refused."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

TIME = 1767225600000
NOT_LEADER, TOO_LARGE, INVALID_RECORD = 6, 10, 87
SPLIT, LOSS, UNKNOWN = ("KP-TOO-LARGE-SPLIT", "notice"), ("KP-TOO-LARGE", "error"), ("KP-TOO-LARGE", "notice")
PIPELINED = {"pipelined": True, "took": "5ms"}


def produce(values, error=0, **fields):
    """Each letter of `values` is a record. With an error of None, there is no response."""
    batch = {"timestamp": TIME, "records": [{"value": {"text": v, "times": 100}} for v in values], **fields}
    body = {"acks": -1, "topicData": [{"name": "t", "partitionData": [{"records": [batch]}]}]}
    step = {"request": "Produce", "version": 9, "body": body}
    if error is not None:
        step["answer"] = {"responses": [{"name": "t", "partitionResponses": [{"errorCode": error}]}]}
    return step


def lint(script):
    with tempfile.TemporaryDirectory() as folder:
        capture = Path(folder, "batches.pcapng")
        subprocess.run([KPARSE, "craft", "-", capture], input=json.dumps(script), text=True, check=True)
        command = [KPARSE, "lint", "--no-config", "--format", "json", "--fail-on", "never", capture]
        return json.loads(subprocess.run(command, capture_output=True, check=True).stdout)["findings"]


def verdicts(*steps, **connection):
    findings = lint({"steps": steps, **connection})
    return {(f["rule"], f["severity"]) for f in findings if f["rule"].startswith(("KP-TOO-LARGE", "KP-ERR-"))}


def message(rule, *steps):
    (text,) = [f["message"] for f in lint({"steps": steps}) if f["rule"] == rule]
    return text


class TooLarge(unittest.TestCase):
    def test_a_split_may_have_new_timestamps(self):
        parts = produce("a", timestamp=TIME + 3), produce("b", timestamp=TIME + 5)
        self.assertEqual(verdicts(produce("ab", TOO_LARGE), *parts), {SPLIT})

    def test_a_part_may_have_new_records_too(self):
        self.assertEqual(verdicts(produce("abcd", TOO_LARGE), produce("ab"), produce("cde")), {SPLIT})

    def test_a_part_may_be_split_again(self):
        steps = produce("abcd", TOO_LARGE), produce("ab", TOO_LARGE), produce("a"), produce("b"), produce("cd")
        self.assertEqual(verdicts(*steps), {SPLIT})

    def test_old_formats_are_split_too(self):
        for magic, codec in (0, "none"), (1, "none"), (1, "gzip"):
            steps = [
                produce(values, error, magic=magic, codec=codec) for values, error in [("ab", 10), ("a", 0), ("b", 0)]
            ]
            self.assertEqual(verdicts(*[step | {"version": 2} for step in steps]), {SPLIT}, (magic, codec))

    def test_later_records_with_repeating_content_are_no_split(self):
        later = [produce("aa", timestamp=TIME + 100 * n) for n in (1, 2)]
        self.assertEqual(verdicts(produce("aaaa", TOO_LARGE), *later), {LOSS})

    def test_the_first_record_alone_is_no_split(self):
        steps = produce("abcd", TOO_LARGE), produce("a"), produce("xyz")
        self.assertEqual(verdicts(*steps), {LOSS})
        self.assertIn("no smaller batch with its last record follows", message("KP-TOO-LARGE", *steps))

    def test_each_pipelined_batch_has_its_own_verdict(self):
        refused = produce("ab", TOO_LARGE) | PIPELINED, produce("cdef", TOO_LARGE)
        self.assertEqual(verdicts(*refused, produce("a"), produce("b")), {SPLIT, LOSS})
        self.assertEqual(verdicts(*refused, produce("cd"), produce("ef"), produce("a"), produce("b")), {SPLIT})

    def test_a_lost_part_proves_no_loss(self):
        lost = {"gap": 200}, {"gap": 50, "from": "server"}
        self.assertEqual(verdicts(produce("ab", TOO_LARGE), *lost, produce("b"), produce("z")), {UNKNOWN})
        self.assertEqual(verdicts(produce("ab", TOO_LARGE), produce("a"), *lost, produce("z")), {UNKNOWN})

    def test_the_end_of_the_capture_proves_no_loss(self):
        self.assertEqual(verdicts(produce("abc", TOO_LARGE), close="open"), {UNKNOWN})
        self.assertEqual(verdicts(produce("abc", TOO_LARGE), produce("a"), produce("b"), close="open"), {UNKNOWN})

    def test_a_client_that_goes_on_or_leaves_has_given_up(self):
        self.assertEqual(verdicts(produce("abc", TOO_LARGE), produce("z"), close="open"), {LOSS})
        self.assertEqual(verdicts(produce("abc", TOO_LARGE)), {LOSS})

    def test_a_larger_batch_of_other_records_is_no_retry(self):
        text = message("KP-TOO-LARGE", produce("ab", TOO_LARGE), produce("c"), produce("xyz", TOO_LARGE))
        self.assertTrue(text.endswith("and no smaller batch with its first record follows."), text)

    def test_a_damaged_batch_has_only_a_size(self):
        # A header of 61 bytes, and two records of 109.
        text = message("KP-TOO-LARGE", produce("ab", TOO_LARGE, crcValid=False))
        self.assertTrue(text.endswith("batch of 279 bytes for t is too large: MESSAGE_TOO_LARGE (10)."), text)


class Outcome(unittest.TestCase):
    def test_the_response_to_a_retry_decides(self):
        steps = [produce("ab", error, lastOffsetDelta=0) for error in (NOT_LEADER, INVALID_RECORD, NOT_LEADER)]
        self.assertTrue(message("KP-BATCH-LOD", *steps).endswith("responded with INVALID_RECORD (87)."))
        self.assertNotIn(("KP-ERR-REFUSED", "error"), verdicts(*steps[:2]))

    def test_a_response_on_another_connection_replaces_the_prediction(self):
        first, second = ([produce("ab", error, lastOffsetDelta=0)] for error in (None, 0))
        findings = lint({"connections": [{"steps": first}, {"begin": "1s", "steps": second}]})
        (text,) = [f["message"] for f in findings if f["rule"] == "KP-BATCH-LOD"]
        self.assertIn("The broker stored it.", text)

    def test_the_way_past_a_batch_is_not_inside_it(self):
        two = [{"value": "a"}, {"value": "b"}]
        batches = [{"records": two, "lastOffsetDelta": 0, "wrong": {"count": 3}}, {"baseOffset": 2, "records": two}]
        body = {"maxBytes": 1 << 20, "topics": [{"topic": "t", "partitions": [{"partitionMaxBytes": 1 << 20}]}]}
        answer = {"responses": [{"topic": "t", "partitions": [{"highWatermark": 4, "records": batches}]}]}
        findings = lint({"steps": [{"request": "Fetch", "version": 11, "body": body, "answer": answer}]})
        self.assertEqual(
            {f["message"].split("gets past it")[1] for f in findings if "gets past" in f["message"]}, {" at offset 2."}
        )


if __name__ == "__main__":
    KPARSE = sys.argv.pop(1)
    unittest.main()
