# SPDX-License-Identifier: MIT
"""--memory-budget, and reports with more rows than they show."""

import json
import unittest

from kit.craft_steps import commit, connection, fetch, produce
from kit.kparse_case import KparseCase


class Budget(KparseCase):
    def cluster(self, size):
        """Each client has its own host, topic and group. The last one writes and lags the most."""

        def client(n):
            topic, most = f"t{n}", 50 if n == size - 1 else 1
            steps = [produce(1, topic, most), fetch(2, topic, 1, end=100), commit(3, f"g{n}", topic, 100 - most)]
            return connection(f"c{n}", steps, client=f"10.1.{n // 250}.{n % 250 + 1}:40000")

        return self.craft("in.pcapng", {"connections": [client(n) for n in range(size)]})

    def document(self, *args):
        return json.loads(self.run_kparse(*args, "--format", "json"))

    def save_shards(self, capture, *budgets):
        for n, budget in enumerate(budgets):
            self.run_kparse("report", "--shard", f"{n}/2", "--memory-budget", budget, "--save", f"{n}.kps", capture)

    def test_every_topic_and_group_has_a_row(self):
        capture = self.cluster(600)
        self.save_shards(capture, "1G", "1G")
        for report in (self.document("report", capture), self.document("merge", "0.kps", "1.kps")):
            self.assertEqual(report["seen"]["limits"], [])
            self.assertEqual((len(report["topicTraffic"]), len(report["peakLag"])), (600, 600))
            self.assertEqual((report["peakLag"][0]["group"], report["peakLag"][0]["peak"]), ("g599", 50))
            series = [s for s in report["timeline"]["series"] if s["name"] == "recordsProduced"]
            produced = {s["labels"]["topic"]: sum(s["values"]) for s in series if "topic" in s["labels"]}
            self.assertEqual((len(produced), produced["t599"], produced[None]), (501, 50, 100))

    def test_one_sentence_names_the_option(self):
        text = self.run_kparse("report", "--memory-budget", "1M", self.cluster(100))
        self.assertIn("at least 64 clients", text)
        self.assertEqual(text.count("--memory-budget"), 1)
        self.assertNotIn("too many", text)
        self.assertIn("Incomplete:", text)

    def test_fetches_of_clients_that_do_not_fit_count_for_no_other_client(self):
        details = self.document("report", "--details", "--memory-budget", "1M", self.cluster(120))["details"]
        self.assertLess(len(details["fetchSessions"]), 120)
        self.assertEqual({row["sessionless"] for row in details["fetchSessions"]}, {1})
        self.assertIn("rows of details", [limit["table"] for limit in details["limits"]])

    def test_a_merge_takes_the_largest_budget_unless_it_is_given_one(self):
        capture = self.cluster(100)
        for second, options, clients in (("1M", [], 64), ("1M", ["--memory-budget", "1G"], 100), ("1G", [], 100)):
            self.save_shards(capture, "1M", second)
            self.assertEqual(len(self.document("merge", *options, "0.kps", "1.kps")["clients"]), clients)

    def test_a_larger_budget_survives_saving(self):
        step = {"request": "DescribeGroups", "version": 0, "body": {"groups": [f"g{n}" for n in range(10_001)]}}
        self.save_shards(self.craft("in.pcapng", {"connections": [connection("c", [step])]}), "2G", "2G")
        report = self.document("merge", "0.kps", "1.kps")
        self.assertEqual((len(report["groups"]), report["seen"]["limits"]), (10_001, []))

    def test_a_size_without_its_unit_is_refused(self):
        self.run_kparse("report", "--memory-budget", "2048", "in.pcapng", status=2)
        self.assertIn("at least 1M", self.said)


if __name__ == "__main__":
    unittest.main()
