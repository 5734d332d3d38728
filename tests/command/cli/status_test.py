# SPDX-License-Identifier: MIT
"""One rule gives every exit status: 1 for a failure, otherwise 3 if too little was read or seen, and otherwise 0."""

import csv
import io
import json
import signal
import struct
import subprocess
import unittest

from kit.craft_steps import connection
from kit.kparse_case import KPARSE, SAMPLES, KparseCase
from kit.linux_only import needs_linux

TLS = SAMPLES.parents[1] / "tests/data/captures/tls/tls13-kp-chacha20-poly1305-sha256.pcap"
PCAP = SAMPLES / "otel-traceparent.pcap"
TOPIC_AUTHORIZATION_FAILED = 29
# An Enhanced Packet Block whose two lengths differ.
BROKEN_BLOCK = struct.pack("<8I", 6, 32, 0, 0, 0, 0, 0, 36)

# Each check, and the result that its JSON verdict has if it passes and if it fails.
CHECKS = [
    (["lint", "--fail-on", "error"], {"noFinding", "info", "notice", "warning"}, "error"),
    (["audit", "--target", "4.0", "--fail-on", "refused"], {"ok"}, "refused"),
    (["report", "--fail-on-incident"], {"noIncident"}, "incident"),
    (["report", "--separate", "--fail-on-incident"], {"noIncident"}, "incident"),
    (["merge", "--fail-on-incident"], {"noIncident"}, "incident"),
    (["headers", "--require", "id"], {"present"}, "missing"),
    (["diff", "healthy"], {"same"}, "different"),
]
INPUTS = [
    (["healthy"], 0),
    (["cut-off"], 0),
    (["failing"], 1),
    (["encrypted"], 3),
    (["no-responses"], 3),
    (["damaged"], 3),
    (["failing-and-damaged"], 1),
    (["healthy", "unreadable"], 3),
    (["failing", "unreadable"], 1),
    (["unreadable", "failing"], 1),
]


def produce(version=9, error=0, record=None, **batch):
    records = [{"records": [record or {"value": "v", "headers": {"id": "1"}}], **batch}]
    return {
        "request": "Produce",
        "version": version,
        "body": {"acks": -1, "topicData": [{"name": "t", "partitionData": [{"records": records}]}]},
        "answer": {"responses": [{"name": "t", "partitionResponses": [{"errorCode": error}]}]},
    }


def without_response(step):
    return {name: value for name, value in step.items() if name != "answer"} | {"pipelined": True}


class StatusCase(KparseCase):
    def capture(self, name, steps, port=50000, **script):
        only = connection("app", steps, client=f"10.0.0.1:{port}")
        crafted = self.craft("crafted.pcapng", {"connections": [only], **script})
        return self.file(name, crafted.read_bytes()).read_bytes()

    def result(self, *words, status=0):
        return json.loads(self.run_kparse(*words, "--format", "json", status=status))


