# SPDX-License-Identifier: MIT
"""Finds contradictions about groups and transactions, from Kafka's semantics and independently of lint.

It needs a complete capture, in which no offset or transaction expires.
"""

from collections import defaultdict
from itertools import combinations

from recording import objects

HEARTBEATS = "ConsumerGroupHeartbeat", "ShareGroupHeartbeat", "StreamsGroupHeartbeat"
COMMITS = "OffsetCommit", "TxnOffsetCommit"
ACCEPT, RELEASE, REJECT = 1, 2, 3


def accepted(exchanges, *apis):
    return [
        e
        for e in exchanges
        if e.api in apis and not any(o.get("errorCode") or o.get("partitionErrorCode") for o in objects(e.response))
    ]


def generation(e):
    return e.request.get("generationId", e.request.get("generationIdOrMemberEpoch", -1))


def last_before(exchanges, e):
    """None if one of them overlaps it."""
    earlier = [x for x in exchanges if x is not e and not e.before(x)]
    return earlier[-1] if earlier and all(x.before(e) for x in earlier) else None


def joins(group):
    joined = accepted(group, "JoinGroup")
    for a, b in combinations(joined, 2):
        x, y = a.response, b.response
        if x["memberId"] == y["memberId"] and x["generationId"] > y["generationId"]:
            yield f"the generation falls from {a.packet} to {b.packet}"
        # A static member that comes back gets a new id within the generation.
        if x["generationId"] != y["generationId"] or a.before(b):
            continue
        if (x["leader"], x["protocolName"]) != (y["leader"], y["protocolName"]):
            yield f"{a.packet} and {b.packet} differ in the leader or the protocol"
        for leader, member in (x, b), (y, a):
            listed = {m["memberId"]: m["metadata"] for m in leader["members"]}
            if listed and listed.get(member.response["memberId"]) not in [
                p["metadata"] for p in member.request["protocols"]
            ]:
                yield f"the leader does not get what the member sent in {member.sent}"
    for e in accepted(group, "Heartbeat", "SyncGroup", *COMMITS):
        member = e.request.get("memberId")
        join = last_before([j for j in joined if j.response["memberId"] == member], e)
        if join and join.response["generationId"] != generation(e):
            yield f"{e.packet} accepts another generation than that of {join.packet}"
        for x in accepted(group, "LeaveGroup") if join else []:
            if join.before(x) and x.before(e) and any(o.get("memberId") == member for o in objects(x.request)):
                yield f"{e.packet} accepts the member that left in {x.packet}"
        for x in joined if join and (instance := join.request.get("groupInstanceId")) else []:
            if join.before(x) and x.before(e) and x.request.get("groupInstanceId") == instance:
                yield f"{e.packet} accepts the member that was replaced in {x.packet}"
    synced = accepted(group, "SyncGroup")
    given = {(generation(e), a["memberId"]): a["assignment"] for e in synced[::-1] for a in e.request["assignments"]}
    for e in synced:
        if given.get((generation(e), e.request["memberId"])) not in (None, e.response["assignment"]):
            yield f"{e.packet} is not the leader's assignment"


def heartbeats(recording, group):
    beats = accepted(group, *HEARTBEATS)
    previous, owned, topics = {}, {}, {}
    for e in beats:
        member, asked = e.response["memberId"], e.request
        if asked["memberEpoch"] > 0 and (last := previous.get(member)):
            if not asked["memberEpoch"] <= last.response["memberEpoch"] <= e.response["memberEpoch"]:
                yield f"the epochs in {last.packet} and {e.packet} do not fit"
        previous[member] = e
        if asked.get("subscribedTopicNames"):
            topics[member] = topics.get(member, set()) | set(asked["subscribedTopicNames"])
        if asked.get("topicPartitions") is not None or asked["memberEpoch"] < 0:
            owned[member] = set(recording.partitions(asked.get("topicPartitions") if asked["memberEpoch"] > 0 else []))
        given = set(recording.partitions((e.response.get("assignment") or {}).get("topicPartitions")))
        if member in topics and {topic for topic, _ in given} & set(recording.names.values()) - topics[member]:
            yield f"{e.packet} assigns a topic without a subscription"
        for other, partitions in owned.items():
            later = next((x for x in beats if x.packet > e.packet and x.request["memberId"] == other), None)
            if other != member and partitions & given and later and e.before(later) and later.request["memberEpoch"]:
                yield f"{e.packet} assigns what {other} still owns"


