#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""On real captures, whole and without each connection in turn, a record gets its true outcome or none.

    real_captures_test.py KPARSE [FOLDER [--all]]

FOLDER has the folders of real captures, and is $KPARSE_SHARED/captures by default. Without --all, the long captures
are skipped, and those that the repository lacks are read only whole.

The truth is the application's log. Where that is silent, it is the producer's next marker in the whole capture.
"""

import json
import os
import re
import subprocess
import sys
from collections import Counter, defaultdict
from pathlib import Path

import answers
from answers import ABORTED, COMMITTED
from kit import conformance
from kit.incident_run import TESTS, Run
from kit.packets import read_pcap, segment_of, write_pcap

OWN = TESTS / "data/captures"
# These have no application's log.
LONG = [
    "busy/streams-loop-a.stream-1.20-50.pcap.zst",
    "busy/streams-scale-out-a.stream-1.0-45.pcap.zst",
    "incidents/open-transaction-a.pcap.zst",
    "outages/hanging-txn-a-client.pcap.zst",
]
# The applications that left a transaction "open" were fenced later, and never committed it.
LOGGED = {"committed": COMMITTED, "aborted": ABORTED, "fenced": ABORTED, "open": ABORTED}
MARKED = {"COMMIT": COMMITTED, "ABORT": ABORTED}

run = Run()
totals = Counter()


class Truth:
    """The outcomes of one capture's records, by topic, partition and offset."""

    def __init__(self, name, capture, log):
        rows = list(listing(capture))
        self.names = {r["topicId"]: r["topic"] for r in rows if r["topicId"] and r["topic"]}
        stored = {self.place(r): r for r in rows if r["offset"] is not None}
        self.outcomes = dict(self.by_markers(stored))
        self.producers = {
            place: r["producerId"] for place, r in stored.items() if r["transactional"] and not r["control"]
        }
        self.markers = {place: r["producerId"] for place, r in stored.items() if r["control"] == "ABORT"}
        logged = {self.place(r): LOGGED[r["txn"]] for r in log if r["dir"] == "produced" and r.get("txn")}
        disputed = [place for place in logged if self.outcomes.get(place, logged[place]) != logged[place]]
        run.equal(f"{name}: the log and the markers disagree", disputed, [])
        self.outcomes |= logged
        if log:
            run.equal(f"{name}: records without a true outcome", self.producers.keys() - self.outcomes.keys(), set())
        self.plain = Counter(r["clientId"] for r in rows if r["via"] == "produce" and not r["transactional"])

    def place(self, row):
        return row["topic"] or self.names.get(row["topicId"], row["topicId"]), row["partition"], row.get("offset")

    @staticmethod
    def by_markers(stored):
        """A missing offset may be a marker, so nothing is decided across one."""
        next_markers, after = {}, None
        for place in sorted(stored, key=lambda place: (str(place[0]), *place[1:]), reverse=True):
            row = stored[place]
            if after != (*place[:2], place[2] + 1):
                next_markers = {}
            after = place
            if row["control"] in MARKED:
                next_markers[row["producerId"]] = MARKED[row["control"]]
            elif row["transactional"] and row["producerId"] in next_markers:
                yield place, next_markers[row["producerId"]]

    def was_written(self, entry):
        return entry["dir"] == "produced" and self.place(entry) in self.producers

    def may_be(self, place, outcome):
        return self.outcomes.get(place, outcome) == outcome

    def most_aborts(self):
        """An upper bound for any one producer: its abort markers, and the records whose marker was not fetched."""
        marked = {(producer, *place[:2]) for place, producer in self.markers.items()}
        counts = Counter(self.markers.values())
        for place, producer in self.producers.items():
            unmarked = place not in self.outcomes or (producer, *place[:2]) not in marked
            counts[producer] += unmarked and self.may_be(place, ABORTED)
        return max(counts.values(), default=0)


def listing(capture):
    wanted = "topic", "topicId", "partition", "offset", "producerId", "transactional", "control", "via", "clientId"
    for line in run.run("records", "--format", "ndjson", "--names", "all", capture).stdout.split("\n")[:-1]:
        row = json.loads(line)
        yield {key: row.get(key) for key in wanted}


def check_claims(what, truth, places, outcome):
    """Returns how many records have the claim."""
    wrong = [place for place in places if not truth.may_be(place, outcome)]
    run.expect(f"{what} calls {len(wrong)} records {outcome} that are not:", not wrong, wrong[:3])
    return len(places)


def check_dropped(what, truth, listed, kept, unknown):
    """`listed` and `kept` have a place for each row, without and with --without-aborted."""
    dropped = Counter(listed) - Counter(kept)
    totals[f"dropped by {what.split()[-1]}"] += check_claims(f"{what} --without-aborted", truth, dropped, ABORTED)
    aborted = sum(truth.outcomes.get(place) == ABORTED for place in kept)
    run.expect(f"{what} keeps {aborted} aborted records, and warns of {unknown}", aborted <= unknown)


