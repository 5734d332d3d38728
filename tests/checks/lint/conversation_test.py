# SPDX-License-Identifier: MIT
"""conversation_test.py KPARSE: requests after a failed step, and payloads that reach a reader who fails on them."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

KPARSE = sys.argv.pop(1)
LOST = [{"gap": 60}, {"gap": 30, "from": "server"}]
PRODUCER = {"transactionalId": "tx", "producerId": 7, "producerEpoch": 1}


def step(api, version, body, answer=None, **more):
    return {"request": api, "version": version, "body": body, **({} if answer is None else {"answer": answer}), **more}


def join(error=0, member="m", generation=-1, **more):
    answer = {"errorCode": error, "generationId": generation, "memberId": "m"}
    return step("JoinGroup", 5, {"groupId": "g", "memberId": member}, answer, **more)


def as_member(api, generation, error=0):
    return step(api, 3, {"groupId": "g", "generationId": generation, "memberId": "m"}, {"errorCode": error})


def partition_result(error):
    return {"topics": [{"name": "t", "partitions": [{"partitionIndex": 0, "errorCode": error}]}]}


OFFSETS = {"groupId": "g", "topics": [{"name": "t", "partitions": [{"partitionIndex": 0, "committedOffset": 5}]}]}


def commit(generation, member, error):
    body = {**OFFSETS, "generationIdOrMemberEpoch": generation, "memberId": member}
    return step("OffsetCommit", 9, body, partition_result(error))


def beat(epoch, error=0):
    body = {"groupId": "g", "memberId": "m", "memberEpoch": epoch}
    return step("ConsumerGroupHeartbeat", 1, body, {"errorCode": error, "memberEpoch": 0 if error else 1})


def init(error=0, name="tx"):
    answer = {"errorCode": error, "producerId": -1 if error else 7, "producerEpoch": -1 if error else 1}
    return step("InitProducerId", 1, {"transactionalId": name}, answer)


def add_partition(error=0, producer=7, **more):
    body = {"v3AndBelowTransactionalId": "tx", "v3AndBelowProducerId": producer, "v3AndBelowProducerEpoch": 1}
    results = [{"name": "t", "resultsByPartition": [{"partitionIndex": 0, "partitionErrorCode": error}]}]
    body["v3AndBelowTopics"] = [{"name": "t", "partitions": [0]}]
    return step("AddPartitionsToTxn", 1, body, {"resultsByTopicV3AndBelow": results}, **more)


def add_offsets(error=0, producer=7):
    return step("AddOffsetsToTxn", 1, {**PRODUCER, "producerId": producer, "groupId": "g"}, {"errorCode": error})


def commit_in_transaction(error=0):
    return step("TxnOffsetCommit", 2, {**PRODUCER, **OFFSETS}, partition_result(error))


def end(committed=True, producer=7):
    return step("EndTxn", 1, {**PRODUCER, "producerId": producer, "committed": committed}, {})


def produce(error=0, name="tx", partition=0, **fields):
    batch = {"producerId": 7, "producerEpoch": 1, "baseSequence": 0, "transactional": bool(name), **fields}
    data = [{"index": partition, "records": [{**batch, "records": [{"value": "v"}]}]}]
    body = {"transactionalId": name, "acks": -1, "topicData": [{"name": "t", "partitionData": data}]}
    results = [{"index": partition, "errorCode": error, "baseOffset": -1 if error else 0}]
    return step("Produce", 7, body, {"responses": [{"name": "t", "partitionResponses": results}]})


def fetch(offset=0, session=0, epoch=-1, error=0):
    topics = [{"topic": "t", "partitions": [{"partition": 0, "fetchOffset": offset}]}]
    return step("Fetch", 11, {"sessionId": session, "sessionEpoch": epoch, "topics": topics}, {"errorCode": error})


def list_offsets(error):
    return step("ListOffsets", 2, {"topics": [{"name": "t", "partitions": [{}]}]}, partition_result(error))


def find(error):
    return step("FindCoordinator", 2, {"key": "g"}, {"errorCode": error, "nodeId": -1 if error else 1})


def handshake(error=0):
    return step("SaslHandshake", 1, {"mechanism": "PLAIN"}, {"errorCode": error, "mechanisms": ["PLAIN"]})


def login(error=0):
    return step("SaslAuthenticate", 1, {"authBytes": {"text": "\0a\0b"}}, {"errorCode": error})


def lint(rule, script):
    with tempfile.TemporaryDirectory() as folder:
        capture = Path(folder) / "capture.pcapng"
        text = json.dumps({"steps": script} if isinstance(script, list) else script)
        subprocess.run([KPARSE, "craft", "-", capture], input=text, text=True, check=True)
        words = [KPARSE, "lint", "--no-config", "--quiet", "--select", rule, "--format", "json", capture]
        return json.loads(subprocess.run(words, capture_output=True, check=False).stdout)["findings"]


def two_brokers(coordinator, leader, **more):
    """The leader's steps begin after one second."""
    second = {"client": "10.0.0.1:50001", "server": "10.0.0.8:9092", "begin": "1s", "steps": leader}
    return {"connections": [{"steps": coordinator, **more}, second]}


