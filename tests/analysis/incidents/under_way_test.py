#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Faults that began before the capture get the right culprit, and what a capture lacks accuses nobody."""

import json
import struct
from dataclasses import replace

from cluster import host_of
from kit.incident_run import TESTS, Run
from traffic import ACK, START_NS, Link, Traffic, batch, every, partition_of, text

run = Run()
CAPTURES = TESTS / "data/captures"
PRODUCER_FENCED, INVALID_PRODUCER_EPOCH, NOT_ENOUGH_REPLICAS = 90, 47, 19


def report(build):
    """Also checks that a saved summary gives the same verdict."""
    traffic = Traffic()
    build(traffic)
    capture, saved = traffic.write(run.folder / "traffic.pcap"), run.folder / "saved.kps"
    result = run.json("report", "--no-lint", capture)
    run.run("report", "--no-lint", "--save", saved, capture)
    merged = run.json("merge", saved)
    for member in "incidents", "readers":
        run.equal(f"merged {member}", merged[member], result[member])
    return result


def causes(result):
    return [i["cause"] for i in result["incidents"]]


def open_link(traffic, client_id="app", host="172.16.1.1", broker=1):
    """A connection that was opened before the capture."""
    return Link(traffic, client_id, host, host_of(broker), 0.001)


def fetch(link, at, offset, end, count=0, stable=None, throttle_ms=0, took=0.001, partition=0):
    where = partition_of("events", partition)
    body = struct.pack(">iiiib", -1, 500, 1, 1 << 20, stable is not None) + where + struct.pack(">qi", offset, 1 << 20)
    state = struct.pack(">hqqi", 0, end, end if stable is None else stable, 0)
    link.exchange(at, 1, 4, body, struct.pack(">i", throttle_ms) + where + state + batch(offset, count), took)


def paused(throttle_ms):
    def build(traffic):
        for broker in 1, 2:
            link = open_link(traffic, broker=broker)
            fetch(link, 1, 0, 5000, 100, took=9, partition=broker - 1)
            fetch(link, 10.1, 100, 5000, throttle_ms=throttle_ms, partition=broker - 1)
        coordinator = open_link(traffic, broker=3)
        for at in every(3, 1, 19):
            coordinator.heartbeat(at, "readers")

    return build


result = report(paused(9000))
run.equal("a throttle from before the capture", causes(result), ["throttled"])
run.expect("it starts with the first pause", ":01." in result["incidents"][0]["start"], result["incidents"])
run.expect("and says how far the group is behind", "at least 9,800 offsets" in result["incidents"][0]["summary"])
run.expect("the same pause without a throttle", "broker-stall" in causes(report(paused(0))))


def hung_transaction(traffic):
    link = open_link(traffic, "audit")
    for at in every(1, 1, 31):
        fetch(link, at, 700, 1000 + 10 * at, stable=700)


result = report(hung_transaction)
(incident,) = result["incidents"]
run.equal("a hung transaction", (incident["cause"], incident["affected"]), ("open-transaction", ["audit"]))
run.expect("its length is not known", "open for at least" in incident["summary"], incident["summary"])
run.equal(
    "its victim's state",
    [(r["clientId"], r["lag"], r["behindAtLeast"]) for r in result["readers"]],
    [("audit", 1300 - 700, True)],
)


def fenced(hosts):
    def build(traffic):
        traffic.link("admin", "172.16.3.1").metadata(0.1)
        leader = traffic.link("broker-1", host_of(1), broker=3)
        links = [(traffic.link("ledger", host), traffic.link("ledger", host, broker=3)) for host in hosts]
        for turn, at in enumerate(every(3, 1, 31)):
            starting, stopped = links[turn % len(links)][1], links[(turn + 1) % len(links)][0]
            starting.exchange(at, 22, 0, text("books") + struct.pack(">i", 60000), struct.pack(">ihqh", 0, 0, 7, turn))
            stopped.produce(at + 0.1, error=INVALID_PRODUCER_EPOCH)
            where = partition_of("events", 0)
            body = text("books") + struct.pack(">qh", 7, 0) + where
            leader.exchange(at + 0.1, 24, 2, body, bytes(4) + where + struct.pack(">h", PRODUCER_FENCED))

    return build


(incident,) = report(fenced(["172.16.1.1", "172.16.1.2"]))["incidents"]
run.equal("two producers with one id", incident["culprit"].get("transactionalId"), "books")
run.expect("it names them", "172.16.1.1 and 172.16.1.2 take turns" in incident["summary"], incident["summary"])
(incident,) = report(fenced(["172.16.1.1"]))["incidents"]
run.expect("one producer has no rival", "take turns" not in incident["summary"], incident["summary"])


def dead_replica(traffic):
    link = open_link(traffic)
    for at in every(1, 1, 31):
        link.produce(at, error=NOT_ENOUGH_REPLICAS)
    for at in every(9, 2, 29):
        traffic.refused(at, host_of(3))


first = report(dead_replica)["incidents"][0]
run.equal(
    "without Metadata, nothing proves the link", (first["cause"], first["causedBy"]), ("not-enough-replicas", None)
)


def distant(rtt):
    def build(traffic):
        link = traffic.link(rtt=rtt)
        for at in every(1, 2, 32):
            link.produce(at)

    return [(i["cause"], "long distance" in (i["doubt"] or "")) for i in report(build)["incidents"]]


run.equal("a satellite link", distant(0.6), [("slow-network", True)])
run.equal("longer than any route", distant(0.9), [("slow-network", False)])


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


run.equal("a request that waits", unanswered_join(True), ["slow-requests"])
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


run.equal("a server that closes connections", short_connections(1), ["connections-rejected"])
run.equal("a client whose FIN was not captured", short_connections(0), [])


def slow_leader(other_wait):
    def build(traffic):
        slow, other = traffic.link(), traffic.link(broker=2)
        for at in every(0.5, 1, 41):
            slow.produce(at, round(2 * at), took=0.4 if at > 15 else 0.003)
        for at in every(1, 1, 41):
            other.produce(at, at, partition=1, took=other_wait if at == 25 else 0.003)

    return [(i["cause"], i["confidence"]) for i in report(build)["incidents"]]


run.equal("one slow leader", slow_leader(0.003), [("slow-requests", "high")])
run.equal("another leader waits for replication too", slow_leader(0.9), [("slow-requests", "low")])

# retry-reader stays 20 s behind.
result = run.json("report", CAPTURES / "busy/steady-a.broker-1.21-31.s1500.pcap.zst")
run.equal("cut responses show no gain", (result["operations"], {r["trend"] for r in result["readers"]}), ([], {None}))

# This broker is frozen, so its encrypted listeners are silent. A listener that responds makes that a wait for others.
frozen = run.unpack(CAPTURES / "encrypted/frozen-a.pcap.zst")
traffic = Traffic()
link = Link(traffic, "app", "10.31.9.9", "10.31.0.12", 0.001)
link.ends[1] = (link.ends[1][0], 9099)
for at in every(0.5, 1, 31):
    link.metadata(at)
shift = frozen.packets[0].time_ns - START_NS
for extra, stalls in ([], 1), ([replace(p, time_ns=p.time_ns + shift) for p in traffic.packets], 0):
    both = frozen.having(sorted(frozen.packets + extra, key=lambda p: p.time_ns)).write(run.folder / "listeners.pcap")
    run.equal(f"{len(extra)} packets in plaintext", causes(run.json("report", both)).count("broker-stall"), stalls)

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
