#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Lines name the broker beside its address: with several listeners, one address, two clusters and unusual ports."""

import contextlib
import re
import ssl

from cluster import START, duration
from kit.incident_run import Run, instant
from traffic import Traffic

from kit.packets import ACK, ETHERNET, RST, SYN, Packet, ethernet, write_pcap  # isort: skip

run = Run()
LENGTH = 20
FROZEN = (8, 14)


def metadata(cluster, addresses):
    """Broker n has the nth address, and leads partition n - 1."""
    endpoints = [address.split(":") for address in addresses]
    brokers = [{"nodeId": n, "host": host, "port": int(port)} for n, (host, port) in enumerate(endpoints, 1)]
    partitions = [{"partitionIndex": p, "leaderId": p + 1} for p in range(len(addresses))]
    answer = {"clusterId": cluster, "brokers": brokers, "topics": [{"name": "orders", "partitions": partitions}]}
    return {"request": "Metadata", "version": 5, "body": {"topics": [{"name": "orders"}]}, "answer": answer}


def fetch(partition, end=10, rack=""):
    answer = {"responses": [{"topic": "orders", "partitions": [{"partitionIndex": partition, "highWatermark": end}]}]}
    body = {"replicaId": -1, "maxWaitMs": 0, "rackId": rack}
    return {"request": "Fetch", "version": 11, "body": body, "answer": answer}


def readers(server, first, repeated, frozen=False, count=3):
    """Connections that each have one request waiting while the server is frozen."""
    steps, time = [*first], 0.25
    while time < LENGTH:
        took = FROZEN[1] - time if frozen and FROZEN[0] <= time < FROZEN[1] else 0.01
        steps.append({**repeated, "at": duration(time), "took": duration(took)})
        time += took + 0.3
    return [{"server": server, "clientId": f"reader-{n}", "steps": steps} for n in range(count)]


def reports(name, connections, *options):
    """The report of one run, and that of three merged shards."""
    if isinstance(connections, list):
        common = {"begin": "0us", "close": "open"}
        numbered = [{**c, **common, "client": f"10.9.0.{n + 1}:{41000 + n}"} for n, c in enumerate(connections)]
        connections = run.craft(name, {"start": START, "connections": numbered})
    parts = [run.folder / f"{name}-{n}.kps" for n in range(3)]
    for n, part in enumerate(parts):
        run.run("report", *options, "--shard", f"{n}/3", "--save", part, connections)
    return {name: run.json("report", *options, connections), f"{name}, merged": run.json("merge", *parts)}


def expect_stalls(name, connections, subjects, waited):
    for what, report in reports(name, connections).items():
        found = sorted(report["incidents"], key=lambda incident: incident["subject"].get("address", ""))
        named = [(i["cause"], i["subject"].get("broker"), i["subject"]["address"]) for i in found]
        run.equal(what, named, [("no-response", subject.get("broker"), subject["address"]) for subject in subjects])
        run.equal(f"{what}: who waited", sum(int(i["summary"].split()[0]) for i in found), waited)


def check_listeners():
    layouts = {
        "ports": lambda broker, listener: f"10.0.0.{broker}:{9092 + listener}",
        "networks": lambda broker, listener: f"10.0.{listener}.{broker}:9092",
        "loopback": lambda broker, listener: f"127.0.0.1:{7000 + 10 * broker + listener}",
    }
    for name, address in layouts.items():
        connections = []
        for listener, count in enumerate((1, 3, 2)):
            first = [metadata("a", [address(1, listener), address(2, listener)])]
            for broker in (1, 2):
                connections += readers(address(broker, listener), first, fetch(broker - 1), broker == 2, count)
        subjects = [{"broker": 2, "address": address(2, listener)} for listener in range(3)]
        expect_stalls(f"three listeners by {name}", connections, subjects, 6)
    unnamed = [c for n in (1, 2, 3) for c in readers(f"10.0.0.2:{9091 + n}", [], fetch(1), True, n)]
    expect_stalls(
        "three listeners without Metadata", unnamed, [{"address": f"10.0.0.2:{9091 + n}"} for n in (1, 2, 3)], 6
    )


def check_one_address():
    first = [metadata("a", [f"b{broker}.example:443" for broker in (1, 2, 3)])]
    connections = [c for p in range(3) for c in readers("10.0.0.9:443", first, fetch(p), p == 1)]
    subject = {"broker": 2, "address": "10.0.0.9:443"}
    expect_stalls("one address", connections, [subject], 3)

    answer = {"nodeId": 2, "host": "b2.example", "port": 443}
    find = {"request": "FindCoordinator", "version": 2, "body": {"key": "g"}, "answer": answer}
    heartbeat = {"request": "Heartbeat", "version": 2, "body": {"groupId": "g", "memberId": "m"}, "answer": {}}
    members = readers("10.0.0.9:443", [find, heartbeat], first[0], True)
    expect_stalls("a coordinator behind one address", connections[:3] + members, [subject], 3)

    connections = [c for p in range(3) for c in readers("10.0.0.9:443", first, fetch(p, rack="r"), p == 1)]
    for what, report in reports("a follower may serve a rack", connections).items():
        run.equal(what, [i["subject"].get("broker") for i in report["incidents"]], [None])


