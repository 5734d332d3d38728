#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Each fault has the line that the definitions give, also in `merge` and `top`. A harmless likeness is no failure."""

import json
import struct

from cluster import host_of
from kit.incident_run import TESTS, Run, brief, lines_of
from traffic import ACK, FIN, SYN, Link, Traffic, every, healthy_traffic, text

run = Run()
APP = {"address": "172.16.1.1", "clientId": "app"}
EVENTS = {"topic": "events"}
ONE, TWO, THREE = ({"broker": n} for n in (1, 2, 3))
BACKOFF = (0, 0.2, 0.6, 1.4, 3, 6.2, 12.6)


def case(name, build, wanted=None, says=""):
    """`wanted` is as for expect_lines(), and the first of those lines has the text `says`."""
    traffic = healthy_traffic()
    build(traffic)
    capture = traffic.write(run.folder / "traffic.pcap")
    report = run.json("report", "--no-lint", capture)
    run.expect_lines(name, report, wanted or {})
    if says:
        said = [line["summary"] for line in lines_of(report).get(next(iter(wanted)), ())]
        run.expect(f"{name}: it says {says}", says in " ".join(said), said)
    parts = [run.folder / f"{n}.kps" for n in range(3)]
    for n, part in enumerate(parts):
        run.run("report", "--no-lint", "--shard", f"{n}/3", "--save", part, capture)
    merged = run.json("merge", *parts)
    for member in "incidents", "events":
        run.equal(f"{name}: merged {member}", brief(merged[member]), brief(report[member]))
    top = run.run("top", "--interval", "20m", "--format", "ndjson", capture).stdout.partition("\n")[0]
    kinds = [{i["cause"] for i in result["incidents"]} for result in (json.loads(top), report)]
    run.equal(f"{name}: top", *kinds)


def writer(took=lambda at: 0.003, rtt=lambda at: 0.001, error=lambda at: 0, offset=lambda at: round(at * 2)):
    def build(traffic):
        link = traffic.link(rtt=rtt(0))
        for at in every(0.5):
            link.rtt = rtt(at)
            link.produce(at, offset(at), error(at), took=took(at))

    return build


def reader(position, end=lambda at: 5000 + 100 * at, replica=-1, length=60):
    def build(traffic):
        link, coordinator = traffic.link(), traffic.link()
        for at in every(1, 1, length):
            link.fetch(at, position(at), end(at), max(1, position(at + 1) - position(at)), replica=replica)
            if replica < 0 and at % 3 == 0:
                coordinator.heartbeat(at + 0.1, "readers")
                coordinator.commit(at + 0.2, "readers", position(at))

    return build


def retention(traffic):
    link = traffic.link()
    link.fetch(10, 100, 900, 0, error=1)
    link.fetch(11, 900, 905)


def migration(traffic):
    for broker, begin, base in ((1, 1, 9000), (2, 30, 50)):
        link = traffic.link(broker=broker, at=begin)
        for n, at in enumerate(every(0.5, begin + 1, begin + 25)):
            link.produce(at, base + n)


def truncation(*leaders):
    """After 40 s, the log lacks its last 30 records. Just before, Metadata names these leaders in turn."""

    def build(traffic):
        writer(offset=lambda at: round(at * 2) - 30 * (at > 40))(traffic)
        for n, leader in enumerate(leaders):
            traffic.link(at=40.1 + n / 10).metadata(40.15 + n / 10, leader=leader)

    return build


def replaced_leader(moved):
    """Broker 1 acknowledges writes until 40 s, although broker 2 leads from `moved` on and lacks the last ten."""

    def build(traffic):
        old, new = traffic.link(), traffic.link(broker=2)
        traffic.link().cluster_id(0.2, "one")
        for at in every(0.5):
            (new if at > 40 else old).produce(at, round(at * 2) - 10 * (at > 40))
        traffic.link(at=moved).metadata(moved + 0.1, leader=2)

    return build


def two_groups(traffic):
    broken, fine = traffic.link(), traffic.link(broker=2)
    for at in every(1):
        broken.heartbeat(at, "broken", 15)
        fine.heartbeat(at + 0.5, "fine")


def frozen_watermark(traffic):
    producer, consumer = traffic.link("producer"), traffic.link()
    for n, at in enumerate(every(1)):
        producer.produce(at, n)
        consumer.fetch(at + 0.1, min(n, 20), min(n + 1, 20))


