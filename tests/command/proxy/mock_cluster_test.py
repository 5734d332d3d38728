# SPDX-License-Identifier: MIT
"""kcat through the proxy to librdkafka's mock cluster. What the cluster holds is read past the proxy."""

import ctypes
import json
import re
import subprocess
import sys
import unittest

from kit.proxy_harness import KPARSE, TIMEOUT, ProxyTest, need, read_packets

need("kcat")
try:
    RDKAFKA = ctypes.CDLL("librdkafka.so.1")
except OSError:
    print("skipped: librdkafka is not installed")
    sys.exit(77)

ONE_BY_ONE = "batch.num.messages=1", "max.in.flight=1", "retry.backoff.ms=10", "reconnect.backoff.ms=10"


def call(name, *arguments, result=ctypes.c_void_p):
    function = getattr(RDKAFKA, "rd_kafka_" + name)
    function.restype = result
    value = function(*arguments)
    return ctypes.c_void_p(value) if result is ctypes.c_void_p else value


class MockCluster(ProxyTest):
    def setUp(self):
        super().setUp()
        settings = call("conf_new")
        call("conf_set", settings, b"log_level", b"0", None, ctypes.c_size_t(0))
        handle = call("new", 0, settings, None, ctypes.c_size_t(0))
        self.addCleanup(call, "destroy", handle)
        self.cluster = call("mock_cluster_new", handle, 3)
        self.addCleanup(call, "mock_cluster_destroy", self.cluster)
        call("mock_topic_create", self.cluster, b"t", 3, 3)
        for partition in range(3):
            self.set_leader(partition, partition + 1)
        self.all_brokers = call("mock_cluster_bootstraps", self.cluster, result=ctypes.c_char_p).decode().split(",")
        self.brokers = self.all_brokers[0]

    def set_leader(self, partition, broker):
        call("mock_partition_set_leader", self.cluster, b"t", partition, broker)

    def kcat(self, broker, *options, lines=""):
        command = ["kcat", "-q", "-b", broker, "-X", "fetch.wait.max.ms=10", *options]
        return subprocess.run(command, input=lines, capture_output=True, text=True, timeout=TIMEOUT, check=True).stdout

    def stored(self):
        return self.kcat(self.brokers, "-C", "-t", "t", "-e").split()

    def produce(self, rule, *settings):
        client = ["kcat", "-E", "-b", "{}", "-P", "-t", "t", "-p", "0", *(f"-X{s}" for s in ONE_BY_ONE + settings)]
        done = self.run_proxy("--format", "ndjson", "--fault", rule, "--", *client, input="a\nb\nc\n")
        self.rules = {json.loads(line).get("rule") for line in done.stdout.splitlines()}
        return done

    def test_whole_cluster_stays_behind_the_proxy(self):
        self.launch("--show", "records", "-o", self.folder / "out")
        self.wait_for_address()
        proxy = "{}:{}".format(*self.address)
        advertised = {broker["name"] for broker in json.loads(self.kcat(proxy, "-L", "-J"))["brokers"]}
        self.assertEqual(len(advertised - set(self.all_brokers)), 3)
        values = [f"value-{partition}" for partition in range(3)]
        for partition, value in enumerate(values):
            self.kcat(proxy, "-P", "-t", "t", "-p", str(partition), lines=value)
        self.assertEqual(sorted(self.kcat(proxy, "-C", "-t", "t", "-e").split()), values)
        self.stop()
        self.assertEqual(sorted(self.stored()), values)
        self.assertEqual(sorted(re.findall(r"value-\d", (self.folder / "out").read_text())), sorted(values * 2))
        report = subprocess.check_output([KPARSE, "report", self.recording], text=True)
        for node, broker in enumerate(self.all_brokers, 1):
            self.assertIn(f"broker {node} ({broker})", report)

    def test_leader_moves(self):
        self.launch()
        self.wait_for_address()
        producer = "{}:{}".format(*self.address), "-P", "-t", "t", "-p", "0"
        self.kcat(*producer, lines="a")
        self.set_leader(0, 3)
        self.kcat(*producer, lines="moved")
        self.stop()
        self.assertEqual(self.stored(), ["a", "moved"])
        leaders = ["{}:{}".format(*p.destination) for p in read_packets(self.recording) if b"moved" in p.payload]
        self.assertEqual(leaders, [self.all_brokers[2]])

    def test_cut_before_the_response_gives_a_duplicate(self):
        self.produce("api=Produce,nth=2,cut")
        self.assertEqual(sorted(self.stored()), ["a", "b", "b", "c"])
        self.assertIn("KP-DUP-PRODUCE", self.rules)

    def test_cut_before_forwarding_gives_none(self):
        self.produce("api=Produce,nth=2,cut=request")
        self.assertEqual(sorted(self.stored()), ["a", "b", "c"])

    def test_error_leaves_the_write_done(self):
        self.assertEqual(self.produce("api=Produce,topic=t,nth=2,error=NOT_LEADER_OR_FOLLOWER").returncode, 0)
        self.assertEqual(sorted(self.stored()), ["a", "b", "b", "c"])

    def test_client_understands_a_refusal(self):
        done = self.produce("api=Produce,nth=2,refuse=MESSAGE_TOO_LARGE")
        self.assertIn("Broker: Message size too large", done.stderr)
        self.assertEqual(done.returncode, 1)
        self.assertEqual(self.stored(), ["a", "c"])

    def test_client_uses_the_capped_version(self):
        done = self.produce("api=Produce,max-version=4", "debug=protocol")
        self.assertEqual(set(re.findall(r"Sent ProduceRequest \(v(\d+)", done.stderr)), {"4"})

    def test_client_sees_the_throttle_time(self):
        self.assertIn("throttled request for 120ms", self.produce("api=Produce,nth=1,throttle=120ms").stderr)

    def test_acks_0_arrives_although_the_client_exits_at_once(self):
        self.produce("api=Fetch,cut=request", "acks=0")
        self.assertEqual(self.stored(), ["a", "b", "c"])


unittest.main()
