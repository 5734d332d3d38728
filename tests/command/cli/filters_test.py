# SPDX-License-Identifier: MIT
"""The forms of the filters' values are the same in every command, and no filter selects nothing in silence."""

import json
import unittest

from kit.kparse_case import SAMPLES, KparseCase
from search_test import produce

NAMES = ["shop-1", "shop-2", "a,b", "a", "star*", "what?", "dom\\user", " padded ", "größe"]
SCRIPT = {"steps": [produce(i, [{"key": name}], clientId=name) for i, name in enumerate(NAMES)]}
TRACED = SAMPLES / "otel-traceparent.pcap"
COMMANDS = ["frames", "dump", "records", "groups", "txns", "trace", "headers"]


class Filters(KparseCase):
    def setUp(self):
        super().setUp()
        self.capture = self.craft("a.pcapng", SCRIPT)

    def result(self, *args):
        return json.loads(self.run_kparse(*args, "--format", "json"))

    def selected(self, *options):
        """The keys of the selected records, on which `records` and `trace` must agree."""
        listed = [row["key"] for row in self.lines("records", "--format", "ndjson", *options, self.capture)]
        traced = [NAMES[row["partition"]] for row in self.result("trace", *options, self.capture)["trace"]]
        self.assertCountEqual(traced, listed, options)
        return listed

    def test_every_name_matches_itself(self):
        for name in NAMES:
            self.assertEqual(self.selected("--key", name), [name])
            self.assertEqual(self.selected("--client", name), ["a,b", "a"] if name == "a,b" else [name])
            self.assertEqual(self.said, "")

    def test_forms(self):
        for options, names in [
            (["--client", "shop-*"], NAMES[:2]),
            (["--client", "shop-2, star?"], ["shop-2", "star*"]),
            (["--key", "shop-?"], NAMES[:2]),
            (["--key", "0x61", "--key", "shop-2"], ["shop-2", "a"]),
            (["--topic", "none,ord*", "-p", "0,2-3"], ["shop-1", "a,b", "a"]),
            (["--partition", "0x1", "--partition", "8-"], ["shop-2", "größe"]),
            (["--offset", "100-200"], ["shop-2", "a,b"]),
            (["--offset", " 100 ", "--offset", "+300"], ["shop-2", "a"]),
        ]:
            self.assertEqual(self.selected(*options), names, options)

    def test_a_negative_number_selects_all_only_in_trace(self):
        self.assertEqual(len(self.result("trace", "--offset=-1", self.capture)["trace"]), len(NAMES))
        self.run_kparse("records", "--offset=-1", self.capture, status=2)

    def test_an_item_that_matches_nothing_is_named(self):
        self.selected("--client", "shop-1,shpo-*")
        self.assertIn("No requests match --client shpo-*", self.said)

    def test_a_key_pattern_follows_the_record_to_its_consumer(self):
        record, again = self.result("trace", "--key", "*-10001", "--group", "traced-*", TRACED)["trace"]
        self.assertEqual((record["offset"], again["offset"]), (0, 5))
        self.assertEqual((record["produced"]["client"], record["fetched"][0]["client"]), ("pay-traced", "trace-reader"))

    def test_the_delay_of_one_consumer_needs_the_other_messages(self):
        self.assertEqual(
            self.result("trace", "--client", "trace-reader", TRACED)["delays"], self.result("trace", TRACED)["delays"]
        )

    def test_records_of_a_group(self):
        for command in ("records", "headers"):
            self.run_kparse(command, "--group", "traced-ck", TRACED)
            self.assertIn("--group can select only the records of a share group", self.said)
        shared = SAMPLES / "librdkafka-share-group.pcap"
        everything = self.lines("records", "--format", "ndjson", shared)
        expected = [row for row in everything if row["via"] == "shareFetch"]
        self.assertTrue(expected)
        self.assertEqual(self.lines("records", "--format", "ndjson", "--group", "*", shared), expected)

    def test_an_id_selects_the_messages_that_name_its_topic(self):
        topic = {"name": "orders", "topicId": "2N3zje8iR8m_56GtWvRrMg", "partitions": [{}]}
        names = {"request": "Metadata", "version": 12, "answer": {"topics": [topic]}}
        capture = self.craft("id.pcapng", {"steps": [produce(0, [{"key": "k"}]), names]})
        by_name = self.lines("records", "--format", "ndjson", "--topic", "orders", capture)
        self.assertEqual(len(by_name), 1)
        self.assertEqual(self.lines("records", "--format", "ndjson", "--topic", topic["topicId"], capture), by_name)

    def test_nothing_is_selected_in_silence(self):
        for options in (
            ["--topic", "x"],
            ["--client", "x"],
            ["--group", "x"],
            ["--api", "Vote"],
            ["--host", "10.9.9.9"],
            ["--from", "+1h"],
            ["--client", "pay-traced", "--api", "Fetch"],
        ):
            for command in COMMANDS:
                self.assertRegex(self.run_kparse(command, *options, TRACED) + self.said, "No .* match", command)
        for command in ("records", "groups", "txns", "trace", "headers"):
            self.run_kparse(command, "--api", "ApiVersions", TRACED)
            self.assertRegex(self.said, "No .* match --api ApiVersions", command)


if __name__ == "__main__":
    unittest.main()
