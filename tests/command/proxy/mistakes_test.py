# SPDX-License-Identifier: MIT
"""mistakes_test.py KPARSE [PLUGIN]: the proxy, lint, dump, decode and Wireshark name the same mistake."""

import json
import subprocess
import sys
import unittest
from pathlib import Path

from kit import wire
from kit.encoding import crc32c, sized, string
from kit.proxy_harness import KPARSE, ProxyTest
from kit.wire import NO_TAGS, compact, compact_array, numbers

PLUGIN = sys.argv.pop(1) if len(sys.argv) > 1 and sys.argv[1].endswith(".so") else None
TSHARK = Path(__file__).resolve().parents[2] / "dissector/tshark.py"


def find_coordinator(key, **how):
    """Version 3. Its key begins at byte 19."""
    return wire.request(wire.FIND_COORDINATOR, 3, 2, key + b"\0" + NO_TAGS, **{"flexible": True, **how})


def produce(record):
    """Version 3, with one record. It begins at byte 106."""
    checked = numbers("hiqqqhii", 0, 0, 1700000000000, 1700000000000, -1, -1, -1, 1) + record
    batch = numbers("q", 0) + sized(numbers("ibI", -1, 2, crc32c(checked)) + checked)
    topics = wire.array([string("t") + wire.array([numbers("i", 0) + sized(batch)])])
    return wire.request(wire.PRODUCE, 3, 2, string(None) + numbers("hi", 1, 1000) + topics)


VALID = find_coordinator(compact("billing"))
RECORD = bytes([0, 0, 0, 1, 10]) + b"hello" + bytes([0])


def run(*words, stdin=""):
    return subprocess.run([KPARSE, *map(str, words)], input=stdin, capture_output=True, text=True, check=False)


def lines(text):
    return [json.loads(line) for line in text.splitlines()]


def first_mistakes(items):
    return [item["mistakes"][0] for item in items if "mistakes" in item]


class SameAnswer(ProxyTest):
    def record(self, request, *options):
        """Returns what the proxy printed."""
        with open(self.folder / "stdout", "w") as stdout:
            self.start("--format", "ndjson", *options, stdout=stdout)
        self.connect()
        self.exchange(wire.heartbeat(1), wire.response(1, numbers("ih", 0, 0)))
        self.client.sendall(request)
        self.client.close()
        while self.broker.recv(4096):
            pass
        self.broker.close()
        self.stop()
        return (self.folder / "stdout").read_text()

    def check(self, request, kind, field, offset, expected):
        printed = self.record(request)
        dumped = [
            d
            for line in lines(run("dump", "--format", "ndjson", self.recording).stdout)
            for d in line.get("diagnoses", ())
        ]
        answers = {
            "proxy": first_mistakes(lines(printed)),
            "lint": first_mistakes(lines(run("lint", "--no-config", "--format", "ndjson", self.recording).stdout)),
            "dump": first_mistakes(dumped),
            "decode": first_mistakes(json.loads(run("decode", request.hex()).stdout)["findings"]),
        }
        for name, mistakes in answers.items():
            got = {(m["kind"], m["field"], m["offset"], m["expected"]) for m in mistakes}
            self.assertEqual(got, {(kind, field, offset, expected)}, name)
        self.assertEqual(run("decode", "--fail-on", "error", request.hex()).returncode, 1)
        if PLUGIN:
            fields = [f"-ekparse.mistake.{name}" for name in ("kind", "field", "offset", "expected")]
            words = ["-r", self.recording, "-d", f"tcp.port=={self.broker_address[1]},kparse", "-Y", "kparse.mistake"]
            shown = subprocess.check_output(
                [sys.executable, TSHARK, PLUGIN, *words, "-Tfields", "-Eoccurrence=f", *fields], text=True
            )
            self.assertEqual(shown, f"{kind}\t{field}\t{offset}\t{expected}\n")

    def test_header_without_tag_buffer(self):
        self.check(find_coordinator(compact("billing"), flexible=False), "missing-tag-buffer", "header", 18, "00")

    def test_compact_length_without_its_one(self):
        self.check(find_coordinator(b"\x07billing"), "off-by-one", "key", 19, "08")

    def test_length_in_characters(self):
        self.check(find_coordinator(b"\x06" + "größe".encode()), "characters", "key", 19, "08")

    def test_little_endian_size(self):
        self.check(VALID[:4][::-1] + VALID[4:], "byte-order", "size", 0, VALID[:4].hex())

    def test_size_that_counts_itself(self):
        self.check(numbers("i", len(VALID)) + VALID[4:], "counts-itself", "size", 0, VALID[:4].hex())

    def test_size_that_is_too_small(self):
        finding, *_ = [f for f in lines(self.record(numbers("i", len(VALID) - 5) + VALID[4:])) if "mistakes" in f]
        self.assertIn("the size field is too small", finding["message"])

    def test_record_length_without_zigzag(self):
        self.check(produce(bytes([len(RECORD)]) + RECORD), "not-zigzag", "batches[0].records[0].length", 106, "16")

    def test_secrets_stay_hidden(self):
        token = b"\0alice\0hunter2"
        request = wire.request(wire.SASL_AUTHENTICATE, 2, 2, sized(token) + NO_TAGS, flexible=True)
        self.record(request, "--secrets", "show")
        outputs = [run("lint", "--no-config", self.recording)]
        outputs += [run(command, "--format", "json", self.recording) for command in ("lint", "report")]
        outputs += [run("decode", *how, request.hex()) for how in ((), ("--annotate",))]
        for done in outputs:
            text = done.stdout + done.stderr
            self.assertIn("**", text, done.args)
            for part in (b"ali", b"hun", b"er2"):
                self.assertNotIn(part.hex(), text.replace(" ", ""), done.args)

    def test_a_shifted_password_stays_hidden(self):
        # IncrementalAlterConfigs v1, in which the length of the resource's name takes in the password.
        entry = compact("ssl.key.password") + b"\0" + compact("hunter2hunter2")
        resource = b"\4" + bytes([len(entry) + 3]) + b"1" + compact_array([entry])
        request = wire.request(44, 1, 2, compact_array([resource]) + b"\0" + NO_TAGS, flexible=True)
        self.record(request, "--secrets", "show")
        for words in (("decode", request.hex()), ("dump", self.recording)):
            self.assertNotIn("hunter2", run(*words).stdout)
            self.assertIn("hunter2", run(*words, "--secrets", "show").stdout)

    def test_a_size_in_a_segment_of_its_own_is_no_mistake(self):
        if not PLUGIN:
            self.skipTest("the plugin is not built")
        steps = [{"bytes": {"hex": part.hex()}} for part in (VALID[:4], VALID[4:]) * 3]
        whole, lossy = self.folder / "whole.pcap", self.folder / "lossy.pcap"
        self.assertEqual(run("craft", "-", whole, stdin=json.dumps({"steps": steps})).stderr, "")
        tshark = [sys.executable, TSHARK, PLUGIN]
        sizes = subprocess.check_output([*tshark, "-r", whole, "-Y", "tcp.len == 4", "-Tfields", "-eframe.number"])
        others = b"frame.number != " + sizes.split()[1]
        lossy.write_bytes(subprocess.check_output([*tshark, "-r", whole, "-Y", others, "-w", "-"]))
        for capture in (whole, lossy):
            self.assertEqual(subprocess.check_output([*tshark, "-r", capture, "-Y", "kparse.mistake"]), b"")
            self.assertNotIn("mistakes", run("lint", "--no-config", "--format", "ndjson", capture).stdout)


