#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Latencies and backlogs are those that the script makes happen."""

import struct

from cluster import START, duration
from kit.craft_steps import batch, commit, connection, heartbeat, produce
from kit.incident_run import Run, instant
from traffic import ACK, Traffic, every

run = Run()


def report(*connections, **settings):
    capture = run.craft("script", {"start": START, "connections": connections, **settings})
    return run.json("report", "--no-lint", capture)


def causes(result):
    return [i["cause"] for i in result["incidents"]]


def fetch(at, offset, count, end, partition=0, took=None, wait=500):
    result = {
        "partitionIndex": partition,
        "highWatermark": end,
        "lastStableOffset": end,
        "logStartOffset": 0,
        "records": batch(count, baseOffset=offset, timestamp=round(1000 * (instant(START) + at))),
    }
    asked = {"partition": partition, "fetchOffset": offset, "partitionMaxBytes": 1 << 20}
    body = {"maxWaitMs": wait, "minBytes": 1}
    return {
        "at": duration(at),
        "took": took or ("2ms" if count else f"{wait + 1}ms"),
        "request": "Fetch",
        "version": 11,
        "body": {**body, "topics": [{"topic": "t", "partitions": [asked]}]},
        "answer": {"responses": [{"topic": "t", "partitions": [result]}]},
    }


# Latencies.
writes = connection("shop", [produce(at, "t", 20, took="400ms") for at in range(1, 6)])
(api,) = report(writes, snaplen=160)["apis"]
run.equal("writes that the snapshot length cuts", [api[k]["p50"] for k in ("latencyMs", "ownLatencyMs")], [400, 400])


def idle(rtt):
    """Each empty poll takes its wait of 100 ms and 80 ms more."""
    polls = [fetch(at, 0, 0, 0, took="181ms", wait=100) for at in every(0.2, 1, 5)]
    return report(connection("reader", polls, rtt=rtt))


result = idle("80ms")
run.equal("empty polls from 80 ms away", (result["apis"][0]["longPolls"], result["slowest"]), (20, []))
run.equal("the same from next door are slow", idle("200us")["apis"][0]["longPolls"], 0)


def frozen_under_tls(*freezes):
    """A consumer and a producer. Their broker freezes for 8 s at each of these times."""
    traffic = Traffic()
    talk_under_tls(traffic.link(), freezes, sizes=(90, 54), took=0.5, pause=0.002)  # empty polls
    talk_under_tls(traffic.link(host="172.16.1.2"), freezes, sizes=(900, 80), took=0.003, pause=0.3)
    found = run.incidents(traffic.write(run.folder / "tls.pcap"))
    return [(i["cause"], round(instant(i["end"]) - instant(START))) for i in found]


def talk_under_tls(link, freezes, sizes, took, pause):
    """`sizes` are those of the TLS records of a request and its response."""

    def send(at, side, kind, body):
        link.send(at, side, ACK, struct.pack(">BHH", kind, 0x0303, len(body)) + body)
        link.send(at + 0.0005, 1 - side, ACK)

    for side in (0, 1):
        hello = b"\3\3" + bytes(33) + (b"\x13\x01\0" if side else b"\0\2\x13\x01\1\0") + bytes(2)
        send(0.01 + 0.01 * side, side, 22, struct.pack(">BxH", 1 + side, len(hello)) + hello)
    send(0.03, 0, 23, bytes(53))
    at = 1
    while at < 70:
        send(at, 0, 23, bytes(sizes[0]))
        at = next((start + 8 for start in freezes if start <= at + took < start + 8), at + took)
        send(at, 1, 23, bytes(sizes[1]))
        at += pause


run.equal("two freezes under TLS", frozen_under_tls(10, 50), [("no-reply", 18), ("no-reply", 58)])


def new_partition(start, committed=100):
    """The group has an offset for partition 0, but none for partition 1, which holds 445 records."""
    offsets = [{"partitionIndex": p, "committedOffset": offset} for p, offset in enumerate((committed, -1))]
    body = {"groupId": "g", "topics": [{"name": "t", "partitionIndexes": [0, 1]}]}
    answer = {"topics": [{"name": "t", "partitions": offsets}]}
    lookup = {"request": "OffsetFetch", "version": 5, "body": body, "answer": answer}
    return report(connection("reader", [lookup, fetch(1, start, 445 - start, 445, 1), fetch(2, 445, 0, 445, 1)]))


summaries = [(i["cause"], "445" in i["summary"]) for i in new_partition(445)["incidents"]]
run.equal("a new partition that begins at its end", summaries, [("records-lost", True)])
run.equal("at its start", causes(new_partition(0)), [])
run.equal("a new group may begin at the end", causes(new_partition(445, committed=-1)), [])


def handed_over(keeps):
    """On one member's host. After 10 s it reads only partition 0, while 100 records a second arrive in both."""

    def assigned(at, generation, partitions):
        who = {"groupId": "g", "memberId": "m"}
        body = {"assignedPartitions": [{"topic": "t", "partitions": partitions}]}
        assignment = {"message": "ConsumerProtocolAssignment", "version": 0, "body": body}
        join = {"body": {**who, "protocolType": "consumer"}, "answer": {"generationId": generation, "memberId": "m"}}
        sync = {"body": {**who, "generationId": generation}, "answer": {"assignment": assignment}}
        return [
            {"at": duration(at), "request": "JoinGroup", "version": 4, **join},
            {"request": "SyncGroup", "version": 3, **sync},
        ]

    member, writes = assigned(0.5, 1, [0, 1]), []
    for at in range(1, 61):
        generation = 1 if at <= 10 else 2
        member += assigned(10.9, 2, keeps) if at == 11 else []
        for partition in (0, 1):
            write, done = produce(at, "t", 1), commit(at + 0.5, "g", "t", 100 * at + 1)
            write["body"]["topicData"][0]["partitionData"][0]["index"] = partition
            write["answer"]["responses"][0]["partitionResponses"][0].update(index=partition, baseOffset=100 * at)
            done["body"].update(memberId="m", generationIdOrMemberEpoch=generation)
            for side in ("body", "answer"):
                done[side]["topics"][0]["partitions"][0]["partitionIndex"] = partition
            writes.append(write)
            member += [done] if partition == 0 or at <= 10 else []
        member.append(heartbeat(at + 0.6, "g", "m"))
        member[-1]["body"]["generationId"] = generation
    result = report(connection("reader", member), connection("shop", writes))
    return next(r["lag"] for r in result["readers"] if r.get("group") == "g")


run.equal("a partition that moved to a member elsewhere", handed_over([0]), 0)
run.equal("one that it kept, and does not read", handed_over([0, 1]), 5000)


run.finish()
