#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The HTML report in headless Chromium."""

import base64
import json
import shutil
import subprocess
import sys

from browser import Browser
from cluster import Cluster
from hostile_page import HOSTILE_NAME, MARKUP, hostile_capture, night_of_captures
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
CLICK_BAR = """new Promise(done => {
  addEventListener('hashchange', () => done());
  document.querySelector('svg a[href="%s"]').dispatchEvent(new MouseEvent('click', {bubbles: true}));
})"""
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

overview = run.folder / "overview.html"
subprocess.run([run.kparse, "report", "--separate", "--format", "html", "-o", overview, night_of_captures(run)])
browser.open(overview, 1280)
urls = [event["request"]["url"] for event in browser.reported("Network.requestWillBeSent")]
run.equal("the overview's requests", [url for url in urls if not url.startswith("data:")], [overview.as_uri()])
NAMES = "[...document.querySelectorAll('tbody summary')].map(name => name.textContent)"
SHOWN = "document.body.innerText"
worst_first = browser.evaluate(NAMES)
run.equal("names of files stay text", worst_first[:2], [SAMPLE.name, HOSTILE_NAME])
browser.evaluate(SORT % ("Capture", "Produce p99"))
run.equal("the slowest capture", browser.evaluate(NAMES)[0], SAMPLE.name)
browser.evaluate(SORT % ("Capture", "verdict"))
run.equal("the worst first again", browser.evaluate(NAMES), worst_first)
run.expect("the details are closed", MARKUP not in browser.evaluate(SHOWN))
browser.evaluate("document.querySelectorAll('tbody summary')[1].click()")
run.expect("one click shows a capture's incidents, as text", MARKUP in browser.evaluate(SHOWN))
sentence = report["incidents"][0]["summary"]
run.expect("and no others", sentence not in browser.evaluate(SHOWN))
browser.evaluate(CLICK_BAR % "#capture-1")
run.expect("a bar opens its capture", sentence in browser.evaluate(SHOWN))
run.equal("no element comes from the overview's names", browser.evaluate("document.querySelectorAll('img').length"), 0)
run.equal("the overview scrolls sideways", browser.evaluate(TOO_WIDE), [])
run.equal("the overview's problems", browser.reported(*PROBLEMS), [])
browser.close()
run.finish()
