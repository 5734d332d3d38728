# SPDX-License-Identifier: MIT
"""json_members.py KPARSE [CAPTURE...]: checks that the manual names every JSON member that is printed.

A member must be under "Common members" in the generated reference, in its command's sections there, or in a shared
object to which these sections link. Without captures, the samples are used.
"""

import collections
import json
import re
import subprocess
import sys

from kit.pages import ROOT, inline_code, prose
from kit.tally import conclude_with_problems

PAGE = ROOT / "docs/reference/json-members.md"
# Command lines that read a capture, and the sections that describe their output.
READERS = {
    "report --lint --details --format json": ["report"],
    "frames --format ndjson": ["frames", "frames and dump"],
    "dump --format ndjson": ["dump", "frames and dump"],
    "records --recognise --format ndjson": ["records"],
    "lint --format json": ["lint"],
    "lint --format ndjson": ["lint"],
    "audit --format json": ["audit"],
    "groups --format json": ["groups"],
    **{f"top --interval 1m --by {by} --format ndjson": ["top"] for by in ("topic", "client", "broker", "group")},
    "txns --format json": ["txns"],
    "trace --format json": ["trace"],
    "trace --by key --format json": ["trace"],
}
DRAFT = "--draft-headers kip82-varint samples/captures/drafts/kip82-varint.pcap"
PAIR = "samples/captures/otel-traceparent.pcap samples/captures/lost-packets.pcap"
OTHERS = {
    "report --format json samples/incidents/broker-stall.pcap.zst": ["report"],
    f"report --format json {DRAFT}": ["report"],
    f"records --format ndjson {DRAFT}": ["records"],
    "records --format ndjson --decode-values samples/values/orders.pcapng": ["records"],
    "report --format json --decode-values samples/values/orders.pcapng": ["report"],
    f"report --separate --format json {PAIR}": ["report"],
    f"diff --format json {PAIR}": ["diff"],
    "decode --records samples/code/records.bin": ["decode --records", "decode and encode"],
    f"headers --require tenant --format json {PAIR}": ["headers", "Headers by client"],
    "--version --format json": ["--version"],
    "schema --format json": ["schema"],
    "schema Fetch --format json": ["schema NAME"],
    "schema OffsetCommitValue 3 --format json": ["schema NAME"],
    "rules --format json": ["rules"],
    "headers --format json": ["headers without a capture"],
    "headers --register --format json": ["headers without a capture"],
}
# The keys inside these objects are data (names of topics, errors, releases) or Kafka's own field names.
DATA = {
    "report": {
        "versions",
        "queuedBehind",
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


def documented_members(sections, titles):
    names, pending, read = set(), set(titles), set()
    while pending:
        title = pending.pop()
        read.add(title)
        assert sections[title], f"no section {title}"
        text = "".join(sections[title])
        names.update(inline_code(text))
        pending |= {f"{name} object" for name in re.findall(r"\[([^]]+)\]\(#[\w-]+-object\)", text)} - read
    return names


def main():
    kparse, *captures = sys.argv[1:]
    captures = captures or sorted(map(str, (ROOT / "samples").rglob("*.pcap*")))
    sections = collections.defaultdict(list)
    for section in re.split(r"^## ", prose(PAGE), flags=re.MULTILINE)[1:]:
        sections[section.partition("\n")[0]].append(section)

    inputs = dict.fromkeys(READERS, [["--keylog", "samples/tls/tls13.keylog.txt", capture] for capture in captures])
    checked, problems = 0, []
    for line, titles in (READERS | OTHERS).items():
        printed = set().union(*(printed_members(kparse, line.split() + more) for more in inputs.get(line, [[]])))
        documented = documented_members(sections, ["Common members", *titles])
        checked += len(printed)
        if not printed:
            problems.append(f"kparse {line}: printed nothing")
        problems += [f"kparse {line}: {name} is not documented" for name in sorted(printed - documented)]
    return conclude_with_problems(checked, problems)


if __name__ == "__main__":
    sys.exit(main())
