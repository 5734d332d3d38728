# SPDX-License-Identifier: MIT
"""Tagged fields that the schema lacks survive by default, unless they may hold a secret. The bytes follow KIP-482."""

import base64
import json
import struct
import unittest

from kit.kparse_case import KparseCase

HEARTBEAT, SASL_AUTHENTICATE = (12, 4), (36, 2)
GROUP = b"\2g\0\0\0\0\2m\0"
REDACTED = [{"tag": 9, "data": "(redacted)"}]


def tags(value):
    return b"\0" if value is None else b"\1\x09" + bytes([len(value)]) + value


def listed(value):
    return [{"tag": 9, "data": base64.b64encode(value).decode()}]


def sized(message):
    return struct.pack(">i", len(message)) + message


def request(api, fields, header=None, body=None, surplus=b""):
    return sized(struct.pack(">hhih", *api, 1, 3) + b"app" + tags(header) + fields + tags(body) + surplus)


class UnknownTags(KparseCase):
    def dump(self, sent, *options, answer=None):
        steps = [{"bytes": sent.hex()}] + ([{"bytes": answer.hex(), "from": "server"}] if answer else [])
        return self.lines("dump", "--format", "ndjson", self.craft("tags.pcapng", {"steps": steps}), *options)

    def both(self, sent, *options):
        """The tags of the header and the body, which dump and decode must agree on."""
        decoded = json.loads(self.run_kparse("decode", sent.hex(), *options, status=(0, 1)))
        dumped = self.dump(sent, *options)[0]
        found = decoded["header"].get("$tags"), decoded["body"].get("$tags")
        self.assertEqual((dumped.get("headerTags"), dumped["body"].get("$tags")), found)
        return found

    def encoded_again(self, sent, *options, status=0):
        decoded = self.run_kparse("decode", sent.hex(), *options)
        return bytes.fromhex(self.run_kparse("encode", stdin=decoded.encode(), status=status))

    def test_they_survive(self):
        sent = request(HEARTBEAT, GROUP, b"in header", b"\xff\0")
        self.assertEqual(self.both(sent), (listed(b"in header"), listed(b"\xff\0")))
        self.assertEqual(self.encoded_again(sent), sent)
        self.assertEqual(self.encoded_again(sent, "--unknown-tags"), sent)
        self.assertEqual(self.encoded_again(sent, "--no-unknown-tags"), request(HEARTBEAT, GROUP))

    def test_those_of_a_response(self):
        answer = sized(struct.pack(">i", 1) + tags(b"a") + bytes(6) + tags(b"b"))
        sent, got = self.dump(request(HEARTBEAT, GROUP), answer=answer)
        self.assertNotIn("headerTags", sent)
        self.assertEqual((got["headerTags"], got["body"]["$tags"]), (listed(b"a"), listed(b"b")))

    def test_a_message_that_can_carry_a_secret(self):
        sent = request(SASL_AUTHENTICATE, b"\1", b"hunter2", b"hunter3")
        self.assertEqual(self.both(sent), (REDACTED, REDACTED))
        self.assertEqual(self.encoded_again(sent, status=1), b"")
        self.assertIn("--secrets show", self.said)
        self.assertEqual(self.both(sent, "--secrets", "show"), (listed(b"hunter2"), listed(b"hunter3")))
        self.assertEqual(self.encoded_again(sent, "--secrets", "show"), sent)

    def test_the_form_of_a_credential(self):
        sent = request(HEARTBEAT, GROUP, b"https://ada:hunter2@host/", b"password=hunter2")
        self.assertEqual(self.both(sent), (REDACTED, REDACTED))

    def test_a_malformed_message(self):
        self.assertEqual(self.both(request(HEARTBEAT, GROUP, b"a", b"b", surplus=b"rest")), (REDACTED, REDACTED))


if __name__ == "__main__":
    unittest.main()
