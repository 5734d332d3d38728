# SPDX-License-Identifier: MIT
"""Steps for `kparse craft`: the producer 7, whose transactional id is "tx", and the readers of its topic "t"."""

PRODUCER = 7
START_MS = 1_767_225_600_000


def batch(sequence, values, epoch=0, **more):
    records = [{"key": value, "value": value} for value in values]
    identity = {"producerId": PRODUCER, "producerEpoch": epoch, "baseSequence": sequence, "transactional": True}
    return {"records": records, **identity, **more}


def marker(offset, outcome, epoch=0, at=0):
    record = {"control": outcome, "coordinatorEpoch": 0, "timestamp": START_MS + int(at * 1000)}
    return {**batch(-1, [], epoch), "baseOffset": offset, "control": True, "records": [record]}


def step(at, request, version, body, answer, **more):
    return {"at": f"{at}s", "request": request, "version": version, "body": body, "answer": answer, **more}


def init(at, epoch=0):
    body = {"transactionalId": "tx", "transactionTimeoutMs": 60_000}
    return step(at, "InitProducerId", 4, body, {"producerId": PRODUCER, "producerEpoch": epoch})


def add(at, partition=0, epoch=0):
    body = {
        "v3AndBelowTransactionalId": "tx",
        "v3AndBelowProducerId": PRODUCER,
        "v3AndBelowProducerEpoch": epoch,
        "v3AndBelowTopics": [{"name": "t", "partitions": [partition]}],
    }
    results = [{"name": "t", "resultsByPartition": [{"partitionIndex": partition}]}]
    return step(at, "AddPartitionsToTxn", 3, body, {"resultsByTopicV3AndBelow": results})


def produce(at, offset, written, partition=0, version=9):
    topic = {"name": "t", "partitionData": [{"index": partition, "records": [written]}]}
    answer = {"responses": [{"name": "t", "partitionResponses": [{"index": partition, "baseOffset": offset}]}]}
    return step(at, "Produce", version, {"transactionalId": "tx", "acks": -1, "topicData": [topic]}, answer)


def end(at, committed, epoch=0, version=3, **more):
    body = {"transactionalId": "tx", "producerId": PRODUCER, "producerEpoch": epoch, "committed": committed}
    answer = {"producerId": PRODUCER, "producerEpoch": epoch + 1} if version >= 5 else {}
    return step(at, "EndTxn", version, body, answer, **more)


def write_marker(at, committed, epoch=0, error=0):
    """For partition 0."""
    topics = [{"name": "t", "partitionIndexes": [0]}]
    wanted = {"producerId": PRODUCER, "producerEpoch": epoch, "transactionResult": committed, "topics": topics}
    result = {"producerId": PRODUCER, "topics": [{"name": "t", "partitions": [{"errorCode": error}]}]}
    return step(at, "WriteTxnMarkers", 1, {"markers": [wanted]}, {"markers": [result]})


def fetch(at, offset, batches, end_offset, *, stable=None, aborted=(), read_committed=True, topic="t", **more):
    """From partition 0. `aborted` has the first offsets of the aborted transactions."""
    asked = {"topic": topic, "partitions": [{"fetchOffset": offset, "partitionMaxBytes": 1_000_000}]}
    body = {"replicaId": -1, "maxWaitMs": 500, "minBytes": 1, "isolationLevel": int(read_committed), "topics": [asked]}
    listed = [{"producerId": PRODUCER, "firstOffset": first} for first in aborted]
    partition = {
        "highWatermark": end_offset,
        "lastStableOffset": end_offset if stable is None else stable,
        "logStartOffset": 0,
        "abortedTransactions": listed if read_committed else None,
        "records": batches,
    }
    return step(at, "Fetch", 12, body, {"responses": [{"topic": topic, "partitions": [partition]}]}, **more)


def connection(client_id, steps, host="10.0.0.1", **more):
    return {"clientId": client_id, "client": host, "server": "10.0.1.1:9092", "close": "open", "steps": steps, **more}


def script(*connections):
    """Gives each connection a port of its own."""
    numbered = [{**c, "client": f"{c['client']}:{40_000 + n}"} for n, c in enumerate(connections)]
    return {"start": "2026-01-01T00:00:00Z", "connections": numbered}
