#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The state of readers, inferred topic names, and work that did or did not get done."""

import base64
import json
import struct

from cluster import START
from kit.incident_run import SAMPLE, TESTS, Run, instant
from traffic import Traffic, every, host_of, text

run = Run()
BUSY = TESTS / "data/captures/busy"


def report(build, *options):
    traffic = Traffic()
    build(traffic)
    return run.json("report", "--no-lint", *options, traffic.write(run.folder / "traffic.pcap"))


BEHIND = ["commits-trailing", "short-responses"]


def causes(result):
    return sorted(i["cause"] for i in result["incidents"])


def consumer(position, end, topic="events", metadata=True):
    def build(traffic):
        link, coordinator = traffic.link(), traffic.link()
        for at in every(1, 1, 41):
            if metadata and at % 10 == 2:
                coordinator.metadata(at)
            link.fetch(at, position(at), end(at), position(at + 1) - position(at), topic=topic)
            if at % 5 == 0:
                coordinator.heartbeat(at + 0.1, "readers")
                coordinator.commit(at + 0.2, "readers", position(at + 1), topic)

    return build


flat = consumer(lambda at: 100 * at, lambda at: 30100 + 100 * at)
result = report(flat, "--max-lag", "20s")
(state,) = result["readers"]
run.equal("five minutes behind", causes(result), BEHIND)
run.equal(
    "its state",
    (state["lag"], round(state["behindMs"], -4), state["trend"], state["partial"]),
    (30000, 300_000, "steady", False),
)
run.equal("below --max-lag", causes(report(flat, "--max-lag", "10m")), [])
capture, saved = run.folder / "traffic.pcap", run.folder / "saved.kps"
run.run("report", "--no-lint", "--max-lag", "10m", "--save", saved, capture)
run.equal("a merge keeps the threshold", causes(run.json("merge", saved)), [])
merged = run.json("merge", "--max-lag", "20s", saved)
run.equal("or takes another", (causes(merged), merged["readers"]), (BEHIND, [state]))
for limit, wanted in ("20s", BEHIND), ("10m", []):
    lines = run.run("top", "--interval", "2m", "--max-lag", limit, "--format", "ndjson", capture).stdout.splitlines()
    run.equal(f"top --max-lag {limit}", causes(json.loads(lines[0])), wanted)

for options, is_steady in (["--from", "+10s"], True), (["--from", "+20s"], False):
    trends = [r["trend"] for r in run.json("report", "--no-lint", "--max-lag", "10m", *options, capture)["readers"]]
    run.equal(f"a steady trend needs time: {options}", trends == ["steady"], is_steady)

result = report(consumer(lambda at: 300 * at, lambda at: 30100 + 100 * at))
run.equal("catching up", (causes(result), result["readers"][0]["trend"]), ([], "gaining"))
result = report(consumer(lambda at: 100 * at, lambda at: 100 + 100 * at))
run.equal("keeping up", (causes(result), result["readers"][0]["behindMs"]), ([], 0))


def without_commits(traffic):
    link = traffic.link()
    for at in every(1, 1, 61):
        link.fetch(at, 100 * at, 30100 + 100 * at, 100)


run.equal(
    "--from during a Fetch",
    causes(report(without_commits, "--max-lag", "20s", "--from", "+10.001s")),
    ["short-responses"],
)


def replication(follower, leader):
    return lambda traffic: traffic.link("fetcher", follower, leader).fetch(2, 0, 10, topic="other", replica=7)


