# SPDX-License-Identifier: GPL-2.0-or-later
"""The fates of records in both dissectors, against Kafka's rules and against `kparse records`."""

import json
import os
import re
import subprocess
from collections import Counter
from pathlib import Path

from lua_case import PLUGIN, LuaCase, main, needs_plugin
from lua_wireshark import ROOT, LuaWireshark
from traffic import TOPIC_ID, fetch, fetch_with_aborted, produce

NOT_LEADER, TIMED_OUT, TOO_LARGE, DUPLICATE, CONCURRENT = 6, 7, 10, 46, 51
# Each capture, and the fates that both dissectors must find in it.
CAPTURES = {
    "real/kafka4/b-txn-tv1.pcap": "stored delivered aborted skipped",
    "real/kafka4/b-txn-tv2.pcap": "stored delivered aborted skipped",
    "real/clients/aiokafka-txn.pcap": "stored aborted",
    "real/clients/kafkajs-39-txn.pcap": "stored aborted",
    "real/clients/librdkafka-txn.pcap": "stored aborted",
    "real/clients/sarama-39-txn.pcap": "stored aborted",
    "real/kafka4/b-share-group.pcap": "stored delivered",
    "applications/share-release.work.30-60.pcap.zst": "delivered skipped",
    "applications/stale-follower-a.pcap.zst": "delivered",
    "busy/steady-a.broker-2.20-23.pcap.zst": "stored delivered",
    "cases/c34-message-too-large.pcap": "refused",
    "outages/hanging-txn-a-client.pcap.zst": "unknown",
}


def batch(*values, offset=0, **header):
    return {"baseOffset": offset, "records": [{"value": value} for value in values], **header}


def attempt(value, sequence, offset=0, error=0, epoch=0, **header):
    batches = [batch(value, producerId=7, producerEpoch=epoch, baseSequence=sequence, timestamp=1, **header)]
    step = produce(batches, -1 if error else offset, error=error, acks=-1)
    if header.get("transactional"):
        step["body"]["transactionalId"] = "t"
    return step


def unanswered(step):
    return {name: value for name, value in step.items() if name != "answer"}


def asking(offset, batches, **body):
    topics = [] if offset is None else [{"topic": "orders", "partitions": [{"partition": 0, "fetchOffset": offset}]}]
    step = {**fetch(batches), "body": {"topics": topics, **body}}
    step["answer"]["sessionId"] = 5 if "sessionEpoch" in body else 0
    return step


def add_partition():
    body = {"TransactionalId": "t", "ProducerId": 7, "Topics": [{"name": "orders", "partitions": [0]}]}
    results = [{"name": "orders", "resultsByPartition": [{"partitionIndex": 0}]}]
    return {
        "request": "AddPartitionsToTxn",
        "version": 3,
        "body": {"v3AndBelow" + name: value for name, value in body.items()},
        "answer": {"resultsByTopicV3AndBelow": results},
    }


def end(committed, version=3, epoch=0, error=0):
    body = {"transactionalId": "t", "producerId": 7, "producerEpoch": epoch, "committed": committed}
    granted = {"producerId": 7, "producerEpoch": epoch + 1} if version >= 5 else {}
    return {"request": "EndTxn", "version": version, "body": body, "answer": {"errorCode": error, **granted}}


def write(value, sequence, **header):
    return attempt(value, sequence, 10 + 2 * sequence + 100 * header.get("epoch", 0), transactional=True, **header)


def verdict(record):
    return record["fate"], record.get("error"), record.get("follower")


