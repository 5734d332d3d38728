# SPDX-License-Identifier: MIT
"""Steps for `kparse craft` that write and read the partition orders-0."""

NOW = 1767225600000  # When a crafted capture begins.
TOPIC_ID, OTHER_ID = "AQEBAQEBAQEBAQEBAQEBAQ", "AgICAgICAgICAgICAgICAg"
LATEST, EARLIEST, NEWEST = -1, -2, -3


def step(api, version, body, answer):
    return {"request": api, "version": version, "body": body, "answer": answer}


def on(broker, *steps):
    return [{**one, "broker": broker} for one in steps]


def script(steps):
    """One step after the other. Each broker has one connection for transactions, and one for each other API.

    A step begins `wait` milliseconds after the previous one. With `closes`, the broker then closes its connection.
    """
    connections, now = {}, 0
    for one in map(dict, steps):
        now += one.pop("wait", 600)
        one["at"] = f"{now}ms"
        api = one.pop("instead", None) or one["request"]
        api = "coordinator" if api in ("InitProducerId", "AddPartitionsToTxn", "EndTxn") else api
        one.pop("cited", None)
        server = f"10.0.1.{one.pop('broker', 1)}:9092"
        connection = connections.setdefault((server, api), {"server": server, "close": "open", "steps": []})
        if one.pop("closes", False):
            connection |= {"close": "fin", "closedBy": "server"}
        connection["steps"].append(one)
    # Small segments tell a message's first packet from its last.
    return {"clientId": "app", "mss": 48, "connections": list(connections.values())}


def unseen(api):
    """An exchange that the capture lacks."""
    return [{"gap": 150, "instead": api}, {"gap": 60, "from": "server", "instead": api}]


def time_of(letter):
    return NOW + 10 * (ord(letter) - ord("a"))


def batch(offset, letters, each=None, **more):
    """A record for each letter, with the members of `each`."""
    records = [{"key": c, "value": c * 9, "timestamp": time_of(c), "headers": [["h", c]]} for c in letters]
    return {"baseOffset": offset, "partitionLeaderEpoch": 0, "records": [r | (each or {}) for r in records], **more}


def numbered(offset, letters, sequence, epoch=0, producer=7, **more):
    return batch(offset, letters, producerId=producer, producerEpoch=epoch, baseSequence=sequence, **more)


def marker(offset, outcome):
    records = [{"control": outcome, "coordinatorEpoch": 0, "timestamp": NOW}]
    return numbered(offset, "", -1, transactional=True, control=True, records=records)


def moved(written, offset):
    return written | {"baseOffset": offset}


def in_epoch(written, epoch):
    return written | {"partitionLeaderEpoch": epoch}


def produce(written, error=0, acks=-1, **more):
    """It is acknowledged at the batch's own offset."""
    data = [{"name": "orders", "partitionData": [{"records": [in_epoch(moved(written, 0), -1)]}]}]
    body = {"transactionalId": "tx" if written.get("transactional") else None, "acks": acks, "topicData": data}
    result = {"errorCode": error, "baseOffset": -1 if error else written["baseOffset"], "logStartOffset": 0, **more}
    return step("Produce", 9, body, {"responses": [{"name": "orders", "partitionResponses": [result]}]})


def fetch(offset, end, *batches, stable=None, start=0, aborted=None, epoch=0, error=0, version=11, throttle=0):
    """With `aborted`, the first offsets of aborted transactions, it is read_committed."""
    asked = {"fetchOffset": offset, "partitionMaxBytes": 2**20}
    body = {"replicaId": -1, "maxWaitMs": 500, "minBytes": 1, "topics": [{"topic": "orders", "partitions": [asked]}]}
    result = {"errorCode": error, "highWatermark": end, "records": list(batches)}
    if version == 11:
        asked["currentLeaderEpoch"] = epoch
        body["isolationLevel"] = int(aborted is not None)
        result["lastStableOffset"] = end if stable is None else stable
        result["logStartOffset"] = -1 if error else start
        result["abortedTransactions"] = aborted and [{"producerId": 7, "firstOffset": first} for first in aborted]
    answer = {"throttleTimeMs": throttle, "responses": [{"topic": "orders", "partitions": [result]}]}
    return step("Fetch", version, body, answer) | {"took": "1ms" if batches or error or throttle else "500ms"}


def share_fetch(written):
    first = written["baseOffset"]
    acquired = [{"firstOffset": first, "lastOffset": first + len(written["records"]) - 1, "deliveryCount": 1}]
    body = {"groupId": "g", "memberId": "m", "maxRecords": 500, "topics": [{"topicId": TOPIC_ID, "partitions": [{}]}]}
    result = {"records": [written], "acquiredRecords": acquired}
    return step("ShareFetch", 1, body, {"responses": [{"topicId": TOPIC_ID, "partitions": [result]}]})


def topics(partition, name="name"):
    return {"topics": [{name: "orders", "partitions": [partition]}]}


def list_offsets(asked, offset, time=-1, isolation=0):
    body = {"replicaId": -1, "isolationLevel": isolation, **topics({"timestamp": asked, "currentLeaderEpoch": 0})}
    return step("ListOffsets", 7, body, topics({"offset": offset, "timestamp": time, "leaderEpoch": min(offset, 0)}))


def delete_records(offset):
    return step("DeleteRecords", 2, topics({"offset": offset}), topics({"lowWatermark": offset}))


def end_of_epoch(epoch, offset):
    body = {"replicaId": -1, **topics({"leaderEpoch": epoch}, "topic")}
    return step("OffsetForLeaderEpoch", 4, body, topics({"leaderEpoch": epoch, "endOffset": offset}, "topic"))


def describe_producer(sequence):
    state = {"producerId": 7, "lastSequence": sequence, "lastTimestamp": time_of("d"), "currentTxnStartOffset": -1}
    body = {"topics": [{"name": "orders", "partitionIndexes": [0]}]}
    return step("DescribeProducers", 0, body, topics({"activeProducers": [state]}))


def begin():
    body = {"transactionalId": "tx", "transactionTimeoutMs": 60000}
    return [step("InitProducerId", 4, body, {"producerId": 7, "producerEpoch": 0}), add_partition()]


def add_partition():
    body = {"v3AndBelowTransactionalId": "tx", "v3AndBelowProducerId": 7, "v3AndBelowTopics": topics(0)["topics"]}
    answer = {"resultsByTopicV3AndBelow": [{"name": "orders", "resultsByPartition": [{}]}]}
    return step("AddPartitionsToTxn", 3, body, answer)


def end_txn(committed):
    return step("EndTxn", 3, {"transactionalId": "tx", "producerId": 7, "committed": committed}, {})


def metadata(leader=1, epoch=0, cluster="east", brokers=(1, 2), topic_id=TOPIC_ID):
    partition = {"leaderId": leader, "leaderEpoch": epoch, "replicaNodes": [1, 2], "isrNodes": [1, 2]}
    answer = {
        "clusterId": cluster,
        "controllerId": 1,
        "brokers": [{"nodeId": node, "host": f"10.0.1.{host}", "port": 9092} for node, host in enumerate(brokers, 1)],
        "topics": [{"name": "orders", "topicId": topic_id, "partitions": [partition]}],
    }
    return step("Metadata", 12, {"topics": [{"name": "orders"}]}, answer)


def recreate():
    topic = {"name": "orders", "numPartitions": 1, "replicationFactor": 2}
    return [
        step("DeleteTopics", 4, {"topicNames": ["orders"]}, {"responses": [{"name": "orders"}]}),
        step("CreateTopics", 4, {"topics": [topic]}, {"topics": [{"name": "orders"}]}),
    ]
