#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Faults that began before the capture have their lines, and what a capture lacks makes none."""

import json
import struct

from cluster import host_of
from kit.incident_run import TESTS, Run
from traffic import ACK, Link, Traffic, batch, every, partition_of, text

run = Run()
CAPTURES = TESTS / "data/captures"


def report(build):
    """Also checks that a saved summary gives the same verdict."""
    traffic = Traffic()
    build(traffic)
    capture, saved = traffic.write(run.folder / "traffic.pcap"), run.folder / "saved.kps"
    result = run.json("report", "--no-lint", capture)
    run.run("report", "--no-lint", "--save", saved, capture)
    merged = run.json("merge", saved)
    for member in "incidents", "events", "readers":
        run.equal(f"merged {member}", merged[member], result[member])
    return result


def causes(result):
    return [i["cause"] for i in result["incidents"]]


def open_link(traffic, client_id="app", host="172.16.1.1", broker=1):
    """A connection that was opened before the capture."""
    return Link(traffic, client_id, host, host_of(broker), 0.001)


def fetch(link, at, offset, end, count=0, stable=None, partition=0):
    where = partition_of("events", partition)
    body = struct.pack(">iiiib", -1, 500, 1, 1 << 20, stable is not None) + where + struct.pack(">qi", offset, 1 << 20)
    state = struct.pack(">hqqi", 0, end, end if stable is None else stable, 0)
    link.exchange(at, 1, 4, body, bytes(4) + where + state + batch(offset, count), 0.001)


def hung_transaction(traffic):
    link = open_link(traffic, "audit")
    for at in every(1, 1, 31):
        fetch(link, at, 700, 1000 + 10 * at, stable=700)


result = report(hung_transaction)
(incident,) = result["incidents"]
run.equal("a hung transaction", (incident["cause"], incident["affected"]), ("stable-offset", ["audit"]))
run.equal(
    "its victim's state",
    [(r["clientId"], r["lag"], r["behindAtLeast"]) for r in result["readers"]],
    [("audit", 1300 - 700, True)],
)


def half_committed(traffic):
    link, coordinator = traffic.link(), traffic.link()
    for at in every(5, 1, 31):
        for partition in 0, 1:
            fetch(link, at + partition / 10, 10 * at, 10 * at + 50, 50, partition=partition)
        coordinator.commit(at + 0.5, "readers", 10 * at + 50)


(group,) = (r for r in report(half_committed)["readers"] if r.get("group"))
run.equal(
    "commits for one partition", (group["partitionsMeasured"], group["partitions"], group["partial"]), (1, 2, True)
)


def unanswered_join(acknowledged):
    def build(traffic):
        link, other = traffic.link(), traffic.link("other")
        body = text("readers") + struct.pack(">ii", 45000, 300000) + text("m") + text("consumer") + bytes(4)
        link.request(5, 11, 1, body)
        if acknowledged:
            link.send(5.04, 1, ACK)
        for at in every(1, 1, 31):
            other.produce(at, at)

    return causes(report(build))


run.equal("a request that waits", unanswered_join(True), ["long-join"])
run.equal("one whose acknowledgement and response were not captured", unanswered_join(False), [])


def short_connections(closer):
    def build(traffic):
        for at in every(2, 1, 31):
            link = traffic.link(at=at)
            link.produce(at + 0.01, at)
            link.close(at + 0.05, closer)
            if closer == 0:
                del traffic.packets[-3]  # The client's FIN.

    return causes(report(build))


run.equal("a server that closes connections", short_connections(1), ["closed-by-server"])
run.equal("a client whose FIN was not captured", short_connections(0), [])


# retry-reader stays 20 s behind.
result = run.json("report", CAPTURES / "busy/steady-a.broker-1.21-31.s1500.pcap.zst")
run.equal("cut responses show no gain", {r["trend"] for r in result["readers"]}, {None})

# orders is written by name and fetched by id.
for options in [], ["--topic", "orders"]:
    capture = CAPTURES / "busy/steady-a.broker-1.21-31.pcap.zst"
    lines = run.run("top", "--interval", "1m", "--format", "ndjson", *options, capture).stdout.splitlines()
    (row,) = (r for r in map(json.loads, lines) if r.get("topic") == "orders" and r["traffic"] == "application")
    (topic,) = (t for t in run.json("report", capture)["topicTraffic"] if t["topic"] == "orders")
    run.equal(
        f"top {options} has one row for the name and the id",
        (row["producedRecords"], row["fetchedRecords"], row.get("nameInferred")),
        (topic["recordsProduced"], topic["recordsConsumed"], True),
    )

note = run.json("report", "--no-lint", CAPTURES / "busy/steady-a.broker-1.21-31.s1500.pcap.zst")["notJudged"]
run.expect("what the snapshot length cut off was not dropped", "cut off" in note and "dropped" not in note, note)
run.finish()
