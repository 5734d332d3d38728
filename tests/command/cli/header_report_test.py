# SPDX-License-Identifier: MIT
"""kparse headers CAPTURE, and the same figures in the report."""

import csv
import io
import json
import os
import unittest
from collections import Counter
from pathlib import Path

from kit.kparse_case import SAMPLES, KparseCase

TRACE = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"
SMALL, LARGE = {"tenant": "a rather ordinary name"}, {"tenant": "a" * 2000}


def produce(*header_lists, topic="orders", version=9, acks=-1, **batch):
    records = [{"value": "1234", "headers": headers} for headers in header_lists]
    data = [{"name": topic, "partitionData": [{"records": [{"records": records, **batch}]}]}]
    return {"request": "Produce", "version": version, "body": {"acks": acks, "topicData": data}, "answer": {}}


def fetch(*header_lists, topic="orders", version=12, replica=-1, **batch):
    records = [{"value": "1234", "headers": headers} for headers in header_lists]
    answer = {"responses": [{"topic": topic, "partitions": [{"records": [{"records": records, **batch}]}]}]}
    return {"request": "Fetch", "version": version, "body": {"replicaId": replica}, "answer": answer}


def client(name, host, *steps):
    return {"clientId": name, "client": f"10.0.0.{host}:50000", "steps": steps}


