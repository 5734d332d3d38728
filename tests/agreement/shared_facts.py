#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""shared_facts.py KPARSE: lint, the incidents and the report's tables agree on losses, load, leaders and backlogs."""

import functools

from kit.craft_steps import commit, connection, heartbeat
from kit.incident_run import Run

OUT_OF_RANGE, NOT_LEADER = 1, 6
SHARDS = 5
TOPIC_ID = "AQEBAQEBAQEBAQEBAQEBAQ"

run = Run()


def step(at, api, version, body, answer):
    return {"at": f"{at:.3f}s", "request": api, "version": version, "body": body, "answer": answer}


def orders(partition, name="name"):
    return [{name: "orders", "partitions": [partition]}]


def produce(at, offset, count=10, partition=0, error=0, acks=1):
    records = [{"records": [{"value": f"{at:10.3f}"}] * count}]
    data = [{"name": "orders", "partitionData": [{"index": partition, "records": records}]}]
    result = {"index": partition, "errorCode": error, "baseOffset": -1 if error else offset}
    answer = {"responses": [{"name": "orders", "partitionResponses": [result]}]}
    return step(at, "Produce", 9, {"acks": acks, "topicData": data}, answer)


def fetch(at, offset, end, error=0):
    body = {"replicaId": -1, "topics": orders({"fetchOffset": offset}, "topic")}
    return step(at, "Fetch", 11, body, {"responses": orders({"errorCode": error, "highWatermark": end}, "topic")})


def metadata(at, leader, epoch, version=9):
    topic = orders({"leaderId": leader, "leaderEpoch": epoch, "replicaNodes": [1, 2], "isrNodes": [1, 2]})[0]
    topic |= {"topicId": TOPIC_ID} if version >= 10 else {}
    brokers = [{"nodeId": n, "host": f"10.0.1.{n}", "port": 9092} for n in (1, 2)]
    return step(
        at,
        "Metadata",
        version,
        {"topics": None},
        {"controllerId": 1, "clusterId": "c", "brokers": brokers, "topics": [topic]},
    )


def capture(*steps_by_broker):
    links = [connection("app", steps, server=f"10.0.1.{n}:9092") for n, steps in enumerate(steps_by_broker, 1)]
    return run.craft("facts", {"connections": links})


def losses(report):
    return sum(i["cause"] == "records-lost" for i in report["incidents"])


def check_losses(acks):
    """The old leader has acknowledged the offsets up to 49. The topic's id shows that the next has the same log."""
    write = functools.partial(produce, acks=acks)
    before = [metadata(0.5, 1, 1, 12), *(write(1 + n, 10 * n) for n in range(5))]
    for offset, count in (40, 5), (40, 10), (45, 20), (50, 10):
        name, lost = f"acks={acks}: the next leader writes {count} records at {offset}", offset < 50
        after = [metadata(10, 2, 2, 12), write(11, offset, count), write(12, offset + count, 1), metadata(13, 2, 2, 12)]
        path = capture(before, after)
        report = run.json("report", path)
        errors = [f["rule"] for f in report["findings"] if f["severity"] == "error"]
        run.equal(name, (errors, losses(report)), (["KP-RECORDS-LOST"], 1) if lost else ([], 0))
        run.equal(f"{name}, without lint", losses(run.json("report", "--no-lint", path)), lost)
    # Only the batches show this one.
    path = capture(before, [metadata(10, 2, 2, 12), write(11, 30, 5), metadata(13, 2, 2, 12)])
    for selection in (), ("--topic", "orders"), ("--client", "app"):
        run.equal(f"acks={acks}: a single lower write {selection}", losses(run.json("report", *selection, path)), 1)
    # Without ids, the topic may have been created again, and then have had elections of its own.
    path = capture([metadata(0.5, 1, 1), *before[1:]], [metadata(10, 2, 2), write(11, 0), write(12, 10)])
    report = run.json("report", path)
    severities = [f["severity"] for f in report["findings"] if f["rule"] == "KP-RECORDS-LOST"]
    run.equal(f"acks={acks}: a topic that may be new", (severities, losses(report)), (["notice"], 0))