class FailedStep(unittest.TestCase):
    def reports(self, script, api, failed, code, severity="error"):
        findings = lint("KP-FAILED-STEP", script)
        self.assertEqual([(f["api"], f["severity"]) for f in findings], [(api, severity)])
        self.assertRegex(findings[0]["message"], rf"its last {failed} .*failed with \w+ \({code}\)")

    def quiet(self, script):
        self.assertEqual(lint("KP-FAILED-STEP", script), [])

    def test_join_group(self):
        refused = join(79, "")
        self.reports(
            [refused, as_member("SyncGroup", -1, 25), as_member("Heartbeat", -1)], "SyncGroup", "JoinGroup", 79
        )
        self.reports([join(14), as_member("Heartbeat", -1, 22)], "Heartbeat", "JoinGroup", 14)
        self.reports([refused, as_member("Heartbeat", 1, 25)], "Heartbeat", "JoinGroup", 79)
        self.reports([refused, commit(-1, "m", 25)], "OffsetCommit", "JoinGroup", 79)
        self.quiet([refused, join(generation=1), as_member("SyncGroup", 1, 25)])
        self.quiet([refused, commit(-1, "", 25)])
        self.quiet([refused, *LOST, as_member("Heartbeat", 1, 25)])

    def test_a_member_may_go_on_in_its_earlier_generation(self):
        self.quiet([join(27), as_member("Heartbeat", 4, 22), commit(4, "m", 22)])

    def test_pipelining_is_no_fault(self):
        self.quiet([join(79, "", pipelined=True, took="20ms"), as_member("SyncGroup", -1, 25)])
        self.quiet([init(), add_partition(51, pipelined=True, took="20ms"), produce(48)])

    def test_consumer_group_heartbeat(self):
        api = "ConsumerGroupHeartbeat"
        self.reports([beat(0, 14), beat(1, 25)], api, api, 14)
        self.reports([beat(0, 14), commit(0, "m", 25)], "OffsetCommit", api, 14)
        self.quiet([beat(0, 14), beat(0), beat(1, 25)])
        self.quiet([beat(0, 14), beat(-1, 25)])
        self.quiet([beat(3, 14), beat(3, 25)])

    def test_init_producer_id(self):
        none = {"producerId": -1, "producerEpoch": -1}
        for request in (produce(**none), add_partition(49, -1), add_offsets(49, -1), end(producer=-1)):
            self.reports([init(14), request], request["request"], "InitProducerId", 14)
        self.reports([init(14, None), produce(name=None, **none)], "Produce", "InitProducerId", 14)
        self.quiet([init(31, None), produce(name=None, **none)])  # It may go on without idempotence.
        self.quiet([init(14, None), produce(name=None, baseSequence=-1, **none)])
        self.quiet(two_brokers([init(14, None)], [produce(name=None, **none)]))
        self.quiet([init(14), add_partition(), produce(), end()])

    def test_add_partitions_to_txn(self):
        api = "AddPartitionsToTxn"
        self.reports([add_partition(51), produce(48)], "Produce", api, 51)
        self.reports([init(), add_partition(51), produce()], "Produce", api, 51)
        self.quiet([add_partition(51), produce()])  # It may have been added before the capture.
        self.quiet([init(), add_partition(16), produce()])  # Or at another coordinator.
        self.quiet([init(), add_partition(), add_partition(51), produce()])
        self.quiet([init(), add_partition(51), add_partition(), produce(48)])
        self.quiet([init(), add_partition(51), produce(48, partition=1)])
        self.quiet([init(), add_partition(90), produce(48, producerEpoch=2)])

    def test_a_repeat_on_another_connection_may_be_lost(self):
        start, later = [init(), add_partition(51)], {**end(), "at": "2s"}
        self.reports(two_brokers([*start, later], [produce()]), "Produce", "AddPartitionsToTxn", 51)
        self.quiet(two_brokers([*start, {**LOST[0], "at": "1500ms"}, LOST[1], later], [produce()]))
        self.quiet(two_brokers(start, [produce()], close="open"))
        self.quiet(two_brokers(start, [produce()]))

    def test_add_offsets_to_txn(self):
        self.reports([add_offsets(51), commit_in_transaction(48)], "TxnOffsetCommit", "AddOffsetsToTxn", 51)
        self.quiet([init(), add_offsets(51), add_offsets(), commit_in_transaction()])

    def test_a_commit_after_a_refused_write(self):
        start = [init(), add_partition()]
        self.reports([*start, produce(10), end()], "EndTxn", "Produce", 10, "notice")
        self.reports([init(), add_offsets(), commit_in_transaction(22), end()], "EndTxn", "TxnOffsetCommit", 22)
        self.quiet([*start, produce(10), end(False), add_partition(), end()])
        self.quiet([*start, produce(10), produce(), end()])
        self.quiet([*start, produce(6), end()])  # The new leader may not be in the capture.

    def test_sasl(self):
        metadata = step("Metadata", 4, {})
        self.reports([handshake(33), login(34)], "SaslAuthenticate", "SaslHandshake", 33)
        self.reports([handshake(), login(58), metadata], "Metadata", "SaslAuthenticate", 58)
        self.quiet([handshake(33), handshake(), login(), metadata])
        self.quiet([handshake(34), metadata])
        self.quiet(two_brokers([handshake(), login(58)], [metadata]))

    def test_find_coordinator(self):
        self.reports([find(15), join(16, "")], "JoinGroup", "FindCoordinator", 15, "notice")
        self.quiet([find(15), find(0), join(16, "")])
        self.quiet([find(0), find(15), join(16, "")])
        self.quiet([find(15), join(generation=1)])

    def test_offsets(self):
        self.reports([list_offsets(6), fetch(-1)], "Fetch", "ListOffsets", 6)
        self.reports(
            [step("OffsetFetch", 5, {"groupId": "g"}, partition_result(88)), fetch(-1)], "Fetch", "OffsetFetch", 88
        )
        self.quiet([list_offsets(6), fetch(0)])
        self.quiet([list_offsets(6), list_offsets(0), fetch(-1)])

    def test_fetch_session(self):
        lost = fetch(session=9, epoch=3, error=70)
        self.reports([lost, fetch(session=0, epoch=4, error=70)], "Fetch", "Fetch", 70)
        self.reports([lost, fetch(session=9, epoch=4, error=70)], "Fetch", "Fetch", 70)
        self.quiet([lost, fetch(session=9, epoch=0), fetch(session=9, epoch=1, error=70)])


