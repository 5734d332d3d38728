# SPDX-License-Identifier: MIT
"""kparse headers: the fates of the copies that it counts are those of kparse records."""

import json
import unittest
from collections import Counter
from pathlib import Path

from kit.kparse_case import KparseCase

CAPTURES = Path(__file__).parents[2] / "data/captures"
SPLITS = CAPTURES / "boards/resent-a.pcap.zst"
REAL = sorted(path for path in (CAPTURES / "real").rglob("*.pcap*") if not path.name.endswith(".json"))
FATES = ("stored", "delivered", "refused", "repeated", "aborted", "skipped", "damaged", "unknown")


def client_of(row):
    return row.get("clusterId"), row["topic"], row["copy"], row["clientId"], row["host"]


class HeaderFates(KparseCase):
    def listed(self, *args, stdin):
        counts = Counter()
        for line in self.run_kparse("records", "--format=ndjson", *args, stdin=stdin).split("\n")[:-1]:
            record = json.loads(line)
            if record["control"] is None and record["via"] != "snapshot":
                copy = "produced" if record["via"] == "produce" else "replicated" if record["follower"] else "fetched"
                counts[record["clientId"], copy, record["fate"]] += 1
        return counts

    def compare(self, *args, stdin=b""):
        report = json.loads(self.run_kparse("headers", "--format=json", *args, stdin=stdin))
        counts = Counter()
        for row in report["fates"]:
            counts += Counter({(row["clientId"], row["copy"], fate): row[fate] for fate in FATES})
        self.assertEqual(counts, self.listed(*args, stdin=stdin))
        self.assertEqual(
            {client_of(row): sum(row[fate] for fate in FATES) for row in report["fates"]},
            {client_of(row): row["records"] for row in report["topicClients"]},
        )
        return report["fates"]

    def test_real_captures(self):
        seen = set()
        for capture in [*REAL, SPLITS]:
            with self.subTest(capture.name):
                seen |= {fate for row in self.compare(capture) for fate in FATES if row[fate]}
        self.assertLessEqual({"stored", "delivered", "refused", "aborted"}, seen)

    def test_filters_and_pipes(self):
        capture = CAPTURES / "real/kafka4/b-txn-tv2.pcap"
        row = next(row for row in self.compare(capture) if row["aborted"] and row["copy"] == "produced")
        times = sorted(record["time"] for record in self.lines("records", "--format=ndjson", capture))
        middle = times[len(times) // 2]
        for option in (
            f"--topic={row['topic']}",
            f"--client={row['clientId']}",
            "--api=Fetch",
            f"--to={middle}",
            f"--from={middle}",
        ):
            with self.subTest(option):
                self.assertTrue(self.compare(capture, option))
        self.assertIn(row, self.compare("-", stdin=capture.read_bytes()))

    def test_two_clusters_with_one_topic(self):
        records = [{"records": [{"value": "v", "headers": {"tenant": "t1"}}]}]
        body = {"acks": 1, "topicData": [{"name": "orders", "partitionData": [{"records": records}]}]}

        def connection(number, error):
            broker = {"nodeId": 1, "host": f"10.0.{number}.1", "port": 9092}
            response = {"responses": [{"name": "orders", "partitionResponses": [{"errorCode": error}]}]}
            metadata = {"clusterId": str(number) * 22, "brokers": [broker]}
            steps = [
                {"request": "Metadata", "version": 9, "answer": metadata},
                {"request": "Produce", "version": 9, "body": body, "answer": response},
            ]
            return {"server": f"{broker['host']}:9092", "begin": f"{number}s", "steps": steps}

        fates = self.compare(self.craft("a.pcapng", {"connections": [connection(1, 0), connection(2, 10)]}))
        self.assertEqual(
            [(row["clusterId"][0], row["stored"], row["refused"]) for row in fates], [("1", 1, 0), ("2", 0, 1)]
        )

    def test_text_and_csv(self):
        """The broker refused two batches of 74 records."""
        sums = "whatever its fate: 3,150 stored, 148 refused"
        text = " ".join(self.run_kparse("headers", SPLITS).split())
        self.assertIn(sums, text)
        self.assertIn("audit-writer (127.0.0.1) audit produced 3,150 stored, 148 refused", text)
        self.run_kparse("headers", "--format=csv", SPLITS)
        self.assertIn(sums, " ".join(self.said.split()))

    def test_nothing_is_said_if_all_copies_count(self):
        before_the_refusals = "--to=2027-01-05T21:20:55Z"
        for form in ("text", "csv"):
            output = self.run_kparse("headers", f"--format={form}", before_the_refusals, SPLITS) + self.said
            self.assertIn("tenant", output)
            self.assertNotIn("fate", output)


if __name__ == "__main__":
    unittest.main()
