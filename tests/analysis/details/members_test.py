# SPDX-License-Identifier: MIT
"""Members and assignments from describe responses and commits, and the records that share consumers acquire."""

import csv
import gzip
import json
import unittest

from kit.craft_steps import batch, connection, heartbeat
from kit.parts_case import PLACES, PartsCase
from kit.paths import TESTS

TOPIC_ID = "AAAAAAAAAAAAAAAAAAAABw"


def step(at, api, version, body, answer, **more):
    return {"at": f"{at}s", "request": api, "version": version, "body": body, "answer": answer, **more}


def payload(partitions):
    body = {"assignedPartitions": [{"topic": "t", "partitions": partitions}]}
    return {"message": "ConsumerProtocolAssignment", "version": 0, "body": body}


def named(member, host="/10.0.0.7"):
    return {"memberId": member, "clientId": f"app-{member}", "clientHost": host}


def describe(at, members, state="Stable", error=0, names=("g",), **more):
    listed = [{**named(name), "memberAssignment": payload(own) if own else ""} for name, own in members.items()]
    group = {"errorCode": error, "groupState": state, "protocolType": "consumer", "members": listed}
    return step(
        at, "DescribeGroups", 5, {"groups": names}, {"groups": [{**group, "groupId": n} for n in names]}, **more
    )


def describe_new(at, kind, members, **more):
    group = {"groupId": "g", "groupState": "Stable", "members": members, **more}
    return step(at, f"{kind}GroupDescribe", 1, {"groupIds": ["g"]}, {"groups": [group]})


def reconciling(member, **more):
    now, target = ({"topicPartitions": [{"topicId": TOPIC_ID, "topicName": "t", "partitions": p}]} for p in ([1], [2]))
    return {**named(member), "memberEpoch": 3, "assignment": now, "targetAssignment": target, **more}


def commit(at, member, partition, error=0):
    own = {"partitionIndex": partition}
    body = {"groupId": "g", "memberId": member, "topics": [{"name": "t", "partitions": [own]}]}
    return step(at, "OffsetCommit", 8, body, {"topics": [{"name": "t", "partitions": [{**own, "errorCode": error}]}]})


def sync(at, generation, member, plan):
    body = {"groupId": "g", "memberId": member, "generationId": generation}
    body["assignments"] = [{"memberId": name, "assignment": payload(own)} for name, own in plan.items()]
    return step(at, "SyncGroup", 5, body, {"protocolType": "consumer", "assignment": payload(plan[member])})


def share_fetch(at, *ranges):
    acquired = [{"firstOffset": first, "lastOffset": last, "deliveryCount": 1} for first, last in ranges]
    answer = {"responses": [{"topicId": TOPIC_ID, "partitions": [{"records": batch(6), "acquiredRecords": acquired}]}]}
    return step(at, "ShareFetch", 1, {"groupId": "g", "memberId": "a"}, answer)


class Case(PartsCase):
    def capture(self, *clients, **more):
        (self.folder / "a.pcapng").unlink(missing_ok=True)
        return self.craft(
            "a.pcapng", {"connections": [connection(f"c{n}", steps) for n, steps in enumerate(clients)], **more}
        )

    def assert_merges(self, capture):
        merged = self.merged(*self.shards(2, "--details", capture))
        self.assert_same(merged["details"], self.report("--details", capture)["details"], PLACES)