class Fates(LuaCase):
    def setUp(self):
        super().setUp()
        self.sharks = {"Lua": self.shark}
        if PLUGIN:
            self.sharks["plugin"] = self.enterContext(LuaWireshark(PLUGIN))

    def shown(self, shark, capture, *options):
        return [json.loads(text) for text in shark.values(capture, "kparse.record.json", *options)]

    def assert_as_command(self, capture):
        """A dissector may know less. Returns the fates that all have shown."""
        command = [os.environ["KPARSE"], "records", "--format", "ndjson", "--secrets", "show", capture]
        lines = subprocess.run(command, capture_output=True, check=True).stdout.splitlines()

        def tally(records):
            return Counter(
                (record["partition"], record["offset"], record["timestamp"], *verdict(record))
                for record in records
                if record["fate"] != "unknown"
            )

        listed, words = tally(map(json.loads, lines)), []
        for name, shark in self.sharks.items():
            shown = self.shown(shark, capture, "-2")
            self.assertEqual(tally(shown) - listed, Counter(), name)
            words.append(Counter(map(verdict, shown)))
        self.assertEqual(words[0], words[-1])
        return {word for word, _, _ in words[0]}

    def assert_fates(self, capture, expected, *options):
        for name, shark in self.sharks.items():
            for field in "kparse.record.fate", "kparse.list.fate":
                self.assertEqual(shark.values(capture, field, "-2", *options), expected.split(), name)
        self.assert_as_command(capture)

    def test_real_captures(self):
        for name, expected in CAPTURES.items():
            with self.subTest(name):
                found = self.assert_as_command(str(ROOT / "tests/data/captures" / name))
                self.assertLessEqual(set(expected.split()), found)

    def test_produce_responses(self):
        steps = [produce([batch("v")], error=error) for error in (0, TOO_LARGE, TIMED_OUT)]
        steps += [produce([batch("v")], acks=0), produce([batch("v", crcValid=False)], error=2)]
        capture = self.crafted(*steps, unanswered(produce([batch("v", crcValid=False)])))
        self.assert_fates(capture, "stored refused unknown unknown refused damaged")
        for shark in self.sharks.values():
            errors = [record.get("error") for record in self.shown(shark, capture, "-2")]
            self.assertEqual(errors, [None, "MESSAGE_TOO_LARGE", "REQUEST_TIMED_OUT", None, "CORRUPT_MESSAGE", None])
            self.assertEqual(shark.values(capture, "kparse.record.fate"), ["unknown"] * 6)
            text = shark.read(capture, "-2", "-O", "kparse")
            rows = ["0", "? (refused: MESSAGE_TOO_LARGE)", "? (fate unknown: REQUEST_TIMED_OUT)", "? (fate unknown)"]
            self.assertEqual(re.findall(r"] orders-0@(.*) · value", text)[:4], rows)
            self.assertIn("[Fate: stored]", text)
            self.assertIn("@? [refused: MESSAGE_TOO_LARGE]\n", shark.read(capture, "-2", "-qz", "kparse,transcript"))

    def test_resends(self):
        first = [attempt("a", 0), attempt("a", 0), attempt("b", 1, error=TIMED_OUT), attempt("b", 1, 1)]
        first += [attempt("c", 2, error=NOT_LEADER), attempt("c", 2, 2), attempt("c", 2, error=DUPLICATE)]
        second = [attempt("d", 3, 3), attempt("e", 5, 5), attempt("f", 4, 4), attempt("f", 4, error=TIMED_OUT)]
        connections = [{"steps": [*first, unanswered(attempt("d", 3))]}, {"begin": "1s", "steps": second}]
        expected = "stored repeated repeated stored refused stored repeated repeated stored stored stored repeated"
        self.assert_fates(self.crafted(connections=connections), expected)

    def test_a_transaction_needs_its_coordinator(self):
        steps = [add_partition(), write("a", 0), end(True), add_partition(), write("b", 1)]
        steps += [end(False, error=CONCURRENT), end(False), add_partition(), write("c", 2), {"gap": 100}]
        steps += [{"request": "ApiVersions", "version": 0, "answer": {}}] * 3
        steps += [end(True), add_partition(), write("d", 3), end(True), add_partition(), write("e", 4)]
        self.assert_fates(self.crafted(*steps), "stored aborted unknown stored unknown")

    def test_end_txn_5_decides_its_epoch(self):
        steps = [write("a", 0), end(False, 5), write("b", 0, epoch=1), end(True, 5, 1), write("c", 0, epoch=2)]
        self.assert_fates(self.crafted(*steps), "aborted stored unknown")

    def test_fetch_offsets(self):
        log = [batch("a", "b", "c", offset=4), batch("d", offset=7)]
        session = [asking(5, [], sessionEpoch=0), asking(None, log, sessionId=5, sessionEpoch=1)]
        capture = self.crafted(asking(6, log), *session, asking(6, log, replicaId=2))
        expected = "skipped skipped delivered delivered skipped" + " delivered" * 7
        self.assert_fates(capture, expected)
        for shark in self.sharks.values():
            self.assertEqual([record["follower"] for record in self.shown(shark, capture)], [False] * 8 + [True] * 4)
            self.assertEqual(len(shark.read(capture, "-Y", "kparse.record.follower == 1").splitlines()), 1)
            self.assertEqual(shark.values(capture, "kparse.record.fate"), expected.split())

    def test_a_session_from_before_the_capture(self):
        steps = [(None, [batch("a", "b")]), (5, []), (None, [batch("c", "d", offset=4)])]
        capture = self.crafted(*(asking(*step, sessionId=5, sessionEpoch=n) for n, step in enumerate(steps, 9)))
        self.assert_fates(capture, "delivered delivered skipped delivered")

    def test_aborted_transactions(self):
        expected = "delivered aborted delivered aborted aborted skipped delivered delivered"
        self.assert_fates(self.crafted(fetch_with_aborted()), expected)

    def test_acquired_records(self):
        acquired = [{"firstOffset": 3, "lastOffset": 3}, {"firstOffset": 1, "lastOffset": 1}]
        partition = {"records": [batch(*"abcde")], "acquiredRecords": acquired}
        answer = {"responses": [{"topicId": TOPIC_ID, "partitions": [partition]}]}
        capture = self.crafted({"request": "ShareFetch", "version": 1, "answer": answer})
        self.assert_fates(capture, "skipped delivered skipped delivered skipped")

    def test_the_crc_is_checked_whatever_the_preference(self):
        wrapper = {"magic": 1, "codec": "gzip", "baseOffset": 2, "records": [{"value": "c", "wrong": {"crc": True}}]}
        capture = self.crafted(asking(0, [batch("a"), batch("b", offset=1, crcValid=False), wrapper]))
        for verify in "TRUE", "FALSE":
            self.assert_fates(capture, "delivered damaged damaged", "-o", f"kparse.verify_crc:{verify}")

    def test_beyond_the_limit(self):
        capture = self.crafted(produce([batch("a")]), produce([batch("b")], error=TOO_LARGE))
        self.assert_fates(capture, "stored unknown", "-o", "kparse.max_linked_batches:1")

    @needs_plugin
    def test_only_copies_that_count_are_exported(self):
        refused = produce([batch("refused")], error=TOO_LARGE)
        capture = self.crafted(refused, refused, produce([batch("a", "b")]), asking(1, [batch("a", "b")]))
        shark = self.sharks["plugin"]
        folder = Path(shark.folder("objects"))
        shark.read(capture, "-2", "-q", "--export-objects", f"kparse,{folder}")
        files = {path.name: path.read_text() for path in folder.iterdir()}
        self.assertEqual(files.pop("left-out-records.txt").splitlines()[1:], ["2 refused", "1 skipped"])
        self.assertEqual(sorted(files.values()), ["a", "b", "b"])


if __name__ == "__main__":
    main()
