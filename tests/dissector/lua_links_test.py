# SPDX-License-Identifier: GPL-2.0-or-later
"""The places of records and errors in the Lua dissector, its links between Produce and Fetch, and header filters."""

import os
import random
import struct
from pathlib import Path
from types import SimpleNamespace

import link_tests
import lua_case
import place_tests
import viewing_tests
from link_tests import batch
from list_tests import NAMES
from lua_case import LuaCase, main, needs_plugin
from lua_wireshark import ROOT
from place_tests import NOT_LEADER, UNKNOWN_TOPIC
from run import Context
from traffic import TOPIC_ID, fetch, produce

PLACE, PRODUCED_IN, FETCHED_IN = "kparse.list.place", "kparse.list.produced_in", "kparse.list.fetched_in"


class PlacesCase(LuaCase):
    """`context` lets the plugin's tests run on Lua."""

    def setUp(self):
        super().setUp()
        options = SimpleNamespace(kparse=os.environ["KPARSE"], plugin=None, source=str(ROOT), shared=str(ROOT))
        self.context = Context(options, self.shark)


class Links(PlacesCase):
    def test_the_plugins_cases(self):
        for test in (
            link_tests.test_record_links,
            link_tests.test_links_of_two_clusters,
            place_tests.test_record_places,
            place_tests.test_places_and_links_of_unlisted_records,
            viewing_tests.test_a_question_mark_is_one_character,
        ):
            with self.subTest(test.__name__):
                test(self.context)

    def test_a_fetch_before_the_produce_response(self):
        """With acks=all, a follower fetches the records before the producer has its response."""
        producer = {"steps": [{**produce(batch() + batch(codec="gzip"), 70, acks=-1), "at": "1s", "took": "2s"}]}
        follower = {"clientId": "follower", "steps": [{**fetch(batch(70)), "at": "1s", "took": "250ms"}]}
        capture = self.context.craft("replicated.pcapng", {"connections": [producer, follower]})
        self.assertEqual(self.shark.values(capture, "kparse.record.assignedOffset", "-2"), ["70", "71", "72", "73"])
        delays = self.shark.values(capture, "kparse.list.delay", "-2")
        self.assertEqual([round(float(delay), 3) for delay in delays], [0.25] * 4)
        text = self.shark.read(capture, "-2", "-O", "kparse")
        self.assertRegex(
            text, r"Record \[1] orders-0@71 .*\n *\[Place: orders-0@71]\n.*\n *\[Fetched In: \d+ \(follower\)]"
        )
        self.assert_as_plugin(capture)

    def test_a_stuck_consumer(self):
        capture = self.crafted(produce(batch(), 70), *[fetch(batch(70))] * 200)
        self.assertEqual(len(self.shark.values(capture, FETCHED_IN, "-2")), 2 * 32)
        self.assertEqual(len(self.shark.values(capture, PRODUCED_IN, "-2")), 2 * 200)
        text = self.shark.read(capture, "-2", "-O", "kparse", "-Y", FETCHED_IN)
        self.assertEqual(text.count("[Only the first 32 links of this record are shown]"), 2)
        self.assert_as_plugin(capture)

    def test_retries(self):
        """A write that timed out may have happened, and only an idempotent retry is the same record."""
        timed_out, once = 7, batch(producerId=5, baseSequence=0)
        steps = produce(once, -1, error=timed_out), produce(once, 70), fetch(batch(70, producerId=5, baseSequence=0))
        self.assertEqual(link_tests.links(self.context, *steps), [(0, 2)] * 2 + [(1, 2)] * 2)
        steps = produce(batch(), -1, error=timed_out), produce(batch(), 70), fetch(batch(70))
        self.assertEqual(link_tests.links(self.context, *steps), [(1, 2)] * 2)

    def test_offsets_follow_the_messages_of_old_wrappers(self):
        old = batch(magic=1, codec="gzip") + batch(magic=1, codec="snappy") + batch(magic=1)
        capture = self.crafted(produce(old, 70), fetch(batch(72, magic=1, codec="lz4")))
        self.assertEqual(self.shark.values(capture, PLACE, "-2"), [f"orders-0@{n}" for n in (*range(70, 76), 72, 73)])
        self.assertEqual(len(self.shark.values(capture, FETCHED_IN, "-2")), 2)
        self.assert_as_plugin(capture)

    def test_one_pass_has_the_links_back(self):
        """The first fetch is looked up before the request is accepted, and before its topic has a name."""
        producer = {"steps": [{**produce(batch(), 70, acks=-1), "at": "1s", "took": "2s"}]}
        recompressed = fetch(batch(70, codec="gzip"), TOPIC_ID)
        steps = [{**fetch(batch(70), TOPIC_ID), "at": "2s"}, {**recompressed, "at": "4s"}, NAMES, recompressed]
        capture = self.context.craft("one.pcap", {"connections": [producer, {"steps": steps}]})
        for options, expected in ((), [0, 2, 0, 2]), (("-2",), [0, 2, 2, 2]):
            packets = self.shark.packets(capture, [PRODUCED_IN], "-Y", f"kparse.record || {PRODUCED_IN}", *options)
            self.assertEqual([len(packet.get(PRODUCED_IN, [])) for packet in packets], expected)

    def test_a_long_label_ends_with_a_whole_character(self):
        headers = [["€" * 9, "€" * 9]] * 3
        records = [{"key": "k" * size, "value": "€" * 20, "headers": headers} for size in range(1, 7)]
        capture = self.shark.readable(self.crafted(produce([{"records": records}], 70)))
        self.assertIn("€…\n", self.shark.run("-2", "-r", capture, "-O", "kparse", text=False).stdout.decode())

    def test_a_large_offset_is_exact(self):
        offset = 2**62 + 1
        capture = self.crafted(produce(batch(), offset), fetch(batch(offset + 2)))
        self.assertEqual(self.shark.values(capture, PLACE, "-2"), [f"orders-0@{offset + n}" for n in range(4)])
        self.assertEqual(self.shark.values(capture, FETCHED_IN, "-2"), [])

    @needs_plugin
    def test_random_traffic_is_linked_as_in_the_plugin(self):
        chance = random.Random(1)

        def some_batch(offset):
            changes = [
                *[{}] * 3,
                {"codec": "gzip"},
                {"timestamp": 6000},
                {"timestampType": "LogAppendTime"},
                {"producerId": 5, "baseSequence": 0},
                {"magic": 0},
                {"magic": 1, "codec": "gzip"},
            ]
            return batch(offset, **chance.choice(changes))

        def step(partition):
            offset, topic = chance.choice((70, 70, 72)), chance.choice(("orders", "orders", "audit"))
            if chance.random() < 0.5:
                compacted = batch(offset, records=[{"offset": offset + 1, "value": "b"}])
                batches = compacted if chance.random() < 0.1 else some_batch(offset)
                return fetch(batches, chance.choice((topic, TOPIC_ID)), partition)
            outcome = chance.choice(({}, {}, {"acks": 0}, {"error": 6}, {"error": 7}, {"append_time": 5000}))
            return produce(some_batch(0), offset, topic, partition=partition, **outcome)

        steps = [step(partition) for partition in range(60) for _ in range(8)]
        for named in steps, [NAMES, *steps], [*steps, NAMES]:
            capture = self.crafted(*named)
            self.assertGreater(len(self.shark.values(capture, FETCHED_IN, "-2")), 50)
            self.assert_as_plugin(capture)

    def test_damaged_batch_headers(self):
        chance = random.Random(1)
        steps = [fetch(batch(70, magic=magic, codec=codec)) for magic in (0, 1, 2) for codec in ("none", "snappy")]
        payloads = self.shark.values(self.crafted(*steps), "tcp.payload", "-Y", "kparse.batch")
        # After the topic's name come the fields of a partition and the length of its records.
        originals = [bytes.fromhex(payload).partition(b"orders")[2][46:] for payload in payloads]
        steps = []
        for _ in range(400):
            damaged = bytearray(chance.choice(originals))
            for at in chance.sample([*range(8), *range(12, min(61, len(damaged)))], chance.randrange(4)):
                damaged[at] = chance.choice((0, 1, 2, 127, 128, 255))
            offset = chance.choice((70, 70, -1, 2**53, 2**63 - 1))
            steps += [produce({"hex": damaged.hex()}, offset), fetch({"hex": damaged.hex()})]
        capture = self.crafted(*steps)
        for options in (), ("-2",), ("-2", "-V"):
            self.assertGreater(len(self.shark.values(capture, PRODUCED_IN, *options)), 100)

    def test_limit(self):
        capture = self.crafted(produce(batch(), 70), fetch(batch(70)), produce(batch(), 72), fetch(batch(72)))
        for most, offsets, links, notices in (0, 0, 0, 0), (2, 2, 2, 3), (4, 4, 4, 0):
            options = ("-2", "-o", f"kparse.max_linked_batches:{most}")
            self.assertEqual(len(self.shark.values(capture, "kparse.record.assignedOffset", *options)), offsets)
            self.assertEqual(len(self.shark.values(capture, PRODUCED_IN, *options)), links)
            self.assertEqual(len(self.shark.read(capture, "-Y", "kparse.limit", *options).splitlines()), notices)
            self.assert_as_plugin(capture, *options[1:])


