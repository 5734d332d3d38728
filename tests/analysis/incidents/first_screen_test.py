#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The report begins with its verdict and is short, and every output has the same table of applications."""

import html
import json
import re

from cluster import Cluster
from hostile_page import hostile_capture
from kit.incident_run import SAMPLE, TESTS, Run
from kit.terminal import in_terminal

run = Run()
HEALTHY = TESTS.parent / "samples/captures/java-4.3-headers-lz4.pcap"
REFUSED = TESTS / "data/captures/outages/acl-revoked-a-client.pcap.zst"
APPLICATIONS = TESTS / "data/captures/applications"
MOVED = ["Group or reader", "Client", "Slowest", "Produce latency by topic"]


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
        found = run.incidents(*files)
        wanted = f"{found[0]['start'][11:19]}.*{found[0]['cause']}" if found else "^No incident was found"
        for width in 0, 80, 120:
            rows = report(*files, width=width)
            run.expect(f"the verdict at {width} columns", any(re.search(wanted, row) for row in rows[:3]), rows[:4])
            run.expect("an input is named", any(file.name in "".join(rows) for file in files), rows[:30])


def check_length():
    kept = ["Application", "Latency by broker", "API", "Topic"]
    for width in 0, 80:
        rows = report(SAMPLE, width=width)
        run.expect(f"the sample's report is short at {width} columns", len(rows) <= 102, len(rows))
        run.equal("no table is split", tables(rows, kept), [1] * len(kept))
        run.equal("the applications replace four tables", tables(rows, MOVED), [0] * len(MOVED))
    run.equal("--all has them", tables(report("--all", SAMPLE), MOVED), [1] * len(MOVED))
    run.equal(
        "--brief keeps its own", tables(report("--brief", SAMPLE), ["Application", "Client", "Slowest"]), [0, 1, 1]
    )
    run.expect("and has no member for applications", "applications" not in run.json("report", "--brief", SAMPLE))


def check_overview(capture):
    causes = [incident["cause"] for incident in run.incidents(capture)]
    run.expect("there are several incidents", len(causes) > 1, causes)
    rows = [row for row in report(capture, width=80)[: len(causes) + 2] if re.match(r"\d\d:\d\d:", row)]
    run.equal("each has a line", [re.search(r"  ([a-z-]+)", row)[1] for row in rows], causes)
    before_charts = "".join(report("--format", "html", capture)).partition('<section id="timeline"')[0]
    run.equal("also in HTML", re.findall(r'<a href="#incident-\d+">(.*?)</a>', before_charts), causes)
    run.expect("where the cards follow the charts", "<article" not in before_charts)


def check_sentences():
    text = " ".join(report("--all", "--no-lint", run.craft("healthy", Cluster().script())))
    run.expect("a known lag is checked", re.search(r"Checked: [^.]*\blag\b", text), text[:700])
    text = " ".join(" ".join(report(REFUSED)).split())
    run.equal("the next step is given once", text.count("Grant the principal"), 1)
    run.expect("one API needs one permission", "other permissions" not in text, text)
    # Kafka asks for CREATE in CreateTopics, and for DELETE in DeleteTopics.
    denied = [{"name": "t", "errorCode": 29}]
    create = {
        "request": "CreateTopics",
        "version": 2,
        "body": {"topics": [{"name": "t"}]},
        "answer": {"topics": denied},
    }
    delete = {"request": "DeleteTopics", "version": 1, "body": {"topicNames": ["t"]}, "answer": {"responses": denied}}
    text = " ".join(" ".join(report(run.craft("denied", {"steps": [create, delete] * 2}))).split())
    run.expect("advice for one of several APIs says so", "and the others may need other permissions" in text, text)
    text = run.run("headers", "--require", "traceparent", "--topic", "clicks", SAMPLE).stdout
    run.expect("copies of records are not counted", "in all 2,406 produced records" in text, text[:400])


def check_healthy(capture):
    """Nothing fails in these captures, and every record is read at once."""
    lines = report(capture)
    run.equal("the first table begins within ten lines", tables(lines[:10], ["Latency by broker"]), [1])
    text, full = " ".join(lines), " ".join(report("--all", capture))
    for standing in "Checked:", "the progress of followers", "Application  ", "Backlog at the end:":
        run.equal(f"only --all has '{standing}'", (standing in text, standing in full), (False, True))


def check_waits_without_incident():
    """One process with stock and auction is frozen for 9 s at a time."""
    capture = APPLICATIONS / "frozen-client.jobs.15-45.pcap.zst"
    named = "Applications with long waits: stock, auction."
    lines = report(capture)
    run.equal("the verdict names them", lines[2:4], ["No incident was found.", named])
    run.equal("the table has only them", [row[0] for row in text_cells(lines)], ["stock", "auction"])
    verdict = "".join(report("--format", "html", capture)).partition('<section id="timeline"')[0]
    run.expect("HTML names them too", named in verdict and "summary fine" not in verdict)
    run.expect("a filter shows its row", text_cells(report("--client", "bid-api", capture)))


def check_short_capture():
    """A member of the group reads nothing throughout."""
    result = run.json("report", "--to", "+22s", APPLICATIONS / "static-member-gone.broker-2.30-60.pcap.zst")
    found = [incident["cause"] for incident in result["incidents"]]
    run.equal("what was found is not called unjudged", (found, result["notJudged"]), (["consumer-stopped"], None))


def text_cells(lines):
    start = max(i for i, line in enumerate(lines) if line.startswith("Application  "))
    table = lines[start + 1 : [*lines, ""].index("", start)]
    return [re.split(r"  +", line) for line in table if not line.startswith(" ")]


def check_same_figures(capture):
    applications = run.json("report", capture)["applications"]
    top = ["top", "--by", "application", "--interval", "10s", capture]
    rows = [json.loads(line) for line in run.run(*top, "--format", "ndjson").stdout.splitlines()]
    end = rows[-1]["time"]
    last = [row for row in rows if (row.pop("time"), row.pop("by")) == (end, "application")]
    # top's clock runs to the last packet, which may come a few microseconds after the report's last event.
    for ours, theirs in zip(last, applications, strict=False):
        if ours["delayMs"] and theirs["delayMs"] and abs(ours["delayMs"] - theirs["delayMs"]) < 0.05:
            ours["delayMs"] = theirs["delayMs"]
    run.equal(f"{capture.name}: top's last sample", last, applications)
    cells = text_cells(report("--all", capture))
    run.equal("the text has every row", len(cells), len(applications))
    run.equal("top's text", text_cells(run.run(*top).stdout.splitlines()), cells)
    run.equal("reversed", text_cells(run.run(*top, "--reverse").stdout.splitlines()), cells[::-1])
    page = "".join(report("--format", "html", capture))
    section = page.partition('<section id="applications"')[2].partition("</section>")[0]
    in_html = [
        [html.unescape(re.sub("<.*?>", "", cell)) for cell in re.findall("<td.*?</td>", row)]
        for row in re.findall("<tr><td.*?</tr>", section)
    ]
    run.equal("HTML", in_html, cells)


check_first_rows()
check_length()
check_overview(hostile_capture(run))
check_sentences()
for path in HEALTHY, APPLICATIONS / "cron-jobs.jobs.1-31.pcap.zst":
    check_healthy(path)
check_waits_without_incident()
check_short_capture()
for path in SAMPLE, HEALTHY, REFUSED:
    check_same_figures(path)
run.finish()
