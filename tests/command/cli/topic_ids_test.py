# SPDX-License-Identifier: MIT
"""--topic-ids: the files that it reads, the commands that take it, and baselines that have ids."""

import gzip
import json
import unittest
from datetime import UTC, datetime

from kit.kparse_case import KparseCase

ID, OTHER = "527Gxyc6SZOEMtxpxw8VHQ", "-K0VpgQ5RyGbxMXwWq_xbA"
# As TopicCommand prints it. Newer releases add Elr and LastKnownElr.
DESCRIBED = (
    f"Topic: other\tTopicId: {OTHER}\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: \n"
    "\tTopic: other\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n"
    f"Topic: clicks\tTopicId: {ID}\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: segment.bytes=1073741824\n"
    "\tTopic: clicks\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\tElr: \tLastKnownElr: \n"
)
NOISE = (
    "$ kafka-topics.sh --describe | grep TopicId:\nSLF4J: Class path contains multiple SLF4J bindings.\n"
    "KAFKA_BOOTSTRAP_SERVER=broker:9092\n\tclient.id = admin\n[2026-01-01 00:00:00,000] WARN Node -1 disconnected.\n"
)
METADATA = {"request": "Metadata", "version": 12, "answer": {"topics": [{"name": "clicks", "topicId": ID}]}}
COMMIT = {
    "request": "OffsetCommit",
    "version": 8,
    "body": {"groupId": "g", "topics": [{"name": "clicks", "partitions": [{"committedOffset": 100}]}]},
    "answer": {"topics": [{"name": "clicks", "partitions": [{}]}]},
}


def fetch(topic_id=ID, **result):
    topics = [{"topicId": topic_id, "partitions": [{"fetchOffset": 100, "partitionMaxBytes": 9999}]}]
    answer = {"responses": [{"topicId": topic_id, "partitions": [result]}]}
    return {"request": "Fetch", "version": 13, "body": {"maxWaitMs": 500, "topics": topics}, "answer": answer}


