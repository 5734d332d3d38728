#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The HTML report is one safe file that has everything without its script."""

import base64
import hashlib
import json
import shlex
import subprocess
from collections import defaultdict
from html.parser import HTMLParser

from hostile_page import MARKUP, hostile_capture
from kit.incident_run import SAMPLE, TESTS, Run

run = Run()
EMPTY = {"meta", "link"}


class Page(HTMLParser):
    def __init__(self, *arguments):
        super().__init__()
        self.source = run.run("report", "--format", "html", *arguments).stdout
        self.open, self.elements, self.texts, self.balanced = [], [], defaultdict(list), True
        self.feed(self.source)
        self.text = " ".join(t for tag, texts in self.texts.items() if tag not in ("script", "style") for t in texts)

    def handle_starttag(self, tag, attributes):
        self.elements.append((tag, dict(attributes)))
        if tag not in EMPTY:
            self.open.append(tag)

    def handle_endtag(self, tag):
        self.balanced &= bool(self.open) and self.open.pop() == tag

    def handle_data(self, data):
        self.texts[self.open[-1] if self.open else ""].append(data)

    def all(self, tag):
        return [attributes for name, attributes in self.elements if name == tag]


def check_safe(name, page):
    run.expect(f"{name}: its tags are balanced", page.balanced and not page.open)
    run.expect(f"{name}: under 1 MB", len(page.source.encode()) < 1_000_000, len(page.source))
    attributes = [item for _, attributes in page.elements for item in attributes.items()]
    run.equal(f"{name}: handlers and sources", [k for k, _ in attributes if k.startswith(("on", "src", "style"))], [])
    run.equal(f"{name}: links", [v for k, v in attributes if k == "href" and not v.startswith(("#", "data:"))], [])
    ids = {v for k, v in attributes if k == "id"}
    run.equal(f"{name}: dead links", [v for k, v in attributes if k == "href" and v[0] == "#" and v[1:] not in ids], [])
    (policy,) = (m["content"] for m in page.all("meta") if m.get("http-equiv") == "Content-Security-Policy")
    run.expect(
        f"{name}: the policy denies by default", policy.startswith("default-src 'none';") and "unsafe" not in policy
    )
    for tag in ("style", "script"):
        (content,) = page.texts[tag]
        digest = base64.b64encode(hashlib.sha256(content.encode()).digest()).decode()
        run.expect(f"{name}: the policy allows its {tag}", f"{tag}-src 'sha256-{digest}';" in policy, policy)


page = Page(SAMPLE)
check_safe("sample", page)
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
page = Page("--details", "--filter", "port 9092", capture)
check_safe("hostile", page)
run.equal("no element comes from a name", page.all("img"), [])
run.expect("names stay text", page.text.count(MARKUP) >= 5, page.text.count(MARKUP))
run.expect("no record contents", "secret-" not in page.source)
run.expect("although a finding quotes a header's value elsewhere", "secret-trace" in run.run("lint", capture).stdout)
words = shlex.split(next(code for code in page.texts["code"] if code.startswith("kparse lint")))
run.expect("the command repeats the selection", "port 9092" in words, words)
shown = json.loads(run.run(*words[1:], "--format", "json").stdout)["findings"]
run.expect("the command shows the finding", shown and all(f["rule"] in words for f in shown), words)

for path in sorted((TESTS.parent / "samples").glob("[ct]*/*.pcap*")):
    check_safe(path.name, Page(path))
if run.shared:
    for path in sorted((run.shared / "incidents").glob("*.zst")):
        check_safe(path.name, Page(path))
run.expect("--brief says what it skipped", "Incidents were not looked for" in Page("--brief", SAMPLE).text)
run.expect(
    "encrypted traffic is not called healthy",
    "the result is inconclusive" in Page(TESTS.parent / "samples/tls/tls13.pcap").text,
)
separate = subprocess.run(
    [run.kparse, "report", "--format", "html", "--separate", SAMPLE], capture_output=True, text=True
)
run.equal("--separate is refused", (separate.returncode, separate.stdout), (2, ""))
run.finish()
