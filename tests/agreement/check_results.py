# SPDX-License-Identifier: MIT
"""A check passes only on what it judged, and its text, HTML, JSON, CSV and exit status say the same."""

import csv
import io
import json
import signal
import subprocess
import unittest

from kit.craft_steps import commit, connection, heartbeat, produce
from kit.incident_run import brief
from kit.kparse_case import KPARSE, SAMPLES, KparseCase

STALL = SAMPLES.parent / "incidents" / "broker-stall.pcap.zst"
HEALTHY = SAMPLES / "otel-traceparent.pcap"
PAYMENTS, OTHER = "527Gxyc6SZOEMtxpxw8VHQ", "-K0VpgQ5RyGbxMXwWq_xbA"
STATUS = {"incident": 1, "noIncident": 0, "inconclusive": 3}
TOPIC_AUTHORIZATION_FAILED = 29


def metadata(name, topic_id):
    return {"request": "Metadata", "version": 12, "answer": {"topics": [{"name": name, "topicId": topic_id}]}}


def fetch_by_id(topic_id, count, error=0):
    records = [{"records": [{"value": "v"}] * count}] if count else []
    partition = {"errorCode": error, "highWatermark": count if error == 0 else -1, "records": records}
    return {
        "request": "Fetch",
        "version": 13,
        "body": {"maxWaitMs": 500, "topics": [{"topicId": topic_id, "partitions": [{"partitionMaxBytes": 9999}]}]},
        "answer": {"responses": [{"topicId": topic_id, "partitions": [partition]}]},
    }


class CheckCase(KparseCase):
    def result(self, *arguments, status=0, **how):
        return json.loads(self.run_kparse(*arguments, "--format", "json", status=status, **how))

    def capture(self, *connections):
        return self.craft("capture.pcapng", {"connections": list(connections)})


class Formats(CheckCase):
    def assert_verdict(self, result, coverage, *arguments):
        def run(*more):
            return self.run_kparse("report", "--fail-on-incident", *more, *arguments, status=STATUS[result])

        verdict = json.loads(run("--format", "json"))["verdict"]
        self.assertEqual((verdict["result"], verdict["coverage"]), (result, coverage))
        [row] = csv.DictReader(io.StringIO(run("--table", "summary")))
        self.assertEqual((row["verdict"], row["coverage"], row["doubt"]), (result, coverage, verdict["doubt"] or ""))
        self.assertEqual(row["selection"].lstrip("'"), verdict["selection"] or "")
        self.assertEqual((row["judgedStart"], row["judgedEnd"]), (verdict["start"], verdict["end"]))
        for text in (run(), run("--format", "html")):
            self.assertEqual("No failure was measured" in text, result != "incident")
            self.assertEqual("the result is inconclusive" in text, result == "inconclusive")
        return verdict

    def test_a_whole_capture(self):
        verdict = self.assert_verdict("noIncident", "full", HEALTHY)
        requests = [row for row in self.lines("frames", "--format", "ndjson", HEALTHY) if row["kind"] == "request"]
        self.assertEqual((verdict["selection"], verdict["requests"]), (None, len(requests)))

    def test_a_client_of_a_stalled_broker(self):
        verdict = self.assert_verdict("incident", "selected", "--client", "checkout-*", STALL)
        self.assertEqual(verdict["selection"], "--client 'checkout-*'")

    def test_a_window_before_the_stall(self):
        verdict = self.assert_verdict("noIncident", "selected", "--from", "08:02:00", "--to", "08:02:10", STALL)
        self.assertEqual([verdict[end][11:19] for end in ("start", "end")], ["08:02:00", "08:02:10"])

    def test_one_api(self):
        self.assert_verdict("noIncident", "selected", "--api", "Metadata", HEALTHY)
        self.assert_verdict("incident", "selected", "--api", "Heartbeat", STALL)

    def test_one_shard_proves_nothing(self):
        self.assert_verdict("inconclusive", "selected", "--shard", "0/2", "--to", "08:02:10", STALL)

    def test_encrypted_traffic(self):
        self.assert_verdict("inconclusive", "encrypted", SAMPLES.parent / "tls" / "tls13.pcap")

    def test_ctrl_c_is_the_usual_end_of_a_pipe_and_sigterm_is_not(self):
        for number, result in ((signal.SIGINT, "noIncident"), (signal.SIGTERM, "inconclusive")):
            words = [KPARSE, "report", "--fail-on-incident", "--format", "json", "-"]
            with subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as run:
                # Other packets follow, more than a pipe holds, so that the capture has been read when the signal comes.
                data = HEALTHY.read_bytes()
                filler = data[24:32] + (1000).to_bytes(4, "little") * 2 + bytes(1000)
                run.stdin.write(data + filler * 8000)
                run.stdin.flush()
                run.send_signal(number)
                verdict = json.loads(run.stdout.read())["verdict"]
                self.assertEqual((verdict["result"], run.wait()), (result, STATUS[result]))


