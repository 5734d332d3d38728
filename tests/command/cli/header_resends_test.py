# SPDX-License-Identifier: MIT
"""kparse headers: the headers that a producer loses when it sends records again."""

import json
import unittest
from pathlib import Path

from kit.kparse_case import KparseCase

CAPTURES = Path(__file__).parents[2] / "data/captures"
HEADERS = {"tenant": "north-7", "hops": "1"}
KEPT = {"hops": "1"}
TIMED_OUT, TOO_LARGE, DUPLICATE = 7, 10, 46
CONSTANT = {"key": "status", "value": "everything is in the best of order today"}
TINY = {"key": "", "value": "1"}
GREETING = {"request": "ApiVersions", "version": 0, "answer": {}}


def records(headers, count=4, later=0, step=1, key="key-{}", value="the order with number {}"):
    start = 1767225600000 + later
    return [
        {"key": key.format(i), "value": value.format(i), "timestamp": start + step * i, "headers": headers}
        for i in range(count)
    ]


def write(batch, error=0, partition=0, topic="out", acks=1, **step):
    """With an error of None, the request has no response."""
    data = [{"name": topic, "partitionData": [{"index": partition, "records": [{"records": batch}]}]}]
    step |= {"request": "Produce", "version": 9, "body": {"acks": acks, "topicData": data}}
    if error is not None:
        step["answer"] = {
            "responses": [{"name": topic, "partitionResponses": [{"index": partition, "errorCode": error}]}]
        }
    return step


def connection(*steps, name="shop", host="10.0.0.2", **options):
    return {"clientId": name, "client": host, "steps": [GREETING, *steps], **options}


