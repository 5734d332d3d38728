#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""brokers_test.py KPARSE FOLDER [UNITTEST OPTION...]: kparse proxy between real clients and two real brokers.

FOLDER keeps the downloads, and FOLDER/run the logs and recordings of the last run. What reached the brokers is taken
from their request logs, and from reading the topics without the proxy.
"""

import re
import shutil
import signal
import subprocess
import sys
import unittest
from collections import Counter
from pathlib import Path

import clients
from clients import TIMEOUT_SECONDS, Client, KafkaError
from cluster import NODES, PASSWORD, USER, Cluster
from proxy import Proxy

TOPIC_AUTHORIZATION_FAILED, GROUP_AUTHORIZATION_FAILED, SASL_AUTHENTICATION_FAILED = 29, 30, 58
SCRAM = ("SCRAM-SHA-256", USER, PASSWORD)


def output_of(*command):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True, timeout=TIMEOUT_SECONDS).stdout


def api_of(entry):
    return entry["requestHeader"]["requestApiKeyName"]


class Case(unittest.TestCase):
    """Each test has a topic of its own, which also names its client and its files."""

    language = "go"

    def setUp(self):
        self.topic = f"{type(self).__name__}-{self._testMethodName.removeprefix('test_')}"
        self.admin("create")

    def admin(self, command, broker=None):
        return output_of(ADMIN, broker or CLUSTER.address("PLAINTEXT"), command, self.topic)

    def proxy(self, *options, listener="PLAINTEXT", ca="ca.pem", broker=None):
        """By default the proxy is given only the address of broker 1."""
        tls = [] if listener == "PLAINTEXT" else ["--tls", "--ca", CLUSTER.folder / ca]
        return Proxy(KPARSE, CLUSTER.folder / self.topic, broker or CLUSTER.address(listener), *tls, *options)

    def command(self, idempotence=True, login=()):
        return [*COMMANDS[self.language], self.topic, str(idempotence).lower(), *login]

    def client(self, bootstrap, **options):
        return Client(self.command(**options), bootstrap, CLUSTER.folder / f"{self.topic}.client.log")

    def stored(self, isolation="read_committed"):
        kcat = ["kcat", "-C", "-e", "-q", "-X", f"isolation.level={isolation}", "-X", "fetch.wait.max.ms=10"]
        return output_of(*kcat, "-b", CLUSTER.address("PLAINTEXT"), "-t", self.topic).split()

    def served(self):
        return CLUSTER.requests(self.topic)

    def bypassed(self, proxy):
        """The requests that a broker served and that the proxy did not record on their way to that broker."""
        served = Counter(
            (entry["server"], entry["requestHeader"]["requestApiKey"], entry["requestHeader"]["correlationId"])
            for entry in self.served()
        )
        self.assertTrue(served)
        requests = [frame for frame in proxy.read("frames") if frame["kind"] == "request"]
        return served - Counter((frame["server"], frame["apiKey"], frame["correlationId"]) for frame in requests)


class EveryClient:
    """Tests that run once for each client library."""

    def whole_session(self, listener, login=()):
        before = [f"before-{n}" for n in range(200)] + ["large" * 60000]
        after = [f"after-{n}" for n in range(200)]
        failed_handshakes = CLUSTER.failed_handshakes()
        with self.proxy(listener=listener) as proxy, self.client(proxy.address, login=login) as client:
            client.ask("produce", *before)
            client.ask("abort", "aborted-1")
            client.ask("commit", "committed-1")
            self.assertEqual(client.ask("consume", len(before) + 1), [*before, "committed-1"])
            self.admin("move")
            client.ask("produce", *after)
            client.ask("abort", "aborted-2")
            client.ask("commit", "committed-2")
            self.assertEqual(client.ask("consume", len(after) + 1), [*after, "committed-2"])

        written = [*before, "aborted-1", "committed-1", *after, "aborted-2", "committed-2"]
        self.assertEqual(self.stored("read_uncommitted"), written)
        self.assertEqual(self.stored(), [value for value in written if not value.startswith("aborted")])
        # The last record follows three transaction markers. A client may also step over the fourth.
        self.assertIn(int(self.admin("committed")), (len(written) + 3, len(written) + 4))

        served, brokers = self.served(), {CLUSTER.address(listener, node) for node in NODES}
        for api in ("PRODUCE", "FETCH"):
            self.assertEqual({entry["server"] for entry in served if api_of(entry) == api}, brokers)
        self.assertEqual({entry["principal"] for entry in served}, {f"User:{USER}" if login else "User:ANONYMOUS"})
        self.assertTrue([e for e in served if api_of(e) == "PRODUCE" and e["response"].get("nodeEndpoints")])
        self.assertEqual(self.bypassed(proxy), Counter())
        self.assertEqual(CLUSTER.failed_handshakes(), failed_handshakes)

        self.assertEqual({frame["server"] for frame in proxy.read("frames")}, brokers)
        recorded = output_of(KPARSE, "records", "--api", "Produce", "--fate", "all", "-f", "%s\\n", proxy.recording)
        self.assertEqual(set(recorded.split()), set(written))

    def test_plaintext(self):
        self.whole_session("PLAINTEXT")

    def test_tls(self):
        self.whole_session("SSL")

    def test_tls_and_scram(self):
        self.whole_session("SASL_SSL", SCRAM)

    def test_password_is_not_recorded(self):
        """With PLAIN, since SCRAM does not send the password."""
        proxy = self.proxy("--show", "dump", listener="SASL_SSL")
        with proxy, self.client(proxy.address, login=("PLAIN", USER, PASSWORD)) as client:
            client.ask("produce", "a")
        self.assertEqual({entry["principal"] for entry in self.served()}, {f"User:{USER}"})
        self.assertIn("SaslAuthenticate", {frame["api"] for frame in proxy.read("frames")})
        for file in (proxy.recording, proxy.output, proxy.log):
            self.assertFalse(PASSWORD.encode() in file.read_bytes(), file)

    def cut_second_produce(self, idempotence, expected, rule):
        proxy = self.proxy("--show", "findings", "--fail-on", "never", "--fault", "api=Produce,nth=2,cut")
        done = proxy.run(self.command(idempotence), "produce a\nproduce b\nproduce c\n")
        self.assertEqual((done.returncode, done.stdout.split()), (0, ["ok"] * 3), done.stderr)
        self.assertEqual(self.stored(), expected)
        self.assertEqual([api_of(entry) for entry in self.served()].count("PRODUCE"), 4)
        self.assertEqual(proxy.faults(), 1)
        for findings in (proxy.printed(), proxy.read("lint", "--no-config", "--fail-on", "never")):
            self.assertEqual({finding.get("rule") for finding in findings} & {"KP-DUP-PRODUCE", "KP-SEQ-DUP"}, {rule})

    def test_cut_without_idempotence(self):
        self.cut_second_produce(False, ["a", "b", "b", "c"], "KP-DUP-PRODUCE")

    def test_cut_with_idempotence(self):
        self.cut_second_produce(True, ["a", "b", "c"], "KP-SEQ-DUP")

    def fails_with(self, code, fault):
        """Only a client that has decoded the response can tell its application the error code."""
        proxy = self.proxy("--fault", fault)
        with self.assertRaises(KafkaError) as raised, proxy, self.client(proxy.address, idempotence=False) as client:
            client.ask("produce", "a")
            client.ask("consume", 1)
        self.assertEqual(raised.exception.args, (code,))
        self.assertGreater(proxy.faults(), 0)
        return {api_of(entry) for entry in self.served()}

    def test_error_leaves_the_record_written(self):
        self.fails_with(TOPIC_AUTHORIZATION_FAILED, "api=Produce,error=TOPIC_AUTHORIZATION_FAILED")
        self.assertEqual(self.stored(), ["a"])

    def test_error_leaves_the_offset_committed(self):
        self.fails_with(GROUP_AUTHORIZATION_FAILED, "api=OffsetCommit,error=GROUP_AUTHORIZATION_FAILED")
        self.assertEqual(int(self.admin("committed")), 1)

    def test_refused_produce(self):
        served = self.fails_with(TOPIC_AUTHORIZATION_FAILED, "api=Produce,refuse=TOPIC_AUTHORIZATION_FAILED")
        self.assertNotIn("PRODUCE", served)
        self.assertEqual(self.stored(), [])

    def test_refused_fetch(self):
        served = self.fails_with(TOPIC_AUTHORIZATION_FAILED, "api=Fetch,refuse=TOPIC_AUTHORIZATION_FAILED")
        self.assertNotIn("FETCH", served)

    def test_refused_offset_commit(self):
        served = self.fails_with(GROUP_AUTHORIZATION_FAILED, "api=OffsetCommit,refuse=GROUP_AUTHORIZATION_FAILED")
        self.assertNotIn("OFFSET_COMMIT", served)
        self.assertEqual(int(self.admin("committed")), -1)

    def test_refused_join_group(self):
        served = self.fails_with(GROUP_AUTHORIZATION_FAILED, "api=JoinGroup,refuse=GROUP_AUTHORIZATION_FAILED")
        self.assertNotIn("JOIN_GROUP", served)

    def test_refused_metadata(self):
        fault = f"api=Metadata,topic={self.topic},refuse=TOPIC_AUTHORIZATION_FAILED"
        self.assertNotIn("PRODUCE", self.fails_with(TOPIC_AUTHORIZATION_FAILED, fault))

    def test_recovers_from_refusals(self):
        faults = [
            f"api=Metadata,topic={self.topic},nth=1,refuse=LEADER_NOT_AVAILABLE",
            "api=Produce,nth=2,refuse=NOT_LEADER_OR_FOLLOWER",
            "api=JoinGroup,nth=1,refuse=COORDINATOR_LOAD_IN_PROGRESS",
            "api=Fetch,nth=1,refuse=NOT_LEADER_OR_FOLLOWER",
            "api=OffsetCommit,nth=1,refuse=COORDINATOR_LOAD_IN_PROGRESS",
        ]
        proxy = self.proxy(*(f"--fault={fault}" for fault in faults))
        with proxy, self.client(proxy.address, idempotence=False) as client:
            for value in "abc":
                client.ask("produce", value)
            self.assertEqual(client.ask("consume", 3), ["a", "b", "c"])
        self.assertEqual(self.stored(), ["a", "b", "c"])
        self.assertEqual(int(self.admin("committed")), 3)
        self.assertEqual(proxy.faults(), len(faults))
        self.assertEqual(self.bypassed(proxy), Counter())


class Java(EveryClient, Case):
    language = "java"


class Librdkafka(EveryClient, Case):
    language = "librdkafka"


class Go(EveryClient, Case):
    language = "go"


class Addresses(Case):
    def test_every_response_names_the_proxy(self):
        """A client that is already connected to the new leader would not show an address that was left unchanged."""
        apis = ("Metadata", "DescribeCluster", "Produce", "Fetch")
        self.admin("move")
        direct = dict(map(str.split, self.admin("endpoints").splitlines()))
        self.assertEqual(direct, dict.fromkeys(apis, CLUSTER.address("PLAINTEXT", 2)))
        with self.proxy() as proxy:
            proxied = dict(map(str.split, self.admin("endpoints", proxy.address).splitlines()))
        self.assertEqual(proxied, dict.fromkeys(apis, proxied["Metadata"]))
        self.assertNotIn(proxied["Metadata"], [proxy.address, *CLUSTER.addresses.values()])

    def test_a_bypass_would_be_noticed(self):
        with self.proxy() as proxy:
            for bootstrap in (proxy.address, CLUSTER.address("PLAINTEXT")):
                with self.client(bootstrap) as client:
                    client.ask("produce", "a")
        self.assertEqual(sum(count for (_, api_key, _), count in self.bypassed(proxy).items() if api_key == 0), 1)

    def test_a_bypass_to_a_tls_listener_would_be_noticed(self):
        before = CLUSTER.failed_handshakes()
        subprocess.run(["kcat", "-L", "-m", "2", "-b", CLUSTER.address("SSL")], capture_output=True)
        self.assertGreater(CLUSTER.failed_handshakes(), before)


class Security(Case):
    def is_refused(self, proxy):
        done = proxy.run(["kcat", "-L", "-m", "2", "-X", f"client.id={self.topic}", "-b", "{}"])
        self.assertNotEqual(done.returncode, 0)
        self.assertRegex(done.stderr, r"kparse: .*certificate")
        self.assertEqual(self.served(), [])

    def test_wrong_ca(self):
        self.is_refused(self.proxy(listener="SSL", ca="other-ca.pem"))

    def test_wrong_host_name(self):
        self.is_refused(self.proxy(listener="SSL", broker=CLUSTER.address("SSL").replace("127.0.0.1", "localhost")))

    def test_client_certificate(self):
        identity = ["--cert", CLUSTER.folder / "client.pem", "--key", CLUSTER.folder / "client.key"]
        with self.proxy(*identity, listener="SSL") as proxy, self.client(proxy.address) as client:
            client.ask("produce", "a")
        self.assertEqual({entry["principal"] for entry in self.served()}, {"User:CN=client"})

    def test_wrong_password(self):
        self.language = "java"
        login = ("SCRAM-SHA-256", USER, "wrong")
        proxy = self.proxy(listener="SASL_SSL")
        with self.assertRaises(KafkaError) as raised, proxy, self.client(proxy.address, login=login) as client:
            client.ask("produce", "a")
        self.assertEqual(raised.exception.args, (SASL_AUTHENTICATION_FAILED,))

    def test_scram_proof_is_recorded_only_on_request(self):
        """It would allow a dictionary attack. With SHA-256 it is 32 bytes in base64 (RFC 7677)."""
        for options in ((), ("--secrets", "show")):
            with self.proxy(*options, listener="SASL_SSL") as proxy, self.client(proxy.address, login=SCRAM) as client:
                client.ask("produce", "a")
            proof = re.search(rb",p=[A-Za-z0-9+/]{43}=", proxy.recording.read_bytes())
            self.assertEqual(bool(proof), bool(options))

    def test_password_is_recorded_on_request(self):
        proxy = self.proxy("--secrets", "show", listener="SASL_SSL")
        with proxy, self.client(proxy.address, login=("PLAIN", USER, PASSWORD)) as client:
            client.ask("produce", "a")
        self.assertTrue(f"\0{USER}\0{PASSWORD}".encode() in proxy.recording.read_bytes())


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    KPARSE, folder = (Path(argument).resolve() for argument in sys.argv[1:3])
    try:
        jars, COMMANDS, ADMIN = clients.build(folder)
    except clients.Missing as reason:
        print(f"skipped: {reason}")
        sys.exit(77)
    shutil.rmtree(folder / "run", ignore_errors=True)
    (folder / "run").mkdir()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the brokers are stopped
    CLUSTER = Cluster(folder / "run", jars)
    try:
        CLUSTER.start()
        unittest.main(argv=[sys.argv[0], *sys.argv[3:]], verbosity=2)
    finally:
        CLUSTER.stop()
