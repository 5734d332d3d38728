# SPDX-License-Identifier: MIT
"""The fate of each copy of a record, in every output. tests/conformance/fates.py checks real captures."""

import csv
import json
import select
import subprocess
import unittest

from header_report_test import client
from kit.kparse_case import KPARSE, KparseCase
from kit.linux_only import needs_linux
from record_selections_test import batch, end, write

NOT_LEADER, TIMED_OUT, TOO_LARGE, DUPLICATE_SEQUENCE = 6, 7, 10, 46


def records(*keys):
    return [{"key": key, "value": "v"} for key in keys]


def send(key, offset=None, error=0, sequence=None, topic="orders", acks=-1, **more):
    """Without an offset or an error, there is no response."""
    idempotent = {} if sequence is None else {"producerId": 7, "producerEpoch": 0, "baseSequence": sequence}
    sent = {"records": records(key), "timestamp": 1000} | idempotent | more
    body = {"acks": acks, "topicData": [{"name": topic, "partitionData": [{"records": [sent]}]}]}
    step = {"request": "Produce", "version": 9, "body": body}
    if offset is not None or error:
        result = {"baseOffset": -1 if error else offset, "errorCode": error}
        step["answer"] = {"responses": [{"name": topic, "partitionResponses": [result]}]}
    return step


def read(offset, *batches, body=None, session=0, **partition):
    """With None for the offset, the request does not name the partition."""
    topics = [] if offset is None else [{"topic": "orders", "partitions": [{"fetchOffset": offset}]}]
    responses = [{"topic": "orders", "partitions": [{"records": batches, **partition}]}] if batches else []
    return {
        "request": "Fetch",
        "version": 12,
        "body": {"replicaId": -1, "topics": topics} | (body or {}),
        "answer": {"sessionId": session, "responses": responses},
    }


def again(*steps):
    """The producer's next connection."""
    return client("shop", 1, *steps) | {"client": "10.0.0.1:50001", "begin": "1s"}