class Selection(CheckCase):
    def shop(self):
        """The writes of `denied` fail, and so do the heartbeats of `reader`."""
        denied = [produce(second, "secrets", error=TOPIC_AUTHORIZATION_FAILED) for second in range(1, 40)]
        healthy = [produce(second, "orders") for second in range(1, 40)]
        reader = [commit(1, "billing", "invoices", 5), heartbeat(2, "billing", "a", error=30)]
        return self.capture(
            connection("denied", denied, client="10.0.0.1:50000"),
            connection("healthy", healthy, client="10.0.0.2:50000"),
            connection("reader", reader, client="10.0.0.3:50000"),
        )

    def test_only_what_concerns_it_counts(self):
        capture = self.shop()
        for option, name, status in (
            ("--client", "denied", 1),
            ("--topic", "secrets", 1),
            ("--client", "healthy", 0),
            ("--topic", "orders", 0),
        ):
            with self.subTest(name):
                report = self.result("report", "--fail-on-incident", option, name, capture, status=status)
                self.assertEqual([incident["affected"] for incident in report["incidents"]], [["denied"]] * status)
                self.assertEqual(report["verdict"]["leftOut"], 2 - status)
                self.assertEqual(report["seen"]["requests"], 39)
                self.run_kparse("lint", "--fail-on", "error", option, name, capture, status=status)

    def test_an_api_stands_for_its_clients_and_lint_sees_no_other(self):
        capture = self.shop()
        for api, affected, failed in (("Produce", "denied", ["Produce"]), ("OffsetCommit", "reader", [])):
            report = self.result("report", "--api", api, capture)
            self.assertEqual([incident["affected"] for incident in report["incidents"]], [[affected]])
            self.assertEqual([f["api"] for f in report["findings"] if f["severity"] == "error"], failed)
            self.assertEqual(report["findings"], self.result("lint", "--api", api, capture)["findings"])

    def test_a_topic_stands_for_its_readers(self):
        lint = self.result("lint", "--fail-on", "error", "--topic", "invoices", self.shop(), status=1)
        self.assertEqual([f["api"] for f in lint["findings"] if f["severity"] == "error"], ["Heartbeat"])

    def test_streamed_findings_are_selected_too(self):
        lines = self.lines("lint", "--format", "ndjson", "--client", "reader", "-", stdin=self.shop().read_bytes())
        self.assertEqual({finding["clientId"] for finding in lines}, {"reader"})

    def test_a_merge_of_shards_selects_like_one_run(self):
        for selection, status in ((["--group", "analytics"], 1), (["--client", "checkout-api"], 1)):
            single = self.result("report", *selection, STALL)
            for shard in range(2):
                self.run_kparse("report", *selection, "--shard", f"{shard}/2", "--save", f"{shard}.kps", STALL)
            merged = self.result("merge", "--fail-on-incident", "0.kps", "1.kps", status=status)
            self.assertEqual(brief(merged["incidents"]), brief(single["incidents"]))
            self.assertEqual(merged["verdict"], single["verdict"])
            self.assertEqual({f["rule"] for f in merged["findings"]}, {f["rule"] for f in single["findings"]})

    def test_a_failure_without_a_client_id_may_be_that_of_any_client_on_its_host(self):
        capture = self.capture(
            connection("one", [produce(1, "orders")], client="10.0.0.1:50000"),
            connection("two", [produce(1, "orders")], client="10.0.0.1:50001"),
            connection("far", [produce(1, "orders")], client="10.0.0.2:50000"),
            {"client": "10.0.0.1:50002", "steps": [{"bytes": b"GET / HTTP/1.1\r\nHost: kafka\r\n\r\n".hex()}]},
        )
        self.run_kparse("lint", "--fail-on", "warning", capture, status=1)
        self.run_kparse("lint", "--fail-on", "warning", "--client", "one", capture, status=3)
        self.run_kparse("lint", "--fail-on", "warning", "--client", "far", capture, status=0)
        self.run_kparse("lint", "--client", "one", "--write-baseline", "known", capture)
        self.run_kparse("lint", "--fail-on", "warning", "--client", "one", "--baseline", "known", capture, status=0)

    def test_a_malformed_request_belongs_to_the_topic_that_it_names(self):
        # Produce v3 for "orders", whose list of partitions ends after its count.
        broken = {"frame": "0000 0003 00000001 0003 617070 ffff 0001 00007530 00000001 0006 6f7264657273 00000001"}
        capture = self.capture(connection("app", [{"request": "ApiVersions", "version": 0, "answer": {}}, broken]))
        self.run_kparse("lint", "--fail-on", "error", "--topic", "orders", capture, status=1)

    def test_the_text_names_the_selection(self):
        capture = self.shop()
        for command, amount in (
            ("lint", "39 requests"),
            ("audit", "39 requests"),
            ("headers --require a", "39 records"),
        ):
            text = self.run_kparse(*command.split(), "--client", "healthy", capture, status=(0, 1))
            self.assertIn(f"Only the traffic selected by --client healthy: {amount} judged", text)

    def test_the_audit_counts_a_refused_request_that_names_no_topic(self):
        old = {"request": "DescribeConfigs", "version": 0, "answer": {}}
        capture = self.capture(
            connection("old", [old, produce(1, "orders")], client="10.0.0.1:50000"),
            connection("new", [produce(1, "audit")], client="10.0.0.2:50000"),
        )
        audit = self.result("audit", "--fail-on", "refused", "--topic", "orders", capture, status=1)
        self.assertEqual([(c["clientId"], c["verdict"]) for c in audit["clients"]], [("old", "refused")])
        self.assertIn("unselectedRequests", [entry["what"] for entry in audit["blind"]])
        self.run_kparse("audit", "--fail-on", "refused", "--topic", "audit", capture, status=0)

    def test_diff_compares_the_selections_of_stored_reports(self):
        capture = self.shop()
        for name in ("denied", "healthy"):
            self.run_kparse("report", "--format", "json", "--client", name, "-o", f"{name}.json", capture)
        for other, expected in (("denied.json", False), ("healthy.json", True)):
            skipped = self.result("diff", "denied.json", other, status=(0, 1))["notCompared"]
            self.assertEqual("selection" in [entry["what"] for entry in skipped], expected)


