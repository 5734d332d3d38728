#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The table of applications, and groups that are judged by what they owe."""

import re
import struct

from kit.incident_run import TESTS, Run
from traffic import ACK, Traffic, batch, every, host_of, partition_of, text

run = Run()


def report(*builds):
    traffic = Traffic()
    for build in builds:
        build(traffic)
    return run.json("report", "--no-lint", traffic.write(run.folder / "traffic.pcap"))


def real(name):
    return run.json("report", "--no-lint", *(TESTS / "data/captures/applications").glob(name + "*"))


def rows(result):
    return {a["name"]: a for a in result["applications"]}


def reader(result, group):
    return next(r for r in result["readers"] if r.get("group") == group)


def causes(result):
    return [i["cause"] for i in result["incidents"]]


def counts(work):
    return work["attempts"], work["completed"], work["failed"], work["unknown"]


def writer(name="writer", host="172.16.1.1", error=0, topic="events"):
    def build(traffic):
        link = traffic.link(name, host)
        for n, at in enumerate(every(0.25, 0.25, 30.25)):
            link.produce(at, 100 + n, error, topic)

    return build


def write_without_response(acks):
    def build(traffic):
        link = traffic.link("silent", broker=2)
        link.request(0.01, 0, 3, struct.pack(">hhi", -1, acks, 30000) + partition_of("other", 0) + batch(0, 1))
        link.send(0.02, 1, ACK)

    return build


def late_reader(name):
    def build(traffic):
        link = traffic.link(name)
        for at in every(1, 1, 31):
            link.fetch(at, 100 * at, 4100 + 100 * at, 100, topic=name)

    return build


# Outcomes. REQUEST_TIMED_OUT (7) leaves it open whether the broker has the records.
for error, wanted in (0, (120, 120, 0, 0)), (29, (120, 0, 120, 0)), (7, (120, 0, 0, 120)):
    run.equal(f"error {error}", counts(rows(report(writer(error=error)))["writer"]["work"]["stored"]), wanted)
row = rows(report(writer(), write_without_response(0)))["silent"]
run.equal(
    "acks=0 is unknown, and waits for nothing", (counts(row["work"]["stored"]), row["owed"]), ((1, 0, 0, 1), None)
)
row = report(writer(), write_without_response(-1))["applications"][0]
run.equal(
    "work that is stuck throughout 30 s",
    (row["name"], round(row["delayMs"], -3), row["waitsFor"], row["owed"], row["owedPartial"]),
    ("silent", 15000, "unanswered", 1, True),
)

# Rows and their order.
ids = ["shop-1", "shop-2", "shop-3f2b8c1e-0d4a-4c6b-9a7e-5b1d2c3e4f50-StreamThread-1-producer", "s3", "producer-1"]
result = report(*map(writer, ids), writer("producer-2", "172.16.1.2"))
run.equal("names", sorted(rows(result)), ["producer@172.16.1.1", "producer@172.16.1.2", "s3", "shop"])
run.equal("instances add up", rows(result)["shop"]["work"]["stored"]["completed"], 360)
result = report(*map(late_reader, "abcdefghij"), writer(error=29))
first, second = result["applications"][:2]
run.equal("failing work comes before steady lateness", (first["name"], first["waitsFor"]), ("writer", "refused"))
# The readers are 40 s late, but the capture shows a record wait only from their first fetch to their last, for 29 s.
run.equal("whose age is a lower bound", (round(second["delayMs"], -3), second["delayPartial"]), (14000, True))
run.equal("and has no reason", second["waitsFor"], None)
run.equal("the table raises no incident", causes(report(late_reader("a"))), [])


def monitored_group(heartbeats, fetches, on_broker=True, assigned=True):
    """A group that commits nothing, and whose offset a monitoring tool looks up once."""

    def build(traffic):
        where = partition_of("events", 0)
        response = where + struct.pack(">q", 50) + text("") + bytes(2)
        exporter = traffic.link("exporter", "172.16.1.9")
        exporter.exchange(10, 9, 1, text("sinks") + where, response)
        if heartbeats and assigned:
            assignment = bytes(2) + where + bytes(4)
            member = (
                text("m") + text("sink") + text("/172.16.1.5") + struct.pack(">ii", 0, len(assignment)) + assignment
            )
            group = bytes(2) + b"".join(map(text, ("sinks", "Stable", "consumer", "range")))
            one = struct.pack(">i", 1)
            exporter.exchange(10.5, 15, 0, one + text("sinks"), one + group + one + member)
        follower = traffic.link("fetcher", host_of(2))
        for at in every(0.6, 1, 30) if on_broker else []:
            follower.fetch(at, 0, 0, topic="other", replica=2)
        coordinator, leader = (traffic.link("sink", "172.16.1.5") for _ in range(2))
        for at in every(1, 1, 30):
            if heartbeats:
                coordinator.heartbeat(at, "sinks")
            if fetches:
                leader.fetch(at + 0.1, 96 + 4 * at, 100 + 4 * at)

    return build