class Fates(KparseCase):
    def capture(self, *connections, **settings):
        return self.craft("a.pcapng", {"connections": connections, **settings})

    def fates(self, capture, *options):
        """Checks that all formats agree, and that a pipe gives the same as the file."""
        rows = self.lines("records", "--format", "ndjson", *options, capture)
        words = [row["fate"] for row in rows]
        table = csv.DictReader(self.run_kparse("records", "--format", "csv", *options, capture).splitlines())
        self.assertEqual([row["fate"] for row in table], words)
        text = self.run_kparse("records", *options, capture).splitlines()[1:]
        self.assertEqual([line.split()[3] for line in text], words)
        piped = self.lines("records", "--format", "ndjson", *options, "-", stdin=capture.read_bytes())
        self.assertEqual([row | {"capture": ""} for row in piped], [row | {"capture": ""} for row in rows])
        return [f"{row['control'] or row['key']} {row['fate']}" for row in rows]

    def of(self, *steps):
        return self.fates(self.capture(client("shop", 1, *steps)))

    def test_the_response_decides(self):
        steps = [send("a", error=NOT_LEADER), send("a", 0), send("b", error=TOO_LARGE), send("c", error=TIMED_OUT)]
        found = self.of(*steps, send("d", acks=0), send("e"))
        self.assertEqual(found, ["a refused", "a stored", "b refused", "c unknown", "d unknown", "e unknown"])
        errors = [row.get("error") for row in self.lines("records", "--format", "ndjson", "a.pcapng")]
        self.assertEqual(errors, ["NOT_LEADER_OR_FOLLOWER", None, "MESSAGE_TOO_LARGE", "REQUEST_TIMED_OUT", None, None])

    def test_a_template_lists_what_counts(self):
        capture = self.capture(client("shop", 1, send("a", error=NOT_LEADER), send("a", 0), send("b", acks=0)))
        self.assertEqual(self.run_kparse("records", "-f", "%k", capture), "ab")
        self.assertIn("left out 1 copy that does not count (1 refused)", self.said)
        self.assertIn("listed 1 copy whose fate is unknown", self.said)
        self.assertEqual(self.run_kparse("records", "-c", "1", "-f", "%o", capture), "0")
        self.assertEqual(self.run_kparse("records", "-f", "%F ", capture), "refused stored unknown ")
        self.assertEqual(self.said, "")
        self.assertEqual(self.run_kparse("records", "--fate", "all", "-f", "%k", capture), "aab")
        self.assertEqual(self.fates(capture, "--fate", "refused,unknown"), ["a refused", "b unknown"])
        self.run_kparse("records", "--fate", "lost", capture, status=2)
        self.assertIn("stored, delivered", self.said)

    def test_an_acknowledged_batch_is_stored_once(self):
        once = send("a", 5, sequence=0)
        self.assertEqual(self.of(once, once), ["a stored", "a repeated"])
        self.assertEqual(self.of(once, send("a", error=DUPLICATE_SEQUENCE, sequence=0)), ["a stored", "a repeated"])
        self.assertEqual(self.of(once, send("a", sequence=0)), ["a stored", "a repeated"])

    def test_another_offset_or_topic_is_no_repetition(self):
        self.assertEqual(self.of(send("a", 5, sequence=0), send("a", 6, sequence=0)), ["a stored"] * 2)
        self.assertEqual(self.of(send("a", 0, sequence=0), send("a", 0, sequence=0, topic="b")), ["a stored"] * 2)

    def test_an_attempt_in_doubt_gives_way_to_its_resend(self):
        steps = [send("a", error=TIMED_OUT, sequence=0), send("b", 1, sequence=1), send("a", 0, sequence=0)]
        self.assertEqual(self.of(*steps), ["b stored", "a repeated", "a stored"])
        for close in ("reset", "open"):
            broken = client("shop", 1, send("a", 0, sequence=0), send("b", sequence=1)) | {"close": close}
            later = [send(key, n + 1, sequence=n + 1) for n, key in enumerate("bcdefghijk")]
            found = self.fates(self.capture(broken, again(*later)))
            self.assertCountEqual(found, ["b repeated", *(f"{key} stored" for key in "abcdefghijk")])

    def test_attempts_without_any_acknowledgement_count_once(self):
        attempt = send("a", error=TIMED_OUT, sequence=0)
        self.assertCountEqual(self.of(attempt, attempt), ["a unknown", "a repeated"])
        self.assertEqual(self.of(send("a", error=DUPLICATE_SEQUENCE, sequence=0)), ["a unknown"])
        # Without idempotence, the broker may have stored both.
        self.assertEqual(self.of(send("a", error=TIMED_OUT), send("a", 1)), ["a unknown", "a stored"])

    def test_a_deposed_leader_may_have_written_the_batch(self):
        deposed = send("a", error=NOT_LEADER)
        deposed["answer"]["responses"][0]["partitionResponses"][0]["baseOffset"] = 5
        self.assertEqual(self.of(deposed, send("a", 6)), ["a unknown", "a stored"])

    def test_a_resend_is_recognised_late_and_from_another_address(self):
        steps = [send(key, n, sequence=n) for n, key in enumerate("abcdefgh")]
        found = self.fates(self.capture(client("shop", 1, steps[0] | {"took": "5s"}), again(*steps)))
        self.assertEqual([line for line in found if line.startswith("a")], ["a stored", "a repeated"])
        for first in (steps[0], send("a", sequence=0)):
            found = self.fates(self.capture(client("shop", 2, first), again(steps[0])))
            self.assertCountEqual(found, ["a stored", "a repeated"])

    def test_two_clusters_do_not_repeat_each_other(self):
        one = client("shop", 1, *(send(key, n, sequence=n) for n, key in enumerate("abc")))
        other = again(send("x", 0, sequence=0), send("y", 1, sequence=1), send("z", error=TIMED_OUT, sequence=2))
        found = self.fates(self.capture(one, other | {"server": "10.0.1.9:9092"}))
        self.assertEqual(found, [*(f"{key} stored" for key in "abcxy"), "z unknown"])

    def test_a_new_cluster_hands_out_the_same_producer_id(self):
        for first, second in (("ab", "xy"), ("abcdefgh", "stuvwxyz")):
            runs = [[send(key, n, sequence=n) for n, key in enumerate(keys)] for keys in (first, second)]
            found = self.fates(self.capture(client("shop", 1, *runs[0]), again(*runs[1])))
            self.assertEqual(found, [f"{key} stored" for key in first + second])

    def test_a_broker_drops_other_records_with_the_same_sequence(self):
        self.assertEqual(self.of(send("a", 0, sequence=0), send("b", 0, sequence=0)), ["a stored", "b repeated"])

    def test_a_transaction_may_span_two_leaders(self):
        first = client("shop", 1, write(0, "a"), end(False) | {"at": "2s"})
        found = self.fates(self.capture(first, again(write(1, "b")) | {"server": "10.0.0.8:9092"}))
        self.assertEqual(found, ["a aborted", "b aborted"])

    def test_a_filter_hides_no_evidence(self):
        capture = self.capture(client("shop", 1, send("a", 5, sequence=0)), again(send("a", 5, sequence=0)))
        self.assertEqual(self.fates(capture, "--conversation", "1"), ["a repeated"])
        capture = self.capture(client("shop", 1, write(0, "a"), end(False)))
        self.assertEqual(self.fates(capture, "--api", "Produce", "--topic", "orders"), ["a aborted"])

    def test_a_transaction_needs_its_end(self):
        steps = [write(0, "a"), send("p", 1), end(False), write(3, "b"), end(True), write(5, "c")]
        self.assertEqual(self.of(*steps), ["a aborted", "p stored", "b stored", "c unknown"])
        traced = json.loads(self.run_kparse("trace", "--format", "json", "a.pcapng"))["trace"]
        self.assertEqual([row["produced"]["fate"] for row in traced], ["aborted", "stored", "stored", "unknown"])

    def test_only_a_read_committed_consumer_discards_aborted_records(self):
        log = [batch(0, "a"), batch(1, "ABORT"), batch(2, "b"), batch(3, "COMMIT")]
        listed = [{"producerId": 1, "firstOffset": 0}]
        found = self.of(read(0, *log, body={"isolationLevel": 1}, abortedTransactions=listed))
        self.assertEqual(found, ["a aborted", "ABORT skipped", "b delivered", "COMMIT skipped"])
        traced = json.loads(self.run_kparse("trace", "--format", "json", "a.pcapng"))["trace"]
        self.assertEqual([row["fetched"][0]["fate"] for row in traced], ["aborted", "delivered"])
        self.assertEqual(self.of(read(0, *log)), ["a delivered", "ABORT skipped", "b delivered", "COMMIT skipped"])

    def test_a_follower_takes_everything(self):
        found = self.of(read(0, batch(0, "a"), batch(1, "ABORT"), body={"replicaId": 2}), read(0, batch(0, "a")))
        self.assertEqual(found, ["a delivered", "ABORT delivered", "a delivered"])
        rows = self.lines("records", "--format", "ndjson", "a.pcapng")
        self.assertEqual([row["follower"] for row in rows], [True, True, False])

    def test_records_before_the_fetch_offset_are_skipped(self):
        three = {"baseOffset": 4, "records": records(*"abc")}
        expected = ["a skipped", "b skipped", "c delivered"]
        self.assertEqual(self.of(read(6, three)), expected)
        self.assertEqual(self.of(read(6, three | {"magic": 1, "codec": "gzip"})), expected)
        # The session remembers an offset that an earlier request named, also if it began before the capture.
        for epoch, first_id in ((0, 0), (40, 9)):
            named = read(6, body={"sessionId": first_id, "sessionEpoch": epoch}, session=9)
            later = read(None, three, body={"sessionId": 9, "sessionEpoch": epoch + 1}, session=9)
            self.assertEqual(self.of(named, later), expected)

    def test_a_lost_request_may_have_moved_the_fetch_offset(self):
        first = read(0, body={"sessionEpoch": 0}, session=9)
        three = {"baseOffset": 4, "records": records(*"abc")}
        later = read(None, three, body={"sessionId": 9, "sessionEpoch": 2}, session=9)
        steps = [first, {"gap": 80}, read(None, body={"sessionId": 9, "sessionEpoch": 2}, session=9), later]
        later["body"]["sessionEpoch"] = 3
        self.assertEqual(self.of(*steps), ["a unknown", "b unknown", "c delivered"])

    def test_a_wrong_crc(self):
        good, bad = {"records": records("a")}, {"baseOffset": 1, "records": records("b"), "crcValid": False}
        self.assertEqual(self.of(read(0, good, bad)), ["a delivered", "b damaged"])
        traced = json.loads(self.run_kparse("trace", "--format", "json", "a.pcapng"))["trace"]
        self.assertEqual([row["fetched"][0]["fate"] for row in traced], ["delivered", "damaged"])
        found = self.of(send("a", 0, crcValid=False), send("b", error=2, crcValid=False))
        self.assertEqual(found, ["a damaged", "b refused"])

    def test_the_size_of_null_is_null_in_a_table(self):
        capture = self.capture(client("shop", 1, send("a", 0, records=[{"key": None, "value": None}, {"value": ""}])))
        table = csv.DictReader(self.run_kparse("records", "--format", "csv", capture).splitlines())
        self.assertEqual([(row["keySize"], row["valueSize"]) for row in table], [("", ""), ("", "0")])

    @needs_linux("waiting for a pipe")
    def test_an_open_transaction_does_not_stall_a_live_pipe(self):
        capture = self.capture(client("shop", 1, write(0, "a"), send("p", 1), send("q", 2)) | {"close": "open"})
        command = [KPARSE, "records", "-f", "%k %F\\n", "-"]
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0) as live:
            live.stdin.write(capture.read_bytes())
            self.assertTrue(select.select([live.stdout], [], [], 120)[0])
            self.assertEqual([live.stdout.readline() for _ in range(2)], [b"a unknown\n", b"p stored\n"])

    def test_memory_for_an_open_transaction_is_bounded(self):
        """More than the 32 MiB that may wait come before its end, which is too late only for a pipe."""
        large = [{"value": {"text": "x", "times": 1 << 20}}]
        steps = [write(0, "a"), *(send("p", n + 1, records=large) for n in range(40)), end(True)]
        capture = self.capture(client("shop", 1, *steps) | {"mss": 32768})
        self.assertEqual(self.run_kparse("records", "-c", "1", "-f", "%F", capture), "stored")
        self.assertEqual(self.run_kparse("records", "-c", "1", "-f", "%F", "-", stdin=capture.read_bytes()), "unknown")


if __name__ == "__main__":
    unittest.main()
