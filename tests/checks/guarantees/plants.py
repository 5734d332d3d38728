# SPDX-License-Identifier: MIT
"""The untrue values that are planted, for each response field that the tables of guarantees cover.

An edit gets an object that has the field, the field's name, a Random and the recording. It leaves the object alone if
it does not apply.
"""

from base64 import b64decode, b64encode

from log_oracle import OUT_OF_ORDER, OUT_OF_RANGE, TOO_LARGE, batches
from recording import objects


def shift(holder, name, amount):
    """Also moves the values that are stored relative to this one, or must equal it."""
    least = int(name in ("generationId", "memberEpoch", "deliveryCount"))
    if holder[name] < 0 or holder[name] + amount < least:
        return
    if name == "highWatermark" and holder.get("lastStableOffset") == holder[name] and amount < 0:
        holder["lastStableOffset"] += amount
    if name == "baseTimestamp":
        holder["maxTimestamp"] += amount
    if derived := {"baseOffset": "offset", "baseTimestamp": "timestamp"}.get(name):
        for record in holder.get("records", []):
            record[derived] += amount
    holder[name] += amount


def higher(holder, name, dice, _):
    shift(holder, name, dice.choice([1, 1, 2, 5, 100]))


def lower(holder, name, dice, _):
    shift(holder, name, -dice.choice([1, 1, 2, 5, holder[name]]))


def unset(holder, name, *_):
    holder[name] = -1


def swapped(holder, name, dice, recording):
    """A value that the field has elsewhere in the capture."""
    values = [o[name] for e in recording.exchanges for o in objects(e.response) if o.get(name)]
    others = [value for value in values if type(value) is type(holder[name]) and value != holder[name]]
    if holder[name] and others:
        holder[name] = dice.choice(others)


def renamed(holder, name, *_):
    holder[name] = {"Ongoing": "CompleteCommit", "range": "roundrobin"}.get(holder[name], "range")


def emptied(holder, name, *_):
    """A consumer's assignment without partitions, or no batches."""
    if holder[name]:
        holder[name] = [] if name == "batches" else b64encode(bytes(10)).decode()


def shortened(holder, name, dice, _):
    if holder[name] and (name != "batches" or len(holder[name]) > 1):
        holder[name].pop(dice.randrange(len(holder[name])))


def extended(holder, name, dice, _):
    if name == "partitions":
        holder[name] = sorted({*holder[name], dice.randrange(4)})
    elif holder[name] is not None and (data := [b for b in batches(holder) if b["transactional"] and not b["control"]]):
        batch = dice.choice(data)
        holder[name].append({"producerId": batch["producerId"], "firstOffset": batch["baseOffset"]})


def flip(text):
    data = b64decode(text or "")
    return text and b64encode(data[:-1] + bytes([data[-1] ^ 1])).decode()


def in_record(member):
    def edit(batch, _name, dice, _):
        if batch["codec"] not in ("none", "gzip") or batch["control"] != (member == "control") or not batch["records"]:
            return
        record = dice.choice(batch["records"])
        if member == "control":
            record.update(key=flip(record["key"]), control="ABORT" if record["control"] == "COMMIT" else "COMMIT")
        else:
            record[member] = record[member][1:] if member == "headers" else flip(record[member])
        batch["edited"] = True

    edit.__name__ = f"record's {member}"
    return edit


def error(code):
    def edit(holder, name, *_):
        if holder.keys() & {"index", "partitionIndex"}:
            blank = dict.fromkeys(["baseOffset", "highWatermark", "lastStableOffset", "logStartOffset"], -1)
            blank |= {name: code, "records": {"sizeInBytes": 0}, "abortedTransactions": None}
            holder.update({field: value for field, value in blank.items() if field in holder})

    edit.__name__ = f"error {code}"
    return edit


def cleared(holder, name, *_):
    holder[name] = 0


NUMBERS = {
    "Produce": "baseOffset logAppendTimeMs logStartOffset",
    "Fetch": "highWatermark lastStableOffset logStartOffset firstOffset baseOffset baseTimestamp producerId "
    "producerEpoch baseSequence partitionLeaderEpoch",
    "ShareFetch": "baseOffset baseTimestamp producerId firstOffset lastOffset deliveryCount",
    "ListOffsets": "offset timestamp",
    "DeleteRecords": "lowWatermark",
    "OffsetForLeaderEpoch": "endOffset",
    "DescribeProducers": "producerEpoch lastSequence",
    "Metadata": "leaderEpoch",
    "JoinGroup": "generationId",
    "ConsumerGroupHeartbeat": "memberEpoch",
    "ShareGroupHeartbeat": "memberEpoch",
    "StreamsGroupHeartbeat": "memberEpoch",
    "ConsumerGroupDescribe": "memberEpoch",
    "ShareGroupDescribe": "memberEpoch",
    "StreamsGroupDescribe": "memberEpoch",
    "OffsetFetch": "committedOffset committedLeaderEpoch",
    "InitProducerId": "producerId producerEpoch",
    "EndTxn": "producerId producerEpoch",
    "DescribeTransactions": "producerId producerEpoch transactionTimeoutMs",
    "ListTransactions": "producerId",
}
REFUSING = "Heartbeat SyncGroup OffsetCommit TxnOffsetCommit OffsetFetch DeleteGroups AddOffsetsToTxn EndTxn"
PLANTS = [
    *((api, name, edit) for api, names in NUMBERS.items() for name in names.split() for edit in (higher, lower)),
    *((api, "count", in_record(member)) for api in ("Fetch", "ShareFetch") for member in ("key", "value", "headers")),
    *((api, "errorCode", cleared) for api in [*REFUSING.split(), "ShareAcknowledge"]),
    ("AddPartitionsToTxn", "partitionErrorCode", cleared),
    ("Produce", "errorCode", error(TOO_LARGE)),
    ("Produce", "errorCode", error(OUT_OF_ORDER)),
    ("Fetch", "errorCode", error(OUT_OF_RANGE)),
    ("Fetch", "count", in_record("control")),
    ("Fetch", "batches", shortened),
    ("Fetch", "batches", emptied),
    ("Fetch", "abortedTransactions", shortened),
    ("Fetch", "abortedTransactions", extended),
    ("Metadata", "leaderId", swapped),
    ("DescribeTopicPartitions", "leaderId", swapped),
    ("JoinGroup", "leader", swapped),
    ("JoinGroup", "protocolName", renamed),
    ("JoinGroup", "members", shortened),
    ("JoinGroup", "metadata", swapped),
    ("SyncGroup", "assignment", swapped),
    ("SyncGroup", "assignment", emptied),
    ("ConsumerGroupHeartbeat", "partitions", extended),
    ("ConsumerGroupHeartbeat", "topicId", swapped),
    ("ShareGroupHeartbeat", "topicId", swapped),
    ("ListGroups", "groups", shortened),
    ("DescribeGroups", "protocolData", renamed),
    ("DescribeGroups", "memberAssignment", emptied),
    ("DescribeGroups", "members", shortened),
    *(
        (f"{kind}GroupDescribe", name, shortened)
        for kind in ("Consumer", "Share")
        for name in ("members", "partitions")
    ),
    ("OffsetCommit", "errorCode", error(12)),  # OFFSET_METADATA_TOO_LARGE
    ("OffsetFetch", "committedOffset", unset),
    ("OffsetFetch", "metadata", renamed),
    ("DescribeTransactions", "transactionState", renamed),
    ("DescribeTransactions", "partitions", shortened),
    ("ListTransactions", "transactionState", renamed),
]
