#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""With two simultaneous victims of one kind of event, selecting either one fails --fail-on-incident=KIND."""

import itertools
import json
import struct
import subprocess
from dataclasses import dataclass

from cluster import START, duration, host_of
from kit.incident_run import Run, instant, lines_of
from traffic import ACK, every, healthy_traffic, text

run = Run()
BACKOFF = (0, 0.2, 0.6, 1.4, 3, 6.2, 12.6)


@dataclass
class Victim:
    """The second one suffers less, so that the sentence is about the first."""

    number: int
    client: str
    group: str
    topic: str
    size: int

    @property
    def host(self):
        return f"172.16.1.{self.number}"

    def link(self, traffic, **more):
        return traffic.link(self.client, self.host, **more)

    def connection(self, steps, port=0, **more):
        client = f"{self.host}:{41000 + port}"
        return {"client": client, "clientId": self.client, "steps": steps, "begin": "0us", "close": "open", **more}


VICTIMS = Victim(1, "billing", "g-billing", "orders", 3), Victim(2, "mailer", "g-mailer", "mails", 2)


def packets(build):
    def make(name):
        traffic = healthy_traffic()
        for victim in VICTIMS:
            build(traffic, victim)
        return traffic.write(run.folder / f"{name}.pcap")

    return make


def script(build):
    connections = [connection for victim in VICTIMS for connection in build(victim)]
    return lambda name: run.craft(name, {"start": START, "server": f"{host_of(1)}:9092", "connections": connections})


def step(at, api, version, body, answer, **more):
    return {"request": api, "version": version, "body": body, "answer": answer, "at": duration(at), **more}


def writes(took=lambda at: 0.003, rtt=lambda at: 0.001, error=lambda at: 0):
    def build(traffic, victim):
        link, at = victim.link(traffic), 1
        while at < 60:
            link.rtt = rtt(at)
            link.produce(at, round(at * 2), error(at), victim.topic, took=took(at))
            at += max(0.5, took(at) + 0.1)

    return packets(build)


def reads(position, end, length=60, commits=True, fetches=lambda at: True):
    def build(traffic, victim):
        link, coordinator = victim.link(traffic), victim.link(traffic)
        for at in every(1, 1, length):
            first, last = position(at) * victim.size, position(at + 1) * victim.size
            if fetches(at):
                link.fetch(at, first, end(at) * victim.size, last - first, topic=victim.topic)
            coordinator.heartbeat(at + 0.6, victim.group)
            if commits and at % 3 == 0:
                coordinator.commit(at + 0.7, victim.group, first, victim.topic)

    return packets(build)


def refusals(traffic, victim):
    link = victim.link(traffic, broker=2)
    link.produce(1, topic=victim.topic)
    link.close(2, 1)
    for at in every(1, 3, 20):
        traffic.refused(at, host_of(2), victim.host)


def stall(traffic, victim):
    link = victim.link(traffic)
    for n, at in enumerate([*every(1, 1, 20), *every(1, 28, 60)]):
        link.fetch(at, n, n + 1, topic=victim.topic)
        if at == 19:
            link.exchange(20, 3, 0, bytes(4), bytes(8), took=7)


def losses(traffic, victim):
    link = victim.link(traffic)
    link.produce(0.5, topic=victim.topic)
    for at in every(1):
        link.request(at, 3, 0, bytes(4), (0, 0.2, 0.6) if at > 20 else (0,))
        link.send(at + (0.602 if at > 20 else 0.002), 1, ACK, struct.pack(">ii", 12, link.requests) + bytes(8))


def hot_key(traffic, victim):
    link = victim.link(traffic)
    for n, at in enumerate(every(0.02, 1, 45)):
        link.produce(at, n, topic=victim.topic, partition=n % 8 if at < 20 or n % 9 == 0 else 0)


def cut_off(traffic, victim):
    link = victim.link(traffic, broker=3)
    link.produce(29, topic=victim.topic)
    link.request(30, 3, 0, bytes(4), BACKOFF)


def hole(traffic, victim):
    link = victim.link(traffic)
    link.produce(1, topic=victim.topic)
    begin = link.next[0]
    link.next[0] += 200
    link.send(5, 0, ACK, bytes(300))
    link.next[0] = begin
    link.send(5.001, 1, ACK)


