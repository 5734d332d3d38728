#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The page of `report --separate --format html` has the rows of `--table summary`, the worst first."""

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
    "incident": "incident",
    "incident?": "incident",
    "unreadable": "inconclusive",
    "inconclusive": "inconclusive",
    "no incident*": "noIncident",
    "no incident": "noIncident",
}


def text_of(markup):
    return html.unescape(re.sub(r"<[^>]*>", " ", markup)).strip()


def rows_of(page):
    """For each name, its details and then the other cells."""
    rows = {}
    for row in re.findall(r"<tr id=.*?</tr>", page.source, re.DOTALL):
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
        _, verdict, _, began, errors, _, _, produced = rows[name]
        want = [summary[column] or "-" for column in ("errorResponses", "producedRecords")]
        run.equal(f"{name}: counts", [cell.replace(",", "") for cell in (errors, produced)], want)
        run.equal(f"{name}: verdict", VERDICTS[verdict], summary["verdict"])
        run.equal(f"{name}: start", began, summary["judgedStart"][:19].replace("T", " ") or "-")
    for incident in table_of("incidents", *arguments):
        run.expect("an incident's sentence", incident["summary"] in rows[Path(incident["capture"]).name][0], incident)
    ranks = [list(VERDICTS).index(cells[1]) for cells in rows.values()]
    run.equal("the worst comes first", ranks, sorted(ranks))
    names = list(rows)
    bars = re.findall(r'href="#capture-(\d+)"', page.source.split("<figure>")[1])
    starts = [rows[names[int(number) - 1]][3] for number in bars]
    run.equal("the bars are in time order", starts, sorted(cells[3] for cells in rows.values() if cells[3] != "-"))
    return page


night = night_of_captures(run)
page = check_against_tables(night)
rows = rows_of(page)
run.equal("the order", list(rows), [SAMPLE.name, HOSTILE_NAME, "notes.pcap", "tls13.pcap", "otel-traceparent.pcap"])
run.expect("the time of a fault needs no click", re.match(r"broker-stall +08:02:17\.\d", rows[SAMPLE.name][2]))
run.expect("why a file is unreadable", "not a pcap or pcapng file" in rows["notes.pcap"][0], rows["notes.pcap"])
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
run.equal("--brief judges nothing", rows_of(Page(run, "--separate", "--brief", SAMPLE))[SAMPLE.name][1], "not judged")
(run.folder / "empty").mkdir()
unlisted = rows_of(Page(run, "--separate", SAMPLE, run.folder / "empty", run.folder / "missing.pcap", check=False))
run.equal("inputs that are not there", [cells[1] for cells in unlisted.values()].count("unreadable"), 2)
(night / "older").mkdir()
run.expect("a folder that was left out", "1 subdirectory: older/" in Page(run, "--separate", night, check=False).text)
ongoing = rows_of(Page(run, "--separate", "--to", "08:02:22", SAMPLE))[SAMPLE.name]
run.expect("the request of 08:02:16.9 has waited for 5 s", re.fullmatch(r"5\.\d+ s", ongoing[6]), ongoing[4:])
if run.shared:
    check_against_tables(run.shared / "shift")
run.finish()