def present(group, e):
    """The members that the coordinator accepted both before and after an exchange."""
    calls = [
        x for x in accepted(group, "SyncGroup", "Heartbeat", "OffsetCommit", *HEARTBEATS) if x.request.get("memberId")
    ]
    before = {x.request["memberId"]: x for x in calls if x.before(e)}
    after = {x.request["memberId"]: x for x in calls[::-1] if e.before(x)}
    for x in accepted(group, "LeaveGroup"):
        after = {o["memberId"]: x for o in objects(x.request) if "memberId" in o and e.before(x)} | after
    return [member for member in before if member in after and after[member].request.get("memberEpoch") != 0]


def described_member(recording, group, e, described, member):
    own = [x for x in group if member["memberId"] in (x.request.get("memberId"), x.response.get("memberId"))]
    if e.api == "DescribeGroups":
        join, sync = (last_before(accepted(own, api), e) for api in ("JoinGroup", "SyncGroup"))
        if described["groupState"] == "Stable" and join and sync and join.before(sync):
            if (described["protocolData"], member["memberAssignment"]) != (
                join.response["protocolName"],
                sync.response["assignment"],
            ):
                yield f"the protocol or the assignment differs from {join.packet} and {sync.packet}"
    elif beat := last_before(accepted(own, *HEARTBEATS), e):
        if beat.response["memberEpoch"] != member["memberEpoch"]:
            yield f"the epoch differs from {beat.packet}"
        if beat := last_before([x for x in own if x.api in HEARTBEATS and x.response.get("assignment")], e):
            one, other = (recording.partitions(x["assignment"]["topicPartitions"]) for x in (member, beat.response))
            if one != other:
                yield f"the assignment differs from {beat.packet}"


def descriptions(recording, name, group):
    for e in recording.of(
        "ListGroups",
        "DeleteGroups",
        "DescribeGroups",
        "ConsumerGroupDescribe",
        "ShareGroupDescribe",
        "StreamsGroupDescribe",
    ):
        entry = next((o for o in objects(e.response) if o.get("groupId") == name), None)
        members = present([x for x in group if x.line["server"] == e.line["server"]], e)
        if e.api == "ListGroups":
            if members and not entry and not any(e.request.values()):
                yield f"{e.packet} lacks the group"
        elif entry and not entry["errorCode"]:
            listed = {m["memberId"]: m for m in entry.get("members", [])}
            for member in members:
                if member in listed:
                    yield from described_member(recording, group, e, entry, listed[member])
                else:
                    yield f"{e.packet} ignores member {member}"
    for e in accepted(group, "OffsetCommit"):
        if e.request.get("memberId") == "" and present(group, e):
            yield f"{e.packet} accepts a commit from outside"


def offsets(recording, name, group):
    changes = defaultdict(list)
    for e in group:
        if e.api not in (*COMMITS, "OffsetDelete") or (e.api, e.line["version"]) == ("OffsetCommit", 0):
            continue
        asked = recording.partitions(e.request["topics"])
        for key, result in recording.partitions(e.response["topics"]).items():
            if not result["errorCode"]:
                changes[key].append((e, asked[key]))
    deletions = recording.of("DeleteGroups", "DeleteTopics")
    for e in accepted(recording.exchanges, "OffsetFetch"):
        answers = e.response.get("groups") or [e.request | e.response]
        topics = [topic for answer in answers if answer["groupId"] == name for topic in answer["topics"]]
        for key, got in recording.partitions(topics if e.line["version"] else []).items():
            values = {}
            for x, value in changes[key]:
                if x.api != "TxnOffsetCommit":
                    values[x] = value
                    continue
                ends = accepted(recording.exchanges, "EndTxn", "InitProducerId")
                end = next(
                    (t for t in ends if x.before(t) and t.request["transactionalId"] == x.request["transactionalId"]),
                    None,
                )
                if end and x.before(e) and e.before(end) and e.request.get("requireStable"):
                    yield f"{e.packet} ignores the open transaction of {x.packet}"
                if end and end.request.get("committed"):
                    values[end] = value
            last = last_before(sorted([*values, *deletions], key=lambda x: x.packet), e)
            # A marker takes its time, and only requireStable waits for it.
            if last not in values or (last.api == "EndTxn" and not e.request.get("requireStable")):
                continue
            value = {"committedOffset": -1, "metadata": values[last].get("committedMetadata") or ""} | values[last]
            if any((got[field] or 0) != (value[field] or 0) for field in got.keys() & value.keys()):
                yield f"{key} in {e.packet} differs from {last.packet}"


