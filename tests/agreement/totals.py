#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The record counts of each topic add up to the whole, in every command whose help has --topic.

usage: totals.py KPARSE CAPTURE...     The same holds for the other selections of trace.
"""

import json
import re
import subprocess
import sys
from collections import Counter
from statistics import median_low

sys.dont_write_bytecode = True
from kit.incident_run import Run

RECORD_COUNT = re.compile(
    r"([rR]ecords|\.records(Produced|Fetched|Consumed|Replicated|WithHeaders)|TraceContext|delays\.matched"
    r"|^\.refused|withoutOffset|work\.(stored|fetched)\.attempts|work\.fetched\.completed)$"
)
# Notes are judgements, which may compare topics.
# The counts of guarantees cover all traffic, whatever is selected.
NOT_A_TOTAL = re.compile(r"headerNotes|guarantees")
# A filter chooses these rows without changing them, so one with two topics is in both results, and counts once.
WHOLE_ROWS = {"frames": None, "dump": None, "groups": "groups", "txns": "txns"}


def counts(value, path=""):
    found = Counter()
    if isinstance(value, dict):
        for name, inner in value.items():
            found.update(counts(inner, f"{path}.{name}"))
    elif isinstance(value, list):
        if path.endswith((".records", ".trace", ".commits")):
            found[path] = len(value)
        for inner in value:
            found.update(counts(inner, path))
    elif isinstance(value, int) and RECORD_COUNT.search(path) and not NOT_A_TOTAL.search(path):
        found[path] = value
    return found


class Totals(Run):
    def attempt(self, *arguments):
        return subprocess.run([self.kparse, *map(str, arguments)], capture_output=True, text=True, check=False)

    def commands(self):
        """The commands that take --topic, each with its data format."""
        for name in re.findall(r"^  ([a-z]+)  +[A-Z]", self.run("--help").stdout, re.MULTILINE):
            text = self.run(name, "--help").stdout
            if "--topic TOPIC" in text:
                yield name, "json" if re.search(r"^  --format \S*\bjson", text, re.MULTILINE) else "ndjson"

    def documents(self, command, form, capture, options):
        if command == "extract":
            copy = self.folder / "copy.pcapng"
            self.run("extract", *(options or ["--topic", "*"]), capture, "-o", copy)
            return [self.json("report", "--brief", *options, copy)["topics"]]
        more = {"report": ["--details"], "top": ["--interval", "1h"]}.get(command, [])
        text = self.run(command, "--format", form, "--names", "all", *more, *options, capture).stdout
        rows = [json.loads(line) for line in (text.splitlines() if form == "ndjson" else [text])]
        if WHOLE_ROWS.get(command):
            return rows[0][WHOLE_ROWS[command]]
        return [{"records": len(rows)}] if command == "records" else rows

    def adds_up(self, command, form, capture, selections):
        parts = [row for options in selections for row in self.documents(command, form, capture, options)]
        if command in WHOLE_ROWS:
            parts = list({json.dumps(row): row for row in parts}.values())
        got, want = counts(parts), counts(self.documents(command, form, capture, []))
        wrong = {path: (got[path], want[path]) for path in got | want if got[path] != want[path]}
        self.expect(f"{capture}: {command} {selections[0][0]}", not wrong, wrong)

    def diff_adds_up(self):
        """diff shows only counts that changed, so every topic has twenty times the records afterwards."""

        def capture(name, factor):
            data = [
                {"name": topic, "partitionData": [{"records": [{"records": [{"value": "x"}] * records * factor}]}]}
                for topic, records in (("a", 1), ("b", 2))
            ]
            step = {"request": "Produce", "version": 9, "body": {"acks": 1, "topicData": data}, "answer": {}}
            return self.craft(name, {"steps": [{**step, "at": f"{200 * n}ms"} for n in range(100)]})

        before, after, stored = capture("before", 1), capture("after", 20), self.folder / "before.report"
        self.run("report", "--format", "json", "-o", stored, before)
        for old in (before, stored):
            for options, records in (([], 300), (["--topic", "a"], 100), (["--topic", "b"], 200)):
                result = json.loads(self.attempt("diff", "--format", "json", *options, old, after).stdout)
                row = next(row for row in result["diff"] if row["path"] == "records.produced")
                got = [round(row[side] * result[f"{side}DurationMs"] / 1000) for side in ("old", "new")]
                self.equal(f"diff {options} {old.name}", got, [records, 20 * records])

    def trace_selections(self, capture):
        whole = self.json("trace", capture)
        middle = median_low([row["offset"] for row in whole["trace"]] or [0])
        clients = {row["clientId"] for row in self.json("report", "--brief", capture)["clients"]}
        self.adds_up("trace", "json", capture, [["--partition", "0"], ["--partition", "1-9999"]])
        for option, values in {
            "--offset": [f"0-{middle}", f"{middle + 1}-"],
            "--api": ["Produce", "Fetch,ShareFetch"],
            "--client": clients,
        }.items():
            got, want = counts([self.json("trace", option, value, capture) for value in values]), counts(whole)
            if option == "--offset":
                stored = want[".topics.produced.records"] - whole["refused"] - whole["withoutOffset"]
                self.equal(f"{capture}: records with an offset", got[".topics.produced.records"], stored)
            # A record is listed for its producer and for its consumer.
            other = "produced|refused|withoutOffset" if option == "--offset" else r"^\.trace"
            wrong = [path for path in want if got[path] != want[path] and not re.search(other, path)]
            self.expect(f"{capture}: trace {option}", not wrong, wrong)
        for option in ("--key", "--trace-id", "--group"):
            self.equal(f"{capture}: trace {option} of nothing", +counts(self.json("trace", option, "abc", capture)), {})
        for key in [row["mark"] for row in self.json("trace", "--by", "key", "--limit", 1, capture)["trace"]]:
            result = self.json("trace", "--key", key, capture)
            listed = self.run("records", "--format", "ndjson", "--api", "Produce", "--key", key, capture).stdout
            delivered = sum(f.get("acquired", True) is True for row in result["trace"] for f in row["fetched"])
            got = [counts(result)[path] for path in (".topics.produced.records", ".delays.records")]
            self.equal(f"{capture}: trace --key", got, [listed.count("\n"), delivered])


def main():
    run = Totals()
    commands = dict(run.commands())
    run.expect("the commands are found", {"report", "trace", "diff"} <= set(commands))
    run.diff_adds_up()
    for capture in sys.argv[2:]:
        topics = [["--topic", t["topic"] or t["topicId"]] for t in run.json("report", capture)["topics"]]
        for command, form in commands.items():
            if command == "decrypt":
                said = run.attempt(command, *topics[0], capture, "-o", run.folder / "plain.pcapng").stderr
                run.expect("decrypt refuses --topic", "the only filters" in said)
            elif command != "diff":
                run.adds_up(command, form, capture, topics)
        run.trace_selections(capture)
    run.finish()


if __name__ == "__main__":
    main()