def check_records(name, truth, capture):
    """Returns the acknowledged transactional writes, as a set of places for each client id."""
    rows = [r for r in answers.records(run, capture)[0] if not r["control"] and r["offset"] is not None]
    check_claims(f"{name}: records", truth, [truth.place(r) for r in rows if r.get("aborted")], ABORTED)
    kept, unknown = answers.records(run, "--without-aborted", capture)
    places = [truth.place(r) for r in kept if r["offset"] is not None]
    check_dropped(f"{name}: records", truth, map(truth.place, rows), places, unknown)
    written = defaultdict(set)
    for row in rows:
        if row["via"] == "produce":
            written[row["clientId"]].add(truth.place(row))
    return written


def check_trace(name, truth, capture):
    rows, _ = answers.trace(run, capture)
    kept, unknown = answers.trace(run, "--without-aborted", capture)
    places = [truth.place(r) for r in kept]
    check_dropped(f"{name}: trace", truth, map(truth.place, rows), places, unknown)
    run.equal(
        f"{name}: trace drops plain records", set(map(truth.place, rows)) - set(places) - set(truth.producers), set()
    )


def check_counts(what, truth, places, counts):
    for outcome, count in zip((COMMITTED, ABORTED), counts, strict=True):
        most = sum(truth.may_be(place, outcome) for place in places)
        run.expect(f"{what} counts {count} {outcome} records, of at most {most}", count <= most)


def check_txns(name, truth, capture, written):
    counts, claimed = Counter(), {COMMITTED: [], ABORTED: []}
    for producer, claim, part in answers.writes(run, capture):
        counts[claim] += part["records"]
        if claim and part["firstOffset"] is not None:
            topic, partition, _ = truth.place(part)
            offsets = range(part["firstOffset"], part["lastOffset"] + 1)
            places = ((topic, partition, offset) for offset in offsets)
            claimed[claim] += [place for place in places if truth.producers.get(place) == producer]
    for outcome, places in claimed.items():
        totals[f"{outcome} by txns"] += check_claims(f"{name}: txns", truth, places, outcome)
    totals["undecided by txns"] += counts[None]
    decided = counts[COMMITTED], counts[ABORTED]
    check_counts(f"{name}: txns", truth, set().union(*written.values()), decided)
    return decided


def check_report(name, truth, capture):
    report = run.json("report", "--no-lint", capture)
    for incident in report["incidents"] + report["events"]:
        if incident["cause"] == "transactions-aborted":
            aborts = int(re.match(r"\d+", incident["summary"])[0])
            run.expect(f"{name}: {incident['summary']}", aborts <= truth.most_aborts())
            totals["lines about aborts"] += 1


def check(name, truth, capture):
    """Returns the numbers of committed and aborted records in `txns`."""
    totals["variants"] += 1
    written = check_records(name, truth, capture)
    check_trace(name, truth, capture)
    check_report(name, truth, capture)
    return check_txns(name, truth, capture, written)


def without_each_connection(capture):
    link, packets = read_pcap(capture)
    segments = [segment_of(link, packet) for packet in packets]
    ends = [s and tuple(sorted((s.source, s.target))) for s in segments]
    for omitted in dict.fromkeys(pair for pair, s in zip(ends, segments, strict=True) if s and s.wire):
        rest = run.folder / "rest.pcap"
        write_pcap(rest, link, [packet for packet, pair in zip(packets, ends, strict=True) if pair != omitted])
        yield f"ports {omitted[0][1]} and {omitted[1][1]}", rest


def check_capture(name, capture, log, in_turn):
    truth = Truth(name, capture, log)
    totals["captures"] += 1
    totals["records with a true outcome"] += len(truth.outcomes)
    decided = check(name, truth, capture)
    if log:  # These captures have all of their applications' traffic, so caution is no excuse.
        true = Counter(truth.outcomes[truth.place(r)] for r in log if truth.was_written(r))
        run.equal(f"{name}: committed and aborted records", decided, (true[COMMITTED], true[ABORTED]))
    if not in_turn:
        totals["captures read only whole, for lack of --all"] += 1
        return
    for omitted, rest in without_each_connection(capture):
        check(f"{name} without {omitted}", truth, rest)


def with_transactions(folder):
    entries = conformance.load(folder / "manifest.json")
    return {e["name"]: {**e, "folder": folder} for e in entries if "EndTxn" in e.get("apis", ())}


def main():
    everything = "--all" in sys.argv[2:]
    shared = run.shared
    if len(sys.argv) == 2 and os.environ.get("KPARSE_SHARED"):
        shared = Path(os.environ["KPARSE_SHARED"]) / "captures"
    own = with_transactions(OWN / "real")
    more = with_transactions(shared / "real") if shared and (shared / "real/manifest.json").exists() else {}
    if not more.keys() - own.keys():
        print("skipped: the additional real captures are not here")
    for name, entry in (more | own).items():
        check_capture(name, conformance.capture(entry), conformance.log(entry, "records"), everything or name in own)
    if not everything:
        print(f"skipped: {len(LONG)} long captures, for lack of --all")
    for name in LONG if everything else ():
        capture = run.folder / "whole.pcap"
        subprocess.run(["zstd", "-qdf", OWN / name, "-o", capture], check=True)
        check_capture(name, capture, [], in_turn=True)
    for what, count in totals.items():
        print(f"{what}: {count}")
    run.finish()


main()
