#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A real capture with a second leg of each connection has the records that it has alone, unless that is another client.

usage: proxies.py KPARSE [FOLDER OF REAL CAPTURES]
"""

import json
import subprocess
import tempfile
from pathlib import Path

from kit.packets import segment_of
from kit.paths import TESTS
from kit.results import Checks, without_places
from kit.rewrite import Capture, snat, with_second_connections

TOTALS = ("batches", "records", "recordsProduced", "recordsFetched", "headers", "keyBytes", "valueBytes", "headerBytes")
TOP = ("producedRecords", "producedBytes", "fetchedRecords", "fetchedBytes")


def sidecar(end):
    return bytes([127, 0, 0, 6]), end[1]


def totals(report, times=1):
    return {member: times * report["seen"][member] for member in TOTALS}


def records(report):
    members = ("topics", "headers", "topicClients", "clientHeaders", "topicTraffic")
    return totals(report) | {member: without_places(report.get(member)) for member in members}


def top(checks, path, by):
    lines = checks.run("top", "--by", by, "--format", "ndjson", path).stdout.splitlines()
    rows = [row for row in map(json.loads, lines) if row["by"] == by]
    return {member: sum(row[member] for row in rows) for member in TOP}


def check_outputs(checks, name, plain, both):
    for command in (["report"], ["report", "--threads", 1], ["report", "--brief"], ["headers"]):
        checks.equal(f"{name}: {command}", *(records(checks.json(*command, path)) for path in (both, plain)))
    want = checks.json("report", plain)
    saved = both.with_suffix(".kps")
    checks.run("report", "--save", saved, both)
    checks.equal(f"{name}: merged", records(checks.json("merge", saved)), records(want))
    piped = subprocess.check_output([checks.kparse, "report", "--format", "json", "-"], input=both.read_bytes())
    checks.equal(f"{name}: from a pipe", totals(json.loads(piped)), totals(want))
    for by in ("topic", "client"):
        checks.equal(f"{name}: top by {by}", top(checks, both, by), top(checks, plain, by))
    for listing in ("frames", "records"):
        lines = [checks.run(listing, "--format", "ndjson", path).stdout.count("\n") for path in (both, plain)]
        checks.equal(f"{name}: {listing} lists both legs", lines[0], 2 * lines[1])
    got = checks.json("report", both)
    for member in ("kafkaConversations", "matched"):
        checks.equal(f"{name}: {member} of both legs", got["seen"][member], 2 * want["seen"][member])
    checks.expect(f"{name}: the note", "counts their records once" in str(got["seen"]["notes"]))
    checks.equal(
        f"{name}: only the proxy's leg", totals(checks.json("report", "--host", "127.0.0.6", both)), totals(want)
    )


def check_other_clients(checks, name, capture, work):
    """Their requests are equal and overlap, but are answered in the order in which they were sent."""
    want = totals(checks.json("report", capture.write(work / "plain.pcap")), times=2)
    for source in (sidecar, snat):
        got = checks.json("report", with_second_connections(capture, source, 1, 1).write(work / "two.pcap"))
        checks.equal(f"{name}: another client at {source.__name__}", [totals(got), got["proxies"]], [want, []])


def check_missing_parts(checks, name, capture, work):
    """What the client's leg lacks must count on the proxy's."""
    want = totals(checks.json("report", capture.write(work / "plain.pcap")))
    legs = with_second_connections(capture, sidecar, 1, -1)
    own = {packet.data for packet in capture.packets}
    ends = next(p for p in capture.packets[len(capture.packets) // 2 :] if is_request(capture, p))
    shorter = legs.having(p for p in legs.packets if p.data not in own or p.time_ns < ends.time_ns)
    got = checks.json("report", shorter.write(work / "shorter.pcap"))
    checks.equal(f"{name}: the client's leg ends early", got["seen"]["recordsProduced"], want["recordsProduced"])
    one_way = legs.having(p for p in legs.packets if p.data not in own or capture.from_client(p))
    got = checks.json("report", one_way.write(work / "one-way.pcap"))
    checks.equal(f"{name}: no responses to the client", got["seen"]["recordsFetched"], want["recordsFetched"])


def is_request(capture, packet):
    return capture.from_client(packet) and segment_of(capture.link, packet).wire > 0


def check_late_recognition(checks, work):
    """The addresses show no proxy, and the capture begins with records, so some count before the proxy is known."""
    capture = Capture.read(TESTS / "bench/one-record-batches.pcap")
    rest = capture.having(capture.packets[len(capture.packets) // 2 :])
    want = checks.json("report", rest.write(work / "plain.pcap"))
    checks.expect("the middle of a capture has records", want["seen"]["recordsProduced"] > 8)
    both = with_second_connections(rest, snat, 1, -1).write(work / "both.pcap")
    checks.equal("a distant proxy", records(checks.json("report", both)), records(want))
    piped = subprocess.run([checks.kparse, "report", "-"], input=both.read_bytes(), capture_output=True, check=True)
    checks.expect("a pipe cannot be corrected, and says so", b"may count twice" in piped.stderr)
    check_other_clients(checks, "the middle of a capture", rest, work)


def main():
    checks = Checks()
    with tempfile.TemporaryDirectory() as folder:
        work = Path(folder)
        check_late_recognition(checks, work)
        for name, capture in checks.captures():
            both = with_second_connections(capture, sidecar, 1, -1).write(work / "both.pcap")
            check_outputs(checks, name, capture.write(work / "plain.pcap"), both)
            check_other_clients(checks, name, capture, work)
            check_missing_parts(checks, name, capture, work)
    checks.finish()


if __name__ == "__main__":
    main()
