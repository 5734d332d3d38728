# SPDX-License-Identifier: MIT
"""Gives a URL with secrets to every argument and option that --help lists, and searches all that kparse writes."""

import itertools
import json
import os
import re
import shutil
import socket
import subprocess
import unittest

from kit.kparse_case import KPARSE, SAMPLES, KparseCase

CAPTURE = SAMPLES / "errors-unknown-topic.pcap"
TLS = SAMPLES.parent / "tls"
# Each piece of a secret has this word, so that a secret which was split is found too.
SECRET = b"zqzq"
URLS = [
    "http://user:zqzq@{}",
    "HTTPS://zqzq@{}/a.pcap",
    "http://{0}/a.pcap?sig=zqzq&mail=zqzq@{0}/zqzq",
    "https://user:zqzq@zqzq/zqzq?zqzq#zqzq%zqzq@{}/a",
    "s3://zqzq:1234/zqzq,zqzq=zqzq 'zqzq@{}/a#zqzq",
    "http:/user:zqzq@{}/a?zqzq",
    "/captures/sftp:/user:zqzq@{}",
    "zip://a::ftp://user:zqzq@{}/a.zip?sig=" + "zqzq" * 60,
    "http://user:zqzq@{0}/a?mail=zqzq@{0}/zqzq",
]


def help_of(*command):
    done = subprocess.run([KPARSE, *command, "--help"], capture_output=True, text=True, check=True)
    return done.stdout


