# SPDX-License-Identifier: MIT
"""How long requests wait, and the batches that they carry."""

from reading.tcp import ACK, SYN

ADMIN = {"CreateTopics", "DeleteTopics", "CreatePartitions", "DeleteRecords", "ElectLeaders", "UpdateFeatures"}
ADMIN |= {"AlterPartitionReassignments", "ListPartitionReassignments", "AddRaftVoter"}


def allowed_wait(x):
    if x.api in ADMIN or (x.api == "ListOffsets" and x.version >= 10):
        return 30
    return x.request.body.get("maxWaitMs", 0) / 1000


def expects_response(x):
    return x.api != "Produce" or x.request.body.get("acks", 0) != 0 or x.response


def turns(capture):
    """(exchange, start, end): the time in which a request is the oldest of its connection, and not throttled."""
    for c in capture.connections:
        free, answered = 0, max((x.request.start for x in c.exchanges if x.response), default=-1)
        for x in filter(expects_response, c.exchanges):
            start = max(x.request.end, free, *(orphan.end for orphan in c.orphans))
            if x.response:
                yield x, start, x.response.start
                free = x.response.end + x.throttle
            elif x.request.start > answered:
                # The response may have begun without reaching `dump`.
                first_byte = next((s.time for s in c.sent(c.server) if s.time > start), capture.end)
                yield x, start, min(first_byte, capture.end_of(c))
                break


def syn_of(connection):
    first = connection.segments[0]
    return first if first.flags & (SYN | ACK) == SYN else None


def accepted(connection):
    return any(s.flags & SYN and s.source == connection.server for s in connection.segments)


def batches(partition):
    return (partition.get("records") or {}).get("batches") or []


def next_offset(batch):
    return batch["baseOffset"] + batch.get("lastOffsetDelta", 0) + 1


def record_count(partition):
    return sum(b.get("count", 1) for b in batches(partition))


def newest_timestamp(batch):
    return batch.get("maxTimestamp") or max((r.get("timestamp") or -1 for r in batch.get("records", ())), default=-1)


def has_records(capture, x):
    partitions = capture.partitions(x.response.body.get("responses"))
    return any((p.get("records") or {}).get("sizeInBytes") for _, p in partitions)


def is_follower(x):
    return x.request.body.get("replicaState", x.request.body).get("replicaId", -1) >= 0
