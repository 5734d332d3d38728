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
  return [...table.querySelectorAll('tbody > tr:not(.more)')].map(row => row.cells[0].textContent);
})()"""
COLUMN = "[...document.querySelectorAll('%s td:nth-child(%d)')].map(cell => cell.textContent)"
CLICK_BAR = """document.querySelector('svg a[href="%s"]').dispatchEvent(new MouseEvent('click', {bubbles: true}))"""
OVERPRINTED = """[...document.querySelectorAll('svg.plot')].flatMap(plot => {
  const boxes = [...plot.querySelectorAll('.x')].map(label => label.getBoundingClientRect()).filter(box => box.width);
  return boxes.length && boxes.every((box, i) => !i || box.left > boxes[i - 1].right) ? [] : [plot.ariaLabel];
})"""
BROKEN_WORDS = """[...document.querySelectorAll('td.long, .flows b, .chip')].flatMap(box => {
  const text = box.firstChild, range = document.createRange();
  return [...(text?.data ?? '').matchAll(/\\w+/g)].filter(word => {
    range.setStart(text, word.index);
    range.setEnd(text, word.index + word[0].length);
    return range.getClientRects().length > 1;
  }).map(word => word[0]);
})"""
FOCUS = """(() => {
  const focus = document.activeElement, box = focus.getClientRects()[0];
  if (focus == document.body) return null;
  const top = document.elementFromPoint(Math.max(box.left, 0) + 2, box.top + 2);
  return [focus.textContent.slice(0, 40), focus.contains(top)];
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


def check_keyboard(what, page, width):
    """Going backwards is what scrolls the focus under a sticky bar."""
    browser.open(page, width)
    stops = []
    while len(stops) < 400:
        browser.press("Shift+Tab")
        if not (stop := browser.evaluate(FOCUS)):
            break
        stops.append(stop)
    run.expect(f"{what}: the keyboard goes through the page", 10 < len(stops) < 400, len(stops))
    run.equal(f"{what}: the focus is hidden at {width}", [name for name, visible in stops if not visible], [])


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
browser.evaluate(SORT % ("Header", "bytes of values"))
sizes = [cell.split() for cell in browser.evaluate(COLUMN % ("#headers", 7))]
sizes = [float(number) * {"B": 1, "KiB": 1024}[unit] for number, unit in sizes]
run.expect("sorted by bytes and KiB", len(set(sizes)) > 2 and sizes == sorted(sizes, reverse=True), sizes)
browser.evaluate(SORT % ("Slowest", "packets"))
packets = [
    int(cell.split()[0].replace(",", ""))
    for cell in browser.evaluate(COLUMN % ("#latency .scroll:has(td:nth-child(8))", 7))
]
run.expect("packets sort as numbers", len(packets) > 2 and packets == sorted(packets), packets)
run.expect("it prints", base64.b64decode(browser.call("Page.printToPDF")["data"]).startswith(b"%PDF"))
run.equal("problems after sorting and printing", browser.reported(*PROBLEMS), [])

check_loaded("narrow and dark", sample, 380, scheme="dark")
run.expect("dark differs from light", browser.evaluate(BACKGROUND) != light)
run.equal("labels overprint", browser.evaluate(OVERPRINTED), [])
run.equal("words are broken", browser.evaluate(BROKEN_WORDS), [])
for width in (1280, 400):
    check_keyboard("the report", sample, width)
browser.open(sample, 1280, fragment="#event-2")
DEFINITIONS = "document.body.innerText.split('Definition').length - 1"
run.equal("a link opens its line, with the definition", browser.evaluate(DEFINITIONS), 1)
browser.press("Enter")
run.equal("and Enter closes it", browser.evaluate(DEFINITIONS), 0)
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
run.equal("names of files stay text", set(worst_first[:2]), {SAMPLE.name, HOSTILE_NAME})
hostile_row, sample_row = worst_first.index(HOSTILE_NAME), worst_first.index(SAMPLE.name)
browser.evaluate(SORT % ("Capture", "Produce p99"))
run.equal("the slowest capture", browser.evaluate(NAMES)[0], SAMPLE.name)
browser.evaluate(SORT % ("Capture", "result"))
run.equal("the worst first again", browser.evaluate(NAMES), worst_first)
run.expect("the details are closed", MARKUP not in browser.evaluate(SHOWN))
browser.evaluate(f"document.querySelectorAll('tbody summary')[{hostile_row}].click()")
run.expect("one click shows a capture's incidents, as text", MARKUP in browser.evaluate(SHOWN))
sentence = report["incidents"][0]["summary"]
run.expect("and no others", sentence not in browser.evaluate(SHOWN))
browser.evaluate(CLICK_BAR % f"#capture-{sample_row + 1}")
run.expect("a bar opens its capture", sentence in browser.evaluate(SHOWN))
run.equal("no element comes from the overview's names", browser.evaluate("document.querySelectorAll('img').length"), 0)
run.equal("the overview scrolls sideways", browser.evaluate(TOO_WIDE), [])
run.equal("the overview's problems", browser.reported(*PROBLEMS), [])
for width in (1280, 400):
    browser.open(overview, width, fragment=f"#capture-{sample_row + 1}")
    run.expect("a link from elsewhere opens its capture", sentence in browser.evaluate(SHOWN))
    run.equal(f"the overview's labels overprint at {width}", browser.evaluate(OVERPRINTED), [])
    run.equal(f"the overview scrolls sideways at {width}", browser.evaluate(TOO_WIDE), [])
    check_keyboard("the overview", overview, width)
browser.close()
run.finish()
