# SPDX-License-Identifier: GPL-2.0-or-later
"""Steps for `kparse craft`, and tshark's output for them."""

import json

TOPIC_ID = "AAECAwQFBgcICQoLDA0ODw"


def produce(batches, offset=0, topic="orders", error=0, acks=1, partition=0, append_time=-1):
    body = {"acks": acks, "topicData": [{"name": topic, "partitionData": [{"index": partition, "records": batches}]}]}
    step = {"request": "Produce", "version": 7, "body": body}
    if acks != 0:
        result = {"index": partition, "baseOffset": offset, "errorCode": error, "logAppendTimeMs": append_time}
        step["answer"] = {"responses": [{"name": topic, "partitionResponses": [result]}]}
    return step


def fetch(batches, topic="orders", partition=0, later=()):
    by_id = topic == TOPIC_ID
    first = {"topicId" if by_id else "topic": topic, "partitions": [{"partitionIndex": partition, "records": batches}]}
    return {"request": "Fetch", "version": 13 if by_id else 11, "answer": {"responses": [first, *later]}}


def fetch_with_aborted():
    """The keys say which records a read_committed consumer drops."""

    def batch(offset, producer, key):
        record = {"key": key} if key else {"key": {"hex": "00000000"}, "value": {"hex": "000000000000"}}
        return {
            "baseOffset": offset,
            "producerId": producer,
            "transactional": True,
            "control": not key,
            "records": [record],
        }

    rows = [
        (7, "kept-1"),
        (7, "dropped-1"),
        (8, "kept-2"),
        (9, "dropped-2"),
        (7, "dropped-3"),
        (7, None),
        (7, "kept-3"),
    ]
    step = fetch([batch(offset, *row) for offset, row in enumerate(rows)])
    partitions = step["answer"]["responses"][0]["partitions"]
    partitions[0]["abortedTransactions"] = [{"producerId": 9, "firstOffset": 3}, {"producerId": 7, "firstOffset": 1}]
    partitions.append({"partitionIndex": 1, "records": [batch(5, 9, "kept-4")]})
    return step


def capture(c, *steps, **settings):
    return c.craft("traffic.pcapng", {"steps": steps, "mss": 32768, **settings})


def run(c, path, *options):
    done = c.shark.run("-n", "-r", c.shark.readable(path), *options)
    c.check_run(done)
    assert done.returncode == 0 and "Dissector bug" not in done.stdout, done.stderr
    return done


def values(c, path, field, *options):
    """All occurrences of a field, in order."""
    packets = json.loads(run(c, path, "-T", "json", "-e", field, *options).stdout)
    return [value for packet in packets for found in packet["_source"]["layers"].values() for value in found]


def equal(found, expected):
    assert found == expected, f"{found!r:.1000}, expected {expected!r:.1000}"


def contains(text, *parts):
    for part in parts:
        assert part in text, f"{part!r} is not in {text[-1500:]}"
