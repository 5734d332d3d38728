# SPDX-License-Identifier: MIT
"""kparse conform with a small broker, and a producer that has a switch for each bug."""

import json
import os
import signal
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree as xml
from pathlib import Path

HERE = Path(__file__).resolve().parent
from broker import CREATE_TOPICS, DELETE_TOPICS, Broker
from kit import wire
from kit.proxy_harness import KPARSE, TIMEOUT, free_port, read_packets, wait_until

AUTHORIZATION_FAILED, TOPIC_EXISTS, DELETION_DISABLED = 29, 36, 73


def producer(*bugs):
    return [sys.executable, "-B", HERE / "producer.py", ",".join(bugs)]


def shell(script):
    return ["sh", "-c", script, "producer"]


def is_running(pid):
    state = subprocess.run(["ps", "-o", "stat=", "-p", str(pid)], capture_output=True, text=True).stdout.strip()
    return bool(state) and not state.startswith("Z")


class Conform(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.broker = self.enterContext(Broker())
        self.addCleanup(self.broker.shutdown)

    def start(self, command, *options):
        address = "{}:{}".format(*self.broker.server_address)
        words = [KPARSE, "conform", address, *["--count", "8"] * ("--count" not in options), *options, "--", *command]
        pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True}
        return self.enterContext(subprocess.Popen(words, cwd=self.folder, **pipes))

    def finish(self, process, status, left=()):
        output, self.said = process.communicate(timeout=TIMEOUT)
        self.assertEqual(process.returncode, status, output + self.said)
        self.assertEqual(list(self.broker.topics), ["other", *self.broker.created[: len(left)]])
        return output

    def scenario(self, name, command, verdict, *options):
        """Returns the records of each kind of note."""
        process = self.start(command, "--scenario", name, "--format", "json", *options)
        (self.result,) = json.loads(self.finish(process, ["pass", "fail", "", "inconclusive"].index(verdict)))[
            "scenarios"
        ]
        self.assertEqual(self.result["verdict"], verdict)
        self.notes = self.result[{"pass": "observations", "fail": "failures", "inconclusive": "doubts"}[verdict]]
        return {note["kind"]: note["records"] for note in self.notes}

    def test_a_correct_producer_passes(self):
        text = self.finish(self.start(producer(), "--ordered", "--junit", "out.xml"), 0)
        self.assertIn("pass: 7 passed, 0 failed, 0 inconclusive. The producer is idempotent.", text)
        self.assertRegex(text, r"throttle +pass +8 +0 +8 +The client waited")
        self.assertRegex(text, r"invalid-record +pass +7 +1 +7 +Reported as failed: record 2\.\n")
        self.assertIn("[7/7] invalid-record", self.said)
        self.assertEqual(len(set(self.broker.created)), 8)
        self.assertEqual(os.listdir(self.folder), ["out.xml"])
        suite = xml.parse(self.folder / "out.xml").getroot()
        self.assertEqual((suite.get("tests"), suite.get("failures"), len(suite)), ("7", "0", 7))

    def test_a_lost_record_names_its_packet(self):
        self.assertEqual(self.scenario("not-leader", producer("no-retry", "false-ok"), "fail"), {"lost": [2]})
        (number,) = self.notes[0]["packets"]
        self.assertTrue(read_packets(self.folder / self.result["recording"])[number - 1].payload.endswith(b"\x022\0"))
        self.assertEqual(self.scenario("not-leader", producer("no-retry"), "pass"), {"failed": [2]})
        self.assertEqual(len(list(self.folder.glob("kparse-conform/*/*.pcapng"))), 1)

    def test_duplicates_fail_only_with_idempotence(self):
        for name in ("timed-out", "cut", "black-hole"):
            self.assertEqual(self.scenario(name, producer("new-sequence"), "fail"), {"duplicated": [2]})
        self.assertEqual(self.scenario("cut", producer("plain"), "pass"), {"duplicated": [2]})

    def test_order_fails_only_if_it_is_promised(self):
        self.assertEqual(self.scenario("not-leader", producer("reorder"), "pass"), {"reordered": [2]})
        self.assertEqual(self.scenario("not-leader", producer("reorder"), "fail", "--ordered"), {"reordered": [2]})

    def test_no_recovery(self):
        later = {"no-recovery": [2, 3, 4, 5, 6, 7]}
        self.assertEqual(self.scenario("invalid-record", producer("give-up"), "fail"), later)
        self.assertEqual(self.scenario("black-hole", producer("no-timeout"), "fail", "--timeout", "4s"), later)
        self.assertIn("ended after 4 s without a result", self.notes[0]["message"])

    def test_the_timeout_is_not_for_the_whole_run(self):
        self.scenario("baseline", producer(), "pass", "--count", "80", "--timeout", "3s")

    def test_a_malformed_request_fails(self):
        self.assertEqual(list(self.scenario("baseline", producer("wrong-crc"), "fail")), ["malformed"])
        self.assertIn("KP-CRC", self.notes[0]["message"])

    def test_throttling_is_only_observed(self):
        self.scenario("throttle", producer("impatient"), "pass")
        self.assertIn("did not wait", self.notes[0]["message"])

    def test_a_fault_that_never_applied_is_no_pass(self):
        self.assertEqual(list(self.scenario("cut", producer("one-batch"), "inconclusive", "--junit=a")), ["no-fault"])
        self.assertEqual(xml.parse(self.folder / "a").find("testcase/error").get("type"), "no-fault")
        self.scenario("invalid-record", producer("last-first", "give-up"), "inconclusive")
        self.assertEqual(list(self.scenario("baseline", producer("no-acks"), "inconclusive")), ["contract"])
        direct = "{}:{}".format(*self.broker.server_address)
        bypass = shell(f'{" ".join(map(str, producer("none")))} {direct} "$2" "$3"')
        self.assertEqual(list(self.scenario("baseline", bypass, "inconclusive")), ["no-fault"])

    def test_clients_that_break_the_contract(self):
        for command, text in [
            (shell("kill -SEGV $$"), "died of signal 11"),
            (shell("echo a >&2; echo {} >&2; exit 4"), "exited with status 4. Its standard error ends with '{}'"),
            (shell(r"printf '<b>\033[2J\377 done\n'"), "but results are 'ok N'"),
            (shell("true"), "Nothing connected"),
            (shell("yes"), "printed too much"),
            (shell("seq 1 8 | sed 's/^/ok /'"), "the records are 0 to 7"),
            (shell("echo ok 0; echo error 0"), "a second result"),
            (shell("seq 0 7 | sed 's/^/ok /'"), "Acknowledged but not stored: records 0-7"),
            (shell("seq 0 7 | sed 's/.*/error & no route/'"), "Failed without a fault"),
            (producer("other-values"), "the value 'value-0'"),
        ]:
            with self.subTest(command):
                output = self.finish(self.start(command, "--junit", "out.xml", "--scenario", "baseline,cut"), 1)
                self.assertIn(text, output)
                self.assertNotIn("\x1b", output)
                self.assertIsNotNone(xml.parse(self.folder / "out.xml").find("testcase/failure"))
        self.assertRegex(output, "cut +inconclusive +not run")

    HANGS = shell("trap '' TERM INT; sleep 600 & echo $! $$ >pids.part; mv pids.part pids; wait")

    def assert_no_process_is_left(self):
        for pid in (self.folder / "pids").read_text().split():
            wait_until(lambda pid=pid: not is_running(pid))

    def test_a_client_that_hangs_is_ended(self):
        self.assertIn("was ended after 2 s without a result", self.finish(self.start(self.HANGS, "--timeout", "2s"), 1))
        self.assert_no_process_is_left()

    def test_an_interrupt_leaves_nothing(self):
        process = self.start(self.HANGS, "--format", "json")
        wait_until((self.folder / "pids").exists, process)
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGINT):
            process.send_signal(number)
        self.assertEqual(json.loads(self.finish(process, 3))["verdict"], "inconclusive")
        self.assertIn("interrupted", self.said)
        self.assert_no_process_is_left()
        self.assertEqual(os.listdir(self.folder), ["pids"])

    def test_missing_rights_show_before_the_first_scenario(self):
        for key, code, text in [
            (CREATE_TOPICS, AUTHORIZATION_FAILED, "cannot create the topic .*: TOPIC_AUTHORIZATION_FAILED"),
            (CREATE_TOPICS, TOPIC_EXISTS, "cannot create the topic .*: TOPIC_ALREADY_EXISTS"),
            (wire.FETCH, AUTHORIZATION_FAILED, "cannot read the topic .*: TOPIC_AUTHORIZATION_FAILED"),
            (DELETE_TOPICS, DELETION_DISABLED, "-check, which is left on the broker: TOPIC_DELETION_DISABLED"),
        ]:
            self.broker.refusals, self.broker.created = {key: code}, []
            self.finish(self.start(shell("touch ran")), 3, left=["check"] * (key == DELETE_TOPICS))
            self.assertRegex(self.said, f"^kparse: .*{text}\n$")
            self.assertEqual(os.listdir(self.folder), [])

    def test_a_broker_that_advertises_another_address(self):
        self.broker.advertised = ("127.0.0.1", free_port())
        self.finish(self.start(producer()), 3)
        self.assertIn("--map 127.0.0.1:", self.said)
        self.assertNotIn("left on the broker", self.said)
        self.scenario(
            "cut", producer(), "pass", "--map={}:{}={}:{}".format(*self.broker.advertised, *self.broker.server_address)
        )

    def test_a_command_that_cannot_run(self):
        self.finish(self.start(["./absent"]), 3)
        self.assertIn("cannot run './absent': command not found", self.said)

    def expect_reason(self, command, reason):
        result = json.loads(self.finish(self.start(command, "--format", "json", "--junit", "out.xml"), 3))
        self.assertEqual((result["verdict"], len(result["scenarios"])), ("inconclusive", 7))
        self.assertRegex(result["errors"][0], reason)
        for scenario in result["scenarios"]:
            self.assertEqual(scenario["doubts"][0]["kind"], "not-run")
            self.assertRegex(scenario["doubts"][0]["message"], reason)
        suite = xml.parse(self.folder / "out.xml").getroot()
        self.assertEqual(suite.get("errors"), "7")
        self.assertRegex(suite.find("system-err").text, reason)
        for case in suite.iter("testcase"):
            self.assertRegex(case.find("error").get("message"), reason)

    def test_documents_say_why_nothing_ran(self):
        self.expect_reason(["./absent"], "cannot run './absent': command not found")
        self.broker.refusals = {CREATE_TOPICS: AUTHORIZATION_FAILED}
        self.expect_reason(producer(), "cannot create the topic .*: TOPIC_AUTHORIZATION_FAILED")
        self.broker.server_address = ("127.0.0.1", free_port())
        self.expect_reason(producer(), "refused")

    def test_a_reason_stays_text(self):
        process = self.start([b'./<a&"\x01\xff'], "--format", "json", "--junit", "out.xml")
        self.assertIn('<a&"', json.loads(self.finish(process, 3))["errors"][0])
        self.assertIn('<a&"', xml.parse(self.folder / "out.xml").find("system-err").text)

    def test_json_says_that_the_xml_cannot_be_written(self):
        (self.folder / "file").touch()
        process = self.start(producer(), "--format", "json", "--junit", "file/out.xml")
        self.assertIn("file/out.xml", json.loads(self.finish(process, 3))["errors"][0])


if __name__ == "__main__":
    unittest.main()
