# SPDX-License-Identifier: MIT
"""Steps for kparse craft about the group g, the transactional id x and the topic t. Each sender has a connection."""

TOPIC_ID = "AQIDBAUGBwgJCgsMDQ4PEA"
ACCEPT, RELEASE = 1, 2
PRODUCER = {"transactionalId": "x", "producerId": 7, "producerEpoch": 0}


def on(sender, step, port=9092):
    return step | {"on": (sender, port)}


def call(sender, api, version, body, answer):
    return on(sender, {"request": api, "version": version, "body": body, "answer": answer})


def script(steps, host):
    """Each step begins `wait` milliseconds after the previous one."""
    topic = {"name": "t", "topicId": TOPIC_ID, "partitions": [{"partitionIndex": 0, "leaderId": 1}]}
    cluster = {"brokers": [{"nodeId": 1, "host": host, "port": 9092}], "topics": [topic]}
    connections, now = {}, 0
    for step in map(dict, [call("tool", "Metadata", 12, {"topics": None}, cluster), *steps]):
        now += step.pop("wait", 100)
        connections.setdefault(step.pop("on"), []).append(step | {"at": f"{now}ms"})
    return {
        "connections": [
            {"clientId": sender, "server": f"{host}:{port}", "close": "open", "steps": own}
            for (sender, port), own in connections.items()
        ]
    }


def subscription(topic):
    return {"message": "ConsumerProtocolSubscription", "version": 0, "body": {"topics": [topic]}}


def assignment(partitions):
    body = {"assignedPartitions": [{"topic": "t", "partitions": partitions}]}
    return {"message": "ConsumerProtocolAssignment", "version": 0, "body": body}


def by_member(member, api, version, body, answer):
    return call(member or "tool", api, version, {"groupId": "g", "memberId": member} | body, answer)


def join(member, generation, listed="", **answer):
    topics = listed if isinstance(listed, dict) else dict.fromkeys(listed, "t")
    protocols = [{"name": name, "metadata": subscription("t")} for name in ("range", "sticky")]
    body = {"sessionTimeoutMs": 45_000, "protocolType": "consumer", "protocols": protocols}
    members = [{"memberId": name, "metadata": subscription(topic)} for name, topic in topics.items()]
    usual = {"generationId": generation, "protocolName": "range", "leader": "a", "memberId": member, "members": members}
    return by_member(member, "JoinGroup", 5, body, usual | answer)


def sync(member, generation, given, plan=None):
    entries = [{"memberId": name, "assignment": assignment(own)} for name, own in (plan or {}).items()]
    body = {"generationId": generation, "assignments": entries}
    return by_member(member, "SyncGroup", 3, body, {"assignment": assignment(given)})


def heartbeat(member, generation, error=0):
    return by_member(member, "Heartbeat", 3, {"generationId": generation}, {"errorCode": error})


def leave(member):
    return by_member(member, "LeaveGroup", 1, {}, {})


def by_id(partitions):
    return None if partitions is None else [{"topicId": TOPIC_ID, "partitions": partitions}]


def beat(member, epoch, given, assigned=None, owned=None, topic="t"):
    body = {"memberEpoch": epoch, "subscribedTopicNames": None if epoch else [topic], "topicPartitions": by_id(owned)}
    answer = {"memberId": member, "memberEpoch": given, "heartbeatIntervalMs": 5000}
    if assigned is not None:
        answer["assignment"] = {"topicPartitions": by_id(assigned)}
    return by_member(member, "ConsumerGroupHeartbeat", 1, body, answer)


def task_beat(member, epoch, given, active=None):
    tasks = active and [{"subtopologyId": "0", "partitions": active}]
    answer = {"memberId": member, "memberEpoch": given, "activeTasks": tasks}
    return by_member(member, "StreamsGroupHeartbeat", 0, {"memberEpoch": epoch}, answer)


def share_beat(member, interval):
    answer = {"memberId": member, "memberEpoch": 1, "heartbeatIntervalMs": interval}
    step = by_member(member, "ShareGroupHeartbeat", 1, {"subscribedTopicNames": ["t"]}, answer)
    return on(f"{member}-heartbeats", step)


def describe(members, protocol="range"):
    group = {"groupId": "g", "groupState": "Stable", "protocolType": "consumer", "protocolData": protocol}
    group["members"] = [{"memberId": name, "memberAssignment": assignment(own)} for name, own in members.items()]
    return call("tool", "DescribeGroups", 4, {"groups": ["g"]}, {"groups": [group]})


def describe_consumers(epoch, assigned):
    topics = [{"topicId": TOPIC_ID, "topicName": "t", "partitions": assigned}]
    member = {"memberId": "a", "memberEpoch": epoch, "assignment": {"topicPartitions": topics}}
    group = {"groupId": "g", "groupState": "Stable", "members": [member]}
    return call("tool", "ConsumerGroupDescribe", 1, {"groupIds": ["g"]}, {"groups": [group]})


