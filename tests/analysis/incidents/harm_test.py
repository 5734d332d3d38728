#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Each kind of harm is an incident without a detector for its cause, and its harmless likeness is none."""

import itertools
import struct
import subprocess

from cluster import host_of
from kit.incident_run import Run, brief
from traffic import ACK, SYN, Link, Traffic, every, healthy_traffic, text

run = Run()
APP = {"address": "172.16.1.1", "clientId": "app"}
EVENTS = {"topic": "events"}
BACKOFF = (0, 0.2, 0.6, 1.4, 3, 6.2, 12.6)
captures = {}


def case(name, build, cause=None, confidence="high", culprit=None, says="", operations=()):
    traffic = healthy_traffic()
    build(traffic)
    captures[name] = traffic.write(run.folder / f"{name}.pcap")
    report = run.json("report", "--no-lint", captures[name])
    found = report["incidents"]
    run.equal(name, [(i["cause"], i["confidence"]) for i in found], [(cause, confidence)] if cause else [])
    run.equal(f"{name}: operations", [o["kind"] for o in report["operations"]], list(operations))
    for incident in found:
        run.expect(f"{name}: the culprit", (culprit or {}).items() <= incident["culprit"].items(), incident["culprit"])
        run.expect(f"{name}: the summary", says in incident["summary"], incident["summary"])
        run.expect(f"{name}: evidence, victims and advice", all(incident[k] for k in ("evidence", "affected", "next")))
    parts = [run.folder / f"{n}.kps" for n in range(3)]
    for n, part in enumerate(parts):
        run.run("report", "--no-lint", "--shard", f"{n}/3", "--save", part, captures[name])
    run.equal(f"{name}: merged", brief(run.json("merge", *parts)["incidents"]), brief(found))
    last = run.run("top", "--interval", "2m", "--format", "ndjson", captures[name]).stdout
    run.expect(f"{name}: top", (f'"cause":"{cause}"' if cause else '"incidents":[]') in last, last[:300])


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


def reset(first):
    def build(traffic):
        link = traffic.link()
        link.fetch(10, first, 900, 0, error=1)
        link.fetch(11, 900, 905)

    return build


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


def moving_leader(traffic):
    links, leader = [traffic.link(broker=n) for n in (1, 2)], 0
    for n, at in enumerate(every(0.5)):
        links[leader].produce(at, n, error=6 * (at % 6 == 0))
        leader ^= at % 6 == 0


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


def restart(announced, leader=1):
    def build(traffic):
        for begin, end in ((1, 20), (40, 59)):
            link = traffic.link(broker=2, at=begin)
            for at in every(1, begin + 0.5, end - 0.5):
                link.produce(at)
            link.close(end, int(end == 20))
        if announced:
            traffic.link("2", host_of(2), at=19).exchange(19.1, 7, 1, struct.pack(">i", 2), bytes(6))
        link = traffic.link()
        for at in every(2, 21, 39):
            traffic.refused(at, host_of(2))
            link.metadata(at, leader=leader)

    return build


def join(took):
    body = text("readers") + struct.pack(">ii", 45000, 300000) + text("m") + text("consumer") + bytes(4)
    response = struct.pack(">hi", 0, 2) + text("range") + text("x") + text("m") + bytes(4)
    return lambda traffic: traffic.link().exchange(5, 11, 1, body, response, took)


