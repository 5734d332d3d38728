# SPDX-License-Identifier: MIT
"""A name that no message stated for a topic id is marked in every output."""

import csv
import io
import json
import unittest

from kit.kparse_case import KparseCase

TOPIC_ID = "AAAAAAAAAAAAAAAAAAAAqg"
NOTE = "Names of topic ids, inferred from the traffic: orders"


def fetch(offset, error=0):
    batches = [] if error else [{"baseOffset": offset, "records": [{"value": f"v{offset}", "headers": [["h", "1"]]}]}]
    partition = {"errorCode": error, "highWatermark": offset + 1, "records": batches}
    body = {"maxWaitMs": 0, "topics": [{"topicId": TOPIC_ID, "partitions": [{"fetchOffset": offset}]}]}
    answer = {"responses": [{"topicId": TOPIC_ID, "partitions": [partition]}]}
    return {"request": "Fetch", "version": 13, "body": body, "answer": answer, "pause": "200ms"}


def commit(topic, offset):
    body = {"groupId": "g", "topics": [{"name": topic, "partitions": [{"committedOffset": offset}]}]}
    answer = {"topics": [{"name": topic, "partitions": [{}]}]}
    return {"request": "OffsetCommit", "version": 8, "body": body, "answer": answer}


def objects_in(value):
    if isinstance(value, dict):
        yield value
    if isinstance(value, dict | list):
        for item in value.values() if isinstance(value, dict) else value:
            yield from objects_in(item)


class InferredNames(KparseCase):
    """A client fetches a topic by its id, and commits the same offsets for "orders" and another one for "plain"."""

    def setUp(self):
        super().setUp()
        steps = [step for n in range(500, 520) for step in (fetch(n), commit("orders", n + 1))]
        steps += [commit("plain", 7), *[fetch(520, error=29)] * 40]
        self.capture = self.craft("mirror.pcapng", {"steps": steps})

    def output(self, command, *more):
        return self.run_kparse(*command.split(), *more, self.capture, status=(0, 1, 3))

    def test_json_marks_each_topic(self):
        for command in (
            "report --details",
            "report --brief --topic orders",
            "groups",
            "headers",
            "trace",
            "lint --names all --all",
        ):
            with self.subTest(command):
                document = json.loads(self.output(command, "--format", "json"))
                self.assertEqual(document["inferredNames"], ["orders"])
                marks = {(o["topic"], "nameInferred" in o) for o in objects_in(document) if o.get("topic")}
                self.assertEqual(marks - {("plain", False)}, {("orders", True)})

    def test_findings_on_their_own(self):
        for form in "ndjson", "sarif":
            text = self.output("lint --names all --all --format", form)
            found = [json.loads(line) for line in text.splitlines()] if form == "ndjson" else json.loads(text)
            self.assertEqual({o.get("nameInferred") for o in objects_in(found) if o.get("topic") == "orders"}, {True})

    def test_tables_have_a_column(self):
        for command in (
            "report --table topics",
            "report --table errors",
            "groups --table offsets",
            "headers --format csv",
        ):
            with self.subTest(command):
                rows = csv.DictReader(io.StringIO(self.output(command)))
                marks = {(row["topic"], row["nameInferred"]) for row in rows}
                self.assertEqual(marks - {("plain", "false")}, {("orders", "true")})
        (client,) = csv.DictReader(io.StringIO(self.output("report --table clients")))
        self.assertEqual((client["fetchedTopics"], client["nameInferred"]), ("orders", "true"))

    def test_text_has_a_note(self):
        for command in (
            "report",
            "report --brief --topic orders",
            "report --format html",
            "groups",
            "headers",
            "trace",
            "lint --names all --all",
        ):
            with self.subTest(command):
                self.assertIn(NOTE, self.output(command))

    def test_frames_marks_only_the_messages_that_have_the_id(self):
        expected = {("Fetch", True), ("OffsetCommit", False)}
        lines = self.lines("frames", "--names", "all", "--format", "ndjson", self.capture)
        self.assertEqual({(line["api"], "nameInferred" in line) for line in lines}, expected)
        rows = csv.DictReader(io.StringIO(self.output("frames --names all --format csv")))
        self.assertEqual({(row["api"], row["nameInferred"] == "true") for row in rows}, expected)
        text = [line for line in self.output("frames --names all").splitlines() if "orders" in line]
        self.assertEqual({(line.split()[5], "name inferred" in line) for line in text}, expected)

    def test_diff_names_those_of_either_side(self):
        other = self.craft("other.pcapng", {"steps": [commit("plain", 7) | {"pause": "1s"}] * 10})
        self.assertIn(NOTE, self.output("diff", other))
        self.assertEqual(json.loads(self.output("diff --format json", other))["inferredNames"], ["orders"])

    def test_a_stated_name_has_no_mark(self):
        names = self.file("ids.txt", f"{TOPIC_ID}=orders\n")
        for command in "report --format json", "report", "frames --names all", "lint --names all --format json":
            self.assertNotRegex(self.output(command, "--topic-ids", names), "ameInferred|inferredNames|name inferred")


if __name__ == "__main__":
    unittest.main()
