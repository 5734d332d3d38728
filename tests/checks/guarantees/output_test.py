# SPDX-License-Identifier: MIT
"""How broken guarantees and the counts of acknowledged records are shown, saved and merged."""

import textwrap
import unittest

from kit.parts_case import PartsCase
from kit.paths import TESTS
from verdict import COMPLETE, RECREATED, SERVER


def batch(value, offset=0, **more):
    return {"baseOffset": offset, "timestamp": 1767225600000, "records": [{"value": value}], **more}


def produce(value, offset, topic="orders", **more):
    body = {"acks": -1, "topicData": [{"name": topic, "partitionData": [{"records": [batch(value, **more)]}]}]}
    answer = {"responses": [{"name": topic, "partitionResponses": [{"baseOffset": offset}]}]}
    return {"request": "Produce", "version": 9, "body": body, "answer": answer}


def fetch(value, topic="orders", **more):
    body = {
        "replicaId": -1,
        "topics": [{"topic": topic, "partitions": [{"fetchOffset": 10, "partitionMaxBytes": 999}]}],
    }
    result = {"highWatermark": 12, "lastStableOffset": 12, "records": [batch(value, 10, **more)]}
    answer = {"responses": [{"topic": topic, "partitions": [result]}]}
    return {"request": "Fetch", "version": 12, "body": body, "answer": answer}


def writer(first=None):
    return {"client": "10.0.0.1:50000", "steps": [first or produce("a", 10), produce("b", 11)]}


def reader(step):
    return {"client": "10.0.0.7:50000", "begin": "8s", "steps": [step]}