class GroupPayload(unittest.TestCase):
    VERSION_0, SHORT = "000000000001000174ffffffff", "000100000001000174ffffffff"  # It lacks ownedPartitions.

    def severities(self, software, *steps):
        versions = step("ApiVersions", 3, {"clientSoftwareName": software, "clientSoftwareVersion": "4.4.0"}, {})
        return [f["severity"] for f in lint("KP-GROUP-PAYLOAD", [versions, *steps])]

    def lead(self, own, other):
        body = {"groupId": "g", "protocolType": "consumer", "protocols": [{"name": "r", "metadata": {"hex": own}}]}
        members = [{"memberId": "m", "metadata": {"hex": own}}, {"memberId": "n", "metadata": {"hex": other}}]
        return step("JoinGroup", 5, body, {"generationId": 1, "leader": "m", "memberId": "m", "members": members})

    def test_a_java_leader_fails(self):
        sync = as_member("SyncGroup", 1, 27)
        for payload in (self.SHORT, "", self.SHORT + "ffffffff"):
            self.assertEqual(self.severities("apache-kafka-java", self.lead(self.VERSION_0, payload)), ["error"])
        # Java that writes version 1 does not read the generation of version 2.
        lead = self.lead(self.SHORT + "00000000", "0002" + self.SHORT[4:] + "00000000")
        self.assertEqual(self.severities("apache-kafka-java", lead, sync), ["info"])

    def test_another_leader_shows_whether_it_fails(self):
        lead, leave = self.lead(self.VERSION_0, self.SHORT), step("LeaveGroup", 1, {"groupId": "g"}, {})
        self.assertEqual(self.severities("other", lead, leave), ["error", "info"])
        self.assertEqual(self.severities("other", lead), ["notice", "info"])  # It may reconnect.
        self.assertEqual(self.severities("other", lead, as_member("SyncGroup", 1), leave), ["info"])
        self.assertEqual(self.severities("other", self.lead(self.SHORT, self.SHORT), leave), ["info"])

    def test_a_tolerated_flaw_hides_no_other(self):
        lead = self.lead(self.SHORT, "000000000005ffff41")
        self.assertEqual(self.severities("other", lead, as_member("SyncGroup", 1)), ["error", "info"])

    def test_only_java_fails_on_an_empty_assignment(self):
        steps = self.lead(self.VERSION_0, self.VERSION_0), as_member("SyncGroup", 1)
        self.assertEqual(self.severities("apache-kafka-java", *steps), ["error"])
        self.assertEqual(self.severities("librdkafka", *steps), [])


if __name__ == "__main__":
    unittest.main()
