# SPDX-License-Identifier: MIT
"""Steps for `kparse craft` whose sizes and times are known."""


def batch(count, **more):
    return [{"records": [{"value": "0123456789"}] * count, **more}] if count else []


def batch_bytes(count):
    """By Kafka's format: a header of 61 bytes, and for each record 7 bytes of varints and attributes, and its value."""
    return 61 + count * 17


def produce(at, topic, count=1, error=0, took="2ms", **more):
    return {
        "at": f"{at}s",
        "took": took,
        "request": "Produce",
        "version": 9,
        "body": {"acks": 1, "topicData": [{"name": topic, "partitionData": [{"records": batch(count, **more)}]}]},
        "answer": {"responses": [{"name": topic, "partitionResponses": [{"errorCode": error}]}]},
    }


def fetch(at, topic, count, took="3ms", replica=-1, end=0, **more):
    partition = {"highWatermark": end, "records": batch(count, **more)}
    return {
        "at": f"{at}s",
        "took": took,
        "request": "Fetch",
        "version": 11,
        "body": {"replicaId": replica, "maxWaitMs": 500, "topics": [{"topic": topic, "partitions": [{}]}]},
        "answer": {"responses": [{"topic": topic, "partitions": [partition]}]},
    }


def heartbeat(at, group, member, error=0):
    body = {"groupId": group, "memberId": member, "generationId": 1}
    return {"at": f"{at}s", "request": "Heartbeat", "version": 3, "body": body, "answer": {"errorCode": error}}


def commit(at, group, topic, offset):
    return {
        "at": f"{at}s",
        "request": "OffsetCommit",
        "version": 7,
        "body": {"groupId": group, "topics": [{"name": topic, "partitions": [{"committedOffset": offset}]}]},
        "answer": {"topics": [{"name": topic, "partitions": [{}]}]},
    }


def connection(client_id, steps, **more):
    return {"clientId": client_id, "steps": steps, "close": "open", **more}


def shop():
    """Two and a half seconds of a producer, a consumer and a follower."""
    producer = [
        produce(0.1, "orders", 3),
        produce(0.2, "orders", 2, took="8ms"),
        produce(0.3, "audit", 1, error=6),
        produce(1.1, "orders", 4),
        produce(2.5, "audit", 5),
    ]
    consumer = [fetch(0.4, "orders", 5, took="300ms", end=100), commit(0.8, "billing", "orders", 60)]
    consumer += [heartbeat(0.9, "billing", "a"), fetch(1.2, "orders", 0, took="500ms", end=100)]
    follower = [fetch(0.5, "orders", 7, replica=2)]
    return {
        "connections": [
            connection("shop", producer),
            connection("biller", consumer),
            connection("broker-2-fetcher-0", follower, server="10.0.0.9:9093"),
        ]
    }