class Output(PartsCase):
    def capture(self, *connections, name="all.pcapng"):
        return self.craft(name, {"clientId": "app", "connections": connections}).name

    def lint(self, *args):
        return self.report(*args, command="lint")

    def broken(self, *args):
        return self.lint("--select", SERVER, *args)["findings"]

    def text(self, *args):
        return " ".join(self.run_kparse(*args).split())

    def sarif(self, *args):
        (result,) = self.lines("lint", "--select", SERVER, "--format", "sarif", *args)[0]["runs"][0]["results"]
        return result

    def response(self, capture, api):
        rows = self.lines("frames", "--format", "ndjson", "--api", api, capture)
        return {"capture": capture, "packet": rows[1]["packet"]}

    def test_both_packets_are_named(self):
        capture = self.capture(writer(), reader(fetch("x")))
        (found,) = self.broken(*COMPLETE, capture)
        self.assertEqual(found["severity"], "error")
        self.assertEqual(found["packets"], [self.response(capture, "Fetch"), self.response(capture, "Produce")])
        later, earlier = (place["packet"] for place in found["packets"])
        self.assertRegex(found["message"], f"but packet {earlier} .* The server broke a guarantee .same-records")
        self.assertIn(f". packets {later}, {earlier} ", self.text("lint", *COMPLETE, capture))
        result = self.sarif(*COMPLETE, capture)
        self.assertEqual(
            result["relatedLocations"][0]["logicalLocations"][0]["fullyQualifiedName"], f"packet {earlier}"
        )
        self.assertEqual(self.merged(*self.shards(1, *COMPLETE, capture))["findings"][0], found)

    def test_a_notice_names_both_packets_its_excuse_and_the_setting(self):
        capture = self.capture(writer(), reader(fetch("x")))
        (found,) = self.broken(capture)
        self.assertEqual(found["severity"], "notice")
        self.assertEqual(found["packets"], [self.response(capture, "Fetch"), self.response(capture, "Produce")])
        for text in found["message"], self.text("lint", "--select", SERVER, capture):
            self.assertIn(f"That is legal if {RECREATED} (same-records).", text)
            self.assertIn(" ".join(COMPLETE), text)
            self.assertNotIn("broke a guarantee", text)
        self.assertIn(f"legal if {RECREATED}", self.text("rules", SERVER))

    def test_a_notice_fails_no_run(self):
        options = "lint", "--select", SERVER, "--fail-on", "warning", self.capture(writer(), reader(fetch("x")))
        self.run_kparse(*options)
        self.run_kparse(*options, *COMPLETE, status=1)

    def test_sarif_keeps_a_notice_apart(self):
        capture = self.capture(writer(), reader(fetch("x")))
        notice, error = self.sarif(capture), self.sarif(*COMPLETE, capture)
        self.assertEqual((notice["level"], error["level"]), ("note", "error"))
        self.assertNotEqual(notice["partialFingerprints"], error["partialFingerprints"])

    def test_a_known_notice_hides_no_error(self):
        capture = self.capture(writer(), reader(fetch("x")))
        self.broken("--write-baseline", "notice.json", capture)
        self.broken("--write-baseline", "error.json", *COMPLETE, capture)
        self.assertEqual(self.broken("--baseline", "notice.json", capture), [])
        self.assertEqual(self.broken("--baseline", "error.json", *COMPLETE, capture), [])
        (found,) = self.broken("--baseline", "notice.json", *COMPLETE, capture)
        self.assertEqual(found["severity"], "error")

    def test_a_merge_keeps_a_notice_apart(self):
        capture = self.capture(writer(), reader(fetch("x")))
        (notice,), (error,) = self.broken(capture), self.broken(*COMPLETE, capture)
        for parts in [self.save("all.kps", capture)], self.shards(1, capture):
            self.assertEqual([f for f in self.merged(*parts)["findings"] if f["rule"] == SERVER], [notice])
        # A batch that is still there rules out a new topic.
        both = fetch("a")
        both["answer"]["responses"][0]["partitions"][0]["records"].append(batch("x", 11))
        proven = self.capture(writer(), reader(both), name="b.pcapng")
        parts = self.save("a.kps", capture), self.save("b.kps", proven)
        found = [(f["severity"], f["count"]) for f in self.merged(*parts)["findings"] if f["rule"] == SERVER]
        self.assertEqual(found, [(error["severity"], 1), ("notice", 1)])

    def test_two_files(self):
        first, second = self.capture(writer(), name="a.pcapng"), self.capture(reader(fetch("x")), name="b.pcapng")
        (found,) = self.broken(first, second)
        self.assertEqual(found["packets"], [self.response(second, "Fetch"), self.response(first, "Produce")])
        self.assertIn(" of another file ", found["message"])

    def test_captured_text_is_escaped(self):
        (found,) = self.broken(self.capture(writer(produce("a", 10, "t\x1b")), reader(fetch("x", "t\x1b"))))
        self.assertIn("t\\x1b-0", found["message"])

    def test_nothing_follows_from_malformed_messages(self):
        for written, read in (
            (produce("a", 10, crcValid=False), fetch("x")),
            (produce("a", 10), fetch("x", crcValid=False)),
            (produce("a", 10) | {"answerVersion": 8}, fetch("x")),
        ):
            capture = self.capture(writer(written), reader(read))
            self.assertEqual(self.broken(capture), [])
            self.assertEqual(self.lint(*COMPLETE, capture).get("guarantees", {}).get("changed", 0), 0)

    def test_nothing_follows_from_the_response_to_a_malformed_request(self):
        read = fetch("x")
        read["body"]["$tags"] = [{"tag": 98, "data": "AA=="}, {"tag": 99, "data": "WFla"}]
        capture = self.folder / self.capture(writer(), reader(read))
        self.assertEqual(len(self.broken(capture)), 1)
        # KIP-482 requires ascending tags.
        capture.write_bytes(capture.read_bytes().replace(b"\x63\x03XYZ", b"\x61\x03XYZ"))
        self.assertEqual(self.broken(capture), [])

    def test_an_unknown_tag_is_no_excuse(self):
        read = fetch("x")
        read["answer"]["$tags"] = [{"tag": 99, "data": "AA=="}]
        self.assertEqual(len(self.broken(self.capture(writer(), reader(read)))), 1)

    def test_a_selection_proves_nothing(self):
        self.run_kparse("extract", "--topic", "orders", self.capture(writer(), reader(fetch("x"))), "part.pcapng")
        self.assertEqual(self.broken("part.pcapng"), [])
        self.assertNotIn("guarantees", self.lint("part.pcapng"))

    def test_what_held(self):
        capture = self.capture(writer(), reader(fetch("a")))
        for command in (["lint"], ["report", "--details"]):
            self.assertRegex(
                self.text(*command, capture), "Of 2 acknowledged records, 1 was seen again.*known of the other 1"
            )
        self.assertEqual(self.lint(capture)["guarantees"], self.report("--details", capture)["guarantees"])
        self.assertRegex(
            self.text("lint", "--api", "Produce", capture), r"fetch\. Nothing more is known of them.*filters"
        )
        for options in (["--select", "KP-CRC"], ["--api", "Fetch"]):
            self.assertNotIn("guarantees", self.lint(*options, capture))
            self.assertNotIn("acknowledged", self.text("lint", *options, capture))

    def test_a_merge_compares_within_each_part(self):
        files = self.capture(writer(), name="a.pcapng"), self.capture(reader(fetch("a")), name="b.pcapng")
        single = self.report("--details", *files)["guarantees"]
        self.assertEqual(self.merged(self.save("all.kps", "--details", *files))["guarantees"], single)
        parts = [self.save(f"{file}.kps", "--details", file) for file in files]
        self.assertEqual(self.merged(*parts)["guarantees"], single | {"seenAgain": 0, "perPart": True})
        self.assertIn("only within each", self.text("merge", *parts))

    def test_a_proven_loss_is_an_incident(self):
        fixture = (TESTS / "checks/lint/fixtures/KP-RECORDS-LOST.yaml").read_text()
        script = textwrap.dedent(fixture.split("hit:")[1].split("miss:")[0])
        self.run_kparse("craft", "-", "lost.pcapng", stdin=script.encode())
        self.assertIn("records-lost", [incident["cause"] for incident in self.report("lost.pcapng")["incidents"]])

    def test_each_guarantee_has_its_own_cause_and_a_source(self):
        rows = [row for rule in self.report(command="rules")["rules"] for row in rule["guarantees"]]
        self.assertEqual(len({row["cause"] for row in rows if row["source"]}), len(rows))
        self.assertIn("aborted-list a read_committed Fetch", self.text("rules", SERVER))


if __name__ == "__main__":
    unittest.main()