case("healthy", writer())
case(
    "slow broker",
    writer(took=lambda at: 0.3 if at > 20 else 0.003),
    "slow-requests",
    culprit={"broker": 1},
    says="behind earlier requests",
)
case("slow from the start", writer(took=lambda at: 0.15), "slow-requests", "low", {"broker": 1}, "other brokers")
case("one slow response", writer(took=lambda at: 0.45 if at == 20 else 0.003))
case("distant broker", writer(rtt=lambda at: 0.22))
case("full link", writer(rtt=lambda at: 0.4 if at > 20 else 0.001), "slow-network", culprit={"broker": 1})
case("long rebalance", join(40), "slow-requests", "low", {"group": "readers"})
case("first rebalance", join(3))
case("full disk", writer(error=lambda at: 56 * (at > 20)), "requests-refused", culprit={"broker": 1}, says="STORAGE")
case("errors alone show no election", writer(error=lambda at: 6 * (20 < at < 23)))
case(
    "flapping leader",
    writer(error=lambda at: 6 * (at % 8 < 1)),
    "requests-refused",
    "low",
    says="for events-0 the error came back 6 times",
)
case("errors that come back once", writer(error=lambda at: 6 * (at in (20, 21, 28, 29))))
case("retries that succeed", writer(error=lambda at: 51 * (at % 2 > 0)))
case("truncation", truncation(2, 1), "records-lost", says="30 acknowledged", operations=["leader-election"])
case("without an election it may be a new topic", truncation(), "records-lost", "low", says="went back")
case("one topic in two clusters", migration, "records-lost", "low")
case("retention", reset(100), "records-lost", culprit=APP, says="skipped 800 offsets")
case("a start at offset 0", reset(0))
case("slow consumer", reader(lambda at: 5000 + 40 * at), "consumer-lag", culprit={**APP, "group": "readers"})
case("steady lag", reader(lambda at: 100 * at))
case("backfill", reader(lambda at: 170 * at), operations=["backfill"])
case("one burst", reader(lambda at: 100 * at, lambda at: 100 * at + 100 if at < 20 else 9000), operations=["backfill"])
case("slow follower", reader(lambda at: 40 * at, replica=2), "slow-replication", culprit={"broker": 2})
case("new replica", reader(lambda at: 170 * at, replica=2), operations=["replica-catch-up"])
case("crash loop", crash_loop, "consumer-stopped", culprit=APP, says="offset 871 of events-0")
case("rejected", short_connections(2, without_sasl, 1), "connections-rejected", culprit=APP)
case("resets", short_connections(3, interrupted, 1), "connections-rejected", culprit=APP)
case("certificate", short_connections(2, expired_certificate, 1), "connections-rejected", says="certificate_expired")
case("health checks", short_connections(0.2, lambda link, at: None))
case("cron job", short_connections(5, Link.produce))
case("a producer for each record", short_connections(0.1, Link.produce), "request-storm", says="new connections")
case("metadata loop", loop(0.02, Link.metadata), "request-storm", culprit=APP, says="Metadata")
offsets = loop(0.004, lambda link, at: link.exchange(at, 9, 1, text("g") + bytes(4), bytes(4)))
case("offset loop", offsets, "request-storm", "low", culprit=APP, says="most were OffsetFetch")
case("fetch loop", loop(0.004, lambda link, at: link.fetch(at, 5, 5, wait=0)), "request-storm", culprit=APP)
case("busy producer", loop(0.01, Link.produce))
case("power cut", cut_off(2, ["172.16.1.1", "172.16.1.2"]), "broker-down", culprit={"broker": 2})
case("one dead path", cut_off(3, ["172.16.1.1"]), "unreachable", says="172.16.1.1 and broker 3")
case("unroutable address", advertised("10.9.9.9", False), "unreachable", "low", {"broker": 2}, "advertises")
case("advertised loopback", advertised("127.0.0.1", True), "unreachable", culprit={"broker": 2}, says="advertises")
case("graceful restart", restart(True), operations=["graceful-restart"])
case("unannounced restart", restart(False), "broker-down", culprit={"broker": 2})
case("last replica", restart(True, -1), "broker-down", culprit={"broker": 2}, says="events-0 had no leader")


def both(*builds):
    return lambda traffic: [build(traffic) for build in builds]


def bystander(broker, interval, took):
    def build(traffic):
        link = traffic.link("bystander", "172.16.1.9", broker)
        for at in every(interval):
            link.produce(at, topic="others", took=took)

    return build


def skip(traffic):
    link = traffic.link()
    link.fetch(10, 100, 9000, 10)
    link.fetch(11, 9000, 9005)


