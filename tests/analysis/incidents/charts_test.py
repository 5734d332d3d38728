#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The charts of the HTML report show a stall while it lasts, and regular traffic as a steady line."""

import html
import json
import re

from cluster import START, Cluster, duration
from html_page import Page
from kit.incident_run import Run

run = Run()
UNITS = {"": 1, "s": 1, "ms": 1e-3, "k": 1e3}


def figure_of(source, title):
    return next(figure for figure in source.split("<figure>")[1:] if title in figure)


def points_of(source, title, seconds, style=""):
    """(seconds since the start, value) for the first line of a chart that is `seconds` long."""
    figure = figure_of(source, title)
    number, unit = re.findall(r'class="y"[^>]*>([\d.]+) ?(\w*)<', figure)[-1]
    width, height = map(float, re.search(r'viewBox="0 0 (\d+) (\d+)"', figure).groups())
    path = re.search(rf'<path class="c0{style}" d="([^"]*)"', figure)[1]
    return [
        (float(x) / width * seconds, (1 - float(y) / height) * float(number) * UNITS[unit])
        for x, y in re.findall(r"[ML]([\d.]+) ([\d.]+)", path)
    ]


def step(at, took=0.001):
    response = {"answer": {}, "took": duration(took)} if took else {"pipelined": True}
    return {"request": "ApiVersions", "version": 0, "at": duration(at), **response}


def capture_of(name, *connections):
    return run.craft(name, {"start": START, "connections": [{"steps": steps} for steps in connections]})


WAITING = "age of the oldest waiting request"
# Other requests are answered at once meanwhile, which kept the chart of latencies flat.
regular = [step(n / 2 + 0.01) for n in range(60)]
stalls = {
    "answered": capture_of("answered", regular, [step(10, took=12)]),
    "never answered": capture_of("unanswered", regular, [step(10, took=None), step(25, took=None)]),
}
for name, capture in stalls.items():
    source = Page(run, capture).source
    points = points_of(source, WAITING, 29.75)
    # A point is in the middle of its step, and has the age at the step's end.
    ages = [(time, round(age - (time + 0.5 - 10), 1)) for time, age in points if 10 < time < 21]
    run.expect(f"{name}: the age grows by the second", len(ages) == 11 and all(abs(d) <= 0.2 for _, d in ages), ages)
    run.expect(f"{name}: nothing waits before", all(age < 0.1 for time, age in points if time < 10), points)
    parts = [run.folder / f"{name}-{n}.kps" for n in range(2)]
    for n, part in enumerate(parts):
        run.run("report", "--shard", f"{n}/2", "--save", part, capture)
    merged = run.run("merge", "--format", "html", *parts).stdout
    run.equal(f"{name}: merged shards", figure_of(merged, WAITING), figure_of(source, WAITING))

# The capture loses a response at 12 s. Then it may also lack the one to the request at 10 s, unless it shows otherwise.
gap = {"steps": [step(1), {"gap": 100, "from": "server", "at": "12s"}, step(13)]}
other_broker = {"server": "10.0.0.10:9092"}
working = {"steps": regular}
unanswered = {"steps": [step(1), step(10, took=None)], "close": "open"}
timed_out = {"steps": [*unanswered["steps"], {"pause": "15s"}]}
for name, settings, connections, count in (
    ("may be dropped", {}, [gap, working, unanswered], 0),
    ("closed", {}, [gap, working, timed_out], 1),
    ("silent broker", {}, [gap | other_broker, working | other_broker, unanswered], 1),
    ("snapshot length", {"snaplen": 72}, [working, unanswered], 1),
):
    capture = run.craft(name, {"start": START, "connections": connections, **settings})
    report = json.loads(run.run("report", "--format", "json", capture).stdout)
    run.equal(f"{name}: long waits", len(report["waiting"]), count)

if run.shared:
    # Its Produce requests are retransmitted for 28 s, and the brokers send nothing on their connections.
    stuck = Page(run, run.shared / "outages/idle-dropped-a-client.pcap.zst").source
    run.expect("retransmitted requests wait", max(age for _, age in points_of(stuck, WAITING, 42.5)) > 25)
    # The brokers answered every request of this capture, which lacks packets.
    lossy = Page(run, run.shared / "busy/steady-a.broker-1.100-130.d20x20.pcap.zst").source
    run.expect("a dropped response is no stall", all(age < 2 for _, age in points_of(lossy, WAITING, 30)))

for period, seconds in ((1, 30), (0.5, 30), (0.3, 30), (2, 30), (3, 60), (5, 240), (1, 600)):
    capture = capture_of("periodic", [step(n * period + 0.01) for n in range(int(seconds / period) + 1)])
    rates = [rate * period for _, rate in points_of(Page(run, capture).source, "Responses per second", seconds)]
    run.expect(f"every {period} s for {seconds} s", len(rates) >= 12 and all(0.8 <= r <= 1.25 for r in rates), rates)

lone = Page(run, capture_of("lone", [step(0.1), step(15, took=0.2), step(29.9)])).source
run.equal("single points are dots", len(points_of(lone, WAITING, 30, " dot")), 3)

several = run.craft("several", Cluster(paused=(20, 40), open_transaction=(15, 45)).script())
sentences = [incident["summary"] for incident in run.incidents(several)]
first_screen = html.unescape(Page(run, several).source.partition("<figure>")[0])
run.expect("each incident's sentence is above the charts", len(sentences) > 0, sentences)
run.equal("once", [first_screen.count(sentence) for sentence in sentences], [1] * len(sentences))
run.finish()