def crash_loop(traffic):
    for at in every(6):
        link = traffic.link(at=at)
        link.heartbeat(at + 0.1, "readers")
        link.fetch(at + 0.2, 871, 900, 10)
        link.fetch(at + 0.3, 881, 900, 10)  # It prefetches before it fails.
        link.close(at + 0.5)


def short_connections(interval, work, closer=0):
    def build(traffic):
        for n, at in enumerate(every(interval, 10, 40)):
            link = traffic.link(f"producer-{n}" if interval < 1 else "app", at=at)
            work(link, at + 0.01)
            link.close(at + 0.05, closer)

    return build


def unanswered(link, at):
    link.request(at, 3, 0, bytes(4))


def without_sasl(link, at):
    link.exchange(at, 18, 0, b"", bytes(6))
    unanswered(link, at + 0.01)


def interrupted(link, at):
    link.produce(at)
    unanswered(link, at + 0.01)


def expired_certificate(link, at):
    hello = b"\x03\x03" + bytes(32) + b"\0\0\x02\xc0\x2f\x01\0"
    link.send(at, 0, ACK, b"\x16\x03\x01" + struct.pack(">HBxH", len(hello) + 4, 1, len(hello)) + hello)
    link.send(at + 0.01, 1, ACK, b"\x15\x03\x03\0\x02\x02\x2d")


def loop(interval, work, end=30):
    def build(traffic):
        link = traffic.link()
        for at in every(interval, 10, end):
            work(link, at)

    return build


def cut_off(broker, hosts):
    def build(traffic):
        for host in hosts:
            link = traffic.link(host=host, broker=broker)
            for at in every(1, 1, 30):
                link.produce(at)
            link.request(30, 3, 0, bytes(4), BACKOFF)

    return build


def advertised(address, refuses):
    def build(traffic):
        traffic.link().metadata(1, [host_of(1), address, host_of(3)])
        for at in every(10, 2, 42):
            if refuses:
                traffic.refused(at, address)
            else:
                Link(traffic, "", "172.16.1.1", address, 0).send(at, 0, SYN, delays=(0, 1, 3, 7))

    return build


def restart(traffic):
    link = traffic.link(broker=2, at=1)
    for at in every(1, 1.5, 19.5):
        link.produce(at)
    link.close(20, 1)
    for at in every(2, 21, 39):
        traffic.refused(at, host_of(2))


def join(took):
    body = text("readers") + struct.pack(">ii", 45000, 300000) + text("m") + text("consumer") + bytes(4)
    response = struct.pack(">hi", 0, 2) + text("range") + text("x") + text("m") + bytes(4)
    return lambda traffic: traffic.link().exchange(5, 11, 1, body, response, took)


def skip(traffic):
    link = traffic.link()
    link.fetch(10, 100, 9000, 10)
    link.fetch(11, 9000, 9005)


def beside_a_fast_producer(traffic):
    writer(took=lambda at: 0.4)(traffic)
    link = traffic.link("bystander", "172.16.1.9")
    for at in every(0.05):
        link.produce(at, topic="others")


def transfer(side, interval):
    """Metadata exchanges in which one side sends its message in 30 pieces."""

    def build(traffic):
        link = traffic.link()
        link.metadata(0.5)
        for at in every(8, 1, 33):
            if side == 1:
                link.request(at, 3, 0, bytes(4))
                header = struct.pack(">i", link.requests)
            else:
                link.requests += 1
                header = struct.pack(">hhi", 3, 0, link.requests) + text("app")
            message = (struct.pack(">i", 30 * 1400 - 4) + header).ljust(30 * 1400, b"\0")
            for n in range(30):
                sent = at + 0.01 + n * interval
                link.send(sent, side, ACK, message[n * 1400 : (n + 1) * 1400])
                link.send(sent + 0.0001, 1 - side, ACK)
            if side == 0:
                link.send(sent + 0.01, 1, ACK, struct.pack(">ii", 12, link.requests) + bytes(8))

    return build


