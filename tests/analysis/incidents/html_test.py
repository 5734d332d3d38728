#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The HTML report is one safe file that has everything without its script."""

import json
import shlex

from hostile_page import MARKUP, hostile_capture
from html_page import Page, check_safe
from kit.incident_run import SAMPLE, TESTS, Run

run = Run()

page = Page(run, SAMPLE)
check_safe(run, "sample", page)
sections = [section["id"] for section in page.all("section")]
run.equal("the order", sections[:4], ["verdict", "timeline", "findings", "applications"])
run.expect("the other sections", {"latency", "topics", "groups", "headers", "clients"} <= set(sections), sections)
run.expect("the verdict", "No response came from broker 2 (10.20.0.12:9092)" in page.text)
run.expect("charts, a heat map and the incident's band", len(page.all("path")) >= 10 and len(page.all("rect")) >= 100)
findings = run.json("report", SAMPLE)["findings"]
filters = [code for code in page.texts["code"] if code.startswith("frame.number in")]
commands = [code for code in page.texts["code"] if code.startswith("kparse lint")]
run.equal("a filter for the incident and each finding", len(filters), 1 + len(findings))
run.equal("a command for each finding", len(commands), len(findings))
run.expect("the filter has the finding's packet", str(findings[0]["packet"]) in filters[1], filters[1])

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
run.expect("--brief says what it skipped", "Incidents were not looked for" in Page(run, "--brief", SAMPLE).text)
run.expect(
    "encrypted traffic is not called healthy",
    "the result is inconclusive" in Page(run, TESTS.parent / "samples/tls/tls13.pcap").text,
)
run.finish()
