#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The other commands do not hide the symptoms of an incident."""

from cluster import Cluster, duration
from kit.incident_run import Run

run = Run()


def findings(rule, script):
    return run.json("lint", "--select", rule, run.craft("lint", script))["findings"]


def queue(latencies, first=None):
    """Requests that are sent together, and answered after so many seconds."""
    steps = [
        {"request": "Metadata", "version": 4, "answer": {}, "took": duration(t), "pipelined": True} for t in latencies
    ]
    return {"steps": [{**steps[0], **(first or {})}, *steps[1:]]}


def slow_requests(script):
    return sum(finding["count"] for finding in findings("KP-SLOW", script))


run.equal("a queue in which each takes 2 s", slow_requests(queue([2, 4, 6, 8])), 2)
run.equal("a queue behind one slow request", slow_requests(queue([6, 6.1, 6.2])), 1)
long_poll = {"request": "Fetch", "version": 11, "body": {"maxWaitMs": 6000}}
run.equal("a queue behind a long poll", slow_requests(queue([6, 6.1], long_poll)), 0)


def marker_fetch(replica):
    marker = {"control": True, "transactional": True, "producerId": 7, "records": [{"control": "COMMIT"}]}
    responses = [{"topic": "orders", "partitions": [{"highWatermark": 1, "records": [marker]}]}]
    step = {"request": "Fetch", "version": 11, "body": {"replicaId": replica}, "answer": {"responses": responses}}
    return {"steps": [step]}


markers = findings("KP-TXN-MARKER", {"connections": [marker_fetch(replica) for replica in (2, 3, -1)]})
run.equal("one marker, which two followers copy", [finding["count"] for finding in markers], [1])

polls = [
    {"request": "Fetch", "version": 11, "body": {"maxWaitMs": 500}, "answer": {}, "took": t} for t in ("501ms", "6s")
]
report = run.json("report", "--brief", run.craft("polls", {"steps": polls}))
run.equal("an empty Fetch of 6 s is no long poll", report["apis"][0]["longPolls"], 1)
run.equal(
    "it is the slowest", [(round(s["latencyMs"]), s["server"]) for s in report["slowest"]], [(6000, "10.0.0.9:9092")]
)

text = run.run("txns", run.craft("txns", Cluster(open_transaction=(22, 28)).script())).stdout
transactions, held = text.split("Records hidden from read_committed")
for what, part in (("transactions", transactions), ("held offsets", held)):
    run.expect(f"a shortened list of {what} keeps the longest", "more (see --all)" in part and "10:00:22" in part, part)

join = {"request": "JoinGroup", "version": 4, "body": {"groupId": "g", "memberId": "m", "protocolType": "x"}}
steps = [{**join, "answer": {"generationId": n, "memberId": "m"}} for n in range(1, 80)]
steps.append({"request": "LeaveGroup", "version": 2, "body": {"groupId": "g", "memberId": "m"}, "answer": {}})
text = run.run("groups", run.craft("groups", {"steps": steps})).stdout
run.expect(
    "a shortened list of events keeps the departure", "more (see --all)" in text and " left" in text, text[-400:]
)

answer = {"responses": [{"name": "orders", "partitionResponses": [{"index": p, "errorCode": 6} for p in range(5)]}]}
capture = run.craft("errors", {"steps": [{"request": "Produce", "version": 8, "body": {"acks": 1}, "answer": answer}]})
for options, count in (([], 2), (["--all"], 5)):
    section = run.run("report", *options, capture).stdout.partition("Error responses")[2].partition("first at")[0]
    listed = [p for p in range(5) if f"orders-{p}" in section]
    run.equal(f"the partitions of an error with {options}", listed, list(range(count)))
run.finish()