def hole(acknowledged):
    """Captured at the broker, which gets only the end of a request."""

    def build(traffic):
        link = traffic.link()
        link.metadata(0.5)
        first = link.next[0]
        link.next[0] += 1448
        link.send(5, 0, ACK, bytes(300))
        if not acknowledged:
            link.next[0] = first
        link.send(5.001, 1, ACK)

    return build


def last_request(flags):
    def build(traffic):
        link = traffic.link()
        link.metadata(1)
        unanswered(link, 2)
        link.send(2.03, 1, flags)
        link.send(2.031, 0, ACK)

    return build


# TCP and TLS.
case("healthy", writer())
case("distant broker", writer(rtt=lambda at: 0.22))
case("full link", writer(rtt=lambda at: 0.4 if at > 20 else 0.001), {"! slow-acks": ONE})
case("power cut", cut_off(2, ["172.16.1.1", "172.16.1.2"]), {"! unacknowledged": TWO, "! no-response": TWO})
case("one dead path", cut_off(3, ["172.16.1.1"]), {"! unacknowledged": THREE, "! no-response": THREE}, "172.16.1.1")
case("a hole that stays", hole(False), {"! unacknowledged": ONE})
case("a hole in the capture", hole(True))
case("unroutable address", advertised("10.9.9.9", False), {"! connect-failed": {"address": "10.9.9.9:9092"}})
case("advertised loopback", advertised("127.0.0.1", True), {"! connect-failed": {"address": "127.0.0.1:9092"}})
case("restart", restart, {"! connect-failed": TWO, "closed-by-server": TWO}, "9 connections")
case("rejected", short_connections(2, without_sasl, 1), {"! closed-by-server": ONE}, "15 connections of app")
case("resets", short_connections(3, interrupted, 1), {"! closed-by-server": ONE})
case("resets between requests", short_connections(3, Link.produce, 1), {"! closed-by-server": ONE})
case("one close", last_request(FIN | ACK), {"closed-by-server": ONE})
case(
    "certificate", short_connections(2, expired_certificate, 1), {"! tls-handshake-failed": ONE}, "certificate_expired"
)
case("health checks", short_connections(0.2, lambda link, at: None))
case("cron job", short_connections(5, Link.produce))
case("a producer for each record", short_connections(0.1, Link.produce), {"! new-connections": {}}, "300 connections")

# Requests.
case("no response", last_request(ACK), {"! no-response": ONE})
case("slow broker", writer(took=lambda at: 0.3 if at > 20 else 0.003), {"! slow-responses": ONE})
case("slow from the start", writer(took=lambda at: 0.15), {"slow-responses": ONE}, "118 of 118")
case("one slow response", writer(took=lambda at: 0.45 if at == 20 else 0.003))
case("one slow producer", beside_a_fast_producer, {"! slow-responses": {**ONE, "clientId": "app"}})
pauses = loop(2, lambda link, at: link.produce(at, took=1.8 if at % 6 == 0 else 0.003), 60)
case("regular pauses", pauses, {"slow-responses": ONE})
case("slow requests", transfer(0, 0.2), {"! slow-transfer": {"clientId": "app"}}, "5.8 s")
case("slow responses", transfer(1, 0.2), {"! slow-transfer": {"clientId": "app"}}, "5.8 s")
case("quick transfer", transfer(1, 0.001))
case("full disk", writer(error=lambda at: 56 * (at > 20)), {"! requests-refused": ONE}, "KAFKA_STORAGE_ERROR")
case("an election", writer(error=lambda at: 6 * (20 < at < 23)), {"requests-refused": ONE})
case("errors that come back once", writer(error=lambda at: 6 * (at in (20, 21, 28, 29))))
case("flapping leader", writer(error=lambda at: 6 * (at % 8 < 1)), {"! requests-refused": EVENTS})
case("a job that always fails", loop(60, lambda link, at: link.produce(at, error=10), 600), {"! requests-refused": ONE})
case("a namesake in a working group", two_groups, {"! requests-refused": {"group": "broken"}})
case("metadata loop", loop(0.01, Link.metadata), {"! repeated-requests": APP}, "Metadata")
case("fetch loop", loop(0.004, lambda link, at: link.fetch(at, 5, 5, wait=0)), {"! repeated-requests": APP})
case("busy producer", loop(0.01, Link.produce))

