# SPDX-License-Identifier: MIT
"""new_client_test.py KPARSE: the facts that findings state about the usual mistakes of a new client."""

import json
import struct
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from kit.encoding import crc32c, varint

KPARSE = sys.argv.pop(1)
LOST = [{"gap": 60}, {"gap": 30, "from": "server"}]


def step(api, version, body, answer):
    return {"request": api, "version": version, "body": body, "answer": answer}


def topics(**fields):
    return {"topics": [{"name": "t", "partitions": [{"partitionIndex": 0, **fields}]}]}


def metadata(epoch):
    return step("Metadata", 9, {}, topics(leaderId=1, leaderEpoch=epoch))


def fetch(offset, base, count, end=1000, epoch=0):
    batch = {"baseOffset": base, "partitionLeaderEpoch": epoch, "records": [{"value": "v"}] * count}
    body = {"topics": [{"topic": "t", "partitions": [{"partition": 0, "fetchOffset": offset}]}]}
    result = {"partitionIndex": 0, "highWatermark": end, "records": [batch]}
    return step("Fetch", 11, body, {"responses": [{"topic": "t", "partitions": [result]}]})


def commit(offset, epoch=-1):
    body = {"groupId": "g", **topics(committedOffset=offset, committedLeaderEpoch=epoch)}
    return step("OffsetCommit", 8, body, topics())


def lint(rule, steps, **connection):
    with tempfile.TemporaryDirectory() as folder:
        capture = Path(folder) / "capture.pcapng"
        script = json.dumps({"steps": steps, **connection})
        subprocess.run([KPARSE, "craft", "-", capture], input=script, text=True, check=True)
        words = [KPARSE, "lint", "--no-config", "--quiet", "--select", rule, "--format", "json", capture]
        return json.loads(subprocess.run(words, capture_output=True, check=False).stdout)


def messages(rule, steps, **connection):
    return [finding["message"] for finding in lint(rule, steps, **connection)["findings"]]


