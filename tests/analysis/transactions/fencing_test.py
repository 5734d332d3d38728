#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A transaction is fenced only if the epochs show that. The responses are those of Kafka's TransactionCoordinator."""

import answers
from histories import CONCURRENT_TRANSACTIONS, INVALID_PRODUCER_EPOCH, PRODUCER_FENCED
from kit.incident_run import Run
from steps import PRODUCER, add, batch, connection, end, init, produce, script

run = Run()
WRITE = produce(3, 0, batch(0, "abc"))
OLD = [init(1), add(2), WRITE]
KIP_890 = [init(1), produce(3, 0, batch(0, "abc"), version=12)]


def check(name, outcome, *connections):
    capture = run.craft("fencing", script(*connections))
    run.equal(f"{name}: txns", run.json("txns", "--all", capture)["txns"][0]["transactions"][0]["outcome"], outcome)
    kept = {row["offset"] for row in answers.records(run, "--without-aborted", capture)[0]} & {0, 1, 2}
    run.equal(f"{name}: --without-aborted", kept, set() if outcome == "fenced" else {0, 1, 2})


def refused(step, error):
    if step["request"] == "Produce":
        answer = {"responses": [{"name": "t", "partitionResponses": [{"errorCode": error, "baseOffset": -1}]}]}
    elif step["request"] == "AddPartitionsToTxn":
        results = [{"partitionIndex": 1, "partitionErrorCode": error}]
        answer = {"resultsByTopicV3AndBelow": [{"name": "t", "resultsByPartition": results}]}
    else:
        answer = {"errorCode": error}
    return step | {"answer": answer}


UNANSWERED = {key: value for key, value in init(20).items() if key != "answer"}
DELAYED = refused(init(20), CONCURRENT_TRANSACTIONS)
for name, outcome, before, after in (
    ("the next epoch", "unknown", OLD, [init(21, 1)]),
    ("the next epoch, once a commit is complete", "unknown", OLD, [DELAYED, init(21, 1)]),
    ("two successors", "unknown", OLD, [init(21, 1), init(22, 2)]),
    ("a retry after a lost response", "unknown", OLD, [UNANSWERED]),
    ("another producer id", "unknown", OLD, [init(21) | {"answer": {"producerId": PRODUCER + 1, "producerEpoch": 2}}]),
    ("a skipped epoch", "fenced", OLD, [DELAYED, init(21, 2)]),
    ("a timeout", "fenced", OLD, [init(70, 2)]),
    ("KIP-890: the epoch of a commit", "unknown", KIP_890, [init(21, 2)]),
    ("KIP-890: an open transaction", "fenced", KIP_890, [DELAYED, init(21, 2)]),
    ("KIP-890 in Kafka 4.0.0", "fenced", KIP_890, [DELAYED, init(21, 3)]),
    ("KIP-890: a later open transaction", "unknown", KIP_890, [DELAYED, init(21, 4)]),
):
    for close in "open", "fin":
        connections = [connection("writer", before, close=close), connection("writer", after, begin="19s")]
        if after == [UNANSWERED]:
            connections.append(connection("writer", [init(51, 2)], begin="50s"))
        check(f"{name}, {close}", outcome, *connections)

LATE_WRITE = refused(produce(70, 0, batch(3, "d")), INVALID_PRODUCER_EPOCH)
check("a refused commit", "fenced", connection("writer", [*OLD, refused(end(70, True), PRODUCER_FENCED)]))
check("a refused write", "fenced", connection("writer", [*OLD, LATE_WRITE]))
check(
    "what may begin the next transaction",
    "unknown",
    connection("writer", [*OLD, refused(add(70, partition=1), PRODUCER_FENCED)]),
)
check(
    "a refused write, long after the coordinator's connection",
    "unknown",
    connection("writer", [init(1), add(2), add(3.5, partition=1)], close="fin"),
    connection("writer", [WRITE, LATE_WRITE]),
)
check(
    "an attempt that arrives after its retry",
    "unknown",
    connection("writer", [*KIP_890, refused(produce(5, 0, batch(0, "abc"), version=12), INVALID_PRODUCER_EPOCH)]),
)

run.finish()
