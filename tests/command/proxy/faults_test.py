# SPDX-License-Identifier: MIT
"""Each fault, with the exact bytes that the client and the broker get."""

import socket
import unittest

from kit import wire
from kit.encoding import string
from kit.proxy_harness import ProxyTest, receive, receive_frame, wait_until
from kit.wire import NO_TAGS, NOT_LEADER_OR_FOLLOWER, array, compact, compact_array, numbers


class Faults(ProxyTest):
    def failures_among(self, count):
        return [
            n
            for n in range(1, count + 1)
            if self.exchange(wire.heartbeat(n), wire.heartbeat_response(n)) != wire.heartbeat_response(n)
        ]

    def test_triggers(self):
        cases = {
            "nth=2": [2],
            "every=3": [3, 6, 9],
            "times=2": [1, 2],
            "nth=4,times=3": [4, 5, 6],
            "nth=2,every=4": [2, 6, 10],
            "every=2,times=2": [2, 4],
            "client=test,chance=100%": list(range(1, 11)),
            "client=other": [],
            "api=Fetch": [],
        }
        for trigger, expected in cases.items():
            with self.subTest(trigger):
                self.start_with_faults(f"{trigger},error=27")
                self.assertEqual(self.failures_among(10), expected)
                self.stop()
                self.assertEqual(len(self.comments()), len(expected))
                self.assertEqual(self.notes().count("kparse: fault:"), len(expected))

    def test_seed_repeats_the_chances(self):
        runs = []
        for seed in "1", "1", "2":
            self.start("--fault", "chance=0.25,error=27", "--seed", seed)
            self.connect()
            runs.append(self.failures_among(200))
            self.stop()
        self.assertEqual(runs[0], runs[1])
        self.assertNotEqual(runs[0], runs[2])
        self.assertTrue(25 <= len(runs[0]) <= 75, runs[0])

    def test_error_only_for_the_selected_partition(self):
        self.start_with_faults("api=Produce,topic=t,partition=1,nth=1,error=NOT_LEADER_OR_FOLLOWER")
        other = wire.produce_response(1, {"t": [(0, 0, 5)], "u": [(1, 0, 5)]})
        self.assertEqual(self.exchange(wire.produce(1, {"t": [0], "u": [1]}), other), other)
        real = wire.produce_response(2, {"t": [(0, 0, 6), (1, 0, 7)], "u": [(1, 0, 8)]})
        changed = wire.produce_response(2, {"t": [(0, 0, 6), (1, NOT_LEADER_OR_FOLLOWER, -1)], "u": [(1, 0, 8)]})
        self.assertEqual(self.exchange(wire.produce(2, {"t": [0, 1], "u": [1]}), real), changed)
        self.assertEqual(self.recorded()[1], other + changed)
        self.assertTrue(self.comments()[0].startswith("kparse fault:"))

    def test_topic_matches_by_id(self):
        client, _ = self.start_with_faults("api=Produce,topic=t,refuse=6")
        topic_id = bytes(range(1, 17))
        topic = numbers("h", 0) + compact("t") + topic_id + b"\0" + compact_array([]) + numbers("i", 0)
        body = numbers("i", 0) + compact_array([]) + compact(None) + numbers("i", 1) + compact_array([topic]) + NO_TAGS
        self.exchange(wire.request(wire.METADATA, 12, 1, b"\0\0\0\0", flexible=True), wire.response(1, body, True))

        def produce(correlation, to):
            data = compact_array([to + compact_array([numbers("i", 4) + compact("")])])
            body = compact(None) + numbers("hi", -1, 1000) + data + NO_TAGS
            return wire.request(wire.PRODUCE, 13, correlation, body, flexible=True)

        client.sendall(produce(2, topic_id))
        partition = numbers("ihqqq", 4, 6, -1, -1, -1) + compact_array([]) + compact(None)
        refusal = compact_array([topic_id + compact_array([partition])]) + numbers("i", 0) + NO_TAGS
        self.assertEqual(receive_frame(client), wire.response(2, refusal, flexible=True))
        self.send(produce(3, bytes(range(2, 18))))

    def test_fetch_has_session_errors_at_the_top_and_others_in_partitions(self):
        self.start_with_faults("nth=1,error=OFFSET_OUT_OF_RANGE", "nth=2,error=FETCH_SESSION_ID_NOT_FOUND")

        def fetched(top, below):
            partition = numbers("ihqqq", 0, below, 9, 9, 0) + array([]) + wire.sized(b"")
            return wire.response(1, numbers("ihi", 0, top, 0) + array([string("t") + array([partition])]))

        topics = array([string("t") + array([numbers("iqqi", 0, 0, 0, 100)])])
        fetch = wire.request(wire.FETCH, 7, 1, numbers("iiiibii", -1, 0, 0, 100, 0, 0, -1) + topics + array([]))
        self.assertEqual(self.exchange(fetch, fetched(0, 0)), fetched(0, 1))
        self.assertEqual(self.exchange(fetch, fetched(0, 0)), fetched(70, 0))

    def test_refusal_waits_for_earlier_responses(self):
        client, broker = self.start_with_faults("api=Produce,refuse=NOT_LEADER_OR_FOLLOWER")
        unacknowledged = wire.produce(9, {"t": [0]}, acks=0)
        client.sendall(
            wire.heartbeat(1) + wire.produce(2, {"t": [0, 3], "u": [1]}) + unacknowledged + wire.heartbeat(3)
        )
        self.assertEqual([receive_frame(broker), receive_frame(broker)], [wire.heartbeat(1), wire.heartbeat(3)])
        broker.sendall(wire.heartbeat_response(1) + wire.heartbeat_response(3))
        refusal = wire.produce_response(2, {"t": [(0, 6, -1), (3, 6, -1)], "u": [(1, 6, -1)]})
        expected = [wire.heartbeat_response(1), refusal, wire.heartbeat_response(3)]
        self.assertEqual([receive_frame(client) for _ in expected], expected)

    def test_refusal_of_a_draft_produce_without_a_transactional_id(self):
        self.start("--draft-headers=kip82-int32", "--fault=api=Produce,topic=t,refuse=NOT_LEADER_OR_FOLLOWER")
        client, _ = self.connect()
        topics = array([wire.string("t") + array([numbers("ii", 0, 0)])])
        for correlation, acks in ((1, 0), (2, -1)):
            client.sendall(wire.request(wire.PRODUCE, 3, correlation, numbers("hi", acks, 1000) + topics))
        self.assertEqual(receive_frame(client), wire.produce_response(2, {"t": [(0, 6, -1)]}))

    def test_refused_metadata_lists_the_brokers(self):
        client, broker = self.start_with_faults("api=Metadata,topic=t,refuse=TOPIC_AUTHORIZATION_FAILED")
        client.sendall(wire.request(wire.METADATA, 2, 1, array([string("t")])))
        self.assertEqual(receive_frame(broker), wire.request(wire.METADATA, 2, 1, array([])))

        def cluster(host, port, topics):
            node = numbers("i", 7) + string(host) + numbers("i", port) + string(None)
            return wire.response(1, array([node]) + string("cluster") + numbers("i", 7) + array(topics))

        broker.sendall(cluster("broker.invalid", 9092, []))
        seen = receive_frame(client)
        port = int.from_bytes(seen.partition(b"127.0.0.1")[2][:4], "big")
        self.assertEqual(seen, cluster("127.0.0.1", port, [numbers("h", 29) + string("t") + b"\0" + array([])]))

    def test_delay_keeps_the_order_and_outlasts_the_broker(self):
        client, broker = self.start_with_faults("nth=1,delay=300ms,throttle=2s")
        self.send(wire.heartbeat(1) + wire.heartbeat(2))
        broker.sendall(wire.heartbeat_response(1) + wire.heartbeat_response(2))
        broker.close()
        self.assertEqual(receive(client, 100), wire.heartbeat_response(1, throttle=2000) + wire.heartbeat_response(2))

    def test_delay_holds_up_only_its_own_connection(self):
        delayed, broker = self.start_with_faults("client=slow,delay=1h")
        self.send(wire.heartbeat(1, "slow"))
        broker.sendall(wire.heartbeat_response(1))
        self.connect()
        self.assertEqual(self.failures_among(2), [])
        delayed.setblocking(False)
        self.assertRaises(BlockingIOError, delayed.recv, 1)

    def test_cut_after_forwarding(self):
        client, broker = self.start_with_faults("nth=2,cut")
        self.send(wire.heartbeat(1) + wire.heartbeat(2))
        broker.sendall(wire.heartbeat_response(1) + wire.heartbeat_response(2))
        self.assertEqual(receive(client, 100), wire.heartbeat_response(1))
        self.assertEqual(broker.recv(1), b"")
        self.assertEqual(self.recorded()[1], wire.heartbeat_response(1))
        self.assertEqual(len(self.comments()), 1)

    def test_cut_before_forwarding(self):
        client, broker = self.start_with_faults("nth=2,cut=request")
        client.sendall(wire.heartbeat(1) + wire.heartbeat(2) + wire.heartbeat(3))
        self.assertEqual(receive_frame(broker), wire.heartbeat(1))
        broker.sendall(wire.heartbeat_response(1))
        self.assertEqual(receive(client, 100), wire.heartbeat_response(1))
        self.assertEqual(broker.recv(1), b"")

    def test_blackhole(self):
        for rule, forwarded in ("blackhole", wire.heartbeat(1)), ("blackhole=request", b""):
            with self.subTest(rule):
                client, broker = self.start_with_faults(rule)
                client.sendall(wire.heartbeat(1))
                self.assertEqual(receive(broker, len(forwarded)), forwarded)
                broker.sendall(wire.heartbeat_response(1) if forwarded else b"")
                wait_until(lambda: "black-holed" in self.notes())
                broker.shutdown(socket.SHUT_WR)
                client.sendall(wire.heartbeat(2))
                client.settimeout(0.2)
                self.assertRaises(TimeoutError, client.recv, 1)
                client.close()
                self.assertEqual(broker.recv(1), b"")
                self.assertEqual(self.recorded(), (wire.heartbeat(1) + wire.heartbeat(2), b""))

    def test_max_version(self):
        self.start_with_faults("api=Produce,max-version=5", "api=Fetch,max-version=2", "api=Heartbeat,max-version=9")
        offered = wire.api_versions_response(1, [(0, 3, 11), (1, 4, 12), (12, 0, 4)])
        self.assertEqual(
            self.exchange(wire.request(wire.API_VERSIONS, 0, 1), offered),
            wire.api_versions_response(1, [(0, 3, 5), (1, 2, 2), (12, 0, 4)]),
        )

    def test_max_version_is_printed_once(self):
        self.start_with_faults("api=Produce,max-version=5")
        for n in (1, 2):
            self.exchange(wire.request(wire.API_VERSIONS, 0, n), wire.api_versions_response(n, [(0, 3, 11)]))
        self.stop()
        self.assertEqual(self.notes().count("offered up to v5"), 1)
        self.assertEqual("".join(self.comments()).count("offered up to v5"), 2)

    def test_a_fault_without_effect_says_so(self):
        self.start_with_faults("error=6")
        self.send(wire.produce(1, {"t": [0]}, acks=0))
        self.assertEqual(self.exchange(wire.heartbeat(2), wire.response(2, b"?")), wire.response(2, b"?"))
        self.stop()
        self.assertEqual(self.notes().count("no effect"), 2)

    def test_a_delay_that_outlasts_the_connection_is_marked(self):
        self.start_with_faults("api=Produce,delay=1h")
        self.send(wire.produce(1, {"t": [0]}))
        self.stop()
        self.assertRegex("".join(self.comments()), "^kparse fault: api=Produce,delay=1h: .* the connection ended")


unittest.main()