# Readers and groups.
BEHIND = {"! short-responses": APP, "! commits-trailing": {**APP, "group": "readers"}}
case("slow consumer", reader(lambda at: 5000 + 40 * at), BEHIND)
case("a small deficit", reader(lambda at: 9600 * at, lambda at: 10000 * (at + 1), length=900), BEHIND)
case("lag beneath bursts", reader(lambda at: 50 * at, lambda at: 3000 * (1 + at // 30), length=600), BEHIND)
case("steady lag", reader(lambda at: 100 * at), {"short-responses": APP})
case("backfill", reader(lambda at: 170 * at), {"short-responses": APP})
case("one burst", reader(lambda at: 100 * at, lambda at: 100 * at + 100 if at < 20 else 9000))
case("slow follower", reader(lambda at: 40 * at, replica=2), {"! short-responses": {"clientId": "app"}})
case("new replica", reader(lambda at: 170 * at, replica=2))
case("crash loop", crash_loop, {"! refetched": {"clientId": "app"}}, "offset 871 of events-0")
case("skip", skip, {"! position-moved": {"clientId": "app"}}, "from 110 to 9000")
case("empty responses", loop(1, lambda link, at: link.fetch(at, 1500, 9000, 0)), {"! empty-responses": EVENTS})
case("frozen high watermark", frozen_watermark, {"! empty-responses": EVENTS}, "events-0 at offset 20")
case("long rebalance", join(40), {"! long-join": {"group": "readers"}})
case("first rebalance", join(3))

# Logs.
# Metadata v0 has no topic ids, so these may be new topics. shared_facts.py has the incidents.
case("truncation", truncation(2, 1), {"records-lost": EVENTS}, "continued at offset 51")
case("without an election it may be a new topic", truncation())
case("a replaced leader", replaced_leader(35), {"records-lost": EVENTS}, "continued at offset 71")
case("an election long before explains nothing", replaced_leader(5))
case("one topic in two clusters", migration)
case("retention", retention, {"! records-lost": APP, "! requests-refused": EVENTS}, "from 100 to 900")

# A quiet topic is judged in windows of ten seconds, and the skew begins in the middle of one.
traffic = Traffic()
link = traffic.link()
for n, at in enumerate(every(1, 1, 28)):
    link.produce(at, n // 8, partition=n % 7)
for n, at in enumerate(every(0.02, 28.5, 60)):
    link.produce(at, n, partition=7)
found = run.incidents(traffic.write(run.folder / "skew.pcap"))
began = [(i["cause"], i["start"][11:21]) for i in found]
run.equal("a hot partition begins with its first record", began, [("hot-partition", "10:00:28.5")])

# Real clusters: the fault that was injected, by the applications' logs.
for name, wanted, also in (
    ("advice/commit-from-outside", {"! requests-refused": {"group": "shipping"}}, ()),
    ("advice/commit-one-short", {"! refetched": {"clientId": "billing"}}, ["group-changes"]),
    ("advice/find-hanging-a", {"! open-transaction": {"transactionalId": "ledger-1"}}, ["stable-offset"]),
    ("advice/librdkafka-setting-a", {"! repeated-requests": {"clientId": "spin-alerts"}}, ()),
    ("advice/null-key", {"! requests-refused": {"topic": "healthchecks"}}, ()),
    ("advice/too-new-a", {"closed-by-server": {"clientId": "sarama"}}, ()),
    ("applications/cron-jobs", {}, ()),
    ("applications/frozen-client", {"fetch-gap": {"group": "stock"}}, ()),
    ("applications/misrouted", {"! requests-refused": {"topic": "partner-events"}}, ()),
    ("applications/share-backlog.jobs", {"! old-records": {"clientId": "transcoder"}}, ()),
    ("applications/share-locks-expire", {"! requests-refused": {"group": "thumbnails"}}, ()),
    ("applications/share-release", {"! redelivered": {"group": "senders"}}, ["old-records"]),
    ("applications/stale-follower-a", {"! empty-responses": {"topic": "prices"}}, ()),
    ("applications/static-member-gone", {"! commits-stalled": {"group": "indexer"}}, ()),
    ("applications/unknown-codec", {"! refetched": {"topic": "signups"}}, ["group-changes"]),
):
    (path,) = (TESTS / "data/captures").glob(name + "*")
    run.expect_lines(name, run.json("report", "--no-lint", path), wanted, also)
run.finish()