def shares(recording, group):
    delivered, acknowledged = {}, {}
    for e in accepted(group, "ShareFetch", "ShareAcknowledge"):
        results = recording.partitions(e.response["responses"])
        for key, asked in recording.partitions(e.request["topics"]).items():
            for span in [] if results.get(key, {}).get("acknowledgeErrorCode") else asked["acknowledgementBatches"]:
                for n, offset in enumerate(range(span["firstOffset"], span["lastOffset"] + 1)):
                    acknowledged[key, offset] = e, span["acknowledgeTypes"][n % len(span["acknowledgeTypes"])]
                    holder, _ = delivered.get((key, offset), (e, 0))
                    if holder.request["memberId"] != e.request["memberId"] and holder.before(e):
                        yield f"offset {offset} has different holders in {holder.packet} and {e.packet}"
        for key, got in results.items():
            for span in got.get("acquiredRecords", []):
                for offset in range(span["firstOffset"], span["lastOffset"] + 1):
                    x, kind = acknowledged.pop((key, offset), (e, None))
                    earlier, count = delivered.get((key, offset), (e, 0))
                    if kind in (ACCEPT, REJECT) and (x is e or x.before(e)):
                        yield f"offset {offset} was settled in {x.packet}"
                    if kind == RELEASE and span["deliveryCount"] <= count:
                        yield f"the delivery count of offset {offset} does not rise from {earlier.packet} to {e.packet}"
                    delivered[key, offset] = e, span["deliveryCount"]


def transactional_id(e):
    return e.request.get("transactionalId") or e.request.get("v3AndBelowTransactionalId")


def producer(body):
    return tuple(body.get("producer" + part, body.get("v3AndBelowProducer" + part)) for part in ("Id", "Epoch"))


def producers(recording):
    grants = [e for e in accepted(recording.exchanges, "InitProducerId", "EndTxn") if "producerId" in e.response]
    for a, b in combinations(grants, 2):
        if a.response["producerId"] == b.response["producerId"]:
            if not transactional_id(a) or transactional_id(a) != transactional_id(b):
                yield f"{a.packet} and {b.packet} give out the same producer id"
            elif a.before(b) and producer(a.response) >= producer(b.response):
                yield f"the epoch does not rise from {a.packet} to {b.packet}"
    for e in accepted(recording.exchanges, "AddPartitionsToTxn", "AddOffsetsToTxn", "EndTxn"):
        grant = last_before([g for g in grants if transactional_id(g) == transactional_id(e)], e)
        if grant and transactional_id(e) and producer(grant.response) != producer(e.request):
            yield f"{e.packet} accepts another producer than that of {grant.packet}"
    for e in accepted(recording.exchanges, "DescribeTransactions", "ListTransactions"):
        for state in e.response["transactionStates"]:
            own = [x for x in recording.exchanges if transactional_id(x) == state["transactionalId"] and x.before(e)]
            starts = accepted(own, "InitProducerId")
            if not starts or any(x.api in ("EndTxn", "InitProducerId") and starts[-1].before(x) for x in own):
                continue
            known = starts[-1].request | starts[-1].response
            writes = [x for x in accepted(own, "Produce") if starts[-1].before(x)]
            known["transactionState"] = "Ongoing" if writes else state["transactionState"]
            written = {key for x in writes for key in recording.partitions(x.request["topicData"])}
            if any(known[field] != state[field] for field in known.keys() & state.keys()):
                yield f"{e.packet} differs from the transaction that began in {starts[-1].packet}"
            if "topics" in state and written - set(recording.partitions(state["topics"])):
                yield f"{e.packet} lacks a partition that was written"


def contradictions(recording):
    groups = defaultdict(list)
    for e in recording.exchanges:
        if name := e.request.get("groupId"):
            groups[name].append(e)
    for name, group in groups.items():
        yield from joins(group)
        yield from heartbeats(recording, group)
        yield from descriptions(recording, name, group)
        yield from offsets(recording, name, group)
        yield from shares(recording, group)
    yield from producers(recording)
