# SPDX-License-Identifier: MIT
"""The command lines that compare_builds.py runs.

A case is a list of lines that run in turn in one empty folder, so that a line can read what an earlier one wrote.
"""

import json
import shlex
import subprocess
from collections import defaultdict
from itertools import pairwise
from typing import NamedTuple

from kit.paths import ROOT, TESTS

NEED_NETWORK = {"proxy", "conform"}
SAMPLES = ROOT / "samples"


class Line(NamedTuple):
    options: str  # begins with the command, and is the same for every capture
    inputs: tuple = ()

    @property
    def command(self):
        return self.options.split()[0]

    def words(self):
        return [*shlex.split(self.options), *map(str, self.inputs)]


def each(start, option, values):
    return [f"{start} {option} {value}" for value in values.split()]


REPORT_TABLES = "summary incidents events clients topics brokers apis errors timeline"
FOR_CAPTURES = [
    *each("report", "--format", "text json html csv"),
    *each("report --lint --details", "--format", "text json html"),
    *each("report --brief", "--format", "text json"),
    *each("report", "--table", REPORT_TABLES),
    "report --lint --details --color always",
    "report --separate --details",
    "report --separate --details --format json",
    "report --api Produce,Fetch --names all",
    "report --port 1",
    "report --filter 'tcp port 9092'",
    "report --fail-on-incident=fetch-gap --all",
    *each("headers", "--format", "text json csv"),
    "headers --all --require traceparent --color always",
    *each("frames", "--format", "text ndjson csv"),
    "frames --color always --conversation 0",
    *each("dump", "--format", "text ndjson"),
    *each("records --recognise", "--format", "text ndjson csv"),
    "records --color always --names all --bytes base64",
    "records --without-aborted --format ndjson",
    *each("top --interval 10s", "--format", "text ndjson csv"),
    "top --interval 10s --by group",
    *each("groups", "--format", "text json csv"),
    *each("groups", "--table", "groups offsets"),
    "groups --all --color always",
    *each("txns", "--format", "text json csv"),
    *each("txns", "--table", "producers transactions"),
    "txns --all --color always",
    *each("trace", "--format", "text json"),
    "trace --list --color always",
    "trace --list --by key --format json",
    "trace --list --without-aborted",
    "trace --offset 1",
    *each("lint", "--format", "text json ndjson sarif"),
    "lint --all --color always",
    *each("audit", "--format", "text json csv"),
    "audit --target 4.0 --color always",
    "extract --conversation 0 --output copy.pcapng",
    "extract --conversation 1 --redact-names --output copy.pcapng",
    "extract --redact --output copy.pcapng",
    "decrypt --format text --output plain.pcapng",
]
FOR_SELECTIONS = [
    *each("report --fail-on-incident", "--format", "text json csv"),
    "report --brief",
    "lint --fail-on warning --format json",
    "audit --fail-on unknown --format json",
    "headers --require traceparent",
    "frames",
    "records",
    "groups",
    "txns",
]
FOR_SAVED_SUMMARIES = [
    *each("merge", "--format", "text json html csv"),
    *each("merge", "--table", REPORT_TABLES),
    "merge --brief",
    "merge --fail-on-incident",
]
FOR_PAIRS = [*each("diff", "--format", "text json"), "diff --color always"]


def cases_without_captures(commands):
    request, records = SAMPLES / "code/produce.bin", SAMPLES / "code/records.bin"
    lines = [
        *map(Line, ["--help", "--version", "man", "completions bash", "completions zsh", "completions fish"]),
        *(Line(f"{command} --help") for command in commands),
        *(Line(f"man {command}") for command in commands),
        *map(Line, each("explain", "--format", "text json")),
        *map(Line, each("rules", "--format", "text json markdown") + each("rules KP-CRC", "--format", "text json")),
        *map(Line, each("schema", "--format", "text json") + each("schema Fetch", "--format", "text json")),
        *map(Line, ["schema FetchResponse 12", "headers", "headers --register"]),
        *(Line(options, (request,)) for options in each("decode", "--format", "text json")),
        *(Line(options, (records,)) for options in each("decode --records", "--format", "text json")),
        *(Line("decode --records", (log,)) for log in sorted(TESTS.glob("data/log_segments/*/*.log"))),
        *(Line("craft --output crafted.pcapng", (script,)) for script in sorted(SAMPLES.rglob("*.yaml"))),
        Line("records --decode-values --schemas", (SAMPLES / "values/schemas", SAMPLES / "values/orders.pcapng")),
    ]
    yield from ([line] for line in lines)
    for framing in ("", "--raw", "--little-endian --block-size 1K"):
        yield [Line(f"xerial encode {framing} --output packed", (records,)), Line("xerial decode packed")]
    yield [
        Line("encode --message MetadataRequest --version 12 --defaults --format text --output message '{}'"),
        Line("decode --message MetadataRequest --version 12 --output message.json message"),
        Line("encode --message MetadataRequest --version 12 --raw message.json"),
    ]


def selections(program, inputs):
    """A client, a group and a topic of the captures. An incident's subject is preferred, because it has a verdict."""
    done = subprocess.run([program, "report", "--no-lint", "--format", "json", *inputs], capture_output=True)
    report = json.loads(done.stdout or "{}")
    subjects = [incident.get("subject", {}) for incident in report.get("incidents", [])]
    for option, member, table in (
        ("client", "clientId", "clients"),
        ("group", "group", "groups"),
        ("topic", "topic", "topics"),
    ):
        rows = subjects + sorted(report.get(table, []), key=lambda row: -row.get("requests", 0))
        names = (row.get(member) for row in rows)
        if name := next((n for n in names if n and n.isprintable() and not n.startswith("__")), None):
            yield f"--{option}={name}"


def with_key_logs(captures):
    logs = [capture.with_suffix(".keylog.txt") for capture in captures]
    return (*(f"--keylog={log}" for log in logs if log.exists()), *captures)


def cases_with_captures(program, captures):
    by_folder = defaultdict(list)
    for capture in captures:
        by_folder[capture.parent].append(capture)
    # Three captures as one input cover merging, and the file names in the output.
    for group in [[capture] for capture in captures] + [some[:3] for some in by_folder.values() if len(some) > 1]:
        inputs = with_key_logs(group)
        yield from ([Line(options, inputs)] for options in FOR_CAPTURES)
        yield [Line("report --save summary", inputs), *(Line(options, ("summary",)) for options in FOR_SAVED_SUMMARIES)]
        for selection in selections(program, inputs):
            yield from ([Line(options, (selection, *inputs))] for options in FOR_SELECTIONS)
    for pair in pairwise(captures if len(captures) != 1 else 2 * captures):
        yield from ([Line(options, with_key_logs(pair))] for options in FOR_PAIRS)
