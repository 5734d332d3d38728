#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Lint calls no error a failure that a retry cured."""

from cluster import duration
from kit.craft_steps import batch, connection
from kit.incident_run import Run

run = Run()


def findings(*connections):
    return run.json("lint", run.craft("lint", {"connections": connections}))["findings"]


def errors(*connections):
    return sorted({f["rule"] for f in findings(*connections) if f["severity"] == "error"})


def produce(at, count=1, offset=0, error=0, acks=1, **more):
    data = [{"name": "t", "partitionData": [{"records": batch(count, **more)}]}]
    answer = {"responses": [{"name": "t", "partitionResponses": [{"errorCode": error, "baseOffset": offset}]}]}
    body = {"acks": acks, "timeoutMs": 30000, "topicData": data}
    return {"at": duration(at), "request": "Produce", "version": 9, "body": body, "answer": answer}


def find_coordinator(at):
    answer = {"nodeId": 1, "host": "10.0.0.9", "port": 9092}
    return {"at": duration(at), "request": "FindCoordinator", "version": 2, "body": {"key": "g"}, "answer": answer}


def election(attempts, interval, served=True):
    """The named coordinator answers NOT_COORDINATOR (16) so many times."""
    steps = []
    for n in range(attempts + served):
        answer = {"errorCode": 16 if n < attempts else 0}
        body = {"groupId": "g", "memberId": "m", "generationId": 1}
        steps.append(find_coordinator(n * interval))
        steps.append({"request": "Heartbeat", "version": 3, "body": body, "answer": answer})
    return connection("reader", steps)


def loops(reader):
    return [f["severity"] for f in findings(reader) if f["severity"] == "error" or f["rule"] == "KP-COORD-LOOP"]


run.equal("a coordinator after 0.7 s", loops(election(7, 0.1)), [])
run.equal("after 14 s", loops(election(7, 2)), ["warning"])
run.equal("never", loops(election(7, 0.1, served=False)), ["warning"])


def too_large(count, interval, then_split=True):
    """A batch gets MESSAGE_TOO_LARGE (10) five times."""
    steps = [produce(n * interval, count=count, error=10) for n in range(5)]
    halves = [produce(5 * interval, count=count // 2, offset=n * count // 2) for n in range(2 * then_split)]
    return connection("shop", steps + halves)


run.equal("a batch that is split after 0.5 s", errors(too_large(8, 0.1)), [])
run.equal("after 20 s", errors(too_large(8, 4)), ["KP-TOO-LARGE"])
run.equal("never", errors(too_large(8, 0.1, then_split=False)), ["KP-TOO-LARGE"])
for is_split, causes in (True, []), (False, ["requests-refused"]):
    report = run.json("report", run.craft("report", {"connections": [too_large(8, 0.1, is_split)]}))
    run.equal(f"the report if split is {is_split}", [line["cause"] for line in report["incidents"]], causes)


def in_flight(first_error):
    """Of two batches in flight, the second gets OUT_OF_ORDER_SEQUENCE_NUMBER (45). What failed is sent again."""

    def write(at, sequence, error=0):
        more = {"producerId": 7, "producerEpoch": 0, "baseSequence": sequence}
        return produce(at, offset=sequence, error=error, acks=-1, **more)

    steps = [write(0, 0), {**write(1, 1, first_error), "pipelined": True, "took": "5ms"}, write(1.001, 2, 45)]
    found = findings(connection("shop", steps + [write(1.1, 1)] * bool(first_error) + [write(1.2, 2)], took="10ms"))
    return [f["severity"] for f in found if "OUT_OF_ORDER_SEQUENCE_NUMBER" in f["message"]]


run.expect("a gap that a refused batch left", not {"error", "warning"} & set(in_flight(6)), in_flight(6))
run.expect("a gap without a refusal", "error" in in_flight(0), in_flight(0))
run.finish()
