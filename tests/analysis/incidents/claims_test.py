#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An incident or an operation says what the packets show, and gives a reason only with a proof."""

import re
import struct

from cluster import host_of
from kit.incident_run import SAMPLE, TESTS, Run
from traffic import ACK, every, healthy_traffic, text

run = Run()
GUESS = re.compile(r"\b(probably|likely|presumably|as after|was down|so it is)\b")


def report(build, *options):
    traffic = healthy_traffic()
    build(traffic)
    return run.json("report", "--no-lint", *options, traffic.write(run.folder / "traffic.pcap"))


def check_real_captures():
    reasons = {}
    for path in [SAMPLE, *sorted((TESTS / "data/captures").glob("[abco]*/*.pcap.zst"))]:
        for incident in run.json("report", path)["incidents"]:
            said = " ".join([incident["summary"], incident["next"], *incident["symptoms"]])
            run.expect(f"{path.name}: no guess", not GUESS.search(said), said)
            run.equal(f"{path.name}: the doubt", incident["doubt"] is None, incident["confidence"] == "high")
            if common := [row["reason"] for row in incident["commonReasons"] if row["check"]]:
                run.equal(f"{path.name}: fixed reasons", common, reasons.setdefault(incident["cause"], common[:3]))
    run.expect("a stall has common reasons", "broker-stall" in reasons, reasons)
    run.expect("a throttle time is the reason", "throttled" not in reasons, reasons)
    for form in "text", "html":
        page = run.run("report", "--format", form, SAMPLE).stdout
        run.expect(f"{form} has the common reasons", reasons["broker-stall"][-1] in page, page[:2000])


def refusals(old_connection_works, *options):
    def build(traffic):
        link = traffic.link(broker=2)
        for at in every(1, 1.5, 60.5 if old_connection_works else 19.5):
            link.produce(at)
        if not old_connection_works:
            link.close(19, 1)
        for at in every(1, 20, 60):
            traffic.refused(at, host_of(2))

    return [(i["cause"], i["confidence"], i["end"], i["summary"][:14]) for i in report(build, *options)["incidents"]]


def incomplete_response(traffic):
    """The size field promises two bytes more than the response has."""
    link = traffic.link()
    link.metadata(1)
    link.request(2, 3, 0, bytes(4))
    link.send(2.001, 1, ACK, struct.pack(">ii", 14, link.requests) + bytes(8))
    link.close(32)


def operations(*events):
    """Each event is a time, a member, and whether it leaves, joins for the first time or joins again."""

    def build(traffic):
        for at, member, what in events:
            link = traffic.link(member, at=at - 0.1)
            if what == "leaves":
                link.exchange(at, 13, 0, text("g") + text(member), bytes(2))
                continue
            body = text("g") + struct.pack(">i", 45000) + text(member * (what == "rejoins")) + text("x") + bytes(4)
            link.exchange(at, 11, 0, body, struct.pack(">hi", 0, at) + text("range") + text(member) * 2 + bytes(4))

    return [operation["kind"] for operation in report(build)["operations"]]


def shrinking_lag(skips):
    def build(traffic):
        link, position = traffic.link(), 100
        for at in every(1, 1, 50):
            if skips:
                link.fetch(at, position, 20000, 0, error=1)
                position += 290
            link.fetch(at + 0.1, position, 20000, 10 if skips else 300)
            position += 10 if skips else 300

    return [operation["kind"] for operation in report(build)["operations"]]


def election(traffic):
    """Errors come well before a response names another leader."""
    link = traffic.link()
    link.metadata(1)
    for at in every(1, 2, 22):
        link.produce(at, error=6 * (at == 21))
    link.metadata(29, leader=2)


def long_wait(traffic):
    traffic.link().produce(5, took=8.067)


def errors_at_the_start(traffic):
    link = traffic.link()
    link.send(0.5, 1, ACK, struct.pack(">ii", 12, 0) + bytes(8))
    for at in every(1, 1, 6):
        link.produce(at, error=19)


check_real_captures()
found = [(operation["kind"], operation["start"][11:19]) for operation in report(election)["operations"]]
run.equal("an election is dated by its proof", found, [("leader-election", "10:00:29")])
detail = report(long_wait)["applications"][0]["waitDetail"]
run.expect("a lower bound is rounded down", "at least 8.0 s" in detail, detail)
summary = report(errors_at_the_start)["incidents"][0]["summary"]
run.expect("a response without its request may have failed too", summary.startswith("At least 5 writes"), summary)
run.equal("a broker that stops", refusals(False), [("broker-down", "high", None, "40 connections")])
run.equal("an address that still sends", refusals(True), [("broker-down", "low", None, "40 connections")])
run.equal("also without that connection's start", refusals(True, "--from", "+19.8s"), refusals(True))
found = [(i["cause"], i["confidence"]) for i in report(incomplete_response)["incidents"]]
run.equal("a response that has begun is no silence, but the client waits", found, [("slow-requests", "low")])
deploy = (10, "a", "leaves"), (12, "c", "joins"), (20, "b", "leaves"), (22, "d", "joins")
run.equal("members are replaced", operations(*deploy), ["rolling-deploy"])
scaling = (5, "b", "joins"), (7, "c", "joins"), (20, "b", "leaves"), (30, "c", "leaves"), (31, "a", "rejoins")
run.equal("a group grows and shrinks", operations(*scaling), [])
run.equal("a lag that is read", shrinking_lag(False), ["backfill"])
run.equal("a lag that is skipped", shrinking_lag(True), [])
run.finish()
