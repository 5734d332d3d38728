# SPDX-License-Identifier: MIT
"""Lines appear while a pipe is still open."""

import json
import unittest

from running import RunningCase, read_until

PRODUCE = {
    "request": "Produce",
    "version": 7,
    "body": {
        "acks": 1,
        "topicData": [{"name": "t", "partitionData": [{"records": [{"records": [{"value": "hello"}]}]}]}],
    },
    "answer": {"responses": [{"name": "t", "partitionResponses": [{"index": 0, "baseOffset": 41}]}]},
}
DENIED = {"request": "Metadata", "version": 4, "answer": {"topics": [{"name": "secret", "errorCode": 29}]}}


class Pipe(RunningCase):
    def stream(self, script, *args):
        process = self.start(*args, "-")
        process.stdin.write(
            self.craft("in.pcapng", script if "connections" in script else {"close": "open", **script}).read_bytes()
        )
        return process

    def test_listings(self):
        for command, formats, text in (
            ("frames", ("text", "ndjson", "csv"), "Produce"),
            ("records", ("text", "ndjson", "csv"), "hello"),
            ("dump", ("text", "ndjson"), "baseOffset"),
        ):
            for form in formats:
                with self.subTest(command=command, format=form):
                    read_until(self.stream({"steps": [PRODUCE]}, command, "--format", form).stdout, text)

    def test_a_reset_or_a_missing_handshake_holds_nothing_back(self):
        connections = [
            {"steps": [DENIED], "close": "reset"},
            {"begin": "1s", "steps": [PRODUCE], "handshake": False, "close": "open"},
        ]
        read_until(self.stream({"connections": connections}, "records").stdout, "hello")

    def test_decode_batch(self):
        process = self.start("decode", "--batch")
        process.stdin.write(b'{"message": "HeartbeatResponse", "version": 0, "hex": "001b"}\n')
        read_until(process.stdout, '"errorCode":27')

    def test_a_finding_comes_once_and_totals_follow(self):
        process = self.stream({"steps": [DENIED] * 3}, "lint", "--select", "KP-ERR-REFUSED", "--format", "ndjson")
        early = json.loads(read_until(process.stdout, "}\n"))
        self.assertEqual((early["topic"], early["count"], early["early"]), ("secret", 1, True))
        total = json.loads(self.end(process))
        self.assertEqual((total["count"], "early" in total), (3, False))

    def test_text_findings(self):
        process = self.stream({"steps": [DENIED] * 3}, "lint", "--select", "KP-ERR-REFUSED", "--fail-on", "error")
        read_until(process.stdout, "TOPIC_AUTHORIZATION_FAILED")
        self.assertRegex(self.end(process, status=1), r"in total:\sKP-ERR-REFUSED ×3\.")

    def test_a_growing_number_does_not_repeat_a_finding(self):
        join = {"request": "JoinGroup", "version": 5, "answer": {"errorCode": 79, "memberId": "m"}}
        process = self.stream({"steps": [join] * 12}, "lint", "--select", "KP-JOIN-LOOP")
        read_until(process.stdout, "(KIP-394).")
        rest = self.end(process)
        self.assertRegex(rest, r"in total:\sKP-JOIN-LOOP ×11\.")
        self.assertNotIn("member id", rest)

    def test_a_baseline_hides_early_findings_too(self):
        self.run_kparse("lint", "--write-baseline", "known.json", self.craft("old.pcapng", {"steps": [DENIED]}))
        other = {**DENIED, "answer": {"topics": [{"name": "other", "errorCode": 29}]}}
        process = self.stream({"steps": [DENIED, other]}, "lint", "--baseline", "known.json")
        self.assertNotIn("secret", read_until(process.stdout, "other"))

    def test_capture_time_drives_timeouts(self):
        silent = {"steps": [{"request": "Metadata", "version": 4}], "close": "open"}
        later = {"begin": "31s", "steps": [PRODUCE], "close": "open"}
        process = self.stream({"connections": [silent, later]}, "lint", "--select", "KP-NO-RESPONSE")
        read_until(process.stdout, "got no response within 31")

    def test_a_stored_capture_gives_the_output_of_its_file(self):
        capture = self.craft("in.pcapng", {"steps": [DENIED, PRODUCE, DENIED]})
        self.assertEqual(self.run_kparse("lint", "-", stdin=capture.read_bytes()), self.run_kparse("lint", capture))


if __name__ == "__main__":
    unittest.main()