def check_two_clusters():
    connections = []
    for cluster, port in (("a", 7000), ("b", 8000)):
        addresses = [f"10.0.0.{broker}:{port}" for broker in (1, 2)]
        connections += readers(addresses[0], [metadata(cluster, addresses)], fetch(0))
        connections += readers(addresses[1], [], fetch(1), True)
    subjects = [{"broker": 2, "address": f"10.0.0.2:{port}"} for port in (7000, 8000)]
    expect_stalls("equal broker ids", connections, subjects, 6)

    def group(cluster, server, committed, end):
        partitions = [{"partitionIndex": 0, "committedOffset": committed}]
        body = {"groupId": cluster, "topics": [{"name": "orders", "partitions": partitions}]}
        answer = {"topics": [{"name": "orders", "partitions": [{"partitionIndex": 0}]}]}
        commit = {"request": "OffsetCommit", "version": 6, "body": body, "answer": answer}
        first = [metadata(cluster, [f"{cluster}.example:9092"]), fetch(0, end), commit]
        return readers(server, first, fetch(0, end), count=1)

    for name, second in (("equal topics", "10.0.0.2:9092"), ("equal topics at one address", "10.0.0.1:9092")):
        for what, report in reports(
            name, group("a", "10.0.0.1:9092", 90, 100) + group("b", second, 5000, 5007)
        ).items():
            run.equal(what, {row["group"]: row["peak"] for row in report["peakLag"]}, {"a": 10, "b": 7})


def check_group_names():
    def group(name, cluster, read_per_second):
        """Its topic grows by 100 records a second. It commits later in a cluster with a higher number."""
        server = f"10.0.0.{cluster}:9092"
        steps = [metadata(str(cluster), [server])]
        answer = {"topics": [{"name": "orders", "partitions": [{"partitionIndex": 0}]}]}
        for at in range(cluster, 60):
            partitions = [{"partitionIndex": 0, "committedOffset": read_per_second * at}]
            body = {"groupId": name, "topics": [{"name": "orders", "partitions": partitions}]}
            steps.append({**fetch(0, 100 * at), "at": duration(at)})
            steps.append({"request": "OffsetCommit", "version": 6, "body": body, "answer": answer})
        return {"client": f"10.9.0.{cluster}:41000", "server": server, "begin": "0us", "steps": steps}

    east = "billing (cluster east)"
    for name, cluster, label, connections in (
        ("billing", "2", "billing (cluster 2)", [group("billing", 1, 100), group("billing", 2, 10)]),
        (east, "1", east, [group(east, 1, 10)]),
        (east, "2", f"{east} (cluster 2)", [group(east, 1, 100), group(east, 2, 10)]),
    ):
        capture = run.craft("namesakes", {"start": START, "connections": connections})
        named = [(i["cause"], i["subject"].get("group"), i["clusterId"]) for i in run.incidents(capture)]
        run.equal(f"{label} falls behind", named, [("commits-trailing", name, cluster)])
        for command in ("report", "groups"):
            run.expect(f"{command} has the label {label}", label in run.run(command, capture).stdout)


def check_ports():
    client, server = 0x0A090001, 0x0A000001
    for port, options, is_kafka in (
        (19092, [], True),
        (9198, [], True),
        (7777, ["--port", 7777], True),
        (7777, [], False),
    ):
        packets = []
        for n in range(30):
            syn = ethernet(client, server, 50000 + n, port, 1000 * n, 0, SYN)
            reset = ethernet(server, client, port, 50000 + n, 0, 1000 * n + 1, RST | ACK)
            ns = round((instant(START) + n) * 1e9)
            packets += [Packet(ns, syn, len(syn)), Packet(ns + 100_000, reset, len(reset))]
        capture = run.folder / "refused.pcap"
        write_pcap(capture, ETHERNET, packets)
        for what, report in reports(f"refused on {port} with {len(options)} options", capture, *options).items():
            found = [
                (i["cause"], i["subject"]["address"], "30 connections" in i["summary"]) for i in report["incidents"]
            ]
            run.equal(what, found, [("connect-failed", f"10.0.0.1:{port}", True)] if is_kafka else [])


def check_many_connections():
    step = {"request": "ApiVersions", "version": 0, "body": {}, "answer": {}}
    steps = [step, {**step, "at": "1s", "took": "6s"}]
    common = {"server": "10.0.0.1:9092", "begin": "0us", "close": "open", "steps": steps}
    connections = [{**common, "client": f"10.9.0.1:{41000 + n}"} for n in range(1500)]
    found = run.incidents(run.craft("many", {"start": START, "connections": connections}))
    run.equal("all waiting requests count", ["1,500 requests" in i["summary"] for i in found], [True])


def check_encrypted_listener():
    traffic = Traffic()
    traffic.link().metadata(1)
    encrypted, record = traffic.link(broker=2), b"\x17\x03\x03\0\x40" + bytes(range(64))
    hello = ssl.MemoryBIO()
    with contextlib.suppress(ssl.SSLWantReadError):
        ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).wrap_bio(ssl.MemoryBIO(), hello, server_hostname="b").do_handshake()
    encrypted.send(1, 0, ACK, hello.read())
    encrypted.send(2, 1, ACK, record)
    text = run.run("report", "--all", traffic.write(run.folder / "encrypted.pcap")).stdout
    found = re.findall(r"^\((.*) seen\) +(\d)", text, re.MULTILINE)
    run.equal("listeners without readable messages", found, [("only TLS", "2"), ("no messages", "3")])


check_encrypted_listener()
check_listeners()
check_one_address()
check_two_clusters()
check_group_names()
check_ports()
check_many_connections()
run.finish()