class OneRule(StatusCase):
    def setUp(self):
        super().setUp()
        healthy = self.capture("healthy", [produce()] * 4)
        # Kafka 4 refuses Produce v2, whose messages have no headers.
        wrong = produce(2, TOPIC_AUTHORIZATION_FAILED, {"value": "v"}, magic=1, crcValid=False)
        failing = self.capture("failing", [wrong] * 4)
        self.capture("no-responses", [without_response(produce())] * 4)
        self.file("cut-off", healthy + BROKEN_BLOCK[:6])
        self.file("encrypted", healthy + TLS.read_bytes())
        self.file("damaged", healthy + BROKEN_BLOCK + healthy)
        self.file("failing-and-damaged", failing + BROKEN_BLOCK + failing)
        self.file("unreadable", "This is not a capture.\n")

    def saved(self, name):
        if name == "unreadable":
            return name
        self.run_kparse("report", name, "--save", name + ".kps", status=(0, 3))
        return name + ".kps"

    def test_every_check_on_every_input(self):
        for check, passed, failed in CHECKS:
            for names, status in INPUTS:
                if check[0] == "diff" and len(names) > 1:
                    continue
                with self.subTest(check=check, names=names):
                    files = [self.saved(name) for name in names] if check[0] == "merge" else names
                    document = self.result(*check, *files, "--quiet", status=status)
                    self.assertTrue(self.said or status != 3, "status 3 needs a reason")
                    verdicts = [report["verdict"] for report in document.get("reports", [document])]
                    self.assertEqual(any(verdict["result"] == failed for verdict in verdicts), status == 1)
                    if status != 1:
                        self.assertEqual(any(verdict["doubt"] for verdict in verdicts), status == 3)
                    if status == 0:
                        self.assertIn(verdicts[0]["result"], passed)

    def test_other_commands_fail_only_for_what_they_could_not_read(self):
        commands = "report", "lint", "audit", "headers", "frames", "dump", "records", "groups", "txns", "trace", "top"
        for words in *([name] for name in commands), ["extract", "--redact", "-o", "copy.pcapng"]:
            for name, status in ("cut-off", 0), ("no-responses", 0), ("damaged", 3):
                with self.subTest(words=words, name=name):
                    self.run_kparse(*words, name, "--quiet", status=status)
                    self.assertEqual("two lengths of a block differ" in self.said, status == 3)
        self.assertEqual(len(self.lines("records", "--format", "ndjson", "copy.pcapng")), 4)

    def test_diff_reports_nothing_that_the_unread_part_may_have(self):
        first = self.capture("first", [produce()] * 4)
        later = self.capture("later", [produce(8)] * 4, 50001, start="2027-01-01T00:00:00Z")
        self.file("whole", first + later)
        self.file("part", first + BROKEN_BLOCK + later)
        self.run_kparse("diff", "whole", "first", status=1)
        self.assertEqual(self.result("diff", "whole", "part", status=3)["diff"], [])

    def test_diff_of_encrypted_captures(self):
        self.assertEqual(self.result("diff", TLS, TLS, status=3)["verdict"]["result"], "inconclusive")

    @needs_linux("sparse files")
    def test_diff_after_a_signal(self):
        long = self.file("long.pcap", PCAP.read_bytes())
        with long.open("r+b") as sparse:
            sparse.truncate(long.stat().st_size + (16 << 30))  # Empty packets.
        words = [KPARSE, "diff", long, PCAP, "--progress", "always"]
        with subprocess.Popen(words, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as run:
            run.stderr.read(1)
            run.send_signal(signal.SIGTERM)
            printed, said = run.communicate(timeout=60)
        self.assertEqual((run.returncode, printed), (3, b""))
        self.assertIn(b"reading was stopped", said)


class Lint(StatusCase):
    def test_batches_that_the_snapshot_length_cut(self):
        """Only a few bytes of each batch are missing, but without them no CRC can be checked."""
        step = produce(record={"value": "v" * 1000}, crcValid=False)
        data, cut, at = self.capture("whole", [step] * 4), b"", 0
        while at < len(data):
            kind, size = struct.unpack_from("<II", data, at)
            block = data[at : at + size]
            at += size
            if kind == 6 and size > 1000:
                kept = struct.unpack_from("<I", block, 20)[0] // 4 * 4 - 8
                length = struct.pack("<I", 32 + kept)
                block = block[:4] + length + block[8:20] + struct.pack("<I", kept) + block[24 : 28 + kept] + length
            cut += block
        self.run_kparse("lint", "--fail-on", "error", "whole", status=1)
        # Other messages outnumber the cut ones.
        others = self.capture("others", [{"request": "Metadata", "version": 1, "answer": {}}] * 20, 50001)
        verdict = self.result("lint", "--fail-on", "error", self.file("cut", cut + others), status=3)["verdict"]
        self.assertIn("snapshot length", verdict["doubt"])


class Bytes(StatusCase):
    def test_decode_fails_for_a_wrong_crc(self):
        records = bytearray((SAMPLES / "../code/records.bin").read_bytes())
        self.run_kparse("decode", "--records", records.hex())
        records[17] ^= 1  # The CRC follows the offset, the length, the leader epoch and the magic byte.
        self.assertIn('"crcValid":false', self.run_kparse("decode", "--records", records.hex(), status=1))
        self.run_kparse("decode", "--records", "--fail-on", "never", records.hex())

    def test_a_batch_fails_if_a_line_does(self):
        message = {"message": "HeartbeatResponse", "version": 0}
        for command, good, bad in (
            ("decode", {"hex": "0000"}, {"hex": "00"}),
            ("encode", {"json": {"errorCode": 0}}, {"json": {"errorCode": "x"}}),
        ):
            lines = [json.dumps(message | line) for line in (good, bad, good)]
            self.run_kparse(command, "--batch", stdin=lines[0].encode())
            for wrong in lines[1], "not JSON":
                text = "\n".join([lines[0], wrong, lines[2]]).encode()
                results = self.lines(command, "--batch", stdin=text, status=1)
                self.assertEqual(["error" in result for result in results], [False, True, False])


class Audit(StatusCase):
    def test_the_time_between_captures_is_not_observed(self):
        steps = [produce(), produce() | {"at": "10s"}]
        for name, start in ("january", "2026-01-01T00:00:00Z"), ("march", "2026-03-01T00:00:00Z"):
            self.capture(name, steps, start=start)
        [span] = [limit for limit in self.result("audit", "january", "march")["blind"] if limit["what"] == "span"]
        self.assertRegex(span["message"], r"covers 20(\.0+)? s")

    def test_the_named_release(self):
        """KIP-896 removed JoinGroup v0 and v1 in Kafka 4.0.0, and 4.0.1 restored them."""
        self.capture("join", [{"request": "JoinGroup", "version": 1, "body": {"groupId": "g"}, "answer": {}}])
        for target, status in ("4.0.0", 1), ("4.0.1", 0), ("4.0", 0), ("0.10.2", 0):
            words = "audit", "--target", target, "--fail-on", "refused", "join"
            self.assertIn(f"Kafka {target} refuses {status} of 1", self.run_kparse(*words, status=status))
            self.assertEqual(self.result(*words, status=status)["target"], target)

    def test_brokers_have_no_verdict(self):
        self.capture("follower", [{"request": "Fetch", "version": 2, "body": {"replicaId": 2}, "answer": {}}])
        [broker] = self.result("audit", "follower")["clients"]
        self.assertEqual((broker["verdict"], broker["releases"], broker["calls"][0]["verdict"]), (None, {}, None))
        [row] = csv.DictReader(io.StringIO(self.run_kparse("audit", "--format", "csv", "follower")))
        self.assertEqual((row["api"], row["verdict"], row["reason"]), ("Fetch", "", ""))


class Inputs(StatusCase):
    def test_a_filter_that_needs_the_kernel(self):
        self.assertEqual(struct.unpack_from("<I", TLS.read_bytes(), 20), (1,))  # Ethernet
        for expression in "inbound or tcp", "outbound", "ifindex 1":
            self.run_kparse("report", "--filter", expression, TLS, status=2)
            self.assertRegex(self.said, "not supported|no capture filters")

    def test_a_limit_is_named_by_its_option(self):
        self.capture("zeros", [produce(record={"value": {"hex": "00", "times": 4 << 20}}, codec="zstd")])
        for options, name in ([], "--max-ratio"), (["--max-batch", "1K"], "--max-batch"):
            for command in "records", "dump", "report", "headers", "lint":
                with self.subTest(command=command, name=name):
                    self.assertIn(name, self.run_kparse(command, "zeros", *options) + self.said)

    @needs_linux("a file that grows while it is read")
    def test_a_redacted_copy_of_a_growing_file(self):
        many = [produce(record={"value": "v" * 100}) for _ in range(3000)]
        data = self.capture("whole", many)
        at = len(data) // 2
        with self.file("growing", data[:at]).open("ab", buffering=0) as file:
            words = [KPARSE, "extract", "--redact", "growing", "-o", "copy.pcapng"]
            with subprocess.Popen(words, cwd=self.folder, stderr=subprocess.PIPE) as run:
                while at < len(data):
                    at += file.write(data[at : at + 512])
                    try:
                        run.wait(0.001)
                        break
                    except subprocess.TimeoutExpired:
                        continue
                said = run.stderr.read()
        self.assertEqual(run.returncode, 0, said)
        self.assertGreater(len(self.lines("records", "--format", "ndjson", "copy.pcapng")), 1400)


if __name__ == "__main__":
    unittest.main()