def reset(traffic, victim):
    link = victim.link(traffic)
    link.heartbeat(9, victim.group)
    link.fetch(10, 100, 900 * victim.size, 0, error=1, topic=victim.topic)
    link.fetch(11, 900 * victim.size, 900 * victim.size + 5, topic=victim.topic)


def interrupted(traffic, victim):
    for at in every(3, 10, 40):
        link = victim.link(traffic, at=at)
        link.produce(at + 0.01, topic=victim.topic)
        link.request(at + 0.02, 3, 0, bytes(4))
        link.close(at + 0.05, 1)


def aborts(traffic, victim):
    link = victim.link(traffic)
    for at in every(1, 1, 30):
        link.exchange(at, 26, 0, text(victim.client) + struct.pack(">qh?", victim.number, 0, False), bytes(6))


def long_join(traffic, victim):
    body = text(victim.group) + struct.pack(">ii", 45000, 300000) + text("m") + text("consumer") + bytes(4)
    response = struct.pack(">hi", 0, 2) + text("range") + text("x") + text("m") + bytes(4)
    victim.link(traffic).exchange(5, 11, 1, body, response, 10 * victim.size)


def commits_behind(traffic, victim):
    writer, coordinator = traffic.link("writer", "172.16.3.3"), victim.link(traffic)
    for at in every(1):
        writer.produce(at, 100 * at * victim.size, topic=victim.topic)
        coordinator.commit(at + 0.5, victim.group, 40 * at * victim.size, victim.topic)


def fetch_loop(traffic, victim):
    link = victim.link(traffic)
    for at in every(0.01, 10, 25):
        link.fetch(at, 5, 5, topic=victim.topic, wait=0)


def produce(at, victim, offset, answer=None, **batch):
    partitions = [{"index": 0, "records": [{**batch, "records": [{"value": "v"}]}]}]
    body = {"acks": -1, "topicData": [{"name": victim.topic, "partitionData": partitions}]}
    if batch:
        body["transactionalId"] = victim.client
    results = [{"index": 0, "baseOffset": offset}]
    responses = [{"name": victim.topic, "partitionResponses": results}]
    return step(at, "Produce", 7, body, {"responses": responses, **(answer or {})})


def metadata(at, victim):
    topics = [{"name": victim.topic, "partitions": [{"leaderId": 1}]}]
    answer = {"clusterId": "a", "brokers": [{"nodeId": 1, "host": host_of(1), "port": 9092}], "topics": topics}
    return step(at, "Metadata", 5, {"topics": [{"name": victim.topic}]}, answer)


def black_hole(victim):
    large = {"request": "Metadata", "version": 1, "body": {"topics": [{"name": "t" * 200}] * 10}}
    steps = [metadata(0.1, victim), large, {"pause": "30s"}]
    return [victim.connection(steps, acks=False, close="reset", trouble={"blackHole": 1400})]


def failover(victim):
    def term(controller, begin):
        beats = [step(at, "BrokerHeartbeat", 0, {"brokerId": victim.number}, {}) for at in every(2, begin, begin + 10)]
        return victim.connection(beats, controller, server=f"10.0.9.{controller}:9093")

    return [term(1, 1), term(2, 13)]


def logins(victim):
    return [victim.connection([step(at + 0.1, "SaslAuthenticate", 1, {}, {"errorCode": 58})], at) for at in range(5)]


def throttles(victim):
    return [victim.connection([produce(at, victim, at, answer={"throttleTimeMs": 900}) for at in every(1, 1, 20)])]


def restarts(victim):
    steps = []
    for n, at in enumerate(every(8, 1, 41)):
        who = {"groupId": victim.group, "memberId": f"m{n}"}
        answer = {"generationId": n + 1, "memberId": f"m{n}"}
        steps.append(step(at, "JoinGroup", 4, {**who, "rebalanceTimeoutMs": 300000}, answer))
        steps.append(step(at + 6, "LeaveGroup", 2, who, {}))
    return [victim.connection(steps)]


def held(victim):
    def fetch(at):
        asked = [{"topic": victim.topic, "partitions": [{"fetchOffset": 100}]}]
        partitions = [{"highWatermark": 100 + victim.size * at, "lastStableOffset": 100}]
        body = {"replicaId": -1, "isolationLevel": 1, "maxWaitMs": 500, "topics": asked}
        return step(at, "Fetch", 11, body, {"responses": [{"topic": victim.topic, "partitions": partitions}]})

    return [victim.connection([fetch(at) for at in every(1, 1, 40)])]