class UnpairedTopics(CheckCase):
    def skipped(self, topic, *steps, options=()):
        capture = self.capture(connection("app", list(steps)))
        seen = self.result("report", "--topic", topic, *options, capture)["seen"]
        count = sum(entry["count"] for entry in seen["notSeen"] if entry["what"] == "unpairedTopics")
        for command in ("records", "frames", "trace"):
            self.run_kparse(command, "--topic", topic, *options, capture)
            self.assertEqual("that --topic may select" in self.said, count > 0, command)
        headers = self.result("headers", "--topic", topic, *options, "--require", "a", capture, status=(1, 3))
        self.assertEqual("may select" in (headers["verdict"]["doubt"] or ""), count > 0 and not seen["unmatched"])
        return count

    def test_a_name_whose_id_is_unknown(self):
        self.assertEqual(self.skipped("payments", produce(1, "payments"), fetch_by_id(PAYMENTS, 3)), 3)

    def test_a_name_whose_id_is_known(self):
        steps = [metadata("payments", PAYMENTS), fetch_by_id(PAYMENTS, 2), fetch_by_id(OTHER, 3)]
        self.assertEqual(self.skipped("payments", *steps), 0)
        self.assertEqual(self.skipped("pay*", *steps), 3)
        self.assertEqual(self.skipped(PAYMENTS, *steps), 0)

    def test_a_topic_that_may_have_been_created_again(self):
        steps = [fetch_by_id(OTHER, 3), metadata("payments", PAYMENTS), fetch_by_id(PAYMENTS, 2)]
        self.assertEqual(self.skipped("payments", *steps), 3)

    def test_an_id_whose_name_is_unknown(self):
        self.assertEqual(self.skipped(PAYMENTS, produce(1, "payments", 4), fetch_by_id(PAYMENTS, 3)), 4)

    def test_records_that_another_filter_rules_out(self):
        steps = [produce(1, "payments"), fetch_by_id(PAYMENTS, 3)]
        self.assertEqual(self.skipped("payments", *steps, options=("--api", "Produce")), 0)

    def test_an_error_under_an_id_keeps_lint_from_passing(self):
        capture = self.capture(
            connection("writer", [produce(1, "payments")], client="10.0.0.1:50000"),
            connection("reader", [fetch_by_id(PAYMENTS, 0, TOPIC_AUTHORIZATION_FAILED)], client="10.0.0.2:50000"),
        )
        for names, status in (
            ([], 3),
            ([f"--topic-id={PAYMENTS}=payments"], 1),
            ([f"--topic-id={PAYMENTS}=other"], 0),
        ):
            self.run_kparse("lint", "--fail-on", "error", "--topic", "payments", *names, capture, status=status)


