# SPDX-License-Identifier: MIT
"""Finding records and messages in a crafted capture."""

import unittest

from kit.kparse_case import KparseCase


def produce(partition, records, error=0, **more):
    answer = {"index": partition, "errorCode": error, "baseOffset": 100 * partition}
    return {
        "request": "Produce",
        "version": 9,
        "body": {
            "acks": -1,
            "topicData": [
                {"name": "orders", "partitionData": [{"index": partition, "records": [{"records": records}]}]}
            ],
        },
        "answer": {"responses": [{"name": "orders", "partitionResponses": [answer]}]},
        **more,
    }


SCRIPT = {
    "start": "2026-01-02 23:59:58",
    "steps": [
        produce(1, [{"key": "a1", "value": "one\ntwo", "headers": [["tenant", "acme"]]}, {"key": "a2", "value": None}]),
        produce(2, [{"key": {"hex": "00ff"}, "value": "three", "headers": [["tenant", "other"]]}], took="4s"),
        produce(3, [{"key": "b", "value": "four"}], error=6),
    ],
}


class Search(KparseCase):
    def setUp(self):
        super().setUp()
        self.capture = self.craft("a.pcapng", SCRIPT)

    def offsets(self, *args, **how):
        return self.run_kparse("records", "-f", "%o ", *args, self.capture, **how).split()

    def test_filters(self):
        for args, offsets in {
            "--key a1": "100",
            "--key a*": "100 101",
            "--key 0x00ff --key a2": "101 200",
            "--value hre": "200",
            "--value null": "101",
            "--header tenant": "100 200",
            "--header tenant=ac*": "100",
            "-p 2-3": "200 -1",
            "-p 1 --offset 101-": "101",
            "-c 3": "100 101 200",
            "--topic ord* -c 1": "100",
        }.items():
            self.assertEqual(self.offsets(*args.split()), offsets.split(), args)

    def test_what_is_left_out_is_said(self):
        self.assertEqual(self.offsets("--key", "a"), [])
        self.assertIn("No records match --key 'a'. Records searched: 4", self.said)
        self.offsets("--offset", "0-")
        self.assertIn("left out 1 record", self.said)

    def test_template(self):
        text = self.run_kparse("records", "-c1", "-f", r"%t/%p %k %K %S %h %H{tenant} %v 100%%\t%s\n", self.capture)
        self.assertEqual(text, "orders/1 a1 2 7 tenant=acme acme produce 100%\tone\ntwo\n")
        self.run_kparse("records", "-f", "%z", self.capture, status=2)

    def test_text_with_line_ends(self):
        self.assertIn(r"a1 = one\ntwo", self.run_kparse("records", self.capture))
        self.assertRegex(self.run_kparse("dump", self.capture), r"\| one\n +\| two\n")
        self.assertEqual(
            self.lines("records", "--format", "ndjson", self.capture)[0]["value"], {"base64": "b25lCnR3bw=="}
        )

    def test_messages(self):
        (error,) = self.lines("frames", "--format", "ndjson", "--errors", self.capture)
        (slow,) = self.lines("frames", "--format", "ndjson", "--slower-than", "2s", self.capture)
        self.assertEqual(error["correlationId"], slow["correlationId"] + 1)
        (cited,) = self.lines(
            "dump", "--format", "ndjson", "--packet", error["packet"], "-", stdin=self.capture.read_bytes()
        )
        self.assertEqual(cited["body"]["responses"][0]["partitionResponses"][0]["errorCode"], 6)
        self.assertEqual(self.run_kparse("dump", "--format", "ndjson", "--packet", 1, self.capture), "")
        self.assertIn("No messages match --packet", self.said)

    def test_times_in_the_capture(self):
        # The second response takes four seconds, and so passes midnight.
        for time in ("+3s", "3", "-1s", "00:00:01", "01:00:01+01:00"):
            self.assertEqual(self.run_kparse("records", "-f", "%k", "--from", time, self.capture), "b", time)
        self.assertEqual(len(self.offsets("--to", "23:59:59")), 3)
        self.offsets("--from", "2026-01-03 01:00:01", TZ="CET-1")
        self.assertIn("append +01:00", self.said)

    def test_abbreviations(self):
        self.run_kparse("records", "--keyl", self.file("keys", ""), "--outp", "out", "--verb", "--recog", self.capture)
        self.assertIn("a1", (self.folder / "out").read_text())
        self.run_kparse("report", "--key", "a1", self.capture, status=2)
        self.assertIn("kparse records --key", self.said)


if __name__ == "__main__":
    unittest.main()
