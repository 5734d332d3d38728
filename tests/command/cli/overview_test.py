# SPDX-License-Identifier: MIT
"""The text of `groups`, `report` and `trace` begins with the worst, and stays short on a large cluster."""

import json
import unittest

from kit.kparse_case import KparseCase


def step(api, version, body, answer, **more):
    return {"request": api, "version": version, "body": body, "answer": answer, **more}


def fetch(topic, result, **more):
    body = {"topics": [{"topic": topic, "partitions": [{}]}]}
    return step("Fetch", 11, body, {"responses": [{"topic": topic, "partitions": [result]}]}, **more)


def commit(group, offset, topic="t"):
    body = {"groupId": group, "topics": [{"name": topic, "partitions": [{"committedOffset": offset}]}]}
    return step("OffsetCommit", 8, body, {"topics": [{"name": topic, "partitions": [{}]}]})


def rebalance(generation, member):
    who = {"groupId": "restless", "memberId": member}
    joined = {"generationId": generation, "memberId": member, "leader": member, "members": [{"memberId": member}]}
    return [
        step("JoinGroup", 4, {**who, "protocolType": "x"}, joined),
        step("SyncGroup", 2, {**who, "generationId": generation}, {}),
    ]


def deliver(topic, keys, delay_ms):
    """The Produce request and the Fetch request take 1 ms each."""
    batches = [{"records": [{"key": key} for key in keys]}]
    body = {"acks": 1, "topicData": [{"name": topic, "partitionData": [{"records": batches}]}]}
    return [
        step("Produce", 8, body, {"responses": [{"name": topic, "partitionResponses": [{}]}]}),
        fetch(topic, {"highWatermark": len(keys), "records": batches}, pause=f"{delay_ms - 2}ms"),
    ]


class Overview(KparseCase):
    def test_groups(self):
        steps = [commit(f"g{n:03}", 999 - n) for n in range(200)]
        steps += [commit("g199", 5, "never-fetched"), fetch("t", {"highWatermark": 1000})]
        steps += [*rebalance(1, "a"), *rebalance(2, "b"), *rebalance(3, "c")]
        steps += [step("Heartbeat", 2, {"groupId": "refused", "memberId": "m"}, {"errorCode": 30})]
        capture = self.craft("groups.pcapng", {"steps": steps})
        text = self.run_kparse("groups", capture)
        lines = text.splitlines()
        self.assertEqual(lines[0], "202 groups, by their last lag (kparse report has the peaks)")
        self.assertRegex(lines[2], r"^  g199 .* ≥ 200 +1 of 2 ")
        self.assertRegex(lines[3], r"^  g198 [^≥]* 199 +1 ")
        self.assertRegex(lines[20], r"^  refused ")
        self.assertRegex(lines[21], r"^  restless +classic +1 \D+ 3 ")
        self.assertRegex(lines[22], r"182 more.*--group.*--all")
        self.assertIn("Only partitions whose offsets were captured", lines[23])
        self.assertLess(len(lines), 60)
        self.assertNotIn("g000", text)
        self.assertEqual(self.run_kparse("groups", "--all", capture).count("Offsets"), 200)
        self.assertIn("Offsets", self.run_kparse("groups", "--group", "g000", capture))
        self.assertEqual(len(json.loads(self.run_kparse("groups", "--format", "json", capture))["groups"]), 202)

    def test_hosts_of_a_client(self):
        steps = [step("Metadata", 4, {}, {})]
        connections = [{"client": f"10.0.0.{n}:40000", "clientId": "app", "steps": steps} for n in (11, 12, 13)]
        capture = self.craft("hosts.pcapng", {"connections": connections})
        self.assertIn("10.0.0.11 and 2 more", self.run_kparse("report", "--brief", capture))
        self.assertRegex(self.run_kparse("report", "--all", capture), r"app .*10.0.0.11.*10.0.0.12.*10.0.0.13")

    def test_trace(self):
        steps = [s for n in range(99) for s in deliver(f"t{n:02}", [f"k{n:02}"], 100 + n)]
        capture = self.craft("trace.pcapng", {"steps": steps + deliver("t99", ["k99"] * 30, 900)})
        lines = self.run_kparse("trace", capture).splitlines()
        self.assertRegex(lines[2], r"^  t99 .* 900 ms$")
        self.assertRegex(lines[22], r"80 more.*--list --limit 0")
        self.assertLess(len(lines), 50)
        self.assertEqual(self.run_kparse("trace", "--list", "--limit", "0", capture).count("craft at"), 100)

        by_key = ["trace", "--by", "key", capture]
        for options, records, cut in (
            ([], 10 + 19, "20 more (see --list)"),
            (["--limit", "1"], 1, "raise --limit"),
            (["--list"], 129, ""),
        ):
            text = self.run_kparse(*by_key, *options)
            self.assertRegex(text.splitlines()[2], r"^  k99 +30 +30 +900 ms$")
            self.assertEqual(text.count(" offset "), records)
            self.assertIn(cut, text)
        self.assertEqual(self.run_kparse(*by_key, "--key", "k99").count(" offset "), 30)
        document = json.loads(self.run_kparse(*by_key, "--format", "json"))
        self.assertEqual((len(document["trace"]), len(document["delays"])), (129, 100))


if __name__ == "__main__":
    unittest.main()