class NothingToJudge(CheckCase):
    CHECKS = (
        ["report", "--fail-on-incident"],
        ["lint", "--fail-on", "error"],
        ["audit", "--fail-on", "refused"],
        ["headers", "--require", "tenant"],
    )

    def assert_inconclusive(self, *arguments):
        for check in self.CHECKS:
            with self.subTest(check[0]):
                verdict = self.result(*check, *arguments, status=3)["verdict"]
                self.assertIn(verdict["doubt"], self.said)
                self.assertEqual(verdict["requests"] or verdict["records"] or 0, 0)

    def test_a_snapshot_length_that_cuts_every_header(self):
        steps = [produce(second, "orders") for second in range(1, 9)]
        self.assert_inconclusive(
            self.craft("cut.pcapng", {"snaplen": 64, "clientId": "a-long-client-id", "steps": steps})
        )

    def test_a_window_that_has_only_a_response(self):
        self.assert_inconclusive("--from", "+2s", self.capture(connection("app", [produce(1, "orders", took="5s")])))

    def test_a_topic_whose_records_may_all_have_been_skipped(self):
        capture = self.capture(connection("app", [commit(1, "g", "payments", 5), fetch_by_id(PAYMENTS, 3)]))
        for check in self.CHECKS:
            self.assertIn(
                "--topic-ids", self.result(*check, "--topic", "payments", capture, status=3)["verdict"]["doubt"]
            )

    def test_a_mistyped_client(self):
        self.assert_inconclusive("--client", "nobody", HEALTHY)


if __name__ == "__main__":
    unittest.main()