class Members(Case):
    def members(self, *clients, **more):
        capture = self.capture(*clients, **more)
        self.assert_merges(capture)
        return self.report(capture, command="groups")["groups"][0]["members"]

    def owned(self, *clients, field="assignment", **more):
        """For each member, why it is gone, or else its partitions."""
        return {
            m["member"]: m["gone"] or (m.get(field) and m[field][0]["partitions"])
            for m in self.members(*clients, **more)
        }

    def test_classic(self):
        self.assertEqual(
            self.owned([describe(1, {"a": [0, 1], "b": [2], "spare": []})]), {"a": [0, 1], "b": [2], "spare": []}
        )
        self.assertEqual(self.owned([describe(1, {"a": []}, "PreparingRebalance")]), {"a": None})

    def test_present_assignment_and_not_the_target(self):
        away = reconciling("b", memberEpoch=-2, instanceId="i")
        self.assertEqual(
            self.owned([describe_new(1, "Consumer", [reconciling("a"), away])]), {"a": [1], "b": "left for a while"}
        )

    def test_share_members_have_the_same_partition(self):
        members = [{**named(name), "assignment": reconciling(name)["assignment"]} for name in "ab"]
        self.assertEqual(self.owned([describe_new(1, "Share", members)]), {"a": [1], "b": [1]})

    def test_streams(self):
        tasks = {
            f"{role}Tasks": [{"subtopologyId": "0", "partitions": [n]}] for n, role in enumerate(["active", "standby"])
        }
        topology = {"subtopologies": [{"subtopologyId": "0", "sourceTopics": ["t"]}]}
        member = {**named("a", "/2001:db8:0:0:0:0:0:1"), "assignment": tasks}
        (found,) = self.members([describe_new(1, "Streams", [member], topology=topology)])
        self.assertEqual((found["clientId"], found["address"]), ("app-a", "2001:db8::1"))
        self.assertEqual(
            [(t["role"], t["partitions"]) for t in found["assignment"]], [("active", [0]), ("standby", [1])]
        )

    def test_a_later_description_removes_members(self):
        both = describe(1, {"a": [0], "b": [1]})
        self.assertEqual(self.owned([both, describe(2, {"a": [0, 1]})]), {"a": [0, 1], "b": "not listed"})
        self.assertRegex(self.run_kparse("groups", self.capture([describe(1, {}, "Empty")])), r"\n  g +\S+ +0 ")

    def test_errors_remove_nobody(self):
        # Before version 6, Kafka also calls the groups of other protocols dead (KIP-1043).
        for later in (describe(100, {}, "Dead"), describe(100, {}, "", error=16)):
            self.assertEqual(self.owned([describe(1, {"a": [0]}), later]), {"a": [0]})

    def test_a_cut_description_removes_nobody(self):
        classic = describe(2, {"a" * 60: [1], "b": [1], "last": [1]})
        newer = describe_new(2, "Consumer", [reconciling(name) for name in ("a" * 60, "b", "last")])
        for cut in (classic, {**classic, "version": 0}, newer):
            outcomes = set()
            for snaplen in range(110, 560, 5):
                capture = self.capture([heartbeat(1, "g", "last")], [cut], snaplen=snaplen)
                members = self.report(capture, command="groups")["groups"][0]["members"]
                self.assertEqual({m["gone"] for m in members}, {None})
                known = [m["assignment"][0]["partitions"] for m in members if m["assignment"] is not None]
                self.assertEqual(known, [[1]] * len(known))
                outcomes.add(len(known))
            self.assertEqual(outcomes, {0, 1, 2, 3})

    def test_an_outdated_description_changes_nothing(self):
        leave = step(2, "LeaveGroup", 1, {"groupId": "g", "memberId": "a"}, {})
        self.assertEqual(
            self.owned([heartbeat(0, "g", "a"), leave], [describe(1, {"a": [0]}, took="2s")]), {"a": "left"}
        )
        self.assertEqual(self.owned([heartbeat(2, "g", "a")], [describe(1, {}, "Empty", took="2s")]), {"a": None})

    def test_a_generation_ends_described_assignments(self):
        before = [describe(1, {"a": [0], "b": [1]})]
        self.assertEqual(self.owned(before, [sync(2, 5, "a", {"a": [1]})]), {"a": [1], "b": None})
        self.assertEqual(self.owned(before, [sync(2, 5, "a", {"a": [1], "b": [0]})]), {"a": [1], "b": [0]})

    def test_the_last_accepted_commit_shows_the_owner(self):
        a = [commit(1, "a", 4), commit(2, "a", 7), commit(4, "a", 7, error=22)]
        self.assertEqual(self.owned(a, [commit(3, "b", 7)], field="assignmentFromCommits"), {"a": [4], "b": [7]})
        text = self.run_kparse("groups", "a.pcapng")
        self.assertIn("at least t [4]", text)

    def test_a_filter_hides_the_other_groups_of_a_response(self):
        capture = self.capture([describe(1, {"a": [0]}, names=("g", "h"))])
        self.assertEqual(
            [g["group"] for g in self.report("--details", "--group", "h", capture)["details"]["groups"]], ["h"]
        )

    def test_repeated_descriptions_are_saved_once(self):
        def growth(count):
            members = {f"{7**n % 10**30}": [n] for n in range(count)}
            sizes = []
            for times in (1, 200):
                saved = self.save("a.kps", self.capture([describe(n, members) for n in range(times)], mss=30000))
                self.merged(saved)
                sizes.append((self.folder / saved).stat().st_size)
            return sizes[1] - sizes[0]

        self.assertLess(growth(100), growth(1) + 1000)

    def test_version_4_opens(self):
        # Saved with --details from two equal descriptions of a and b, and one of a alone. Never write it anew.
        (group,) = self.merged(TESTS / "analysis/saved/version4.kps")["details"]["groups"]
        self.assertEqual((group["members"], group["currentMembers"]), (2, 1))

    def test_a_first_join_has_the_client_id(self):
        join = step(1, "JoinGroup", 8, {"groupId": "g", "reason": "why"}, {"errorCode": 79, "memberId": "a"})
        self.assertRegex(self.run_kparse("groups", self.capture([join])), 'c0 +requested to join, saying "why"')


