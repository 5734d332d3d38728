# SPDX-License-Identifier: GPL-2.0-or-later
"""The Info column, the collapsed rows and the short names of both dissectors, and the same text in `kparse frames`."""

import base64
import gzip
import json
import os
import re
import subprocess
import sys
from pathlib import Path

from lua_case import PLUGIN, LuaCase, main, needs_plugin
from lua_wireshark import ROOT, LuaWireshark
from traffic import TOPIC_ID, fetch, produce

REAL = ROOT / "tests/data/captures/real"
CAPTURES = [
    "kafka4/b-txn-tv1.pcap",
    "kafka4/b-group-classic-static.pcap",
    "kafka4/b-share-group.pcap",
    "kafka4/b-440-admin-topics.pcap",
    "kafka4/b-admin-acls.pcap",
    "kafka4/b-err-too-large.pcap",
    "clients/franz-go-regex848.pcap",
    "brokers/k01001-sasl-plain.pcap",
    "brokers/k231-sasl-plain-scram512.pcapng",
    "security/sasl-oauth-go.pcap",
    "security/sasl-fail-plain-java.pcap",
]
SHORT_NAMES = [
    "kparse." + name
    for name in re.findall(r'^    \{"(\w+)"', (ROOT / "libkparse/gen/short_names.cpp").read_text(), re.MULTILINE)
]
FIRST, SECOND = "app-1-3f2a1b9c-0000-4000-8000-00000000000a", "app-2-77aa01de-0000-4000-8000-00000000000b"
PASSWORD = "hunter2-invented"


def exchange(api, version, body, answer):
    return {"request": api, "version": version, "body": body, "answer": answer}


def in_hex(data):
    return {"hex": data.hex()}


def assignment(*partitions):
    """Version 0 of ConsumerProtocolAssignment, for the topic "orders"."""
    numbers = b"".join(number.to_bytes(4) for number in (len(partitions), *partitions))
    return in_hex(b"\0\0" + b"\0\0\0\1\0\6orders" + numbers + b"\xff" * 4)


def login(mechanism, token, **answer):
    return [
        exchange("SaslHandshake", 1, {"mechanism": mechanism}, {"mechanisms": ["PLAIN"]}),
        exchange("SaslAuthenticate", 2, {"authBytes": in_hex(token)}, answer),
    ]


def offset_commit():
    topics = [{"name": "orders", "partitions": [{"partitionIndex": n, "committedOffset": 6 + n} for n in range(5)]}]
    body = {"groupId": "g", "generationIdOrMemberEpoch": 4, "memberId": "m", "topics": topics}
    return exchange("OffsetCommit", 8, body, {})