for what, more, partial in (
    ("one member's host", lambda traffic: None, True),
    ("two containers on it", lambda traffic: traffic.link(host="172.16.1.2").heartbeat(2, "readers"), True),
    ("a broker on it", replication("172.16.1.1", 1), True),
    ("another broker's replication", replication(host_of(3), 2), True),
    ("Metadata", lambda traffic: traffic.link().metadata(0.5), False),
    ("the coordinator as a leader", replication(host_of(2), 1), False),
    ("the coordinator as a follower", replication(host_of(1), 2), False),
):
    traffic = Traffic()
    consumer(lambda at: 100 * at, lambda at: 30100 + 100 * at, metadata=False)(traffic)
    more(traffic)
    traffic.write(capture)
    mark = "≥ " if partial else ""
    table = " ".join(run.run("report", "--no-lint", "--all", "--save", saved, capture).stdout.split())
    run.expect(f"the table with {what}", f"readers {mark}30,000 1 of {mark}1 " in table, table)
    top = run.run("top", "--by", "group", "--interval", "2m", "--format", "ndjson", capture).stdout.splitlines()
    rows = run.json("report", capture)["readers"][0], run.json("merge", saved)["readers"][0], json.loads(top[-1])
    run.equal(f"report, merge and top with {what}", [row["partial"] for row in rows], [partial] * 3)
    run.equal("steady needs every partition", rows[0]["trend"], None if partial else "steady")


def abandoned(traffic):
    consumer(lambda at: 1000 * at, lambda at: 1000 + 1000 * at)(traffic)
    writer, coordinator = traffic.link("writer"), traffic.link()
    for at in every(5, 1, 41):
        writer.produce(at, 600 + 10 * at, topic="forgotten")
        coordinator.commit(at + 0.5, "readers", 500, "forgotten")


run.expect_lines("one abandoned partition", report(abandoned), {"! commits-stalled": {"topic": "forgotten"}})


def discarding(traffic):
    link = traffic.link()
    for n in range(5):
        link.fetch(1 + n, 10 * n, 100)


run.equal("records sent again", report(discarding)["readers"][0]["sentAgain"], 90 + 80 + 70 + 60)


def transactions(commits):
    def build(traffic):
        link = traffic.link()
        for at in every(1, 1, 30):
            link.exchange(at, 26, 0, text("billing") + struct.pack(">qh?", 7, 0, commits(at)), bytes(6))

    return build


run.equal("transactions that abort", causes(report(transactions(lambda at: False))), ["transactions-aborted"])
run.equal("a few aborts", causes(report(transactions(lambda at: at % 4 > 0))), [])

# Crafted traffic with timestamps, CRCs and topic ids.
NOW = round(instant(START) * 1000)
IDS = {name: base64.urlsafe_b64encode(name.ljust(16).encode()).decode()[:22] for name in ("source", "mirror")}


def records(base, number, count=1, age=0):
    return [{"baseOffset": base, "records": [{"value": f"v{number}", "timestamp": NOW + number - age}] * count}]


def produce(topic, offset, count=1, error=0):
    data = [{"name": topic, "partitionData": [{"records": records(0, offset, count)}]}]
    answer = {"responses": [{"name": topic, "partitionResponses": [{"baseOffset": offset, "errorCode": error}]}]}
    return {"request": "Produce", "version": 9, "body": {"acks": -1, "topicData": data}, "answer": answer}


def fetch(topic, offset, count=1, age=0, took="1ms"):
    body = {"maxWaitMs": 5000, "topics": [{"topicId": IDS[topic], "partitions": [{"fetchOffset": offset}]}]}
    partition = {"highWatermark": offset + count, "records": records(offset, offset, count, age)}
    answer = {"responses": [{"topicId": IDS[topic], "partitions": [partition]}]}
    return {"request": "Fetch", "version": 13, "body": body, "answer": answer, "took": took}


def commit(offset, *topics):
    body = {"groupId": "g", "topics": [{"name": t, "partitions": [{"committedOffset": offset}]} for t in topics]}
    answer = {"topics": [{"name": t, "partitions": [{}]} for t in topics]}
    return {"request": "OffsetCommit", "version": 8, "body": body, "answer": answer}


def crafted(steps, offsets=range(500, 520)):
    script = {"start": START, "steps": [step for n in offsets for step in steps(n)]}
    return run.json("report", "--no-lint", run.craft("steps", script))


