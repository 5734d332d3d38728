#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The report begins with its events, is short, and is calm if nothing failed."""

import re

from kit.craft_steps import connection, produce
from kit.incident_run import SAMPLE, TESTS, Run
from kit.terminal import in_terminal

run = Run()
HEALTHY = TESTS.parent / "samples/captures/java-4.3-headers-lz4.pcap"
MOVED = ["Client", "Slowest", "Produce latency by topic", "Topic", "Broker"]


def report(*arguments, width=0):
    """The rows on a terminal of this width, or the lines in a pipe."""
    if not width:
        return run.run("report", *arguments).stdout.splitlines()
    lines = in_terminal([run.kparse, "report", *arguments], width).splitlines()
    return [line[at : at + width] for line in lines for at in range(0, max(1, len(line)), width)]


def tables(lines, titles):
    return [sum(line.startswith(title + "  ") for line in lines) for title in titles]


def link(name, target):
    (run.folder / name).symlink_to(target)
    return run.folder / name


def check_first_rows():
    many = [link(f"{n}-{'x' * 60}.pcap", path) for n, path in enumerate(sorted(HEALTHY.parent.glob("java*"))[:4])]
    for files in [SAMPLE], [link("y" * 200, SAMPLE)], [HEALTHY], [link("z" * 70, HEALTHY)], [SAMPLE, *many]:
        wanted = r"\d\d:\d\d:\d\d\.\d\S*  [a-z-]+  " if run.incidents(*files) else "^No failure was measured"
        for width in 0, 80, 120:
            rows = report(*files, width=width)
            run.expect(f"the verdict at {width} columns", any(re.search(wanted, row) for row in rows[:3]), rows[:4])
            run.expect("an input is named", any(file.name in "".join(rows) for file in files), rows[:30])


def check_length():
    kept = ["Group or reader", "Latency by broker", "API", "Records by topic"]
    for width in 0, 80:
        rows = report(SAMPLE, width=width)
        run.expect(f"the sample's report is short at {width} columns", len(rows) <= 75, len(rows))
        run.equal("no table is split", tables(rows, kept), [1] * len(kept))
        run.equal("other tables are left out", tables(rows, MOVED), [0] * len(MOVED))
    run.equal("--all has them", tables(report("--all", SAMPLE), MOVED), [1] * len(MOVED))
    run.equal("--brief keeps its own", tables(report("--brief", SAMPLE), ["Client", "Slowest"]), [1, 1])


def row_of(name, lines):
    return next(re.split("  +", line) for line in lines if line.startswith(name + "  "))


def check_rates():
    """From 0 to 10 s, a producer sends 5 records each second."""
    capture = run.craft("steady", {"connections": [connection("app", [produce(n, "t", 5) for n in range(11)])]})
    run.equal("records each second", row_of("t", report(capture))[:3], ["t", "55", "5.5"])
    run.equal("requests each second", row_of("Produce", report(capture))[:3], ["Produce", "11", "1.1"])
    run.equal("within --from", row_of("t", report("--from", "+7.5s", capture))[:3], ["t", "15", "6.0"])
    run.equal("a burst has no rate", row_of("t", report("--to", "+500ms", capture))[:3], ["t", "5", "–"])


def check_healthy(capture):
    """Its consumers get MEMBER_ID_REQUIRED or have a Fetch in flight at the end, and nothing fails."""
    text = "\n".join(report("--color", "always", capture))
    run.equal(f"{capture.name}: red, green or yellow", re.findall(r".*\x1b\[(?:1;)?3[123]m.*", text), [])
    run.equal("what takes no line", re.findall("MEMBER_ID_REQUIRED|in flight|no response|Error responses", text), [])
    lines = report(capture)
    run.expect("it fits two screens", len(lines) <= 50, len(lines))
    groups = [
        reader for reader in run.json("report", capture)["readers"] if reader.get("group") and reader["lag"] is not None
    ]
    run.expect("it has a group", groups)
    for group in groups:
        run.equal("each group's lag", row_of(group["group"], lines)[1].lstrip("≥ "), f"{group['lag']:,}")


def check_errors():
    run.expect("--all has the steps of a protocol", "MEMBER_ID_REQUIRED" in " ".join(report("--all", HEALTHY)))
    text = " ".join(report(HEALTHY.parent / "errors-unknown-topic.pcap"))
    run.expect("a topic that never appears is no step", re.search("UNKNOWN_TOPIC_OR_PARTITION +×", text), text)
    text = run.run("headers", "--require", "traceparent", "--topic", "clicks", SAMPLE).stdout
    run.expect("copies of records are not counted", "in all 2,406 produced records" in text, text[:400])


check_first_rows()
check_length()
check_rates()
for path in HEALTHY, TESTS / "data/captures/applications/cron-jobs.jobs.1-31.pcap.zst":
    check_healthy(path)
check_errors()
run.finish()
