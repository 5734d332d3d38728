# SPDX-License-Identifier: MIT
"""The broker gets every secret, and the recording none."""

import base64
import json
import subprocess
import unittest

from kit import wire
from kit.encoding import sized, string
from kit.proxy_harness import KPARSE, ProxyTest
from kit.wire import array, numbers

# RFC 7677, section 3.
NONCE = b"rOprNGfwEbeRWgbNEkqO"
SALT = b"W22ZaJ0SNY7soEsUEjb6gQ=="
PROOF = b"dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ="
VERIFIER = b"6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4="
SCRAM = [
    (b"n,,n=user,r=" + NONCE, b"r=" + NONCE + b"%hvY,s=" + SALT + b",i=4096"),
    (b"c=biws,r=" + NONCE + b"%hvY,p=" + PROOF, b"v=" + VERIFIER),
]
PLAIN = [(b"\0alice\0hunter2", b"")]


class Secrets(ProxyTest):
    def setUp(self):
        super().setUp()
        self.sent = [b"", b""]

    def passes(self, request, response):
        self.assertEqual(self.exchange(request, response), response)
        self.sent = [self.sent[0] + request, self.sent[1] + response]

    def log_in(self, mechanism, steps, version=1, raw=False, options=()):
        self.start(*options)
        self.connect()
        accepted = wire.response(1, numbers("h", 0) + array([string(mechanism)]))
        self.passes(wire.request(wire.SASL_HANDSHAKE, version, 1, string(mechanism)), accepted)
        for n, (token, challenge) in enumerate(steps, 2):
            if raw:
                self.passes(sized(token), sized(challenge))
            else:
                reply = wire.response(n, numbers("h", 0) + string(None) + sized(challenge))
                self.passes(wire.request(wire.SASL_AUTHENTICATE, 0, n, sized(token)), reply)

    def check(self, *secrets):
        expected = self.sent
        for secret in secrets:
            expected = [side.replace(secret, b"x" * len(secret)) for side in expected]
        self.assertEqual(list(self.recorded()), expected)

    def test_plain(self):
        self.log_in("PLAIN", PLAIN)
        self.passes(wire.produce(5, {"t": [0]}, records=b"contents"), wire.produce_response(5, {}))
        self.check(b"hunter2")

    def test_secrets_show(self):
        self.log_in("PLAIN", PLAIN, options=("--secrets", "show"))
        self.check()

    def test_scram(self):
        self.log_in("SCRAM-SHA-256", SCRAM)
        self.check(NONCE, b"%hvY", SALT, PROOF, VERIFIER)

    def test_raw_tokens_after_handshake_v0(self):
        self.log_in("SCRAM-SHA-256", SCRAM, version=0, raw=True)
        real = wire.metadata_response(5, [("broker.invalid", 9092)])
        self.assertIn(b"127.0.0.1", self.exchange(wire.metadata(5), real))
        self.sent = [self.sent[0] + wire.metadata(5), self.sent[1] + real]
        self.check(NONCE, b"%hvY", SALT, PROOF, VERIFIER)

    def test_raw_token_by_mistake(self):
        self.log_in("PLAIN", PLAIN, version=1, raw=True)
        self.check(b"hunter2")

    def test_token_of_another_mechanism(self):
        self.log_in("SCRAM-SHA-256", [(b"\0alice\0hunter=2", b"")])
        self.check(b"\0alice\0hunter=2")

    def test_unknown_mechanism(self):
        self.log_in("AWS_MSK_IAM", [(b'{"x-amz-signature":"1234"}', b"challenge")])
        self.check(b'{"x-amz-signature":"1234"}', b"challenge")

    def test_bearer_token_keeps_only_its_subject(self):
        claims = base64.urlsafe_b64encode(b'{"iat":1,"sub":"alice","scope":"all"}').rstrip(b"=")
        self.log_in("OAUTHBEARER", [(b"n,,\1auth=Bearer eyJhbGciOiJub25lIn0." + claims + b".c2lnbmVk\1\1", b"")])
        recorded = self.recorded()[0]
        self.assertEqual(len(recorded), len(self.sent[0]))
        self.assertFalse(claims in recorded or b"c2lnbmVk" in recorded)
        self.assertIn(b"alice", subprocess.check_output([KPARSE, "dump", self.recording]))

    def test_undecodable_request(self):
        self.log_in("PLAIN", [])
        body = numbers("i", 99) + PLAIN[0][0]
        self.passes(wire.request(wire.SASL_AUTHENTICATE, 0, 2, body), wire.response(2))
        self.check(body)

    def test_configs_and_delegation_tokens(self):
        self.start()
        self.connect()
        configs = array([string("ssl.key.password") + string("hunter2"), string("retention.ms") + string("1000")])
        alter = wire.request(wire.ALTER_CONFIGS, 1, 1, array([b"\4" + string("1") + configs]) + b"\0")
        self.passes(alter, wire.response(1, numbers("i", 0) + array([])))
        synonyms = array([string("other") + string("inherited") + b"\1"])
        flagged = array([string("plugin.option") + string("flagged") + b"\0\1\1" + synonyms])
        result = numbers("h", 0) + string(None) + b"\4" + string("1") + flagged
        describe = wire.request(wire.DESCRIBE_CONFIGS, 1, 2, array([]) + b"\1")
        self.passes(describe, wire.response(2, numbers("i", 0) + array([result])))
        renew = wire.request(wire.RENEW_TOKEN, 1, 3, sized(b"token-hmac") + numbers("q", 1))
        self.passes(renew, wire.response(3, numbers("hqi", 0, 1, 0)))
        self.check(b"hunter2", b"flagged", b"inherited", b"token-hmac")

    def test_mixed_case_the_metadata_log_and_a_long_client_id(self):
        self.start()
        self.connect()
        body = array([b"\4" + string("1") + array([string("oauth.clientSecret") + string("hunter2")])]) + b"\0"
        self.passes(wire.request(wire.ALTER_CONFIGS, 1, 1, body), wire.response(1, numbers("i", 0) + array([])))
        for number, topic, records in (2, "__cluster_metadata", b"hunter2"), (3, "orders", b"ordinary"):
            fetched = array([string(topic) + array([numbers("ihq", 0, 0, 1) + sized(records)])])
            self.passes(wire.request(1, 0, number, numbers("iii", 1, 0, 0) + array([])), wire.response(number, fetched))
        self.send(sized(numbers("hhih", wire.ALTER_CONFIGS, 1, 4, 2 + len(body)) + b"app" + body))
        self.stop()
        self.assertNotIn(b"hunter2", self.recording.read_bytes())
        self.assertIn(b"ordinary", self.recording.read_bytes())

    def test_dump_decode_and_the_recording_withhold_the_same_bodies(self):
        def body(name, tags=b"\0"):
            return b"\2\4\7marker\2" + name + b"\2v\0\0\0" + tags

        bodies = {
            "well-formed": body(b"\2n"),
            "one surplus byte": body(b"\2n") + b"\0",
            "a forbidden null": body(b"\0"),
            "tags out of order": body(b"\2n", tags=b"\2\5\0\4\0"),
            "too short": body(b"\2n")[:-2],
        }
        header = numbers("hhi", wire.ALTER_CONFIGS, 2, 1) + string("app") + b"\0"
        requests = [sized(header + content) for content in bodies.values()]

        def record(*options):
            self.start(*options)
            for request in requests:
                self.connect()
                self.send(request)
            self.stop()

        def output(*words):
            return subprocess.run([KPARSE, *words], capture_output=True, check=False).stdout

        record("--secrets", "show")
        dumped = output("dump", "--format", "ndjson", self.recording).splitlines()
        self.assertEqual([json.loads(line)["body"] != {} for line in dumped], [True] + [False] * 4)
        for what, request in zip(bodies, requests, strict=True):
            decoded = output("decode", "--frame", "--message", "AlterConfigsRequest", "--version", "2", request.hex())
            self.assertEqual(json.loads(decoded)["body"] != {}, what == "well-formed", what)
        record()
        self.assertEqual(self.recording.read_bytes().count(b"marker"), 1)

    def test_what_an_error_message_repeats(self):
        self.start("--show", "dump", "-o", self.folder / "printed")
        self.connect()
        resource = numbers("b", 4) + string("1")
        body = array([resource + array([string("ssl.key.password") + string("hunter2")])]) + b"\0"
        failure = numbers("i", 0) + array([numbers("h", 40) + string("Cannot use hunter2 here") + resource])
        self.passes(wire.request(wire.ALTER_CONFIGS, 0, 1, body), wire.response(1, failure))
        self.check(b"hunter2")
        self.assertRegex((self.folder / "printed").read_text(), "Cannot use (?!hunter2).* here")

    def test_the_error_message_for_a_malformed_request(self):
        self.start()
        self.connect()
        failure = numbers("i", 0) + array([numbers("h", 42) + string("Bad hunter2") + numbers("b", 4) + string("1")])
        self.passes(wire.request(wire.ALTER_CONFIGS, 0, 1, b"hunter2"), wire.response(1, failure))
        self.assertNotIn(b"hunter2", b"".join(self.recorded()))

    def test_files_are_private_while_they_grow(self):
        printed = self.folder / "printed"
        for file in self.recording, printed:
            file.touch()
            file.chmod(0o644)
        self.log_in("PLAIN", PLAIN, options=("--secrets", "show", "-o", printed))
        self.assertEqual([file.stat().st_mode & 0o777 for file in (self.recording, printed)], [0o600] * 2)

    def test_tokens_without_a_handshake(self):
        self.start()
        for token in (b"\0alice\0hunter2", b"n,,\1auth=Bearer hunter2\1\1"):
            self.connect()
            self.send(sized(token))
        self.stop()
        self.assertNotIn(b"hunter2", self.recording.read_bytes())
        self.assertIn(b"alice", self.recording.read_bytes())

    def test_a_password_beyond_a_size_that_is_too_small(self):
        self.start()
        for value in ("hunter2" * 3, "\0\0\0\x15" + "hunter2" * 3):
            entry = string("ssl.key.password") + string(value)
            request = wire.request(wire.ALTER_CONFIGS, 0, 2, array([b"\4" + string("1") + array([entry])]) + b"\0")
            self.connect()
            self.send(wire.heartbeat(1) + numbers("i", len(request) - 5 - len(value)) + request[4:])
            self.client.close()
            self.assertEqual(self.broker.recv(1), b"")
        self.stop()
        self.assertNotIn(b"hunter2", self.recording.read_bytes())

    def test_a_login_behind_a_wrong_size_field(self):
        self.start()
        self.connect()
        first = wire.request(18, 0, 1)
        self.send(numbers("i", len(first) - 2) + first[4:])
        self.send(wire.request(wire.SASL_HANDSHAKE, 1, 2, string("PLAIN")) + wire.request(36, 0, 3, sized(PLAIN[0][0])))
        self.client.close()
        self.assertEqual(self.broker.recv(1), b"")
        self.stop()
        self.assertNotIn(b"hunter2", self.recording.read_bytes())


unittest.main()