def idle_transaction(victim):
    steps = []
    for at in every(1, 1, 7):
        batch = {"transactional": True, "producerId": victim.number, "producerEpoch": 0, "baseSequence": at}
        end = {"transactionalId": victim.client, "producerId": victim.number, "committed": True}
        steps.append(produce(at, victim, 2 * at, **batch))
        steps.append(step(at + (0.1 if at < 6 else 10 * victim.size), "EndTxn", 1, end, {}))
    return [victim.connection(steps)]


def shares(deliveries):
    def build(victim):
        topic_id = victim.topic.ljust(21, "x") + "A"
        now_ms = round(instant(START) * 1000)

        def fetch(at):
            offset = 40 * at if deliveries == 1 else 40
            batch = {"baseOffset": offset, "records": [{"value": "v", "timestamp": now_ms + 400 * at}] * 40}
            acquired = [{"firstOffset": offset, "lastOffset": offset + 39, "deliveryCount": deliveries}]
            partition = {"records": [batch], "acquiredRecords": acquired}
            body = {"groupId": victim.group, "memberId": "m", "maxWaitMs": 500, "shareSessionEpoch": at}
            return step(at, "ShareFetch", 1, body, {"responses": [{"topicId": topic_id, "partitions": [partition]}]})

        names = {"topics": [{"name": victim.topic, "topicId": topic_id, "partitions": [{}]}]}
        steps = [step(0.1, "Metadata", 12, {"topics": [{"name": victim.topic}]}, names), *map(fetch, every(1, 1, 120))]
        return [victim.connection(steps)]

    return build


def stopped(at):
    return 100 * min(at, 20)


# The kind, the capture, and the options that can select a victim there.
WRITER, READER = ("client", "topic"), ("client", "topic", "group")
CASES = [
    ("connect-failed", packets(refusals), WRITER),
    ("unacknowledged", script(black_hole), WRITER),
    ("unacknowledged", packets(cut_off), WRITER),
    ("unacknowledged", packets(hole), WRITER),
    ("retransmissions", packets(losses), WRITER),
    ("slow-acks", writes(rtt=lambda at: 0.4 if at > 20 else 0.001), WRITER),
    ("closed-by-server", packets(interrupted), WRITER),
    ("authentication-failed", script(logins), ("client",)),
    ("not-enough-replicas", writes(error=lambda at: 19 * (at > 20)), WRITER),
    ("requests-refused", writes(error=lambda at: 56 * (at > 20)), WRITER),
    ("throttled", script(throttles), WRITER),
    ("no-response", packets(stall), WRITER),
    ("slow-responses", writes(took=lambda at: 0.3 if at > 20 else 0.003), WRITER),
    ("repeated-requests", packets(fetch_loop), WRITER),
    ("fetch-gap", reads(stopped, lambda at: stopped(at) + 100, fetches=lambda at: at < 20), READER),
    ("short-responses", reads(lambda at: 40 * at, lambda at: 100 * at + 100, commits=False), READER),
    ("empty-responses", reads(lambda at: 500, lambda at: 3000, commits=False), READER),
    ("old-records", script(shares(deliveries=1)), READER),
    ("redelivered", script(shares(deliveries=2)), READER),
    ("commits-trailing", packets(commits_behind), READER),
    ("group-changes", script(restarts), ("client", "group")),
    ("long-join", packets(long_join), ("client", "group")),
    ("stable-offset", script(held), WRITER),
    ("open-transaction", script(idle_transaction), WRITER),
    ("transactions-aborted", packets(aborts), ("client",)),
    ("controller-failover", script(failover), ("client",)),
    ("records-lost", packets(reset), READER),
    ("hot-partition", packets(hot_key), WRITER),
]

for kind, make, options in CASES:
    capture = make(kind)
    for victim, option in itertools.product(VICTIMS, options):
        selection = [f"--{option}", getattr(victim, option)]
        command = [run.kparse, "report", "--no-lint", f"--fail-on-incident={kind}", "--format", "json", *selection]
        ran = subprocess.run([*command, capture], capture_output=True, check=False)
        kinds = [found.removeprefix("! ") for found in lines_of(json.loads(ran.stdout))]
        run.expect(f"{kind}: {selection}", ran.returncode == 1 and kind in kinds, (ran.returncode, kinds))
run.finish()
