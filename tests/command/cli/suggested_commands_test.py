# SPDX-License-Identifier: MIT
"""Runs the commands that HTML reports suggest."""

import html
import re
import shlex
import socket
import unittest

from kit.kparse_case import SAMPLES, KparseCase

TLS = SAMPLES.parent / "tls"
ERRORS = SAMPLES / "errors-unknown-topic.pcap"


class SuggestedCommands(KparseCase):
    def suggested(self, *args, command="report", **how):
        self.page = self.run_kparse(command, "--format", "html", *args, **how)
        found = re.findall(r"<code>kparse ((?:lint --all|frames) [^<]*)</code>", self.page)
        self.assertTrue(found)
        return [shlex.split(html.unescape(line)) for line in sorted(set(found))]

    def check(self, *args, **how):
        commands = self.suggested(*args, **how)
        for words in commands:
            if words[0] == "lint":
                rules = {finding["rule"] for finding in self.lines(*words, "--format", "ndjson")}
                self.assertIn(words[words.index("--select") + 1], rules, words)
            else:
                self.assertRegex(self.run_kparse(*words), r" [<>] \w+ v\d|connection (closed|reset|refused)", words)
        return commands

    def test_a_key_log_with_an_awkward_name(self):
        keys = self.file("bob's <keys> $1.txt", (TLS / "tls13.keylog.txt").read_bytes())
        for words in self.check("--keylog", keys, "--threads", 1, "--all", "--quiet", TLS / "tls13.pcap"):
            self.assertEqual(words[-3:], ["--keylog", str(keys), str(TLS / "tls13.pcap")])
            self.assertFalse({"--threads", "--quiet", "--format"} & set(words))

    def test_a_merge_has_the_options_of_its_parts(self):
        for shard in (0, 1):
            options = ["--shard", f"{shard}/2", "--save", f"{shard}.kps", "--keylog", TLS / "tls13.keylog.txt"]
            self.run_kparse("report", *options, TLS / "tls13.pcap")
        for words in self.check("0.kps", "1.kps", command="merge"):
            self.assertNotIn("--shard", words)

    def test_options_go_only_to_commands_that_take_them(self):
        self.check("--set", "KP-SLOW.slow-ms=1", "--select", "KP-SLOW", "--shard", "0/1", "--max-lag", "5s", ERRORS)
        self.check("--draft-headers", "kip82-int32", SAMPLES / "drafts" / "kip82-int32.pcap")

    def test_reading_options(self):
        options = ["--filter", "tcp and len > 0", "--port", "1-65535", "--port-only", "--max-batch", "1M"]
        for words in self.check(*options, "--from", "-1h", "--conversation", "0,1,2", ERRORS):
            self.assertLessEqual({*options, "--from=-1h"}, set(words))
            self.assertEqual(words.count("--conversation"), 1)

    def test_a_folder(self):
        for name in ("lost-packets.pcap", "group-rebalance.pcap.gz", "plaintext-to-tls-port.pcap"):
            self.file(f"captures/{name}", (SAMPLES / name).read_bytes())
        self.assertEqual({words[-1] for words in self.check("captures")}, {"captures"})

    def test_pipes_become_placeholders(self):
        for words in self.suggested("-", stdin=ERRORS.read_bytes()):
            self.assertEqual(words[-1], "CAPTURE")
        keys = (TLS / "tls13.keylog.txt").read_bytes()
        for words in self.suggested("--keylog", "/dev/stdin", TLS / "tls13.pcap", stdin=keys):
            self.assertEqual(words[-3:-1], ["--keylog", "FILE"])

    def test_no_secrets(self):
        capture = SAMPLES / "plaintext-to-tls-port.pcap"
        if "registry" not in self.run_kparse("--version").splitlines()[1]:
            self.skipTest("this build has no registry client")
        registry = socket.create_server(("127.0.0.1", 0))
        self.addCleanup(registry.close)
        url = f"http://127.0.0.1:{registry.getsockname()[1]}"
        for options in (
            ["--registry", url.replace("//", "//bob:hunter2@")],
            ["--registry", url, "--registry-user", "bob:hunter2"],
            ["--registry", url, "--registry-token", "hunter2"],
            ["--registry", url, "--registry-header", "Key: hunter2"],
        ):
            lint = next(words for words in self.suggested(*options, capture) if words[0] == "lint")
            self.assertEqual(lint[-3:-1], ["--registry", url])
            self.assertNotIn("hunter2", self.page)


if __name__ == "__main__":
    unittest.main()