class TopicIds(KparseCase):
    def setUp(self):
        super().setUp()
        read = fetch(highWatermark=600, records=[{"baseOffset": 100, "records": [{"value": "v"}]}])
        self.capture = self.craft("short.pcapng", {"steps": [COMMIT, read, fetch(errorCode=29, highWatermark=-1)]})
        self.names = self.file("topics.txt", DESCRIBED)

    def topic(self, *options, **how):
        return self.lines("records", "--format", "ndjson", *options, self.capture, **how)[0]["topic"]

    def test_text_as_people_save_it(self):
        forms = [DESCRIBED.replace("\n", end) for end in ("\n", "\r\n", "\r", "\r\r\n", "\n" + NOISE, "\npod-0 | ")]
        forms += [DESCRIBED.expandtabs(), DESCRIBED.replace(" ", "\u00a0"), DESCRIBED * 2]
        forms += [DESCRIBED.replace("TopicId", "\x1b[01;31m\x1b[KTopicId\x1b[m\x1b[K")]
        forms += [f"{ID}=clicks", f"{ID}===clicks\n", f'# prod\n\n "{ID}" = "clicks"  # a=b\r\n']
        forms += ["e76ec6c7-273a-4993-8432-dc69c70f151d=clicks\n", f"\ufeff{OTHER}=other\n\ufeff{ID}=clicks\n"]
        forms += [DESCRIBED.encode(code) for code in ("utf-8-sig", "utf-16", "utf-16-le", "utf-16-be")]
        for form in [*forms, gzip.compress(DESCRIBED.encode())]:
            with self.subTest(form):
                self.assertEqual(self.topic("--topic-ids", self.file("form", form)), "clicks")
                self.assertEqual(self.said, "")

    def test_captures_and_pipes(self):
        long = self.craft("long.pcapng", {"server": "10.0.0.8:9093", "steps": [METADATA]}).read_bytes()
        packed = self.file("folder/long.gz", gzip.compress(long))
        for source in ("long.pcapng", packed, "folder"):
            self.assertEqual(self.topic("--topic-ids", source, "--port", "9092", "--topic", "clicks"), "clicks")
        for content in (long, DESCRIBED.encode()):
            self.assertEqual(self.topic("--topic-ids", "-", stdin=content), "clicks")
        self.run_kparse("report", "--topic-ids", "-", "-", status=2)

    def test_errors_name_their_cause(self):
        for content, cause in (
            ("", "has no topic ids"),
            ("clicks\nother\n", "has no topic ids"),
            (f"clicks={ID}\n", "ID=NAME"),
            ("Topic: clicks\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: \n", "2.8 or later"),
            (DESCRIBED.replace(ID, ID[:9] + "\n" + ID[9:]), f"line 3: '{ID[:9]}' is not a topic id"),
            (f"Topic: clicks[2026-01-01] WARN x\n\tTopicId: {ID}\n", "line 2: 'TopicId:' does not follow"),
            (f"{ID}=a\r\n{ID}=b\r\n", f"line 2: topic id {ID} is 'b' here, but 'a'"),
            (f"{ID}=a\n", "'clicks' in another file"),
            (self.capture.read_bytes(), "this capture names no topic id"),
        ):
            with self.subTest(cause):
                options = ["--topic-ids", self.names, "--topic-ids", self.file("bad", content)]
                self.assertEqual(self.run_kparse("report", *options, self.capture, status=3), "")
                self.assertIn(cause, self.said)
        self.run_kparse("report", "--topic-ids", "absent.txt", self.capture, status=3)
        self.assertIn("--topic-ids absent.txt: No such file", self.said)

    def test_a_mistyped_pair_is_reported(self):
        self.assertEqual(self.topic("--topic-ids", self.file("typo", f"{ID}=clicks\n{OTHER[1:]}=other\n")), "clicks")
        self.assertIn("skipped line 2", self.said)

    def test_topic_id_overrides(self):
        self.assertEqual(self.topic("--topic-ids", self.names, "--topic-id", f"{ID}=mine"), "mine")

    def test_the_file_is_not_overwritten(self):
        for command, option in (("report", "-o"), ("report", "--save"), ("lint", "--write-baseline")):
            self.run_kparse(command, "--topic-ids", self.names, option, self.names, self.capture, status=2)
        self.assertEqual(self.names.read_text(), DESCRIBED)

    def test_reports_mention_the_option_once(self):
        html = "report --format html --ignore KP-TOPIC-ID-UNKNOWN"  # The page also has the advice of every finding.
        for command in ("report", "report --details", html, "groups", "trace", "lint", "lint --all"):
            with self.subTest(command):
                self.assertEqual(self.run_kparse(*command.split(), self.capture).count("--topic-ids FILE"), 1)
                named = self.run_kparse(*command.split(), "--topic-ids", self.names, self.capture)
                self.assertIn("clicks", named)
                self.assertNotIn(ID, named)
                self.assertNotIn("--topic-ids FILE", named)

    def test_the_name_joins_commits_and_fetches(self):
        self.assertRegex(
            self.run_kparse("groups", "--topic-ids", self.names, self.capture), r"clicks +0 +100 +600 +500"
        )

    def test_merge(self):
        for shards in (1, 2):
            parts = [f"{n}.kps" for n in range(shards)]
            for n, part in enumerate(parts):
                self.run_kparse("report", "--details", "--shard", f"{n}/{shards}", "--save", part, self.capture)
            self.assertIn(ID, self.run_kparse("merge", *parts))
            self.assertNotIn(ID, self.run_kparse("merge", "--topic-ids", self.names, *parts))
            merged, single = (
                json.loads(self.run_kparse(*command, "--details", "--format", "json", "--topic-ids", self.names))
                for command in (["merge", *parts], ["report", self.capture])
            )
            for member in ("topics", "details", "peakLag"):
                self.assertEqual(merged[member], single[member], member)

    def test_a_baseline_with_the_id_matches_the_name(self):
        lint = ["lint", "--select", "KP-ERR-*", "--format", "ndjson"]
        self.run_kparse(*lint, "--write-baseline", "2.json", self.capture)
        (entry,) = json.loads((self.folder / "2.json").read_text())["findings"]
        self.assertEqual(entry["topic"], ID)
        old = {name: value for name, value in entry.items() if name not in ("errorCode", "cause")}
        self.file("1.json", json.dumps({"schemaVersion": 1, "findings": [old]}))
        refused, given = fetch(errorCode=29), ["--topic-ids", self.names]
        for steps, options, new_topics in (
            ([refused], given, set()),
            ([METADATA, refused], [], set()),
            ([refused, METADATA, refused], [], set()),
            ([refused, fetch(OTHER, errorCode=29)], given, {"other"}),
            ([fetch(errorCode=3)], given, {"clicks"}),
        ):
            # Recent packets from a pipe count as live, so that findings are also printed as they occur.
            later = self.craft("later.pcapng", {"start": f"{datetime.now(UTC):%Y-%m-%dT%H:%M:%SZ}", "steps": steps})
            for baseline, source in (("1.json", later), ("2.json", later), ("1.json", "-"), ("2.json", "-")):
                found = self.lines(*lint, "--baseline", baseline, *options, source, stdin=later.read_bytes())
                self.assertEqual({f["topic"] for f in found}, new_topics, (baseline, source, steps))


if __name__ == "__main__":
    unittest.main()
