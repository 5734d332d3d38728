#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""diff finds each kind of change in crafted traffic, ignores ordinary variation, and says what it did not compare.

usage: changes_test.py KPARSE     The expected values follow from the scripts.
"""

import gzip
import json
import random
import re
import sys

sys.dont_write_bytecode = True
from diff_run import SAMPLE, TESTS, DiffRun, names, skipped
from kit.releases import all_releases

SAMPLES = TESTS.parent / "samples"
NOT_LEADER_OR_FOLLOWER, REQUEST_TIMED_OUT, TOPIC_AUTHORIZATION_FAILED = 6, 7, 29


def producer(seconds=30, rate=5, name="shop", topic="orders", records=2, size=20, **options):
    """A connection that is older than the capture. `errors` maps the number of a request to its error code."""
    steps = []
    for n in range(int(seconds * rate)):
        record = {"value": "x" * size, "headers": options.get("headers", [])}
        batch = {"codec": options.get("codec", "none"), "records": [record] * records}
        data = [{"name": topic, "partitionData": [{"records": [batch]}]}]
        error = options.get("errors", {}).get(n, 0)
        response = {"index": 0, "errorCode": error, "baseOffset": -1 if error else n * records}
        steps.append(
            {
                "request": "Produce",
                "version": options.get("version", 9),
                "at": f"{int(n * 1e6 / rate)}us",
                "took": f"{options.get('took', 2)}ms",
                "body": {"acks": options.get("acks", -1), "timeoutMs": 30000, "topicData": data},
                "answer": {"responses": [{"name": topic, "partitionResponses": [response]}]},
            }
        )
    return {"clientId": name, "handshake": False, "close": "open", "steps": steps}


def metadata(times):
    steps = [{"request": "Metadata", "version": 9, "at": f"{int(t * 1e6)}us", "answer": {}} for t in times]
    return {"clientId": "monitor", "handshake": False, "close": "open", "steps": steps}


class Changes(DiffRun):
    def __init__(self):
        super().__init__()
        self.crafted = 0
        self.base = self.capture(producer())

    def capture(self, *connections, **settings):
        self.crafted += 1
        return self.craft(f"capture{self.crafted}", {"connections": list(connections), **settings})

    def has(self, result, what, path, old, new):
        found = [(d["old"], d["new"]) for d in result["diff"] if (d["what"], d["path"]) == (what, path)]
        pairs = zip(found[0], (old, new), strict=True) if found else [(0, None)]
        close = all(abs(a - b) <= 0.03 * b if isinstance(b, int | float) else a == b for a, b in pairs)
        self.expect(f"{what} {path} goes from {old} to {new}", close, result["diff"])

    def edited(self, change):
        report = json.loads(self.store(self.base).read_text())
        change(report)
        self.crafted += 1
        path = self.folder / f"edited{self.crafted}.json"
        path.write_text(json.dumps(report))
        return path

    def ordinary_variation(self):
        for what, connections in {
            "four times the length": [producer(seconds=120)],
            "a fifth more load": [producer(rate=6)],
            "a periodic request": [producer(), metadata([12])],
            "one burst": [producer(), metadata(12 + n / 100 for n in range(40))],
            "one retry": [producer(errors={70: NOT_LEADER_OR_FOLLOWER})],
        }.items():
            result = self.diff(self.base, self.capture(*connections))
            self.equal(f"{what} is no difference", names(result), [])
            self.equal(f"{what} is listed if it is rare", "rare" in skipped(result), what.startswith(("one", "a per")))
            self.expect("starts that were not captured are not compared", "connect" in skipped(result))

    def rates(self):
        result = self.diff(self.base, self.capture(producer(seconds=15, rate=100)))
        self.has(result, "rate", "Produce.requests", 5, 100)
        self.has(result, "rate", "records.produced", 10, 200)
        self.equal("bytes and topics do not repeat it", len(result["diff"]), 2)
        self.expect("the client and the topic are named", all(n in str(result["diff"]) for n in ("shop", "orders")))
        self.has(self.diff(self.base, self.capture(producer(records=8))), "rate", "records.produced", 10, 40)
        self.expect(
            "larger records are more bytes",
            ("rate", "Produce.requestBytes") in names(self.diff(self.base, self.capture(producer(size=500)))),
        )
        polling = self.capture(producer(), metadata(n / 2 for n in range(60)))
        self.has(self.diff(self.base, polling), "api", "Metadata", 0, 60)
        large = producer(60, rate=30, name="large", topic="clicks", records=4)
        result = self.diff(self.capture(large, producer(60, rate=1)), self.capture(large, producer(60, rate=10)))
        self.has(result, "rate", "records.produced.orders", 2, 20)
        self.has(result, "rate", "Produce.requests.shop", 1, 10)
        halves = self.diff("--from", "+15s", self.base, self.capture(producer(seconds=120)))
        self.equal("rates are those of the selected time", names(halves), [])

    def health(self):
        result = self.diff(self.base, self.capture(producer(rate=10, took=60)))
        self.has(result, "latency", "Produce.p50", 2, 60)
        self.has(result, "rate", "Produce.requests", 5, 10)
        self.equal("the largest change is first", result["diff"][0]["what"], "latency")
        few, many = (
            self.capture(producer(errors=dict.fromkeys(range(1, 150, n), NOT_LEADER_OR_FOLLOWER))) for n in (50, 2)
        )
        self.has(self.diff(few, many), "error", "Produce.NOT_LEADER_OR_FOLLOWER", 3, 75)
        denied = self.capture(producer(errors=dict.fromkeys(range(70, 150), TOPIC_AUTHORIZATION_FAILED)))
        result = self.diff(self.base, denied)
        self.equal("an incident is first", names(result)[0], ("incident", "requests-refused"))
        self.has(result, "error", "Produce.TOPIC_AUTHORIZATION_FAILED", 0, 80)
        self.has(self.diff(denied, self.base), "incident", "requests-refused", 1, 0)
        self.equal("an incident on both sides is no change", names(self.diff(denied, denied)), [])
        brief = self.diff(self.store(self.base, "--brief"), denied)
        self.expect("it is not new if the old report has no incidents", "incident" not in dict(names(brief)))
        self.expect("but it is named", "requests-refused" in str(brief["notCompared"]))

    def counts(self):
        """One case on the old side does not hide many on the new side."""

        def seen(name, count):
            return self.edited(lambda report: report["seen"].update({name: count}))

        for name, many in (("crcBad", 90), ("unanswered", 90), ("undecoded", 90), ("lostBytes", 90000)):
            self.has(self.diff(seen(name, 1), seen(name, many)), "loss", name, 1, many)
            for a, b in ((1, 3), (many, many + many // 5)):
                self.equal(f"{name}: {a} and {b} are alike", names(self.diff(seen(name, a), seen(name, b))), [])

        def events(count):
            rows = {"incidents": [{"cause": "no-response"}] * count}
            return self.edited(lambda report: report.update(rows))

        self.has(self.diff(events(1), events(6)), "incident", "no-response", 1, 6)
        self.equal("one more incident is alike", names(self.diff(events(1), events(2))), [])
        bursts = (producer(errors=dict.fromkeys(range(70, 70 + n), REQUEST_TIMED_OUT)) for n in (1, 25))
        self.has(self.diff(*map(self.capture, bursts)), "error", "Produce.REQUEST_TIMED_OUT", 1, 25)
        mixes = (self.capture(producer(60), producer(n, name="old", version=7, acks=1)) for n in (1, 60))
        result = self.diff(*mixes)
        self.has(result, "versionShare", "Produce.v7", 100 / 61, 50)
        self.has(result, "fieldShare", "Produce.acks=1", 100 / 61, 50)
        short = (self.capture(metadata(n / 400 for n in range(count))) for count in (1, 200))
        self.has(self.diff(*short), "api", "Metadata", 1, 200)

    def selections(self):
        clicks = producer(name="web", topic="clicks")
        denied = producer(name="web", topic="clicks", errors=dict.fromkeys(range(150), TOPIC_AUTHORIZATION_FAILED))
        before, after = self.capture(producer(), clicks), self.capture(producer(), denied)
        for pair in ((before, after), (self.store(before), after), (self.store(before), self.store(after))):
            self.equal("another topic's errors do not count", names(self.diff("--topic", "orders", *pair)), [])
            self.has(self.diff("--topic", "cl*", *pair), "error", "Produce.TOPIC_AUTHORIZATION_FAILED", 0, 150)
        for topic, refused in (("orders", 0), ("clicks", 300)):
            self.equal("nor in trace", self.json("trace", "--topic", topic, after)["refused"], refused)
        stopped = self.capture(producer(seconds=6), clicks)
        self.has(self.diff("--topic", "orders", before, stopped), "rate", "records.produced", 10, 2)
        later = self.capture(producer(), start="2030-01-01T00:00:00Z")
        for option in ("--from=+10s", "--to=+20s", "--from=-20s"):
            result = self.diff(option, self.base, later)
            lengths = [result["oldDurationMs"], result["newDurationMs"]]
            self.expect(f"{option} applies to each capture", all(19000 < (ms or 0) < 22000 for ms in lengths), lengths)

    def wrong_types(self):
        """It also fails for a new member that member_types.cpp lacks."""
        report = self.json("report", "--details", SAMPLE)
        path, tried = self.folder / "wrong.json", set()

        def visit(value, where, wrap):
            if value is None:
                return
            kind = re.sub(r"\[\d+]|\.[A-Z0-9]\w*", "*", where)
            if where and kind not in tried:
                tried.add(kind)
                path.write_text(json.dumps({"apis": [], **wrap(7 if isinstance(value, str) else "7")}))
                done = self.diff_text(path, path)
                self.expect(f"{where} is refused", done.returncode == 3 and f"{where} is " in done.stderr, done.stderr)
            if isinstance(value, dict):
                for name, inner in value.items():
                    visit(inner, f"{where}.{name}", lambda wrong, name=name: wrap({name: wrong}))
            elif isinstance(value, list):
                for inner in value:
                    visit(inner, f"{where}[0]", lambda wrong: wrap([wrong]))

        visit(report, "", lambda wrong: wrong)
        for wrong in (None, -1):
            edited = self.edited(lambda report, wrong=wrong: report["apis"][0].update(requests=wrong))
            self.equal(f"{wrong} is no count", self.diff_text(edited, self.base).returncode, 3)
        path.write_text(json.dumps({**report, "ofALaterRelease": 1}))
        for stored in (path, *(release / "stored/report.json" for release in all_releases())):
            self.equal(f"{stored} opens", names(self.diff(stored, stored)), [])

    def lag(self):
        def with_lag(lags, commits, behind=None):
            def change(report):
                report["groups"] = [{"group": "billing", "apis": {"OffsetCommit": commits}}]
                report["peakLag"] = [{"group": "billing", "peak": max(lags)}]
                report["readers"] = [{"group": "billing", "behindMs": behind}]
                report["timeline"]["series"].append({"name": "lag", "labels": {"group": "billing"}, "values": lags})

            return self.edited(change)

        low = with_lag([10, 20, 30] * 10, 10, 0)
        self.has(self.diff(low, with_lag([5000] * 30, 10)), "lag", "billing.records", 20, 5000)
        self.has(self.diff(low, with_lag([50] * 30, 10, 40000)), "lag", "billing.behind", 0, 40000)
        between_commits = (with_lag(list(range(n, n + 3000, 100)), 1) for n in (0, 9000))
        self.equal("lag between rare commits is no change", names(self.diff(*between_commits)), [])

    def usage(self):
        changed = self.capture(producer(version=8, acks=1, codec="gzip", headers=[["tenant", "a"]]))
        result = self.diff(self.base, changed)
        self.has(result, "version", "Produce", ["9"], ["8"])
        self.has(result, "field", "Produce.acks", ["-1"], ["1"])
        self.has(result, "codec", "batches", ["none"], ["gzip"])
        self.has(result, "header", "tenant", None, "there")
        style = {"codec": "gzip", "headers": [["tenant", "a"]]}
        other = producer(name="other", topic="clicks", **style)
        third = producer(name="third", topic="logs")
        result = self.diff(self.capture(other, third, producer(**style)), self.capture(other, third, producer()))
        self.has(result, "headerShare", "tenant", 100, 0)
        self.has(result, "codecShare", "gzip", 100, 0)

    def recordings(self):
        files = (SAMPLES / "captures" / n for n in ("java-4.3-headers-lz4.pcap", "librdkafka-snappy-ipv6.pcap"))
        result = self.diff(*files)
        self.has(result, "api", "InitProducerId", 1, 0)
        self.has(result, "version", "ApiVersions", ["4"], ["3"])
        self.expect("two clients differ", {"field", "connect", "client", "codec"} <= set(dict(names(result))))

    def not_compared(self):
        steady = self.capture(producer(seconds=90, rate=10))
        part = self.diff(self.store(steady, "--brief", "--to", "+15s"), steady)
        self.expect("a brief report's rates cover only its --to", "rate" not in dict(names(part)), names(part))
        for what, other, expected in [
            ("--brief", self.store(self.base, "--brief"), {"incident", "lag", "bursts", "field", "connect"}),
            ("a short capture", self.capture(producer(seconds=1, rate=50)), {"rate", "incident"}),
            ("a snapshot length", self.capture(producer(size=40), snaplen=150), {"rate", "header", "codec"}),
            ("TLS", SAMPLES / "tls/tls13.pcap", {"encrypted", "messages"}),
        ]:
            result = self.diff(self.base, other)
            self.expect(f"{what} is not compared fully", expected <= skipped(result), skipped(result))
            self.expect(f"{what} changes no rate", not {"rate", "api"} & set(dict(names(result))), names(result))
            text = self.diff_text(self.base, other).stdout.partition("Not compared")[2]
            reasons = [entry["reason"] for entry in result["notCompared"]]
            self.expect(f"{what} is in the text", all(reason in " ".join(text.split()) for reason in reasons), text)
            self.expect("without the keys of JSON", "connect:" not in text, text)
        for release, expected in [
            ("586ef1e", {"incident", "lag"}),
            ("7da7a4c", {"incident", "lag"}),
            ("0.3.0", {"lag"}),
        ]:
            stored = TESTS / "data/released" / release / "stored/report.json"
            result = self.diff(stored, stored)
            self.expect(f"a report of {release}", not result["diff"] and expected <= skipped(result), result)
        result = self.diff("--topic", "orders", self.store(self.base), self.base)
        self.expect("a capture equals its report in its only topic", not result["diff"], result)
        warning = self.diff_text("--from", "+1s", self.store(self.base), self.base).stderr
        self.expect("a filter that cannot apply says so", "do not apply" in warning)
        refused = self.diff_text("--api", "Produce", self.store(self.base), self.base)
        self.expect("one side alone is not filtered", refused.returncode == 2 and not refused.stdout, refused.stdout)

    def earlier_causes(self):
        """A report of 0.7.0 has causes where a new one has kinds."""
        stored = self.folder / "0.7.0.json"
        stored.write_bytes(gzip.decompress((TESTS / "data/released/0.7.0/stored/report.json.gz").read_bytes()))
        same = TESTS / "data/captures/real" / json.loads(stored.read_text())["inputs"][0]["file"]
        self.equal("a report of 0.7.0 and its capture", names(self.diff(stored, same)), [])
        stall = json.loads(self.store(SAMPLE).read_text())
        old = {key: value for key, value in stall.items() if key != "events"}
        old["incidents"] = [{"cause": "broker-stall", "confidence": "high", "culprit": {"broker": 2}}]
        stored.write_text(json.dumps(old | {"schemaVersion": 1, "kparse": "0.7.0", "operations": []}))
        self.equal("the same stall under its old name", names(self.diff(stored, SAMPLE)), [])
        healthy = TESTS / "data/captures/incidents/healthy-a.pcap.zst"
        gone = [(d["old"], d["new"]) for d in self.diff(stored, healthy)["diff"] if d["what"] == "incident"]
        self.equal("a stall that has ended", gone, [(1, 0)])

    def one_direction(self):
        """The capture was made with a "src host" filter, and dropped nothing."""
        capture = TESTS / "data/captures/field/one-way-a.pcap"
        text = " ".join(self.diff_text(capture, capture).stdout.split())
        self.expect("a missing direction is no dropped packet", "one direction" in text and "dropped" not in text)

    def damaged_reports(self):
        """Any value may be missing or extreme, and the result is still JSON."""
        rng = random.Random(1)
        intact = self.store(SAMPLES / "captures/group-rebalance.pcap.gz")
        report = json.loads(intact.read_text())

        def damaged(value):
            if rng.random() < 0.04 and type(value) in (int, float, str):
                return rng.choice(["", "\x1b[2J"] if isinstance(value, str) else [0, 1e308, 1e-308])
            if isinstance(value, dict):
                return {key: damaged(inner) for key, inner in value.items() if rng.random() > 0.04}
            return [damaged(inner) for inner in value] if isinstance(value, list) else value

        for _ in range(30):
            path = self.folder / "damaged.json"
            path.write_text(json.dumps({key: damaged(value) for key, value in report.items()}))
            self.diff(path, intact)
            text = self.diff_text(intact, path)
            self.expect("a damaged report is compared", text.returncode in (0, 1) and "\x1b" not in text.stdout)


if __name__ == "__main__":
    run = Changes()
    run.ordinary_variation()
    run.rates()
    run.health()
    run.counts()
    run.selections()
    run.wrong_types()
    run.lag()
    run.usage()
    run.recordings()
    run.not_compared()
    run.earlier_causes()
    run.one_direction()
    run.damaged_reports()
    run.finish()