def check_merged_losses():
    """The two leaders are in different summaries, so lint cannot compare their batches."""
    before = [metadata(0.5, 1, 1, 12), *(produce(1 + n, 10 * n) for n in range(5))]
    moved = [metadata(10, 2, 2, 12), produce(11, 30, 5)]
    for after, expected in (moved, "inconclusive"), ([metadata(10, 1, 1, 12)], "noIncident"):
        path = capture(before, after)
        parts = [path.with_name(f"{shard}.kps") for shard in range(SHARDS)]
        for shard, part in enumerate(parts):
            run.json("report", "--shard", f"{shard}/{SHARDS}", "--save", part, path)
        result = run.json("merge", *parts)["verdict"]["result"]
        run.equal("the verdict of a merge", result, expected)


def check_resets():
    def lookup(offset):
        return step(1, "OffsetFetch", 7, {"groupId": "g"}, {"topics": orders({"committedOffset": offset})})

    reset = [fetch(2, 0, -1, OUT_OF_RANGE), fetch(3, 9000, 9000)]
    for name, first, expected in (
        ("a committed offset of 0", [lookup(0)], 1),
        ("a commit of 0", [commit(1, "g", "orders", 0)], 1),
        ("no committed offset", [lookup(-1)], 0),
        ("no group", [], 0),
    ):
        run.equal(f"a reset from 0 with {name}", losses(run.json("report", capture(first + reset))), expected)


def check_load():
    even = [produce(1 + n / 10, 0, partition=n) for n in range(3)]
    for name, error, acks, hot in ("stored", 0, 1, True), ("refused", NOT_LEADER, 1, False), ("acks=0", 0, 0, True):
        more = [produce(2 + n, 10 + 10 * n, error=error, acks=acks) for n in range(9)]
        if acks == 0:
            more = [{key: value for key, value in one.items() if key != "answer"} for one in more]
        options = "--select", "KP-HOT-PARTITION", "--set", "KP-HOT-PARTITION.hot-min-bytes=100"
        found = run.json("lint", *options, capture(even + more))["findings"]
        run.equal(f"nine more batches, {name}", ["receives 10 times" in f["message"] for f in found], [True] * hot)


def check_leaders():
    for name, first, second, leader in (
        ("a new topic at another broker", [metadata(1, 1, 7)], [metadata(2, 2, 0)], 2),
        ("a new topic at the same broker", [metadata(1, 1, 1), metadata(2, 2, 0)], [], 2),
        ("a broker that is behind", [metadata(1, 1, 7)], [metadata(2, 2, 6)], 1),
        ("one that has missed the first election", [metadata(1, 1, 1)], [metadata(2, 2, 0)], 1),
        ("one that shows the same topic id", [metadata(1, 1, 7, 12)], [metadata(2, 2, 0, 12)], 1),
    ):
        path, saved = capture(*filter(None, (first, second))), run.folder / "facts.kps"
        run.run("report", "--details", "--save", saved, path)
        for command in ("report", "--details", path), ("merge", saved):
            found = [row["leader"] for row in run.json(*command)["details"]["leaders"]]
            run.equal(f"{name}, {command[0]}", found, [leader])


def check_backlog():
    steps = []
    for n in range(1, 40):
        steps += [fetch(n, 10 * n, 10 * n + 70), commit(n + 0.2, "g", "orders", 10 * n), heartbeat(n + 0.4, "g", "m")]
    path = capture(steps)
    for selection in (), ("--group", "g"), ("--client", "app"):
        report = run.json("report", *selection, path)
        lag = [row["lag"] for row in report["readers"] if row.get("group") == "g"]
        run.equal(f"the backlog {selection}", lag, [70])


check_losses(-1)
check_losses(1)
check_merged_losses()
check_resets()
check_load()
check_leaders()
check_backlog()
run.finish()