class Info(LuaCase):
    def setUp(self):
        super().setUp()
        self.sharks = [self.shark]
        if PLUGIN:
            self.sharks.append(self.enterContext(LuaWireshark(PLUGIN)))

    def lines(self, shark, capture, *options):
        columns = ("-o", 'gui.column.format:"Info","%i"')
        return shark.read(capture, "-Y", "kparse.request || kparse.response || kparse.sasl_token", *columns, *options)

    def assert_info(self, steps, expected):
        """`expected` has the items of each message. `kparse frames` names a group only if the message does."""
        capture = self.crafted(*steps)
        for shark in self.sharks:
            self.assertEqual([line.partition(" · ")[2] for line in self.lines(shark, capture).splitlines()], expected)
        command = [os.environ["KPARSE"], "frames", capture]
        listed = re.findall(r" [<>] .*", subprocess.run(command, capture_output=True, text=True, check=True).stdout)
        for line, items in zip(listed, expected, strict=True):
            for item in items.split(" · "):
                if not item.startswith("group ") and "\\" not in item:
                    self.assertIn(item, line)

    def test_every_api_of_a_broker_is_declared(self):
        declared = []
        for path in sorted((ROOT / "libkparse/schema").glob("[0-9]*.k")):
            request, response = re.split(r"^response\b", path.read_text(), flags=re.MULTILINE)
            if re.search(r"^api .* listeners (\S+,)?broker\b", request, re.MULTILINE):
                declared.append(path.name)
                for half in request, response:
                    self.assertRegex(half, r"\ninfo ", f"{path.name} lacks `info`; see libkparse/gen/info.h")
        self.assertGreater(len(declared), 70)

    @needs_plugin
    def test_real_captures_read_the_same(self):
        for name in CAPTURES:
            with self.subTest(name):
                lua, native = (self.lines(shark, str(REAL / name), "-2").splitlines() for shark in self.sharks)
                self.assertGreater(len(lua), 3)
                # Only the plugin shows a message that the end of its connection has cut off.
                self.assertEqual(lua, [line for line in native if not line.endswith("[incomplete]")])

    @needs_plugin
    def test_every_message_reads_the_same(self):
        folder = Path(self.shark.folder("golden"))
        script = Path(__file__).with_name("craft_fields.py")
        subprocess.run(
            [sys.executable, "-B", script, ROOT / "tests/data/golden", folder], check=True, capture_output=True
        )
        # These bodies give one topic id many names, and have responses to acks=0. Only the plugin opens an Envelope.
        wanted = ("-Y", "kparse.api_key > 0 && kparse.api_key != 58")
        names = ["_ws.col.Info", "kparse.topic_id", *SHORT_NAMES]
        lua, native = (shark.packets(str(folder / "messages.pcap"), names, *wanted) for shark in self.sharks)
        self.assertGreater(len(lua), 1000)
        self.assertLessEqual(set(SHORT_NAMES), {name for packet in native for name in packet} | {"kparse.acks"})
        different = [
            (name, ours.get(name), theirs.get(name))
            for ours, theirs in zip(lua, native, strict=True)
            for name in (SHORT_NAMES if "kparse.topic_id" in ours else ["_ws.col.Info", *SHORT_NAMES])
            if ours.get(name) != theirs.get(name)
        ]
        self.assertEqual(different[:5], [], len(different))

    def test_transactions_end_as_the_broker_logged(self):
        with gzip.open(REAL / "kafka4/b-txn-tv2.requests.jsonl.gz") as log:
            ends = [entry["raw"]["request"] for entry in map(json.loads, log) if entry["apiName"] == "EndTxn"]
        expected = [
            f"{'commit' if end['committed'] else 'abort'} transaction {end['transactionalId']}"
            f" · producer {end['producerId']} epoch {end['producerEpoch']}"
            for end in ends
        ]
        aborts = sum(not end["committed"] for end in ends)
        self.assertTrue(0 < aborts < len(ends))
        capture = str(REAL / "kafka4/b-txn-tv2.pcap")
        for shark in self.sharks:
            self.assertEqual(re.findall(r"EndTxn v5 Request \S+ \S+ · (.*)", self.lines(shark, capture)), expected)
            self.assertEqual(len(shark.read(capture, "-Y", "kparse.committed == 0").splitlines()), aborts)

    def test_a_classic_rebalance(self):
        member = {"groupId": "g", "generationId": 3, "memberId": FIRST}
        protocols = [{"name": "range", "metadata": in_hex(b"\0\0\0\0\0\1\0\6orders" + b"\xff" * 4)}]
        join = {"groupId": "g", "memberId": FIRST, "protocolType": "consumer", "protocols": protocols}
        joined = {"generationId": 4, "protocolName": "range", "leader": FIRST, "memberId": FIRST}
        shares = [{"memberId": FIRST, "assignment": assignment(2, 0, 1, 5)}, {"memberId": SECOND}]
        steps = [
            exchange("Heartbeat", 4, member, {"errorCode": 27}),
            exchange("JoinGroup", 5, join, joined | {"members": [{"memberId": FIRST}, {"memberId": SECOND}]}),
            exchange("SyncGroup", 3, member | {"assignments": shares}, {"assignment": assignment(2, 0, 1, 5)}),
            exchange("SyncGroup", 3, member, {"errorCode": 27}),
        ]
        who = "group g · generation 3 · member app-1-3f2a1b9c…"
        expected = [
            who,
            "REBALANCE_IN_PROGRESS · group g",
            "group g · member app-1-3f2a1b9c… · subscribes to orders · protocol range",
            "group g · generation 4 · member app-1-3f2a1b9c… · leader app-1-3f2a1b9c… · protocol range · 2 members",
            who + " · assigns app-1-3f2a1b9c…: orders [0-2,5]; app-2-77aa01de…: nothing",
            "group g · assigned orders [0-2,5]",
            who,
            "REBALANCE_IN_PROGRESS · group g",
        ]
        self.assert_info(steps, expected)

    def test_a_rebalance_of_kip_848(self):
        owned = [{"topicId": TOPIC_ID, "partitions": [1, 0]}]

        def beat(epoch, answer, **body):
            return exchange(
                "ConsumerGroupHeartbeat", 1, {"groupId": "g", "memberId": "m", "memberEpoch": epoch} | body, answer
            )

        steps = [
            exchange("Metadata", 12, {"topics": None}, {"topics": [{"name": "orders", "topicId": TOPIC_ID}]}),
            beat(0, {"memberEpoch": 1, "assignment": {"topicPartitions": owned}}, subscribedTopicNames=["orders"]),
            beat(1, {"memberEpoch": 1, "assignment": {"topicPartitions": []}}, topicPartitions=owned),
            beat(-1, {"memberEpoch": -1}),
        ]
        expected = [
            "all topics",
            "orders",
            "group g · epoch 0 (join) · member m · subscribes to orders",
            "group g · epoch 1 · assigned orders [0-1]",
            "group g · epoch 1 · member m · owns orders [0-1]",
            "group g · epoch 1 · assigned nothing",
            "group g · epoch -1 (leave) · member m",
            "group g",
        ]
        self.assert_info(steps, expected)

    def test_a_failed_login_has_its_reason_but_no_password(self):
        steps = login("PLAIN", b"\0alice\0" + PASSWORD.encode(), errorCode=58, errorMessage=f"{PASSWORD} is wrong")
        reason = 'SASL_AUTHENTICATION_FAILED · "(redacted) is wrong"'
        self.assert_info(steps, ["mechanism PLAIN", "offers PLAIN", "PLAIN, user alice", reason])
        for shark in self.sharks:
            self.assertEqual(shark.values(self.path, "kparse.error_message"), ["(redacted) is wrong"])

    def test_only_a_user_is_taken_from_a_token(self):
        claims = base64.urlsafe_b64encode(b'{"sub": "j\\u00f6rg", "x": {"sub": "no"}}').rstrip(b"=")
        tokens = [
            ("PLAIN", b"alice\0" + PASSWORD.encode() + b"\0", "PLAIN"),
            ("PLAIN", PASSWORD.encode(), "PLAIN"),
            ("SCRAM-SHA-256", b"n,,n=a=2Cb,r=nonce", "SCRAM-SHA-256, user a,b"),
            ("SCRAM-SHA-256", b"n,,n=token-id,r=nonce,tokenauth=true", "SCRAM-SHA-256"),
            ("SCRAM-SHA-256", b"c=biws,r=nonce,p=proof", "SCRAM-SHA-256"),
            ("OAUTHBEARER", b"n,,\1auth=Bearer e30." + claims + b".c2ln\1\1", "OAUTHBEARER, user jörg"),
            ("OAUTHBEARER", b"n,,\1auth=Bearer opaque\1\1", "OAUTHBEARER"),
        ]
        steps = [step for mechanism, token, _ in tokens for step in login(mechanism, token)]
        self.assert_info(steps, [line for m, _, who in tokens for line in (f"mechanism {m}", "offers PLAIN", who, "")])

    def test_a_reason_does_not_repeat_a_secret_config(self):
        resource = {"resourceType": 4, "resourceName": "1"}
        body = {"resources": [resource | {"configs": [{"name": "ssl.key.password", "value": PASSWORD}]}]}
        answer = {"responses": [resource | {"errorCode": 40, "errorMessage": f"Cannot use {PASSWORD}"}]}
        expected = ["BROKER 1 · SET ssl.key.password", 'INVALID_CONFIG · BROKER 1 · "Cannot use (redacted)"']
        self.assert_info([exchange("IncrementalAlterConfigs", 1, body, answer)], expected)

    def test_text_is_escaped_and_cut(self):
        body = {"groupId": "a\x1b[2J\n\x9b", "generationId": 1, "memberId": "x" + "é" * 500}
        group = "group a␛[2J\\n\ufffd"
        expected = [f"{group} · generation 1 · member x{'é' * 49}…", group]
        self.assert_info([exchange("Heartbeat", 4, body, {})], expected)

    def test_offsets(self):
        expected = ["group g · generation 4 · member m · orders [0@6,1@7,2@8 and 2 more]", "group g"]
        self.assert_info([offset_commit()], expected)
        for shark in self.sharks:
            self.assertIn("[1] Partition 1, Committed Offset: 7\n", shark.read(self.path, "-O", "kparse"))

    def test_short_names_match_in_every_api(self):
        records = [{"baseOffset": 7, "producerId": 31, "records": [{"value": "v"}]}]
        asked = {"topics": [{"topic": "orders", "partitions": [{"fetchOffset": 7, "logStartOffset": 8}]}]}
        capture = self.crafted(
            exchange("FindCoordinator", 3, {"key": "t", "keyType": 1}, {}),
            exchange("FindCoordinator", 4, {"coordinatorKeys": ["t"], "keyType": 0}, {}),
            exchange("EndTxn", 3, {"transactionalId": "t", "producerId": 31}, {}),
            exchange("JoinGroup", 5, {"groupId": "g"}, {"generationId": 4, "leader": "m"}),
            offset_commit(),
            produce([{"records": [{"value": "v"}]}], offset=7),
            fetch(records) | {"body": asked},
        )
        expected = {
            'kparse.transactional_id == "t"': ["FindCoordinator v3 Request", "EndTxn v3 Request"],
            'kparse.member_id == "m"': ["JoinGroup v5 Response", "OffsetCommit v8 Request"],
            "kparse.generation == 4": ["JoinGroup v5 Response", "OffsetCommit v8 Request"],
            "kparse.producer_id == 31": ["EndTxn v3 Request", "Fetch v11 Response"],
            "kparse.offset == 7": [
                "OffsetCommit v8 Request",
                "Produce v7 Response",
                "Fetch v11 Request",
                "Fetch v11 Response",
            ],
            "kparse.offset == 8": ["OffsetCommit v8 Request"],
            "kparse.log_start_offset == 8": ["Fetch v11 Request"],
        }
        for shark in self.sharks:
            for condition, messages in expected.items():
                self.assertEqual(
                    re.findall(r"\w+ v\d+ Re\w+", shark.read(capture, "-Y", condition)), messages, condition
                )

    def test_clients_retry_only_what_kafka_calls_retriable(self):
        errors = re.findall(r"^ +(-?\d+) +\w+ +(\w+)", (ROOT / "libkparse/schema/errors.k").read_text(), re.MULTILINE)
        capture = self.crafted(*(exchange("Heartbeat", 4, {}, {"errorCode": int(code)}) for code, _ in errors))
        retriable = {code for code, kind in errors if kind == "retriable"}
        for shark in self.sharks:
            retried = set(shark.values(capture, "kparse.error_code", "-Y", "kparse.errorCode.transient"))
            self.assertIn("6", retried)
            self.assertLessEqual(retried, retriable)
            self.assertIn("25", shark.values(capture, "kparse.error_code", "-Y", "kparse.errorCode.notice"))


if __name__ == "__main__":
    main()