class Decode(unittest.TestCase):
    def test_valid_requests_have_no_finding(self):
        for request in (VALID, produce(bytes([2 * len(RECORD)]) + RECORD)):
            done = run("decode", "--fail-on", "warning", request.hex())
            self.assertEqual((done.returncode, done.stderr), (0, ""))
            self.assertNotIn("findings", json.loads(done.stdout))

    def test_a_broken_batch_fails_unless_told_otherwise(self):
        request = produce(bytes([len(RECORD)]) + RECORD)
        self.assertEqual(run("decode", "--fail-on", "never", request.hex()).returncode, 0)
        done = run("decode", request.hex())
        self.assertEqual(done.returncode, 1)
        self.assertIn("zigzag", done.stderr)
        line = json.dumps({"message": "ProduceRequest", "version": 3, "hex": request[18:].hex()})
        done = run("decode", "--batch", stdin=f"{line}\n{line}\n")
        self.assertEqual(done.returncode, 1)
        self.assertEqual([answer["findings"][0]["offset"] for answer in lines(done.stdout)], [106 - 18] * 2)

    def test_offsets_count_from_the_first_byte_given(self):
        body = wire.request(wire.METADATA, 9, 2, compact_array([b"\x06orders"]) + b"\1\0\0\0", flexible=True)[19:]
        done = run("decode", "--message", "MetadataRequest", "--version", "9", body.hex())
        self.assertIn("topics[0].name, at byte 1:", done.stderr)

    def test_a_wrong_correlation_id_is_named(self):
        response = wire.response(0, numbers("h", 0) + compact_array([numbers("hhh", 18, 0, 4)]) + bytes(5))
        request = wire.request(wire.API_VERSIONS, 4, 77, compact("a") + compact("1") + NO_TAGS, flexible=True)
        done = run("decode", request.hex(), response.hex())
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stderr, r"correlation id is wrong: it is 0, but .* 77\n$")

    def test_a_mistake_before_the_client_id(self):
        swapped = VALID[:4] + VALID[4:6][::-1] + VALID[6:]
        for words, kind in (((swapped.hex(),), "byte-order"), (("--frame", VALID[4:].hex()), "missing-size")):
            done = run("decode", *words)
            self.assertEqual(done.returncode, 1)
            self.assertEqual(first_mistakes(json.loads(done.stdout)["findings"])[0]["kind"], kind)

    def test_a_batch_that_is_cut_has_no_mistake_but_one_with_a_wrong_length_has(self):
        batch = produce(bytes([2 * len(RECORD)]) + RECORD)[106 - 61 :]
        cuts = "".join(json.dumps({"hex": (batch + batch[:n]).hex()}) + "\n" for n in range(len(batch) + 1))
        answers = lines(run("decode", "--records", "--batch", stdin=cuts).stdout)
        self.assertEqual([list(answer) for answer in answers], [["json"]] * (len(batch) + 1))
        done = run("decode", "--records", "--fail-on", "error", (batch[:8] + batch[8:12][::-1] + batch[12:]).hex())
        self.assertEqual(done.returncode, 1)
        self.assertIn("little-endian", done.stderr)

    def test_a_wide_last_field_is_not_taken_for_the_next_size(self):
        request = wire.request(20, 3, 2, wire.array([string("orders")]) + numbers("q", 30000))
        kinds = [m["kind"] for m in json.loads(run("decode", request.hex()).stdout)["findings"][0]["mistakes"]]
        self.assertIn("width", kinds)
        self.assertNotIn("counts-itself", kinds)

    def test_a_missing_size_is_no_mistake_in_pasted_bytes(self):
        self.assertEqual(run("decode", "--fail-on", "warning", VALID[4:].hex()).returncode, 0)


if __name__ == "__main__":
    unittest.main()