result = report(writer(), monitored_group(heartbeats=True, fetches=False))
state = reader(result, "sinks")
run.equal(
    "a member that reads nothing",
    (causes(result), state["lag"], round(state["behindMs"], -3), state["behindAtLeast"]),
    (["consumer-stopped"], 170, 30000, True),
)
run.equal("a sink that commits rarely", causes(report(writer(), monitored_group(True, True))), [])
run.equal("a topic that it may have left", causes(report(writer(), monitored_group(True, False, assigned=False))), [])
result = report(writer(), monitored_group(False, False), late_reader("a"))
run.equal("an abandoned group follows live ones", (causes(result), list(rows(result))[:2]), ([], ["a", "sinks"]))
result = report(writer(), monitored_group(False, False, on_broker=False))
run.equal("commits may be out of sight", (causes(result), reader(result, "sinks")["behindMs"]), ([], None))
run.equal("so its delay and backlog are unknown", [rows(result)["sinks"][k] for k in ("delayMs", "owed")], [None] * 2)


def commits(traffic):
    link = traffic.link()
    for at, offset in enumerate([1000, 1010, 0, 30, 50], 1):
        link.commit(at, "readers", offset)


run.equal("commits after a rewind", rows(report(commits))["readers"]["work"]["committed"]["completed"], 10 + 50)


def failing(name, begin, end):
    def build(traffic):
        link = traffic.link(name)
        for at in every(1, 1, 300):
            link.produce(at, at, 29 if begin <= at <= end else 0, name)

    return build


run.equal(
    "present trouble comes first", list(rows(report(failing("old", 0, 99), failing("now", 280, 300)))), ["now", "old"]
)


def two_topics(end_of_first):
    """A consumer that advances by 20 records a second on one topic, and not at all on the other."""

    def build(traffic):
        link, other = traffic.link(), traffic.link("other", "172.16.1.9")
        for at in every(1, 1, 41):
            other.produce(at, end_of_first(at), topic="first")
            other.produce(at + 0.1, 500 + 10 * at, topic="second")
            if at % 5 == 0:
                link.heartbeat(at + 0.2, "readers")
                link.commit(at + 0.3, "readers", 20 * at, "first")
                link.commit(at + 0.4, "readers", 0, "second")

    return build


run.equal("it leaves a partition unread", causes(report(two_topics(lambda at: 20 * at))), ["consumer-stopped"])
run.equal("a slow reader has not stopped", causes(report(two_topics(lambda at: 900 + 18 * at))), ["consumer-lag"])

# Real clusters. The figures are from the applications' logs and from Kafka's Admin API.
result = real("static-member-gone")
state, incident = reader(result, "indexer"), result["incidents"][0]
run.equal("the owner is named", (incident["cause"], incident["culprit"]["clientId"]), ("consumer-stopped", "indexer-2"))
run.expect("half of the partitions stand still", state["behindMs"] > 25000 and state["trend"] == "losing", state)
run.equal("its row", [result["applications"][0][k] for k in ("name", "owed", "owedPartial")], ["indexer", 3135, True])
run.equal("others keep up", [reader(result, "ledger")[k] for k in ("behindMs", "trend")], [0, "steady"])

result = real("share-release")
work = rows(result)["senders"]["work"]
run.equal("a share group that releases all", (causes(result), work["accepted"]["completed"]), (["consumer-stopped"], 0))
for name in "share-backlog.jobs", "share-backlog.broker":
    result = real(name)
    run.equal(name, causes(result), ["consumer-lag"])
    run.expect("its records are 95 to 125 s old", 95000 <= reader(result, "transcoders")["behindMs"] <= 130000)

result = real("share-locks-expire")
run.equal(
    "two rounds of late acceptances",
    (causes(result), rows(result)["thumbnails"]["failed"]["refused"]),
    (["requests-refused"], 284),
)
row = real("revocation-hangs")["applications"][0]
run.equal("heartbeats alone show no health", (row["delayMs"], "heartbeats" in row["waitDetail"]), (None, True))

run.expect("refused retries are no skew", "hot-partition" not in causes(real("misrouted")))
run.expect("refused joins are no rebalances", "rebalance-storm" not in causes(real("refused-joins")))
result = real("stale-follower")
run.expect("a stale follower", any("behind the leader" in i["summary"] for i in result["incidents"]), causes(result))
run.expect(
    "no record is older than 100 s", 0 < reader(real("behind-after-burst"), "profile-cache")["behindMs"] <= 100e3
)
run.expect("a growing lag is not steady", reader(real("crash-loop"), "totals")["trend"] in ("losing", None))
run.expect("a few records in each partition", reader(real("keeps-up"), "billing")["behindMs"] > 60000)

# The process is frozen for 9 s at a time, which no packet says. By its log, records waited for up to 8.9 s.
for row in (rows(real("frozen-client"))[name] for name in ("stock", "auction")):
    bound = re.search(r"at least ([\d.]+) s", row["waitDetail"])
    run.expect("a wait without a reason", row["waitsFor"] is None and bound and 8 < float(bound[1]) <= 9, row)
# By the logs, the group is 555 records behind, and its oldest record waited for 22 s on average.
row = rows(real("unknown-codec"))["welcome"]
run.equal("after a rebalance, other hosts may have committed", row["owed"], None)
run.expect("and its age", row["delayPartial"] and 0 < row["delayMs"] <= 22000, row)
# Another machine has taken a broker's address. A third of the writes wait in the producers' buffers.
found = rows(real("leak-and-address"))
run.expect("victims are not blamed", all(row["waitsFor"] != "itself" for row in found.values()), found)
run.equal("a hidden queue has no age", found["label-api"]["delayMs"], None)
# Every record is read within 0.1 s.
run.equal("brief waits have no reason", {row["waitsFor"] for row in rows(real("cron-jobs")).values()}, {None})
run.finish()