class Errors(PlacesCase):
    def errors(self, request, version, answer):
        """What Info says after the message's title, and the values of the field."""
        body = {"Produce": {"acks": 1}, "OffsetFetch": {"groupId": "g"}}.get(request, {})
        capture = self.crafted({"request": request, "version": version, "body": body, "answer": answer})
        info = self.shark.read(capture, "-Y", "kparse.response").strip()
        return info.partition(" · ")[2], self.shark.values(capture, "kparse.partition_error")

    def produced(self, **topics):
        results = {name: [{"index": i, "errorCode": code} for i, code in enumerate(to)] for name, to in topics.items()}
        responses = [{"name": name, "partitionResponses": partitions} for name, partitions in results.items()]
        return self.errors("Produce", 9, {"responses": responses})

    def test_info_names_only_what_failed(self):
        expected = f"{NOT_LEADER} (payments-1)", [f"payments-1: {NOT_LEADER}"]
        self.assertEqual(self.produced(orders=[0, 0], payments=[0, 6]), expected)
        self.assertEqual(self.produced(orders=[0, 0]), ("orders [0@0,1@0]", []))
        self.assertEqual(self.produced(orders=[999]), ("error 999 (orders-0)", ["orders-0: error 999"]))
        info, found = self.produced(payments=[6, 3, 7], stock=[6, 6, 6, 6])
        self.assertEqual(
            info, f"{NOT_LEADER} (payments-0, stock-0 and 3 more), {UNKNOWN_TOPIC} (payments-1) and 1 other error"
        )
        self.assertEqual(len(found), 7)

    def test_a_code_before_its_place(self):
        partitions = [{"partitionIndex": 4}, {"errorCode": 6, "partitionIndex": 7}]
        topics = [
            {"name": "orders", "partitions": partitions},
            {"errorCode": 100, "name": None, "topicId": TOPIC_ID},
            {"errorCode": 3, "name": "payments"},
        ]
        expected = [f"orders-7: {NOT_LEADER}", f"{TOPIC_ID}: UNKNOWN_TOPIC_ID", f"payments: {UNKNOWN_TOPIC}"]
        self.assertEqual(self.errors("Metadata", 12, {"topics": topics})[1], expected)
        place_tests.test_error_of_a_cut_partition_has_no_place(self.context)

    def test_other_layouts(self):
        flat = {"partitionErrors": [{"topicName": "orders", "partitionIndex": 2, "errorCode": 6}]}
        self.assertEqual(self.errors("StopReplica", 1, flat)[1], [f"orders-2: {NOT_LEADER}"])
        created = {"topics": [{"name": "orders", "errorCode": 36, "topicConfigErrorCode": 29}]}
        expected = ["orders: TOPIC_ALREADY_EXISTS", "orders: TOPIC_AUTHORIZATION_FAILED"]
        self.assertEqual(self.errors("CreateTopics", 7, created)[1], expected)
        twice = {"topicId": TOPIC_ID, "partitions": [{"partitionIndex": 1, "errorCode": 6, "acknowledgeErrorCode": 6}]}
        self.assertIn(f"{NOT_LEADER} ({TOPIC_ID}-1)", self.errors("ShareFetch", 1, {"responses": [twice]})[0])
        of_group = {"topics": [{"name": "orders", "partitions": [{"partitionIndex": 0}]}], "errorCode": 16}
        self.assertEqual(self.errors("OffsetFetch", 5, of_group), ("NOT_COORDINATOR · group g · orders [0@0]", []))


