#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The digest and the page of `report --separate` have the rows of `--table summary`, the worst first."""

import csv
import html
import io
import re
import subprocess
from pathlib import Path

from hostile_page import HOSTILE_NAME, MARKUP, night_of_captures
from html_page import Page, check_safe
from kit.incident_run import SAMPLE, Run

run = Run()
VERDICTS = {
    "failure": "incident",
    "unreadable": "inconclusive",
    "inconclusive": "inconclusive",
    "lint errors": "noIncident",
    "partly seen": "noIncident",
    "no failure": "noIncident",
}


def text_of(markup):
    return html.unescape(re.sub(r"<[^>]*>", " ", markup)).strip()


def rows_of(page):
    """For each name, the cells of its row, and last its details."""
    rows = {}
    for row in re.findall(r"<tbody id=.*?</tbody>", page.source, re.DOTALL):
        name = text_of(re.search("<summary>.*?</summary>", row)[0])
        rows[name] = [text_of(cell) for cell in re.findall(r"<td.*?</td>", row, re.DOTALL)]
    return rows


def table_of(name, *arguments):
    command = [run.kparse, "report", "--separate", "--table", name, *arguments]
    return list(csv.DictReader(io.StringIO(subprocess.run(command, capture_output=True, text=True).stdout)))


def check_against_tables(*arguments):
    page = Page(run, "--separate", *arguments, check=False)
    check_safe(run, str(arguments), page)
    rows, summaries = rows_of(page), table_of("summary", *arguments)
    run.equal("the captures", sorted(rows), sorted(Path(row["capture"]).name for row in summaries))
    for summary in summaries:
        name = Path(summary["capture"]).name
        _, verdict, _, began, packets, errors, _, _, produced, _ = rows[name]
        want = [summary[column] or "–" for column in ("packets", "errorResponses", "producedRecords")]
        run.equal(f"{name}: counts", [cell.replace(",", "") for cell in (packets, errors, produced)], want)
        run.equal(f"{name}: verdict", VERDICTS[verdict], summary["verdict"])
        run.equal(f"{name}: start", began, summary["judgedStart"][:19].replace("T", " ") or "–")
    for incident in table_of("incidents", *arguments):
        run.expect("an incident's sentence", incident["summary"] in rows[Path(incident["capture"]).name][-1], incident)
    ranks = [list(VERDICTS).index(cells[1]) for cells in rows.values()]
    run.equal("the worst comes first", ranks, sorted(ranks))
    names = list(rows)
    bars = re.findall(r'href="#capture-(\d+)"', page.source.split("<figure>")[1])
    starts = [rows[names[int(number) - 1]][3] for number in bars]
    run.equal("the bars are in time order", starts, sorted(cells[3] for cells in rows.values() if cells[3] != "–"))
    check_digest(rows, *arguments)
    return page


def check_digest(rows, *arguments):
    text = subprocess.run([run.kparse, "report", "--separate", *arguments], capture_output=True, text=True).stdout
    table, *failures, _ = text.split("\n\n")[1:]
    lines = [re.split("  +", line)[:2] for line in table.splitlines()[1:]]
    run.equal("the digest has a line for each capture", lines, [[name, cells[1]] for name, cells in rows.items()])
    failed = [name for name, cells in rows.items() if cells[1] == "failure"]
    run.equal("and then the captures that failed", [block.splitlines()[0] for block in failures], failed)
    incidents = table_of("incidents", *arguments)
    for name, block in zip(failed, failures, strict=True):
        kinds = [row["cause"] for row in incidents if Path(row["capture"]).name == name]
        run.equal(f"{name}: only its failures", re.findall(r"^! .*  (\S+)$", block, re.MULTILINE), kinds[:6])


night = night_of_captures(run)
page = check_against_tables(night)
rows = rows_of(page)
run.equal("the failures", set(list(rows)[:2]), {SAMPLE.name, HOSTILE_NAME})
run.equal("the others", list(rows)[2:], ["notes.pcap", "tls13.pcap", "cut.pcap", "otel-traceparent.pcap"])
run.equal("a truncated capture is not called free of failures", rows["cut.pcap"][1], "partly seen")
run.expect("the kind of a fault needs no click", "no-response" in rows[SAMPLE.name][2])
run.expect("why a file is unreadable", "not a pcap or pcapng file" in rows["notes.pcap"][2], rows["notes.pcap"])
run.expect("encrypted traffic has no bar of height 0", "tls13.pcap: not measured" in page.text)
run.equal("an unreadable file fails the run", page.status, 3)
run.equal("no element comes from a name", page.all("img"), [])
run.expect("names stay text", MARKUP in page.text)
run.expect("no record contents", "secret-" not in page.source)
for threads in ("1", "4"):
    again = Page(run, "--separate", "--threads", threads, night, check=False)
    run.expect(f"the same page with {threads} threads", again.source == page.source)

run.equal("--fail-on-incident", Page(run, "--separate", "--fail-on-incident", SAMPLE, check=False).status, 1)
selected = check_against_tables("--topic", "orders", SAMPLE)
run.expect("a selection is named", "Only the traffic selected by --topic orders" in selected.text)
run.equal("--brief judges nothing", rows_of(Page(run, "--separate", "--brief", SAMPLE))[SAMPLE.name][1], "not checked")
(run.folder / "empty").mkdir()
unlisted = rows_of(Page(run, "--separate", SAMPLE, run.folder / "empty", run.folder / "missing.pcap", check=False))
run.equal("inputs that are not there", [cells[1] for cells in unlisted.values()].count("unreadable"), 2)
(night / "older").mkdir()
run.expect("a folder that was left out", "1 subdirectory: older/" in Page(run, "--separate", night, check=False).text)
ongoing = rows_of(Page(run, "--separate", "--to", "08:02:22", SAMPLE))[SAMPLE.name]
run.expect("the request of 08:02:16.9 has waited for 5 s", re.fullmatch(r"5\.\d+ s", ongoing[7]), ongoing[4:])
if run.shared:
    check_against_tables(run.shared / "shift")
run.finish()
