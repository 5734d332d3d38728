# SPDX-License-Identifier: MIT
"""kparse headers: the headers that a client loses when it writes on the records that it has read."""

import json
import unittest
from pathlib import Path

from kit.kparse_case import KparseCase

CAPTURES = Path(__file__).parents[2] / "data/captures"
TRACE = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"
HEADERS = {"tenant": "t1", "traceparent": TRACE}
DROPPED = [("in", "out", 5, {"tenant": None, "traceparent": None})]


def records(headers=(), count=5, later=0, key="key-{}", value="the order with number {}"):
    return [
        {"key": key.format(i), "value": value.format(i), "timestamp": 1767225600000 + later + i, "headers": headers}
        for i in range(count)
    ]


def write(batch, name="relay", topic="out", host="10.0.0.2", magic=2, **connection):
    data = [{"name": topic, "partitionData": [{"records": [{"records": batch, "magic": magic}]}]}]
    step = {"request": "Produce", "version": 9 if magic == 2 else 2, "body": {"acks": 1, "topicData": data}}
    return {"clientId": name, "client": host, "steps": [{**step, "answer": {}}], **connection}


def read(batch, name="relay", topic="in", host="10.0.0.2", replica=-1):
    answer = {"responses": [{"topic": topic, "partitions": [{"records": [{"records": batch}]}]}]}
    step = {"request": "Fetch", "version": 12, "body": {"replicaId": replica}, "answer": answer}
    return {"clientId": name, "client": host, "steps": [step]}