class NewClient(unittest.TestCase):
    def test_an_empty_string_for_null(self):
        for api, version, field, code in (
            ("InitProducerId", 1, "transactionalId", 42),
            ("InitProducerId", 4, "transactionalId", 53),
            ("ConsumerGroupHeartbeat", 1, "instanceId", 42),
            ("ConsumerGroupHeartbeat", 1, "serverAssignor", 112),
            ("SyncGroup", 5, "protocolType", 23),
            ("Heartbeat", 4, "groupInstanceId", 25),
        ):
            for value in ("", None, "x"):
                with self.subTest(api=api, field=field, value=value):
                    steps = [step(api, version, {field: value}, {"errorCode": code})]
                    (message,) = messages("KP-ERR-REFUSED,KP-ERR-RETRY", steps)
                    self.assertEqual(f"{field} is an empty string" in message, value == "", message)

    def test_an_empty_string_that_cannot_be_null_or_is_unrelated(self):
        for request in (
            step("JoinGroup", 5, {"protocolType": "", "groupInstanceId": None}, {"errorCode": 23}),
            step("Heartbeat", 4, {"groupInstanceId": ""}, {"errorCode": 30}),
        ):
            (message,) = messages("KP-ERR-REFUSED", [request])
            self.assertNotIn("empty string", message)

    def test_a_timestamp_without_a_meaning(self):
        for timestamp in (-8589934592, -2):
            request = step("ListOffsets", 5, topics(timestamp=timestamp), topics(errorCode=35))
            (message,) = messages("KP-ERR-REFUSED", [request])
            self.assertEqual(f"timestamp is {timestamp}" in message, timestamp < -2, message)
            self.assertEqual("ApiVersions" in message, timestamp == -2, message)

    def test_a_consumer_with_a_replica_id(self):
        for software, replica, is_named in (("mine", 0, True), ("mine", -1, False), ("apache-kafka-java", 0, False)):
            versions = step("ApiVersions", 3, {"clientSoftwareName": software, "clientSoftwareVersion": "1"}, {})
            request = fetch(0, 0, 1)
            request["body"]["replicaId"] = replica
            request["answer"]["responses"][0]["partitions"] = [{"partitionIndex": 0, "errorCode": 75}]
            (message,) = messages("KP-ERR-RETRY", [versions, request])
            self.assertEqual("has a replica id" in message, is_named, message)

    def test_an_error_that_a_replica_id_does_not_explain(self):
        request = fetch(0, 0, 1)
        request["body"]["replicaId"] = 2
        request["answer"]["responses"][0]["partitions"] = [{"partitionIndex": 0, "errorCode": 74}]
        (message,) = messages("KP-ERR-RETRY", [request])
        self.assertNotIn("replica id", message)

    def test_a_member_that_keeps_generation_minus_1(self):
        member = {"groupId": "g", "memberId": "m"}
        join = step("JoinGroup", 5, member, {"generationId": 3, "memberId": "m"})
        sync = step("SyncGroup", 3, {**member, "generationId": -1}, {"errorCode": 22})
        (message,) = messages("KP-ERR-RETRY", [join, sync])
        self.assertIn("had generation -1, and the member had last been given 3", message)

    def test_mistakes_in_a_compressed_batch(self):
        def message_about(rule, payload, checked=None):
            header = struct.pack(">hiqqqhii", 2, 0, 5, 5, -1, -1, -1, 1)
            batch = struct.pack(">ibI", -1, 2, crc32c(header + (checked or payload))) + header + payload
            data = [{"index": 0, "records": {"hex": (struct.pack(">qi", 0, len(batch)) + batch).hex()}}]
            body = {"acks": 1, "topicData": [{"name": "t", "partitionData": data}]}
            return messages(rule, [step("Produce", 7, body, {})])[0]

        fields = b"\0\0\0" + varint(-1) + varint(90) + b"v" * 90 + b"\0"
        record = varint(len(fields)) + fields

        def snappy(added):
            """A literal of 4 bytes, a long one, and one of 3."""
            middle = record[4:-3]
            return bytes([len(record), 12, *record[:4], 240, len(middle) - 1 + added, *middle, 8, *record[-3:]])

        self.assertIn("before the records are compressed", message_about("KP-CRC", snappy(0), record))
        self.assertIn("a long snappy literal has its length", message_about("KP-CODEC-MISMATCH,KP-ENCODING", snappy(1)))

    def test_the_offsets_of_a_stuck_fetch(self):
        for arguments, ending in (
            ((2, 0, 3), "next offset is 3. The requested offset is the last one received, without the + 1."),
            ((3, 3, 3), "next offset is 6. The requested offset equals that next offset without the base offset (3)."),
            ((7, 7, 1), "have offset 7, so the next offset is 8."),
            ((7, 7, 3), "have offsets 7 to 9, so the next offset is 10."),
        ):
            (message,) = messages("KP-FETCH-STUCK", [fetch(*arguments)] * 3)
            self.assertTrue(message.endswith(ending), message)

    def test_short_commits_in_a_backlog(self):
        def run(size, *commits):
            """After each response, commits these distances from its end."""
            steps = []
            for base in range(100, 100 + 12 * size, size):
                steps += [fetch(base, base, size), *(commit(base + size + distance) for distance in commits)]
            return len(messages("KP-COMMIT-SHORT", steps))

        self.assertEqual(run(3, -1), 1)
        self.assertEqual(run(3, -4), 1)  # It fetches again before it commits.
        self.assertEqual(run(3, 0), 0)
        self.assertEqual(run(3, -3), 0)
        self.assertEqual(run(2, -1, 0), 0)  # It commits after each record.
        self.assertEqual(run(1, -1), 0)  # It is correct, and fetches one record ahead.

    def test_a_committed_epoch_that_no_broker_sent(self):
        def count(*steps, **connection):
            return len(messages("KP-COMMIT-EPOCH", steps, **connection))

        read, ahead = fetch(0, 0, 3), commit(3, 1)
        self.assertEqual(count(metadata(0), read, ahead), 1)
        self.assertEqual(count(metadata(0), read, commit(3, 0), commit(3)), 0)
        self.assertEqual(count(metadata(1), metadata(0), read, ahead), 0)
        self.assertEqual(count(metadata(0), fetch(0, 0, 3, epoch=1), ahead), 0)
        for lookup in (
            step("ListOffsets", 5, topics(), topics(leaderEpoch=1)),
            step("OffsetFetch", 5, {"groupId": "g"}, topics(committedLeaderEpoch=1)),
        ):
            self.assertEqual(count(metadata(0), lookup, read, ahead), 0)
        self.assertEqual(count(read, ahead), 0)
        self.assertEqual(count(metadata(0), read, commit(9, 1)), 0)
        self.assertEqual(count(metadata(0), *LOST, read, ahead), 0)
        self.assertEqual(count(metadata(0), read, ahead, handshake=False), 0)

    def test_a_join_loop_begins_where_the_id_was_first_ignored(self):
        join = step("JoinGroup", 5, {"groupId": "g"}, {"errorCode": 79, "memberId": "m"})
        (loop,) = lint("KP-JOIN-LOOP", [join] * 4)["findings"]
        self.assertEqual(loop["packet"], 8)  # The second request, after the handshake and two acknowledged messages.

    def test_the_only_request_is_malformed(self):
        compact_client_id = "00000016 0012 0004 00000001 04 72626b 00 04 72626b 04 302e31 00"
        for server in ("10.0.0.9:9092", "10.0.0.9:39190"):
            result = lint("KP-ENCODING", [{"bytes": {"hex": compact_client_id}}], closedBy="server", server=server)
            self.assertEqual(
                (len(result["findings"]), result["verdict"]["doubt"]), (1, "no Kafka request could be decoded")
            )


if __name__ == "__main__":
    unittest.main()
