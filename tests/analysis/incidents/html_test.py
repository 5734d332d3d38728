#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The HTML report is one safe file that has everything without its script."""

import html
import json
import re
import shlex

from hostile_page import MARKUP, hostile_capture
from html_page import Page, check_safe
from kit.incident_run import SAMPLE, TESTS, Run

run = Run()

page = Page(run, SAMPLE)
check_safe(run, "sample", page)
sections = [section["id"] for section in page.all("section")]
run.equal("the order", sections[:4], ["verdict", "timeline", "findings", "latency"])
run.expect("the other sections", {"latency", "topics", "groups", "headers", "clients"} <= set(sections), sections)
report = run.json("report", SAMPLE)
lines = sorted(report["incidents"] + report["events"], key=lambda line: line["start"])
run.equal(
    "a line for each event, of which only the failures are marked",
    [item.get("class") for item in page.all("li")],
    ["failure" if line in report["incidents"] else None for line in lines],
)
for line, item in zip(lines, re.findall("<li.*?</li>", page.source), strict=True):
    visible, _, behind = item.partition("</summary>")
    run.expect("its sentence is visible", line["summary"] in html.unescape(visible), visible)
    definition = html.unescape(re.search("<dt>Definition</dt><dd>(.*?)</dd>", behind)[1])
    run.expect(
        "its definition is that of explain", definition in " ".join(run.run("explain", line["cause"]).stdout.split())
    )
run.expect("charts, a heat map and the incident's band", len(page.all("path")) >= 10 and len(page.all("rect")) >= 100)
findings = report["findings"]
filters = [code for code in page.texts["code"] if code.startswith("frame.number in")]
commands = [code for code in page.texts["code"] if code.startswith("kparse lint")]
run.equal("a filter for each line and each finding", len(filters), len(lines) + len(findings))
run.equal("a command for each finding", len(commands), len(findings))
run.expect("a filter has the finding's packet", str(findings[0]["packet"]) in " ".join(filters[len(lines) :]), filters)

# Every record is produced once and fetched twice. Of the four, three have the header.
records = [{"value": "v", "headers": {"id": "1"}}] * 3 + [{"value": "v"}]
body = {"acks": 1, "topicData": [{"name": "t", "partitionData": [{"records": [{"records": records}]}]}]}
fetch = {"request": "Fetch", "version": 11, "body": {"topics": [{"topic": "t", "partitions": [{}]}]}}
fetch["answer"] = {
    "responses": [{"topic": "t", "partitions": [{"highWatermark": 4, "records": [{"records": records}]}]}]
}
connections = [{"clientId": "writer", "steps": [{"request": "Produce", "version": 8, "body": body, "answer": {}}]}]
connections += [{"clientId": name, "steps": [fetch]} for name in ("a", "b")]
headers = Page(run, run.craft("copies", {"connections": connections})).source.partition('<section id="headers"')[2]
cells = re.findall("<td.*?>(.*?)</td>", headers.partition("</table>")[0])
run.equal("a header counts once", cells, ["id", "t", "", "3", "75.0 %", "produced", "3 B", "–", "–", "writer"])


def colours_of(capture):
    classes = {name for _, attributes in Page(run, capture).elements for name in attributes.get("class", "").split()}
    return classes & {"red", "yellow", "green", "low", "failure", "error"}


# Its consumer gets MEMBER_ID_REQUIRED, as each does that joins a group.
healthy = SAMPLE.parents[1] / "captures/java-4.3-headers-lz4.pcap"
run.equal("a healthy page has no warning colour", colours_of(healthy), set())
cut = run.folder / "cut.pcap"
cut.write_bytes(healthy.read_bytes()[:20_000])
run.equal("a truncated capture is amber", colours_of(cut), {"low", "yellow"})

capture = hostile_capture(run)
page = Page(run, "--details", "--filter", "port 9092", capture)
check_safe(run, "hostile", page)
run.equal("no element comes from a name", page.all("img"), [])
run.expect("names stay text", page.text.count(MARKUP) >= 5, page.text.count(MARKUP))
run.expect("no record contents", "secret-" not in page.source)
run.expect("although a finding quotes a header's value elsewhere", "secret-trace" in run.run("lint", capture).stdout)
words = shlex.split(next(code for code in page.texts["code"] if code.startswith("kparse lint")))
run.expect("the command repeats the selection", "port 9092" in words, words)
shown = json.loads(run.run(*words[1:], "--format", "json").stdout)["findings"]
run.expect("the command shows the finding", shown and all(f["rule"] in words for f in shown), words)

for path in sorted((TESTS.parent / "samples").glob("[ct]*/*.pcap*")):
    check_safe(run, path.name, Page(run, path))
if run.shared:
    for path in sorted((run.shared / "incidents").glob("*.zst")):
        check_safe(run, path.name, Page(run, path))
run.expect("--brief says what it skipped", "Events were not looked for" in Page(run, "--brief", SAMPLE).text)
run.expect(
    "encrypted traffic is not called healthy",
    "the result is inconclusive" in Page(run, TESTS.parent / "samples/tls/tls13.pcap").text,
)
run.finish()
