# SPDX-License-Identifier: MIT
"""annotate_test.py KPARSE: kparse proxy --annotate shows each field beside its bytes, and no secret."""

import subprocess
import unittest

from kit import wire
from kit.encoding import sized, string
from kit.proxy_harness import KPARSE, ProxyTest
from kit.wire import numbers


class Annotate(ProxyTest):
    def printed(self, exchanges, *options):
        with open(self.folder / "stdout", "w") as stdout:
            self.start("--annotate", *options, stdout=stdout)
        self.connect()
        for request, response in exchanges:
            self.exchange(request, response)
        self.stop()
        return (self.folder / "stdout").read_text()

    def test_it_prints_what_dump_does(self):
        view = self.printed([(wire.heartbeat(1), wire.heartbeat_response(1, error=27))])
        self.assertRegex(view, r"0000  00 00 00 0a +size = 10\n.*ResponseHeader v0\n0004  00 00 00 01 +correlationId")
        self.assertRegex(view, r"000c  00 1b +errorCode = 27 \(REBALANCE_IN_PROGRESS\)")
        dumped = subprocess.check_output([KPARSE, "dump", "--annotate", self.recording], text=True)
        self.assertIn(dumped.strip(), view)

    def login(self, *options):
        handshake = wire.request(wire.SASL_HANDSHAKE, 1, 1, string("PLAIN"))
        mechanisms = wire.response(1, numbers("h", 0) + wire.array([string("PLAIN")]))
        token = wire.request(wire.SASL_AUTHENTICATE, 0, 2, sized(b"\0u\0QZJXKVQZ"))
        refusal = wire.response(2, numbers("h", 58) + string("wrong: QZJXKVQZ") + sized(b""))
        return self.printed([(handshake, mechanisms), (token, refusal)], *options)

    def test_neither_a_secret_nor_its_filler_is_shown(self):
        view = self.login()
        self.assertRegex(view, r"00 00 00 0b \*\* .*authBytes = \(redacted\)")
        self.assertNotRegex(view, "JXK|4a 58|xxx|78 78")

    def test_secrets_on_request(self):
        self.assertIn("00 00 00 0b 00 75 00 51", self.login("--secrets", "show"))

    def test_conflicts(self):
        for options, message in (("--format", "ndjson"), "prints only text"), (("--show", "records"), "--show"):
            done = self.run_proxy("--annotate", *options)
            self.assertEqual(done.returncode, 2)
            self.assertIn(message, done.stderr)


if __name__ == "__main__":
    unittest.main()