class HeaderFilters(LuaCase):
    FIELDS = "kparse.list.header.tenant", "kparse.header.tenant"

    def setUp(self):
        super().setUp()
        # Where Lua cannot read the command line, only a saved filter makes the fields.
        rules = Path(self.shark.folder("home/.config/wireshark"), "coloring_rules.jsonc")
        rules.write_text('[{"filter": "kparse.header.tenant"}]')

    def test_coloring_rules_make_fields(self):
        self.assertIn("\tkparse.header.tenant\t", self.shark.output("-G", "fields"))

    def assert_as_full_tree(self, capture, expected, *options):
        """Each field alone has the same values, Info and expert items as with all other fields."""
        for field in self.FIELDS:
            names = [field, "_ws.col.Info"]
            alone = self.shark.packets(capture, names, *options)
            self.assertEqual([value for packet in alone for value in packet.get(field, [])], expected)
            self.assertEqual(alone, self.shark.packets(capture, names, *options, "-V"))
            others = "frame || kparse.record || kparse.list || kparse.list.header || kparse.record.header"
            self.assertEqual(alone, self.shark.packets(capture, names, *options, "-Y", others))

    def test_one_header_has_all_its_values(self):
        headers = [["tenants", "x"], ["tenant", "a"], ["tenant", None], ["b3", "y"], ["tenant", {"hex": "00ff"}]]
        records = [{"value": "tenant"}, {"key": "k", "value": "v" * 100, "headers": headers}]
        batches = [{"codec": codec, "records": records} for codec in ("none", "gzip", "snappy", "lz4", "zstd")]
        capture = self.crafted(produce(batches), fetch(batches), fetch(batch(magic=1, codec="gzip")))
        self.assert_as_full_tree(capture, ["a", "", "00ff"] * 10)
        self.assert_as_full_tree(capture, [], "-o", "kparse.only_key:null")

    def test_malformed_records_are_found(self):
        def record(headers, count):
            body = b"\0\0\0\1\1" + bytes([2 * count]) + headers
            return struct.pack("B", 2 * len(body)) + body

        tenant, other, overlong = b"\x0ctenant\2a", b"\2h\2b", b"\2h\x7e"
        sets = record(tenant, 1), record(tenant + overlong, 2), record(other + overlong, 2), record(tenant, 1)[:4]
        capture = self.send(*(lua_case.produce(n, lua_case.batch(0, one)) for n, one in enumerate(sets)))
        self.assert_as_full_tree(capture, ["a", "a"])
        for field in self.FIELDS:
            self.assertEqual(self.shark.read(capture, "-Y", f"{field} || kparse").count("[Malformed]"), 3)


if __name__ == "__main__":
    main()
