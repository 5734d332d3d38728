#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Every command gives the lag, members and rebalances that offsets.h and groups.h in model/consumers define.

usage: definitions.py KPARSE SAMPLES
"""

import json
import sys
import tempfile
import unittest
from pathlib import Path

from details import TOPIC_ID, batch, client, fetch, output, produce
from one_answer import agreed_groups

NOT_COORDINATOR, INVALID_REGULAR_EXPRESSION = 16, 128


def step(api, version, at, body, answer):
    return {"request": api, "version": version, "at": at, "body": body, "answer": answer}


def orders(**partition):
    return {"topics": [{"name": "orders", "partitions": [{"partitionIndex": 0, **partition}]}]}


def commit(at, offset, error=0):
    return step("OffsetCommit", 8, at, {"groupId": "g", **orders(committedOffset=offset)}, orders(errorCode=error))


def list_end(at, offset):
    return step("ListOffsets", 7, at, {"replicaId": -1, **orders(timestamp=-1)}, orders(offset=offset))


def metadata(at, **answer):
    return step("Metadata", 12, at, {}, answer)


def heartbeat(at, member, epoch, new_epoch=None, api="ConsumerGroupHeartbeat", **answer):
    body = {"groupId": "g", "memberId": member, "memberEpoch": epoch}
    return step(api, 1, at, body, {"memberId": member, "memberEpoch": new_epoch or epoch, **answer})


def on(server, *steps):
    return {**client("c", *steps), "server": server}


class Definitions(unittest.TestCase):
    kparse = samples = None

    def groups(self, *connections):
        with tempfile.TemporaryDirectory() as folder:
            script, capture = Path(folder, "script.json"), Path(folder, "capture.pcapng")
            script.write_text(json.dumps({"connections": connections}))
            output(self.kparse, "craft", script, capture)
            return agreed_groups(self, self.kparse, capture)

    def expect(self, *steps, **figures):
        [group] = self.groups(client("c", *steps))
        self.assertEqual({name: group[name] for name in figures}, figures)

    def test_the_sample_of_a_rebalance(self):
        [group] = agreed_groups(self, self.kparse, Path(self.samples, "group-rebalance.pcap.gz"))
        self.assertEqual((group["lag"], group["currentMembers"]), (9, 0))

    def test_a_write_moves_the_end_by_all_its_records(self):
        self.expect(commit("1s", 100), produce("2s", batch(500), 100), lag=500, peak=500)

    def test_list_offsets_shows_the_end(self):
        self.expect(commit("1s", 100), list_end("2s", 5000), lag=4900, peak=4900)

    def test_a_truncated_log(self):
        self.expect(commit("1s", 100), list_end("2s", 150), list_end("3s", 140), lag=40, peak=50)

    def test_a_resent_batch_does_not_move_the_end_back(self):
        first, second = (batch(n, producerId=7, producerEpoch=0, baseSequence=s) for n, s in ((2, 0), (50, 2)))
        self.expect(commit("1s", 0), produce("2s", first, 0), produce("3s", second, 2), produce("4s", first, 0), lag=52)

    def test_an_end_from_before_the_name_of_its_topic(self):
        named = metadata("3s", topics=[{"name": "orders", "topicId": TOPIC_ID}])
        self.expect(commit("1s", 5), fetch("2s", 5, 0), named, lag=15, peak=15)

    def test_a_commit_in_a_transaction_counts_unless_that_aborts(self):
        producer = {"transactionalId": "t", "producerId": 7}
        body = {**producer, "groupId": "g", **orders(committedOffset=130)}
        steps = (commit("1s", 100), list_end("2s", 150), step("TxnOffsetCommit", 3, "3s", body, orders()))
        self.expect(*steps, lag=20)
        for committed, lag in ((True, 20), (False, 50)):
            self.expect(*steps, step("EndTxn", 3, "4s", {**producer, "committed": committed}, {}), lag=lag)

    def test_a_restart_aborts_the_open_transaction(self):
        producer = {"transactionalId": "t", "producerId": 7}
        self.expect(
            commit("1s", 100),
            list_end("2s", 500),
            step("TxnOffsetCommit", 3, "3s", {**producer, "groupId": "g", **orders(committedOffset=500)}, orders()),
            step("InitProducerId", 4, "4s", {"transactionalId": "t"}, {"producerId": 7, "producerEpoch": 2}),
            step("EndTxn", 3, "5s", {**producer, "producerEpoch": 2, "committed": True}, {}),
            lag=400,
        )

    def test_a_coordinator_that_moves(self):
        steps = (commit("1s", 100), list_end("2s", 110), commit("3s", 110, NOT_COORDINATOR), list_end("5s", 900))
        self.expect(*steps, lag=None, peak=10)
        [group] = self.groups(on("10.0.0.2:9092", *steps), on("10.0.0.3:9092", commit("4s", 110)))
        self.assertEqual(group["lag"], 790)

    def test_two_clusters_with_the_same_names(self):
        groups = self.groups(
            on("10.0.0.2:9092", metadata("1s", clusterId="a"), commit("2s", 100), list_end("4s", 103)),
            on("10.0.0.3:9092", metadata("1s", clusterId="b"), commit("3s", 9000), list_end("5s", 9007)),
        )
        self.assertEqual([(group["lag"], group["peak"]) for group in groups], [(3, 7), (7, 7)])
        self.assertCountEqual(groups[0]["readerLags"], [3, 7])

    def test_a_lag_should_cover_the_whole_of_each_topic_with_a_commit(self):
        third = step(
            "ListOffsets",
            7,
            "3s",
            {"replicaId": -1, **orders(partitionIndex=2, timestamp=-1)},
            orders(partitionIndex=2, offset=9),
        )
        refused = json.loads(json.dumps(commit("4s", 5, error=29)).replace("orders", "refunds"))
        (group,) = self.groups(client("c", commit("1s", 5), list_end("2s", 8), third, refused))
        self.assertEqual((group["lag"], group["partitions"]), (3, (1, 4)))

    def test_a_rejected_joiner_is_no_member(self):
        rejected = heartbeat("2s", "b", 0, errorCode=INVALID_REGULAR_EXPRESSION)
        self.expect(heartbeat("1s", "a", 0, 1), rejected, members=1, currentMembers=1)

    def test_a_member_without_heartbeats_times_out(self):
        beats = [heartbeat(f"{second}s", "b", 4) for second in (2, 30, 60)]
        self.expect(heartbeat("1s", "a", 4), *beats, members=2, currentMembers=1, generations=0)

    def test_a_new_epoch_is_one_rebalance_for_all_members(self):
        changes = (("a", 4, 4), ("b", 0, 5), ("a", 4, 5), ("b", -1, -1), ("a", 5, 6))
        for api in ("ConsumerGroupHeartbeat", "ShareGroupHeartbeat"):
            steps = [heartbeat(f"{second}s", *change, api) for second, change in enumerate(changes, 1)]
            self.expect(*steps, members=2, currentMembers=1, generations=2)


if __name__ == "__main__":
    Definitions.kparse, Definitions.samples = sys.argv[1:3]
    unittest.main(argv=sys.argv[:1])
