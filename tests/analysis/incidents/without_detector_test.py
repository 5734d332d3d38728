#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""without_detector_test.py KPARSE WITHOUT_DETECTOR: a fault that harms a client is an incident without its detector."""

import re
import struct
import subprocess
import sys

from cluster import HOSTS, START, Cluster, duration, host_of
from kit.incident_run import TESTS, Run
from traffic import ACK, Traffic, every

run = Run()


def simulated(**faults):
    return lambda: run.craft("simulated", Cluster(**faults).script())


def connection(steps, **more):
    return {"clientId": "app", "steps": steps, **more}


def crafted(*connections):
    return lambda: run.craft("crafted", {"start": START, "connections": list(connections)})


def timed(step, times):
    return [{**step, "at": duration(at)} for at in times]


def refusals():
    traffic = Traffic()
    link = traffic.link()
    link.metadata(1)
    link.close(2, 1)
    for at in every(1, 3, 20):
        traffic.refused(at, host_of(1))
    return traffic.write(run.folder / "refusals.pcap")


def losses():
    traffic = Traffic()
    link = traffic.link()
    for at in every(1):
        link.request(at, 3, 0, bytes(4), (0, 0.2, 0.6) if at > 20 else (0,))
        link.send(at + (0.602 if at > 20 else 0.002), 1, ACK, struct.pack(">ii", 12, link.requests) + bytes(8))
    return traffic.write(run.folder / "losses.pcap")


def hot_key():
    traffic = Traffic()
    writer, reader, end = traffic.link("writer"), traffic.link(), 0
    for n, at in enumerate(every(0.02)):
        partition = n % 8 if at < 20 or n % 9 == 0 else 0
        writer.produce(at, end if partition == 0 else n, partition=partition)
        end += partition == 0
        if n % 48 == 0:
            reader.fetch(at + 0.01, n // 8, end, 6)
    return traffic.write(run.folder / "hot.pcap")


def held_fetch(at):
    asked = [{"topic": "events", "partitions": [{"partition": 0, "fetchOffset": 100}]}]
    result = [{"topic": "events", "partitions": [{"highWatermark": 100 + 10 * at, "lastStableOffset": 100}]}]
    body = {"replicaId": -1, "isolationLevel": 1, "maxWaitMs": 500, "topics": asked}
    return {"request": "Fetch", "version": 11, "body": body, "answer": {"responses": result}, "at": duration(at)}


LOGIN = {"request": "SaslAuthenticate", "version": 1, "body": {}, "answer": {"errorCode": 58}}
SMALL = {"request": "Metadata", "version": 1, "body": {"topics": []}, "answer": {}}
LARGE = {"request": "Metadata", "version": 1, "body": {"topics": [{"name": "t" * 200}] * 10}}
BEAT = {"request": "BrokerHeartbeat", "version": 0, "body": {"brokerId": 1}, "answer": {}}
CREATE = {"request": "CreateTopics", "version": 2, "body": {}, "answer": {"topics": [{"name": "t", "errorCode": 41}]}}
# The fault of each detector, and a client that it harms.
FAULTS = {
    "broker_down": (refusals, HOSTS["writer"]),
    "broker_stall": (simulated(frozen=(20, 27)), "writer"),
    "mtu_black_hole": (
        crafted(connection([SMALL, LARGE, {"pause": "30s"}], acks=False, close="reset", trouble={"blackHole": 1400})),
        "app",
    ),
    "packet_loss": (losses, "app"),
    "slow_replication": (simulated(slow_follower=(20, 40)), "writer"),
    "controller_failover": (
        crafted(
            connection(timed(BEAT, every(2, 1, 11)), clientId="1", server="10.0.9.1:9093"),
            connection(timed(BEAT, every(2, 21, 31)), clientId="1", server="10.0.9.2:9093"),
            connection(timed(CREATE, every(1, 11, 20))),
        ),
        "app",
    ),
    "not_enough_replicas": (simulated(too_few_replicas=(20, 30)), "writer"),
    "authentication_failed": (crafted(*(connection([LOGIN], begin=duration(at)) for at in range(9))), "app"),
    "throttled": (simulated(throttled=(20, 40)), "reader-b"),
    "rebalance_storm": (simulated(restarts=[15, 23, 31, 39, 47], hung=(12, 55)), "reader-b"),
    "open_transaction": (crafted(connection([held_fetch(at) for at in every(1, 1, 120)])), "app"),
    "consumer_stopped": (simulated(dead=(20, 50)), "reader-b"),
    "hot_partition": (hot_key, "app"),
}

listed = (TESTS.parent / "libkparse/src/analysis/incidents/detectors.def").read_text().split("The measures")[0]
run.equal("every detector has a fault here", list(FAULTS), re.findall(r"DETECTOR\((\w+)\)", listed))
for detector, (make, victim) in FAULTS.items():
    capture = make()
    run.equal(f"with {detector}", [i["cause"] for i in run.incidents(capture)], [detector.replace("_", "-")])
    left = subprocess.run([sys.argv[2], detector, capture], capture_output=True, text=True, check=True).stdout
    run.expect(f"without {detector}", victim in left.split(), left)
run.finish()