def list_groups(*states):
    return call("tool", "ListGroups", 4, {}, {"groups": [{"groupId": "g", "groupState": state} for state in states]})


def delete_group(error=0):
    return call("tool", "DeleteGroups", 2, {"groupsNames": ["g"]}, {"results": [{"groupId": "g", "errorCode": error}]})


def first_partition(**fields):
    return {"topics": [{"name": "t", "partitions": [{"partitionIndex": 0} | fields]}]}


def delete_offset():
    return call("tool", "OffsetDelete", 0, {"groupId": "g"} | first_partition(), first_partition())


def offsets(offset):
    return first_partition(committedOffset=offset, committedLeaderEpoch=2, committedMetadata="note")


def commit(offset, member="", generation=-1, error=0):
    body = {"generationIdOrMemberEpoch": generation} | offsets(offset)
    return by_member(member, "OffsetCommit", 8, body, first_partition(errorCode=error))


def read(offset, stable=False, **fields):
    body = {"groupId": "g", "topics": [{"name": "t", "partitionIndexes": [0]}], "requireStable": stable}
    usual = {"committedOffset": offset, "committedLeaderEpoch": 2, "metadata": "note"}
    return call("tool", "OffsetFetch", 7, body, first_partition(**usual | fields))


def fetch(end):
    body = {"topics": [{"topic": "t", "partitions": [{"fetchOffset": end}]}]}
    result = {"highWatermark": end, "lastStableOffset": end, "records": []}
    return call("tool", "Fetch", 4, body, {"responses": [{"topic": "t", "partitions": [result]}]})


def init(epoch=0, producer=7, name="x", **body):
    body |= {"transactionalId": name, "transactionTimeoutMs": 60_000}
    return call("p", "InitProducerId", 4, body, {"producerId": producer, "producerEpoch": epoch})


def add_partition(number=0):
    body = PRODUCER | {"topics": [{"name": "t", "partitions": [number]}]}
    body = {f"v3AndBelow{key[0].upper()}{key[1:]}": value for key, value in body.items()}
    results = [{"name": "t", "resultsByPartition": [{"partitionIndex": number}]}]
    return call("p", "AddPartitionsToTxn", 3, body, {"resultsByTopicV3AndBelow": results})


def add_offsets():
    return call("p", "AddOffsetsToTxn", 3, PRODUCER | {"groupId": "g"}, {})


def txn_commit(offset):
    return by_member("", "TxnOffsetCommit", 3, PRODUCER | offsets(offset), first_partition())


def produce(error=0):
    batch = {"producerId": 7, "producerEpoch": 0, "baseSequence": 0, "transactional": True, "records": [{"value": "v"}]}
    body = {"transactionalId": "x", "acks": -1, "topicData": [{"name": "t", "partitionData": [{"records": [batch]}]}]}
    result = {"errorCode": error, "baseOffset": -1 if error else 0}
    return call("writer", "Produce", 9, body, {"responses": [{"name": "t", "partitionResponses": [result]}]})


def end_txn(committed, error=0, grants=None):
    version, answer = (3, {"errorCode": error}) if grants is None else (5, {"producerId": 7, "producerEpoch": grants})
    return call("p", "EndTxn", version, PRODUCER | {"committed": committed}, answer)


def describe_txn(state="Ongoing", partition=0, **fields):
    topics = [{"topic": "t", "partitions": [partition]}]
    entry = PRODUCER | {"transactionState": state, "transactionTimeoutMs": 60_000, "topics": topics} | fields
    return call("tool", "DescribeTransactions", 0, {"transactionalIds": ["x"]}, {"transactionStates": [entry]})


def list_txns(producer):
    entry = {"transactionalId": "x", "producerId": producer, "transactionState": "Ongoing"}
    return call("tool", "ListTransactions", 0, {}, {"transactionStates": [entry]})


def acquire(member, first, last, count=1):
    records = [{"records": [{"value": "v", "timestamp": 1_767_225_600_000}] * 10}]
    ranges = [{"firstOffset": first, "lastOffset": last, "deliveryCount": count}]
    answer = {"responses": by_id([{"records": records, "acquiredRecords": ranges}])}
    return by_member(member, "ShareFetch", 1, {"topics": by_id([{}])}, answer)


def acknowledge(member, first, last, kind, error=0):
    ranges = [{"firstOffset": first, "lastOffset": last, "acknowledgeTypes": [kind]}]
    body = {"topics": by_id([{"acknowledgementBatches": ranges}])}
    return by_member(member, "ShareAcknowledge", 1, body, {"responses": by_id([{"errorCode": error}])})