for what, steps, wanted in (
    ("one batch", lambda n: [produce("source", n), fetch("source", n)], ["source"]),
    ("a batch that is copied", lambda n: [fetch("source", n), produce("mirror", n), fetch("source", n)], []),
    ("a batch in two topics", lambda n: [produce("source", n), produce("mirror", n), fetch("source", n)], []),
    ("commits", lambda n: [fetch("source", n), commit(n + 1, "source")], ["source"]),
    ("offsets that cross", lambda n: [fetch("source", n), commit(4 * n - 1530, "mirror")], []),
    ("commits for a mirror too", lambda n: [fetch("source", n), commit(n + 1, "mirror", "source")], []),
    ("fetches of a mirror too", lambda n: [fetch("mirror", n), fetch("source", n), commit(n + 1, "source")], []),
):
    names = {t["topic"]: t["topicId"] for t in crafted(steps)["topics"] if t.get("nameInferred")}
    run.equal(f"names from {what}", names, {name: IDS[name] for name in wanted})

# A mirror is a day behind its source, and its timestamps advance as fast as the clock.
result = crafted(lambda n: [fetch("mirror", n, 20, age=86_400_000 - 149 * n, took="3s")], range(500, 900, 20))
run.equal("old timestamps at the end of the log", (causes(result), result["readers"]), ([], []))
run.equal(
    "batches that are split",
    causes(crafted(lambda n: [produce("t", 4 * n, 4, 10), produce("t", 4 * n, 2), produce("t", 4 * n + 2, 2)])),
    [],
)
result = crafted(lambda n: [produce("t", 2 * n, 1, 10), produce("t", 2 * n + 1, 2)])
run.equal("single records cannot be split", causes(result), ["requests-refused"])

logs = run.folder / "logs"
for line in (BUSY / "topic-ids.txt").read_text().split():
    key, name = line.split("=")
    (logs / f"{name}-0").mkdir(parents=True)
    (logs / f"{name}-0/partition.metadata").write_text(f"version: 0\ntopic_id: {key}")
result = run.json("report", BUSY / "flat-lag-a.jobs.0-35.pcap.zst")["readers"][0]
run.expect("kafka-consumer-groups gave 901,030 records", abs(result["lag"] - 901_030) < 20_000, result)
run.equal("ten minutes behind, at the rate of writes", result["behindMs"] // 60_000, 10)
short = BUSY / "steady-a.broker-2.20-23.pcap.zst"
result = run.json("report", "--topic-ids", logs, short)
run.equal("names from a log directory", result, run.json("report", "--topic-ids", BUSY / "topic-ids.txt", short))
for form in "text", "html", "json":
    said = " ".join(run.run("report", "--format", form, short).stdout.split())
    run.expect(f"{form} says what is too short", "could not be measured" in said)


def real(name, group):
    (path,) = (TESTS / "data/captures/applications").glob(name + "*")
    return next(r for r in run.json("report", "--no-lint", path)["readers"] if r.get("group") == group)


# The figures are from the applications' logs and from Kafka's Admin API.
state = real("static-member-gone", "indexer")
run.expect("half of the partitions stand still", state["lag"] == 3135 and state["behindMs"] > 25000, state)
run.equal("others keep up", [real("static-member-gone", "ledger")[k] for k in ("behindMs", "trend")], [0, "steady"])
for name in "share-backlog.jobs", "share-backlog.broker":
    run.expect(f"{name}: its records are 95 to 125 s old", 95000 <= real(name, "transcoders")["behindMs"] <= 130000)
run.expect("no record is older than 100 s", 0 < real("behind-after-burst", "profile-cache")["behindMs"] <= 100e3)
run.expect("a growing lag is not steady", real("crash-loop", "totals")["trend"] in ("losing", None))
run.expect("a few records in each partition", real("keeps-up", "billing")["behindMs"] > 60000)

run.expect("--all adds replication", "Replication API" in run.run("report", "--all", SAMPLE).stdout)
run.finish()
