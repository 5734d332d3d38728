#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The HTML report in headless Chromium."""

import base64
import json
import shutil
import sys

from browser import Browser
from cluster import Cluster
from hostile_page import MARKUP, hostile_capture
from kit.incident_run import SAMPLE, Run

if not shutil.which("chromium"):
    print("skipped: chromium is not installed")
    sys.exit(77)

run = Run()
PROBLEMS = ("Log.entryAdded", "Runtime.exceptionThrown", "Runtime.consoleAPICalled", "Page.javascriptDialogOpening")
DRAWN = """[...document.querySelectorAll('svg path')].filter(path =>
  path.getBoundingClientRect().width > 150 && getComputedStyle(path).stroke != 'none').length"""
BACKGROUND = "getComputedStyle(document.body).backgroundColor"
SORT = """(() => {
  const table = [...document.querySelectorAll('table')].find(t => t.rows[0].cells[0].textContent == %r);
  [...table.rows[0].cells].find(cell => cell.textContent == %r).querySelector('button').click();
  return [...table.tBodies[0].rows].map(row => row.cells[0].textContent);
})()"""
TOO_WIDE = """(() => {
  for (const details of document.querySelectorAll('details')) details.open = true;
  return [document.documentElement, ...document.querySelectorAll('nav, .scroll')]
    .filter(box => box.scrollWidth > box.clientWidth)
    .map(box => `${box.scrollWidth} > ${box.clientWidth}: ${box.innerText.slice(0, 60)}`);
})()"""


def page_of(capture, name, *options):
    run.run("report", "--format", "html", "--output", run.folder / name, *options, capture)
    return run.folder / name


def capture_with_long_names():
    """Its topic has the longest name that Kafka allows. No name has a place where a line would usually break."""
    text = json.dumps(Cluster(paused=(20, 40), hot=(20, 40), open_transaction=(15, 45)).script())
    for name in ("events", "reader-b", "readers", "writer", "ledger-tx"):
        text = text.replace(f'"{name}"', json.dumps(f"{name.replace('-', '_')}.".ljust(249, "W")))
    return run.craft("long-names", json.loads(text))


def check_loaded(what, page, width, **how):
    browser.open(page, width, **how)
    run.equal(f"{what}: problems", browser.reported(*PROBLEMS), [])
    urls = [event["request"]["url"] for event in browser.reported("Network.requestWillBeSent")]
    run.equal(f"{what}: requests", [url for url in urls if not url.startswith("data:")], [page.as_uri()])
    run.expect(f"{what}: charts are drawn", browser.evaluate(DRAWN) >= 10)
    run.expect(f"{what}: it fits the window", browser.evaluate("document.documentElement.scrollWidth") <= width)


sample, hostile = page_of(SAMPLE, "sample.html"), page_of(hostile_capture(run), "hostile.html")
report = run.json("report", SAMPLE)
browser = Browser(run.folder / "profile")

check_loaded("wide", sample, 1300)
light = browser.evaluate(BACKGROUND)
by_requests = [g["group"] for g in sorted(report["groups"], key=lambda g: g["requests"])]
run.equal("sorted by a number", browser.evaluate(SORT % ("Group", "requests")), by_requests[::-1])
run.equal("and the other way", browser.evaluate(SORT % ("Group", "requests")), by_requests)
run.equal("sorted by name", browser.evaluate(SORT % ("Group", "Group")), sorted(by_requests))
produced = [t for t in report["topicTraffic"] if t["recordsProduced"]]
by_p99 = [t["topic"] for t in sorted(produced, key=lambda t: -t["produceLatencyMs"]["p99"])]
browser.evaluate(SORT % ("Produce latency by topic", "Produce latency by topic"))
run.equal("sorted by seconds and milliseconds", browser.evaluate(SORT % ("Produce latency by topic", "p99")), by_p99)
by_bytes = [h["name"] for h in sorted(report["headers"], key=lambda h: -h["bytes"])]
run.equal("sorted by KiB and MiB", browser.evaluate(SORT % ("Header", "bytes")), by_bytes)
run.expect("it prints", base64.b64decode(browser.call("Page.printToPDF")["data"]).startswith(b"%PDF"))
run.equal("problems after sorting and printing", browser.reported(*PROBLEMS), [])

check_loaded("narrow and dark", sample, 380, scheme="dark")
run.expect("dark differs from light", browser.evaluate(BACKGROUND) != light)
check_loaded("without scripts", sample, 1300, scripts=False)
run.equal("and the script has not run", browser.evaluate("document.querySelectorAll('button').length"), 0)

others = ("errors-unknown-topic.pcap", "otel-traceparent.pcap", "plaintext-to-tls-port.pcap")
for capture in (SAMPLE, capture_with_long_names(), *(SAMPLE.parents[1] / "captures" / name for name in others)):
    for options in ([], ["--all", "--details"]):
        page = page_of(capture, f"{capture.name}{len(options)}.html", *options)
        for width in (1280, 1366):
            browser.open(page, width)
            run.equal(f"{capture.name} {options} scrolls sideways at {width}", browser.evaluate(TOO_WIDE), [])

check_loaded("hostile", hostile, 380)
run.equal("no element comes from a name", browser.evaluate("document.querySelectorAll('img').length"), 0)
run.expect("names stay text", MARKUP in browser.evaluate("document.querySelector('#verdict').innerText"))
browser.close()
run.finish()