class HeaderResends(KparseCase):
    def capture(self, *connections):
        script = [
            {"begin": f"{2 * i}s", **c, "client": f"{c['client']}:{50000 + i}"} for i, c in enumerate(connections)
        ]
        return self.craft("a.pcapng", {"connections": script})

    def copies(self, *args):
        return json.loads(self.run_kparse("headers", "--format", "json", *args))["copies"]

    def resends(self, *args):
        return [
            (r["topic"], r["records"], {h["name"]: h["renamedTo"] for h in r["lost"]})
            for r in self.copies(*args)["resends"]
        ]

    def check(self, cases, expected):
        for name, connections in cases.items():
            with self.subTest(name):
                self.assertEqual(self.resends(self.capture(*connections)), expected)

    def test_resends(self):
        refused, again = write(records(HEADERS), TOO_LARGE), records(KEPT)
        unanswered = write(records(HEADERS), None)
        cases = {
            "split": [connection(refused, write(again[:1]), write(again[1:]))],
            "split twice": [connection(refused, write(again, TOO_LARGE), write(again[:2]), write(again[2:]))],
            "lost at the third attempt": [connection(refused, refused, write(again))],
            "timed out": [connection(write(records(HEADERS), TIMED_OUT), write(again))],
            "another partition": [connection(refused, write(again, partition=1))],
            "another broker": [connection(refused), connection(write(again), server="10.0.0.9:9092")],
            "no response": [connection(unanswered), connection(write(again))],
            "no response, and still open": [connection(unanswered, close="open"), connection(write(again))],
            "new timestamps": [connection(refused, write(records(KEPT, later=50)))],
            "new timestamps twice": [
                connection(refused, write(records(HEADERS, later=50), TOO_LARGE), write(records(KEPT, later=99)))
            ],
            "tiny values": [connection(write(records(HEADERS, **TINY), TOO_LARGE), write(records(KEPT, **TINY)))],
            "equal records": [
                connection(write(records(HEADERS, step=0, **TINY), TOO_LARGE), write(records(KEPT, step=0, **TINY)))
            ],
            "and once more, after the acknowledgement": [connection(refused, write(again), write(records({})))],
        }
        self.check(cases, [("out", 4, {"tenant": None})])

    def test_no_resends(self):
        first, again = records(HEADERS), write(records(KEPT))
        refused = write(first, TOO_LARGE)
        mixed = records(HEADERS, step=0, **TINY) + records({}, step=0, **TINY)
        loopback = {"name": "rdkafka", "host": "127.0.0.1"}
        cases = {
            "both acknowledged": [connection(write(first), again)],
            "a duplicate sequence number": [connection(write(first, DUPLICATE), again)],
            "acknowledged late": [connection(write(first, took="5s")), connection(again)],
            "refused later": [connection(write(first, TOO_LARGE, took="5s")), connection(again)],
            "acks=0": [connection(write(first, None, acks=0)), connection(again)],
            "the capture lacks the response": [
                connection(write(first, None), write(records({}, key="other"))),
                connection(again),
            ],
            "the capture has no responses": [{**connection(), "steps": [write(first, None)]}, connection(again)],
            "both in flight at the end": [connection(write(first, None), write(records(KEPT), None), close="open")],
            "intact": [connection(refused, write(first))],
            "intact, and then a new record": [connection(refused, write(first), again)],
            "a new value and a new header": [connection(refused, write(records({**HEADERS, "hops": "2", "a": "b"})))],
            "another client": [connection(refused), connection(again, name="billing")],
            "another host": [connection(refused), connection(again, host="10.0.0.3")],
            "a dead letter": [connection(refused, write(records(KEPT), topic="out-dlt"))],
            "default ids on loopback": [
                connection(refused, **loopback),
                connection(write(records(KEPT, later=50)), **loopback),
            ],
            "an hour later": [connection(refused), connection(write(records(KEPT, later=3600000)), begin="3600s")],
            "new tiny values": [
                connection(write(records(HEADERS, 1, **TINY), TOO_LARGE), write(records(KEPT, 1, 50, **TINY)))
            ],
            "a heartbeat": [
                connection(
                    write(records(KEPT, 1, **CONSTANT)),
                    write(records(HEADERS, 1, 50, **CONSTANT), TOO_LARGE),
                    write(records(KEPT, 1, 99, **CONSTANT)),
                )
            ],
            "equal records with different headers": [connection(write(mixed, TOO_LARGE), write(mixed[::-1]))],
        }
        self.check(cases, [])

    def test_the_note(self):
        capture = self.capture(connection(write(records(HEADERS), TOO_LARGE), write(records({"org": "north-7"}))))
        packets = [
            json.loads(line)["packet"] for line in self.run_kparse("records", "--format=ndjson", capture).splitlines()
        ]
        self.assertIn(
            "out: shop (10.0.0.2) resends 4 records that the broker had refused or not confirmed, and drops hops; "
            f"it renames tenant to org (sent in packet {packets[0]}, resent in packet {packets[-1]}).",
            " ".join(self.run_kparse("headers", capture).split()),
        )
        self.assertEqual(len(self.resends(capture, "--client=shop")), 1)
        self.assertEqual(self.resends(capture, "--client=other"), [])

    def test_only_unacknowledged_records_take_memory(self):
        many = records(HEADERS, 15000)
        batches = [many[i : i + 1000] for i in range(0, len(many), 1000)]
        again = write(records(KEPT) + records(KEPT, 15000)[-4:])
        for error, lost, limits in ((0, 4, []), (TOO_LARGE, 4, ["records remembered to find resends"])):
            first = write(batches[0], TOO_LARGE)
            capture = self.capture(connection(first, *(write(batch, error) for batch in batches[1:]), again))
            copies = self.copies(capture, "--memory-budget=64M")
            self.assertEqual([r["records"] for r in copies["resends"]], [lost])
            self.assertEqual([limit["table"] for limit in copies["limits"]], limits)

    def test_java_0_11_splits_batches_without_their_headers(self):
        """The broker refused two batches of 74 records, and the capture has no other record without the header."""
        self.assertEqual(self.resends(CAPTURES / "boards/resent-a.pcap.zst"), [("audit", 148, {"tenant": None})])


if __name__ == "__main__":
    unittest.main()