class UrlCredentials(KparseCase):
    def setUp(self):
        super().setUp()
        # It does not listen, so a registry or a broker at this address refuses at once.
        reserved = self.enterContext(socket.socket())
        reserved.bind(("127.0.0.1", 0))
        self.host = f"127.0.0.1:{reserved.getsockname()[1]}"
        self.urls = [url.format(self.host) for url in URLS]
        self.work = self.folder / "work"

    def assert_clean(self, *args, **env):
        """Runs kparse in an empty folder, and returns its exit status."""
        shutil.rmtree(self.work, ignore_errors=True)
        self.work.mkdir()
        words = [KPARSE, *map(str, args)]
        done = subprocess.run(
            words, input=b"", capture_output=True, cwd=self.work, env={**os.environ, **env}, check=False
        )
        written = [done.stdout, done.stderr]
        for path in self.work.rglob("*"):
            written += [bytes(path), *([self.unpacked(path.read_bytes())] if path.is_file() else [])]
        leaks = [line[:300] for text in written for line in text.splitlines() if SECRET in line.lower()]
        self.assertEqual(leaks[:3], [], words)
        self.assertGreaterEqual(done.returncode, 0, words)
        self.said = done.stderr.decode(errors="replace")
        return done.returncode

    def unpacked(self, content):
        """The sections of a saved summary are compressed."""
        if not content.startswith(b"kparse saved summary") or not shutil.which("zstd"):
            return content
        frames = [content[found.start() :] for found in re.finditer(re.escape(b"\x28\xb5\x2f\xfd"), content)]
        self.assertTrue(frames)
        return b"".join(
            subprocess.run(["zstd", "-dc"], input=f, capture_output=True, check=False).stdout for f in frames
        )

    def commands(self):
        """Yields the name, the help, the options that must be given and the arguments of each command."""
        saved = self.folder / "saved.kps"
        self.run_kparse("report", "--save", saved, CAPTURE)
        script = self.file("script.json", json.dumps({"steps": [{"request": "ApiVersions", "version": 0}]}))
        records = SAMPLES / "java-4.3-headers-lz4.pcap"
        special = {
            "extract": (["--redact"], [CAPTURE, "out.pcapng"]),
            "decrypt": ([], [TLS / "tls12-embedded-secrets.pcapng", "out.pcapng"]),
            "craft": ([], [script, "out.pcapng"]),
            "diff": ([], [CAPTURE, records]),
            "merge": ([], [saved]),
            "records": ([], [records]),
            "trace": ([], [records]),
            "proxy": ([], [self.host]),
            "conform": ([], [self.host, "--", "true"]),
            "decode": ([], ["0000000a0012000000000001ffff"]),
            "encode": (["--message", "ApiVersionsRequest", "--version", "0"], ["{}"]),
            "xerial": ([], ["encode", script]),
            "completions": ([], ["bash"]),
        }
        names = re.findall(r"^  ([a-z]+)  ", help_of(), re.MULTILINE)
        self.assertLessEqual({"report", "lint", *special}, set(names))
        for name in names:
            text = help_of(name)
            yield name, text, *special.get(name, ([], [CAPTURE] if "CAPTURE" in text.split("\n\n")[0] + text else []))

    def variants(self, text):
        """Each format of a command, with the further files that it can write."""
        formats = re.search(r"^ +--format (\S+)", text, re.MULTILINE)
        saves = [
            word
            for name in ("--save", "--write-baseline", "--junit")
            if f" {name} FILE" in text
            for word in (name, name[2:])
        ]
        return [["--format", name, *saves] for name in formats[1].split("|")] if formats else [[]]

    def test_every_argument(self):
        for name, text, needed, arguments in self.commands():
            for url in self.urls:
                for index in range(len(arguments) + 1):
                    self.assert_clean(name, *needed, *arguments[:index], url, *arguments[index + 1 :])
            for variant, url in itertools.product(self.variants(text), self.urls[3:5]):
                self.assert_clean(name, "-v", *needed, *variant, url, *arguments)

    def test_every_option(self):
        urls = itertools.cycle(self.urls)
        accepted = set()
        for name, text, needed, arguments in self.commands():
            for short, option in re.findall(r"^ +(?:(-\w), )?(--[a-z-]+)(?=[ ,\n])", text, re.MULTILINE):
                if option == "--template":  # It is the text to print.
                    continue
                before = [name, "-v", *([] if option in needed else needed)]
                if option.startswith("--registry-"):
                    before += ["--registry", f"http://{self.host}"]
                self.assert_clean(*before, f"{option}={next(urls)}", *arguments)
                if short:
                    self.assert_clean(*before, short + next(urls), *arguments)
                if not re.search(rf"^ +(-\w, )?{option} \S", text, re.MULTILINE):
                    continue
                if self.assert_clean(*before, option, self.urls[0], *arguments) == 2:
                    continue
                # The value has reached the command, so any format may repeat it.
                accepted.add(option)
                for variant in self.variants(text):
                    self.assert_clean(*before, *variant, option, next(urls), *arguments)
                self.assert_clean(*before, option, "a=" + self.urls[4], *arguments)
        self.assertLessEqual({"--client", "--group", "--topic", "--key", "--header", "--keylog"}, accepted)

    def test_unknown_words(self):
        for url in self.urls:
            for words in (
                [url],
                ["help", url],
                ["--version", url],
                ["--version", "--format", url],
                [f"--registry={url}", "report", CAPTURE],
                ["report", f"--{url}", CAPTURE],
                ["report", f"-qz{url}", CAPTURE],
                ["report", f"--unknown={url}", CAPTURE],
                ["report", "--client", "a", "--client", url, "--client", "*", CAPTURE],
                ["records", "-f", url.replace("%", ""), CAPTURE],
            ):
                self.assert_clean(*words)

    def test_the_environment_and_files_of_options(self):
        for url in self.urls:
            for form in "text", "json", "html":
                self.assert_clean("report", "--format", form, TLS / "tls13.pcap", SSLKEYLOGFILE=url)
            self.assert_clean("extract", "--redact", CAPTURE, "out.pcapng", TMPDIR=url)
            for key in "baseline", "fail-on", "select", "ignore", "audit.target":
                self.assert_clean("lint", "--config", self.file("c.toml", f'{key} = "{url}"\n'), CAPTURE)
            for key in "bootstrap.servers", "security.protocol", "ssl.truststore.location", "ssl.keystore.type":
                lines = f"bootstrap.servers={self.host}\nsecurity.protocol=SSL\n{key}={url}\n"
                self.assert_clean("proxy", "--properties", self.file("c.properties", lines))

    def test_what_is_left(self):
        for typed, shown in {
            "https://user:p@ss/w?r#d%@host:8081/a?sig=x": "https://host:8081/a",
            "https://host/a?mail=x@y#z": "https://host/a",
            "S3://key:secret@bucket/a": "S3://bucket/a",
            "http:/token@[::1]:80": "http:/[::1]:80",
            "https://user:pass@host/a?mail=x@y": "https://...",
            **{name: name for name in ("a:b@c?d=e", "host:/day/a@b?.pcap", "file:///a@b", "http://host/a")},
        }.items():
            self.run_kparse("report", typed, status=3)
            self.assertIn(f"kparse: {shown}: ", self.said)

    def test_real_files_keep_their_names(self):
        for name in "a:b@c?d=e.pcap", "run:/a:b@c?d=e.pcap", "http://a@b.pcap":
            self.file(name, CAPTURE.read_bytes())
            report = json.loads(self.run_kparse("report", "--format", "json", name))
            self.assertEqual([(file["file"], file["packets"] > 0) for file in report["inputs"]], [(name, True)])
            self.assertIn(
                name + ("&#39;" if "?" in name else "</code>"), self.run_kparse("report", "--format", "html", name)
            )
        self.run_kparse("report", CAPTURE, "-o", "run:/new:a@b.txt")
        self.assertTrue((self.folder / "run:/new:a@b.txt").exists())

    def test_a_search_uses_the_whole_url(self):
        url = "https://user:password@host/a?b=c"
        records = [{"key": key, "value": key, "headers": [["from", key]]} for key in (url, "https://host/a")]
        body = {"acks": 0, "topicData": [{"name": "t", "partitionData": [{"records": [{"records": records}]}]}]}
        capture = self.craft(
            "a.pcapng", {"clientId": url, "steps": [{"request": "Produce", "version": 9, "body": body}]}
        )
        for option, value in ("--key", url), ("--value", url), ("--header", f"from={url}"):
            found = self.run_kparse("records", "--client", url, option, value, "-f", "http://a?k=%k", capture)
            self.assertEqual(found.strip(), "http://a?k=https://user:********@host/a?b=c")


if __name__ == "__main__":
    unittest.main()