case("lag beneath bursts", reader(lambda at: 50 * at, lambda at: 3000 * (1 + at // 30), length=600), "consumer-lag")
case("a small deficit", reader(lambda at: 9600 * at, lambda at: 10000 * (at + 1), length=900), "consumer-lag")
case("skip", skip, "records-lost", "low", APP, "skipped 8,890 offsets")
case("rewind", reader(lambda at: 100 * at + 4900 * (at < 20)), "consumer-lag", "low", APP, "went back")
case("a job that always fails", loop(60, lambda link, at: link.produce(at, error=10), 600), "requests-refused")
case(
    "every partition fails",
    loop(0.2, lambda link, at: link.produce(at, error=6, partition=round(at * 5))),
    "requests-refused",
    "low",
)
case("moving leader", moving_leader, "requests-refused", "low", APP, "came back")
case("a namesake in a working group", two_groups, "requests-refused", "low", {"group": "broken"})
case(
    "flapping coordinator",
    loop(1, lambda link, at: link.heartbeat(at, "readers", 16 * (at % 4 > 0)), 60),
    "requests-refused",
    "low",
    says="for readers the error came back",
)
case("frozen high watermark", frozen_watermark, "slow-replication", "low", says="events-0 at offset 20")
case("empty responses", loop(1, lambda link, at: link.fetch(at, 1500, 9000, 0)), "consumer-stopped", "low", EVENTS)
case("resets between requests", short_connections(3, Link.produce, 1), "connections-rejected", "low", APP)
case("rare errors", loop(250, lambda link, at: link.produce(at, error=10), 760), "requests-refused", "low")
case("one slow producer", both(writer(took=lambda at: 0.4), bystander(1, 0.05, 0.003)), "slow-requests", "low")
case(
    "regular pauses",
    loop(2, lambda link, at: link.produce(at, took=1.8 if at % 6 == 0 else 0.003), 60),
    "slow-requests",
    culprit={"broker": 1},
)

traffic = Traffic()
both(writer(error=lambda at: 56), reader(lambda at: 40 * at), bystander(2, 0.5, 0.25))(traffic)
found = brief(run.incidents(traffic.write(run.folder / "two.pcap")))
run.equal(
    "refused writes explain no lag, but a failed disk leaves open whose fault it is",
    [f[:2] for f in found],
    [("requests-refused", "high"), ("slow-requests", "low"), ("consumer-lag", "low")],
)


def status(*arguments):
    return subprocess.run([run.kparse, *map(str, arguments)], capture_output=True, check=False).returncode


STATUSES = {"healthy": (0, 0, 0), "slow from the start": (1, 1, 0), "full disk": (1, 1, 1)}
for (name, wanted), command in itertools.product(STATUSES.items(), ("report", "merge")):
    saved = run.folder / "saved.kps"
    run.run("report", "--save", saved, captures[name])
    source = saved if command == "merge" else captures[name]
    got = tuple(status(command, f"--fail-on-incident{level}", source) for level in ("", "=low", "=HIGH"))
    run.equal(f"{command} --fail-on-incident, {name}", got, wanted)
for options, wanted in (
    (["--brief"], 2),
    (["high"], 2),
    (["--filter", "port 1"], 3),
    (["--filter", "dst port 9092"], 3),
):
    run.equal(
        f"--fail-on-incident {options}", status("report", "--fail-on-incident", *options, captures["healthy"]), wanted
    )
run.equal("an unknown level", status("report", "--fail-on-incident=some", captures["healthy"]), 2)

lines = run.run("report", "--no-lint", captures["healthy"]).stdout.splitlines()
run.equal("the verdict says that no consumer was seen", lines[3], "Could not be judged: the lag of consumers.")
verdict, _, rest = run.run("report", captures["full disk"]).stdout.partition("\nFindings\n")
run.expect("an explained finding is listed once", "KP-ERR-REFUSED" in verdict and "KP-ERR-REFUSED" not in rest, verdict)
run.expect("another finding stays apart", "KP-CRC" in rest and "KP-CRC" not in verdict, rest[:500])

for name, end, is_incomplete in (("in flight", 30.1, False), ("overdue", 35, True)):
    traffic = Traffic()
    writer(took=lambda at: 0.3)(traffic)
    first = min(p.time_ns for p in traffic.packets)
    traffic.packets = [p for p in traffic.packets if 10.1 < (p.time_ns - first) / 1e9 < 30.1]
    traffic.link("other", at=29).metadata(end)
    report = run.run("report", "--no-lint", traffic.write(run.folder / "cut.pcap")).stdout
    run.equal(
        f"a request that is {name} at the end",
        ("without a response" in report, "without a request" in report),
        (is_incomplete, False),
    )

# A quiet topic is judged in windows of ten seconds, and the skew begins in the middle of one.
traffic = Traffic()
link = traffic.link()
for n, at in enumerate(every(1, 1, 28)):
    link.produce(at, n // 8, partition=n % 7)
for n, at in enumerate(every(0.02, 28.5, 60)):
    link.produce(at, n, partition=7)
report = run.json("report", "--no-lint", traffic.write(run.folder / "skew.pcap"))
began = [(i["cause"], i["start"][11:21]) for i in report["incidents"]]
run.equal("a hot partition begins with its first record", began, [("hot-partition", "10:00:28.5")])
run.finish()