class HeaderCopies(KparseCase):
    def capture(self, *connections):
        script = [
            {**c, "client": f"{c['client']}:{50000 + i}", "begin": f"{50 * i}ms"} for i, c in enumerate(connections)
        ]
        return self.craft("a.pcapng", {"connections": script})

    def copies(self, *args):
        return json.loads(self.run_kparse("headers", "--format", "json", *args))["copies"]

    def routes(self, *args):
        return [
            (r["from"]["topic"], r["to"]["topic"], r["records"], {h["name"]: h["renamedTo"] for h in r["lost"]})
            for r in self.copies(*args)["routes"]
        ]

    def check(self, cases, expected):
        for name, connections in cases.items():
            with self.subTest(name):
                self.assertEqual(self.routes(self.capture(*connections)), expected)

    def test_copies(self):
        original = read(records(HEADERS))
        cases = {
            "one client id": [original, write(records())],
            "new timestamps": [original, write(records(later=50))],
            "Java's default ids": [read(records(HEADERS), "consumer-g-1"), write(records(later=50), "producer-1")],
            "all on one host": [
                write(records(HEADERS), "shop", "in"),
                read(records(HEADERS), "relay-consumer"),
                write(records(later=50), "relay-producer"),
            ],
            "another server": [original, write(records(), "mirror", server="10.1.0.9:9092")],
            "new keys": [original, write(records(key="customer"))],
            "read and sent twice": [original, original, write(records()), write(records())],
            "tiny values with their timestamps": [read(records(HEADERS, value="1")), write(records(value="1"))],
            "only some records": [read(records(HEADERS, 50)), write(records())],
            "format 1": [original, write(records(), magic=1)],
        }
        self.check(cases, DROPPED)

    def test_no_copies(self):
        original = read(records(HEADERS))
        constant = {"key": "status", "value": "everything is in the best of order today"}
        cases = {
            "another host": [original, write(records(), host="10.0.0.3")],
            "written first": [write(records()), original],
            "often written first": [write(records(count=2), "other"), original, write(records()[2:], "other")],
            "its own records": [write(records(HEADERS), topic="in"), original, write(records())],
            "two producers of one process": [write(records(HEADERS), "a", "in"), original, write(records(), "b")],
            "the same test data": [write(records(HEADERS), "a", "in"), original, write(records(later=50), "b")],
            "default ids on loopback": [
                read(records(HEADERS), "rdkafka", host="127.0.0.1"),
                write(records(later=50), "rdkafka", host="127.0.0.1"),
            ],
            "its own, out of order": [original, write(records(HEADERS), topic="in"), write(records())],
            "a resend": [original, write(records(HEADERS), topic="in")],
            "tiny values": [read(records(HEADERS, value="ok")), write(records(later=50, value="ok"))],
            "a constant": [read(records(HEADERS, **constant)), write(records(later=50, **constant))],
            "a constant read once": [read(records(HEADERS, 1, **constant)), write(records(later=50, **constant))],
            "other values": [original, write(records(value="the invoice with number {}"))],
            "one heartbeat": [read(records(HEADERS, 1, **constant)), write(records(count=1, later=50, **constant))],
            "a status": [read(records(HEADERS, value="DONE")), write(records(later=50, value="DONE"))],
            "two applications at one address": [read(records(HEADERS), "billing"), write(records(later=50), "shop")],
            "a follower": [read(records(HEADERS), replica=2), write(records())],
            "a changelog": [original, write(records(), topic="app-store-changelog")],
        }
        self.check(cases, [])

    def test_one_record_needs_more_evidence(self):
        original = read(records(HEADERS, 1), "listener")
        copies = self.copies(self.capture(original, write(records(count=1, later=50))))
        self.assertEqual((copies["routes"], copies["unproven"]), ([], 1))
        dead_letter = records({"__connect.errors.offset": "0", "traceparent": TRACE}, 1, later=50)
        self.assertEqual(self.routes(self.capture(original, write(dead_letter))), [("in", "out", 1, {"tenant": None})])

    def test_the_same_topic(self):
        capture = self.capture(read(records(HEADERS)), write(records({"traceparent": TRACE}, later=50), topic="in"))
        self.assertEqual(self.routes(capture), [("in", "in", 5, {"tenant": None})])

    def test_only_the_first_hop_is_blamed(self):
        second = [read(records(), "second", "out"), write(records(), "second", "end")]
        capture = self.capture(read(records(HEADERS)), write(records()), *second)
        self.assertEqual(self.routes(capture), [*DROPPED, ("out", "end", 5, {})])

    def test_renamed_and_changed_headers(self):
        before = {**HEADERS, "hops": "1", "version": "2"}
        after = {"X-Tenant": "t1", "parent": TRACE, "hops": "2", "attempt": "2"}
        capture = self.capture(read(records(before)), write(records(after)))
        self.assertIn(
            "out: relay (10.0.0.2) copies 5 records from in, and drops version; it renames tenant to X-Tenant",
            " ".join(self.run_kparse("headers", capture).split()),
        )
        self.assertEqual(self.routes(capture)[0][3], {"tenant": "X-Tenant", "traceparent": "parent", "version": None})

    def test_repeated_names(self):
        tags = [["tag", "a"], ["tag", "b"], ["tag", "c"]]
        cases = {"kept by a map": tags[2:], "one lost": tags[:2]}
        self.check(
            {name: [read(records(tags)), write(records(kept))] for name, kept in cases.items()},
            [("in", "out", 5, {"tag": None})],
        )
        cases = {"reordered": tags[::-1], "one more": [*tags, ["tag", "d"]]}
        self.check(
            {name: [read(records(tags)), write(records(kept))] for name, kept in cases.items()},
            [("in", "out", 5, {})],
        )

    def test_a_part_of_a_word_is_no_new_name(self):
        capture = self.capture(read(records({"id": "1"})), write(records({"valid": "1"})))
        self.assertEqual(self.routes(capture)[0][3], {"id": None})

    def test_filters_select_by_either_end(self):
        capture = self.capture(
            read(records(HEADERS), "a"), write(records(), "b"), write(records(key="x", value="y"), "c", "other")
        )
        for option in ("--topic=in", "--topic=out", "--client=a", "--client=b"):
            self.assertEqual(self.routes(capture, option), DROPPED)
        for option in ("--topic=other", "--client=c"):
            self.assertEqual(self.routes(capture, option), [])

    def test_lint_counts_the_same_records(self):
        capture = self.capture(read(records(HEADERS)), write(records()))
        self.assertIn("writes 5 records to out without trace", " ".join(self.run_kparse("lint", capture).split()))

    def test_filler_and_shards_are_not_compared(self):
        capture = self.capture(read(records(HEADERS)), write(records()))
        redacted = f"{capture}.redacted.pcapng"
        self.run_kparse("extract", "--redact", capture, "-o", redacted)
        for args in ([redacted], [capture, "--shard=1/2"]):
            copies = self.copies(*args)
            self.assertEqual(copies["routes"], [])
            self.assertTrue(copies["notCompared"])

    def test_the_newest_records_are_remembered(self):
        many = records(count=15000)
        capture = self.capture(read(records(HEADERS, 15000)), write(many[:5] + many[-5:]))
        self.assertEqual(self.copies(capture)["limits"], [])
        self.assertEqual(self.routes(capture, "--memory-budget=64M"), DROPPED)
        self.assertIn("A limit was reached", self.run_kparse("headers", capture, "--memory-budget=64M"))

    def test_spring_retries_keep_their_headers(self):
        topics = ["spring.shipments" + end for end in ("", "-retry-300", "-retry-600", "-dlt")]
        hops = [("spring.orders", "spring.orders-dlt"), *zip(topics, topics[1:], strict=False)]
        self.assertCountEqual(self.routes(CAPTURES / "real/clients/spring-kafka.pcap"), [(*hop, 1, {}) for hop in hops])


if __name__ == "__main__":
    unittest.main()
