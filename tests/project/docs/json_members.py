# SPDX-License-Identifier: MIT
"""json_members.py KPARSE [CAPTURE...]: checks that the manual names every JSON member that is printed.

A member must be in its command's section, or under "Conventions". Without captures, the samples are used.
"""

import json
import re
import subprocess
import sys

from kit.pages import ROOT, inline_code, prose
from kit.tally import conclude_with_problems

PAGES = ("output-formats.md", "json-messages.md", "json-reports.md")
# Command lines that read a capture, and the sections that describe their output.
READERS = {
    "report --lint --details --format json": ["report", "lint"],
    "frames --format ndjson": ["frames and dump"],
    "dump --format ndjson": ["frames and dump"],
    "records --recognise --format ndjson": ["records"],
    "lint --format json": ["lint"],
    "lint --format ndjson": ["lint"],
    "audit --format json": ["audit"],
    "groups --format json": ["groups"],
    **{
        f"top --interval 1m --by {by} --format ndjson": ["top", "report"]
        for by in ("topic", "client", "broker", "group", "application")
    },
    "txns --format json": ["txns"],
    "trace --format json": ["trace"],
    "trace --by key --format json": ["trace"],
}
DRAFT = "--draft-headers kip82-varint samples/captures/drafts/kip82-varint.pcap"
PAIR = "samples/captures/otel-traceparent.pcap samples/captures/lost-packets.pcap"
OTHERS = {
    "report --format json samples/incidents/broker-stall.pcap.zst": ["report", "lint"],
    f"report --format json {DRAFT}": ["report", "lint"],
    f"records --format ndjson {DRAFT}": ["records"],
    "records --format ndjson --decode-values samples/values/orders.pcapng": ["records"],
    "report --format json --decode-values samples/values/orders.pcapng": ["report", "lint"],
    f"report --separate --format json {PAIR}": ["report", "lint"],
    f"diff --format json {PAIR}": ["diff"],
    "decode --records samples/code/records.bin": ["decode and encode"],
    f"headers --require tenant --format json {PAIR}": ["report"],
    "--version --format json": [],
} | {
    f"{command} --format json": ["schema, rules and headers"]
    for command in ("schema", "schema Fetch", "schema OffsetCommitValue 3", "rules", "headers", "headers --register")
}
# The keys inside these objects are data (names of topics, errors, releases) or Kafka's own field names.
DATA = {
    "report": {
        "versions",
        "errors",
        "codecs",
        "framings",
        "headers",
        "apis",
        "otherConversations",
        "sealed",
        "alerts",
        "acks",
    },
    "headers": {"codecs", "acks", "otherConversations"},
    "dump": {"body"},
    "records": {"keyDecoded", "valueDecoded", "fields"},
    "audit": {"releases"},
    "groups": {"acknowledged", "assignment"},
    "schema": {"versions", "unstableVersions", "default", "values"},
}


def members(value, data):
    if isinstance(value, list):
        for element in value:
            yield from members(element, data)
    elif isinstance(value, dict):
        for name, inner in value.items():
            yield name
            if not (name in data and isinstance(inner, dict)):
                yield from members(inner, data)


def printed_members(kparse, arguments):
    done = subprocess.run([kparse, *arguments], cwd=ROOT, capture_output=True, check=False)
    assert done.returncode in (0, 1), f"{arguments}: {done.stderr}"
    documents = done.stdout.splitlines() if "ndjson" in arguments else [done.stdout]
    return set(members([json.loads(document) for document in documents], DATA.get(arguments[0], ())))


def main():
    kparse, *captures = sys.argv[1:]
    captures = captures or sorted(map(str, (ROOT / "samples").rglob("*.pcap*")))
    sections = {}
    for page in PAGES:
        for section in re.split(r"^## ", prose(ROOT / "docs" / page), flags=re.MULTILINE)[1:]:
            sections[section.partition("\n")[0]] = set(inline_code(section))

    inputs = dict.fromkeys(READERS, [["--keylog", "samples/tls/tls13.keylog.txt", capture] for capture in captures])
    checked, problems = 0, []
    for line, titles in (READERS | OTHERS).items():
        printed = set().union(*(printed_members(kparse, line.split() + more) for more in inputs.get(line, [[]])))
        documented = sections["Conventions"].union(*(sections[title] for title in titles))
        checked += len(printed)
        if not printed:
            problems.append(f"kparse {line}: printed nothing")
        problems += [f"kparse {line}: {name} is not documented" for name in sorted(printed - documented)]
    return conclude_with_problems(checked, problems)


if __name__ == "__main__":
    sys.exit(main())