class HeaderReport(KparseCase):
    def capture(self, *connections):
        return self.craft("a.pcapng", {"connections": connections})

    def document(self, *args, **how):
        return json.loads(self.run_kparse("headers", "--format", "json", *args, **how))

    def redacted(self, *connections):
        """A compressed batch of LARGE exceeds --max-batch, and so becomes unreadable."""
        capture = self.capture(*connections)
        self.run_kparse("extract", "--redact", "--max-batch", "1K", capture, "-o", f"{capture}.copy")
        return f"{capture}.copy"

    def test_records_that_redaction_made_unreadable_do_not_lack_a_header(self):
        copy = self.redacted(
            client("shop", 1, produce(SMALL, codec="gzip"), produce(LARGE, LARGE, codec="gzip")),
            client("till", 2, produce(SMALL, SMALL)),
            client("bulk", 3, produce(LARGE, codec="gzip"), produce(LARGE, topic="logs", codec="gzip")),
        )
        document = self.document(copy)
        counts = {row["clientId"]: (row["records"], row["of"]) for row in document["clientHeaders"]}
        self.assertEqual(counts, {"shop": (1, 1), "till": (2, 2)})
        self.assertEqual(document["headerNotes"], [])
        text = self.run_kparse("headers", copy)
        self.assertRegex(text, r"shop .* 3 +tenant +100 %")
        self.assertRegex(text, r"bulk .* 1 +\(none readable\)")
        self.assertIn("Unreadable after redaction: logs", text)
        self.assertRegex(self.run_kparse("report", "--all", copy), r"orders +tenant 100 %")

    def test_a_share_is_a_bound_if_the_unreadable_records_may_be_another_clients(self):
        copy = self.redacted(
            client("shop", 1, produce(SMALL, codec="gzip"), produce(LARGE, codec="gzip")),
            client("mixed", 2, produce({}, SMALL, codec="gzip")),
            client("plain", 3, produce({})),
        )
        self.assertRegex(self.run_kparse("headers", copy), r"shop .* 2 +tenant +≥ 50.0 %")
        (required,) = self.document(copy, "--require", "tenant", status=1)["required"]
        lacking = {row["clientId"]: row["records"] for row in required["lacking"]}
        self.assertEqual((lacking["plain"], "shop" in lacking), (1, False))

    def test_copies_are_counted_apart(self):
        tenant = {"tenant": "acme"}
        capture = self.capture(
            client("shop", 1, produce(tenant, tenant, codec="lz4", acks=1)),
            client("old", 2, fetch({}, {}, version=1, magic=0)),
            client("follower", 3, fetch(tenant, tenant, replica=2)),
        )
        document = self.document(capture, "--require", "tenant")
        rows = [
            (r["copy"], r["clientId"], r["records"], r["headerBytes"], r["recordBytes"])
            for r in document["topicClients"]
        ]
        self.assertEqual(
            rows, [("produced", "shop", 2, 20, 28), ("fetched", "old", 2, 0, 8), ("replicated", "follower", 2, 20, 28)]
        )
        self.assertEqual([document["topicClients"][0][key] for key in ("codecs", "acks")], [{"lz4": 1}, {"1": 1}])
        self.assertEqual(
            [document["headers"][0][key] for key in ("records", "produced", "fetched", "replicated")], [4, 2, 0, 2]
        )
        self.assertEqual([(n["kind"], n["clientId"]) for n in document["headerNotes"]], [("oldVersion", "old")])
        self.assertIn("old (10.0.0.2) got all its 2 records with Fetch v1", self.run_kparse("headers", capture))
        text = self.run_kparse("report", capture)
        self.assertIn("tenant 100 %", text)
        self.assertRegex(self.run_kparse("report", "--all", capture), r" shop +\S+ +2 +\d+ B +lz4 +1\n")
        report = json.loads(self.run_kparse("report", "--format", "json", capture))
        for member in ("topicClients", "clientHeaders", "headerNotes"):
            self.assertEqual(report[member], document[member])

    def test_what_stands_out(self):
        capture = self.capture(
            client(
                "shop",
                1,
                produce(*[{"tenant": "a", "traceId": "1"}] * 10, {"tenant": "a", "traceId": "1", "retry": "1"}),
            ),
            client("shop", 2, produce({"TraceId": "1", "traceId": "1"}, {"traceId": "1"})),
        )
        notes = [(n["kind"], n["host"], n["names"], n["records"]) for n in self.document(capture)["headerNotes"]]
        self.assertEqual(notes, [("omitted", "10.0.0.2", ["tenant"], 2), ("caseOnly", None, ["TraceId", "traceId"], 1)])
        self.assertTrue(self.run_kparse("headers", capture).startswith("What stands out"))

    def test_only_a_consumer_that_got_what_was_produced_takes_one_line(self):
        full, bare = {"tenant": "acme", "id": "1"}, {"id": "2"}
        others = {
            "fewer": fetch(bare, bare),
            "rarer": fetch(full, bare, bare),
            "more": fetch(full | {"x": ""}, bare),
            "longer": fetch(full | {"tenant": "acme2"}, bare),
            "nulls": fetch(full, {"id": None}),
            "alone": fetch(full, bare, topic="other"),
        }
        capture = self.capture(
            client("shop", 1, produce(full, bare)),
            client("twice", 2, fetch(full, bare, full, bare)),
            *(client(name, host, step) for host, (name, step) in enumerate(others.items(), 3)),
        )
        text = self.run_kparse("headers", capture)
        self.assertEqual(
            [line for line in text.splitlines() if "twice" in line or "as produced" in line],
            ["  Consumer twice (10.0.0.2) fetched 4 records with header names and shares as produced."],
        )
        for name in others:
            self.assertRegex(text, rf"\n  {name} \(10.0.0.\d\) +\d  id ")
        self.assertRegex(self.run_kparse("headers", "--all", capture), r"twice \(10.0.0.2\) +4  id ")

    def test_many_headers_of_one_convention_take_two_rows(self):
        letter = {f"kafka_dlt-{i}": "x" for i in range(9)} | {"kafka_dlt-odd": None, "tenant": "a"}
        capture = self.capture(client("shop", 1, produce(letter)))
        text = self.run_kparse("headers", capture)
        self.assertRegex(text, r"kafka_dlt-0 .*\n +… 8 more \(see --all\) +100 % +dead letter\n.*-odd .*\n +tenant ")
        self.assertEqual(self.run_kparse("headers", "--all", capture).count("kafka_dlt-"), 10)

    def test_require_has_tables_only_with_all(self):
        capture = self.craft("a.pcapng", {"steps": [produce({"a": "1"}), {"gap": 100}, produce({"a": "1"})]})
        text = self.run_kparse("headers", "--require", "a", capture, status=3)
        self.assertRegex(text, r"(?s)^Required header a: inconclusive.*\nNot seen:")
        self.assertNotIn("Producer", text)
        self.assertIn("Producer", self.run_kparse("headers", "--require", "a", "--all", capture, status=3))

    def test_require_hints_at_a_mistyped_name(self):
        capture = self.capture(client("shop", 1, produce({"Tenant": "acme"})))
        self.assertIn("some records have Tenant", self.run_kparse("headers", "--require", "tenant", capture, status=1))
        for typed in ("Tenant:acme", "Ten*:acme"):
            self.assertIn("write NAME=VALUE", self.run_kparse("headers", "--require", typed, capture, status=1))
        self.assertNotIn("NAME=VALUE", self.run_kparse("headers", "--require", "Tenant: other", capture, status=1))

    def test_headers_inside_values(self):
        embedded = b"\xff\x01\x06tenant" + (6).to_bytes(4, "big") + b'"acme"payload'
        records = [{"value": {"hex": embedded.hex()}}, {"value": "plain"}]
        capture = self.capture(client("shop", 1, produce(records=records), produce({}, topic="other")))
        sentence = "orders: 50.0 % of the records carry headers in their value (Spring's embedded headers)"
        text = self.run_kparse("headers", capture)
        self.assertIn(sentence, text)
        self.assertIn("Headers only inside values: orders\nNo headers: other\n", text)
        self.assertNotIn("Nothing stands out", text)
        self.assertIn(sentence, self.run_kparse("headers", "--require", "tenant", capture, status=1))

    def test_odd_values(self):
        usual = [["traceparent", TRACE], ["b3", TRACE[3:-3]], ["kafka_deliveryAttempt", {"hex": "00000001"}]]
        broken = [["traceparent", "x" * 55], ["b3", "y" * 49], usual[2]]
        steps = [
            produce(*[usual] * 9),
            produce(*[usual] * 9, broken),
            produce([["id", None], ["id", "12"], ["id", "345"]]),
        ]
        capture = self.capture(client("shop", 1, *steps))
        packets = [
            line["packet"] for line in self.lines("frames", "--format", "ndjson", capture) if line["kind"] == "request"
        ]
        members = ("records", "type", "minSize", "maxSize", "nulls", "repeats", "malformed", "packet")
        rows = {row["name"]: [row[member] for member in members] for row in self.document(capture)["clientHeaders"]}
        expected = {
            "traceparent": [19, "text", 55, 55, 0, 0, 1, packets[1]],
            "b3": [19, "text", 49, 49, 0, 0, 1, packets[1]],
            "kafka_deliveryAttempt": [19, "integer", 4, 4, 0, 0, 0, packets[0]],
            "id": [1, "text", 2, 3, 1, 2, 0, packets[2]],
        }
        self.assertEqual(rows, expected)
        self.assertRegex(self.run_kparse("headers", capture), "^What stands out\n.* b3.* traceparent are malformed")

    def test_require(self):
        marker = produce({}, control=True, transactional=True, producerId=1, records=[{"control": "COMMIT"}])
        exempt = client("tools", 3, marker, fetch({}, topic="__consumer_offsets"), fetch({}, version=3, magic=1))
        good = client("shop", 1, produce({"a": "1", "b": None}))
        self.run_kparse("headers", "--require", "a", "--require", "b", self.capture(good, exempt))
        self.run_kparse("headers", "--require", "a", self.capture(exempt), status=3)
        self.assertIn("no application's record", self.said)
        capture = self.capture(good, client("batch", 2, produce({"a": "1"}, {"a": "1", "b": "2"})))
        sentence = "batch (10.0.0.2) produced 1 of its 2 records without b"
        self.assertIn(sentence, self.run_kparse("headers", "--require", "a", "--require", "b", capture, status=1))
        self.run_kparse("headers", "--require", "b", "--format", "csv", capture, status=1)
        self.assertIn(sentence, self.said)
        self.run_kparse("headers", "--require", "b", "--client", "shop", capture)
        self.run_kparse("headers", "--require", "b", self.capture(client("app", 1, fetch({"a": "1"}))), status=1)

    def test_unread_records_do_not_pass(self):
        good = produce({"a": "1"})
        for steps, settings in (
            ([good, produce(*[{}] * 50)], {"snaplen": 250}),
            ([good, {"gap": 100}, good], {}),
            ([good, {"frame": "0000 0009 00000007 ffff 00 ff"}], {}),
            ([good, {"frame": "0000 0063 00000007 ffff 00 00"}], {}),
        ):
            self.run_kparse("headers", "--require", "a", self.craft("a.pcapng", {"steps": steps, **settings}), status=3)

    def test_a_long_name_affects_only_its_client(self):
        capture = self.capture(
            client("odd", 1, produce({"x" * 800: ""}, topic="other")), client("shop", 2, produce({"b": ""}))
        )
        self.assertIn("shop (10.0.0.2) produced", self.run_kparse("headers", "--require", "a", capture, status=1))

    def test_an_idle_old_consumer_and_a_single_record(self):
        idle = client("idle", 3, {"request": "Fetch", "version": 3, "answer": {}})
        capture = self.capture(client("once", 1, produce({"debug": ""})), client("shop", 2, produce(*[{}] * 50)), idle)
        self.assertEqual(
            [(n["kind"], n["clientId"]) for n in self.document(capture)["headerNotes"]], [("oldVersion", "idle")]
        )

    def test_a_full_table_accuses_nobody(self):
        records = [{"tenant": "a", **{f"name-{i}-{k}": "" for k in range(100)}} for i in range(100)]
        capture = self.capture(client("shop", 1, produce(*records)))
        text = self.run_kparse("headers", "--memory-budget", "16M", "--require", "tenant", capture, status=3)
        self.assertIn("header names by client", " ".join(text.split()))

    def test_options_that_need_a_capture(self):
        for option in (["--require", "a"], ["--topic", "a"], ["--format", "csv"]):
            self.run_kparse("headers", *option, status=2)
            self.assertIn("needs a capture", self.said)

    def test_names_stay_text_and_values_stay_out(self):
        capture = self.capture(client("shop", 1, produce({"=1+1": "hidden", "<b>\x1b[2J": "hidden"})))
        table = self.run_kparse("headers", "--format", "csv", capture)
        self.assertIn("'=1+1", [row["name"] for row in csv.DictReader(io.StringIO(table))])
        page = self.run_kparse("report", "--format", "html", capture)
        self.assertIn("&lt;b&gt;", page)
        for text in (
            table,
            self.run_kparse("headers", capture),
            self.run_kparse("headers", "--format", "json", capture),
        ):
            self.assertTrue(text is table or "\x1b" not in text)
            self.assertNotIn("hidden", text)

    def test_counts_equal_those_of_records(self):
        data = Path(os.environ.get("KPARSE_SHARED", "")) / "captures/real"
        if not data.is_dir():
            data = SAMPLES.parents[1] / "tests/data/captures/real"
        with_headers = 0
        for capture in sorted(path for path in data.rglob("*") if path.suffix in (".pcap", ".pcapng")):
            with self.subTest(capture.name):
                with_headers += self.compare_with_records(capture)
        self.assertGreater(with_headers, 10)

    def compare_with_records(self, capture):
        """Returns whether the capture has headers."""
        listing = ("records", "--format", "ndjson", "--bytes", "hex", "--names", "all", "--secrets", "show", capture)
        records = self.lines(*listing)
        document = self.document("--names", "all", capture)
        inferred = {row["topicId"] for row in records if not row["topic"]}
        expected, sizes = Counter(), {}
        for record in records:
            if record["control"] or record["via"] == "snapshot":
                continue
            host = record["client"].rpartition(":")[0].strip("[]")
            who = (record["topic"] or record["topicId"], record["via"] == "produce", record["clientId"], host)
            expected[*who, "records"] += 1
            expected[*who, "recordsWithHeaders"] += bool(record["headers"])
            expected[*who, "recordBytes"] += max(record["keySize"], 0) + max(record["valueSize"], 0)
            for name, count in Counter(name for name, _ in record["headers"]).items():
                expected[*who, name, "records"] += 1
                expected[*who, name, "repeats"] += count - 1
            for name, value in record["headers"]:
                size = len(name.encode()) + len(value or "") // 2
                expected.update({(*who, "recordBytes"): size, (*who, "headerBytes"): size, (*who, name, "bytes"): size})
                expected[*who, name, "nulls"] += value is None
                if value is not None:
                    sizes.setdefault((*who, name), set()).add(len(value) // 2)
        found, found_sizes = Counter(), {}
        for row in document["topicClients"] + document["clientHeaders"]:
            topic = row["topicId"] if row["topicId"] in inferred else row["topic"]
            who = (topic, row["copy"] == "produced", row["clientId"], row["host"].strip("[]"))
            if "name" not in row:
                found.update(
                    {(*who, m): row[m] for m in ("records", "recordsWithHeaders", "recordBytes", "headerBytes")}
                )
                continue
            found.update({(*who, row["name"], m): row[m] for m in ("records", "repeats", "bytes", "nulls")})
            if row["minSize"] is not None:
                found_sizes.setdefault((*who, row["name"]), set()).update((row["minSize"], row["maxSize"]))
        self.assertEqual(+found, +expected)
        self.assertEqual(
            *({key: (min(seen), max(seen)) for key, seen in table.items()} for table in (found_sizes, sizes))
        )
        if not sizes:
            return False
        name = max(key[-1] for key in sizes)
        parts = [self.run_kparse(*listing, option, name).splitlines() for option in ("--header", "--without-header")]
        self.assertEqual(sum(map(len, parts)), sum(not record["control"] for record in records))
        self.assertTrue(parts[0])
        return True


if __name__ == "__main__":
    unittest.main()