class Acquired(Case):
    """KIP-932: the broker sends whole batches, and the application gets only the offsets in acquiredRecords."""

    def traced(self, capture):
        self.assert_merges(capture)
        trace = json.loads(self.run_kparse("trace", "--format", "json", capture))
        return [f["acquired"] for row in trace["trace"] for f in row["fetched"]], sum(
            d["records"] for d in trace["delays"]
        )

    def listed(self, *args):
        acquired = {"delivered": True, "skipped": False, "unknown": None}
        return [acquired[row["fate"]] for row in self.lines("records", "--format", "ndjson", *args)]

    def test_marks(self):
        capture = self.capture([share_fetch(1, (1, 2), (4, 4))])
        expected = [False, True, True, False, True, False]
        self.assertEqual(self.traced(capture), (expected, 3))
        self.assertEqual(self.listed(capture), expected)
        self.assertEqual(self.listed(capture, "--offset", "3"), [False])
        rows = csv.DictReader(self.run_kparse("records", "--format", "csv", capture).splitlines())
        self.assertEqual([row["fate"] == "delivered" for row in rows], expected)
        for command in (["records"], ["trace", "--list"]):
            self.assertEqual(self.run_kparse(*command, capture).count("skipped"), 3)

    def test_against_the_log_of_a_java_consumer(self):
        capture = TESTS / "data/captures/real/kafka4/b-share-group.pcap"
        log = map(json.loads, gzip.decompress(capture.with_suffix(".records.jsonl.gz").read_bytes()).splitlines())
        rows = self.lines("records", "--format", "ndjson", "--api", "ShareFetch", capture)
        received = [(row["partition"], row["offset"]) for row in log if row["dir"] == "consumed"]
        self.assertCountEqual(
            [(row["partition"], row["offset"]) for row in rows if row["fate"] == "delivered"], received
        )
        self.assertGreater(len(rows), len(received))

    def test_a_later_fetch_delivers_the_rest(self):
        self.assertEqual(self.traced(self.capture([share_fetch(1, (0, 1)), share_fetch(2, (2, 5))])), ([True] * 6, 6))

    def test_no_ranges_and_extreme_ones(self):
        self.assertEqual(self.traced(self.capture([share_fetch(1)])), ([False] * 6, 0))
        extreme = share_fetch(1, (3, 2**63 - 1), (2, 1), (4, 4), (-(2**63), 0))
        self.assertEqual(self.traced(self.capture([extreme])), ([True, False, False, True, True, True], 4))

    def test_cut_ranges_are_unknown(self):
        capture = self.capture([share_fetch(1, *[(n, n) for n in range(6)])], snaplen=330)
        self.assertEqual(self.traced(capture), ([None] * 6, 0))
        self.assertEqual(self.listed(capture), [None] * 6)
        self.assertEqual(self.run_kparse("records", capture).count("unknown"), 6)


if __name__ == "__main__":
    unittest.main()
