#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The report has one node for each broker, and joins addresses only where the traffic proves it."""

import re

from cluster import START
from kit.incident_run import Run
from kit.paths import TESTS

run = Run()


def metadata(*addresses, cluster="c", first=1):
    brokers = [
        {"nodeId": n, "host": address.split(":")[0], "port": int(address.split(":")[1]), "rack": f"zone-{n}"}
        for n, address in enumerate(addresses, first)
    ]
    partitions = [{"partitionIndex": p, "leaderId": p + first} for p in range(len(addresses))]
    answer = {"clusterId": cluster, "brokers": brokers, "topics": [{"name": "orders", "partitions": partitions}]}
    return {"request": "Metadata", "version": 5, "body": {"topics": [{"name": "orders"}]}, "answer": answer}


def fetch(partition=0, replica=-1, rack=""):
    answer = {"responses": [{"topic": "orders", "partitions": [{"partitionIndex": partition}]}]}
    return {"request": "Fetch", "version": 11, "body": {"replicaId": replica, "rackId": rack}, "answer": answer}


def capture_of(name, *links):
    connections = [
        {"client": f"{host}:{41000 + n}", "server": server, "clientId": f"client-{host}", "steps": steps}
        for n, (host, server, *steps) in enumerate(links)
    ]
    return run.craft(name, {"start": START, "connections": connections})


def nodes_of(capture):
    return [
        (node["brokerId"], [(at["address"], *at["serves"], at["inferred"]) for at in node["listeners"]])
        for node in run.json("report", capture)["nodes"]
    ]


def check_replication():
    capture = capture_of(
        "replication",
        ("10.0.0.1", "10.0.0.2:9091", fetch(1, replica=1)),
        ("10.0.0.2", "10.0.0.1:9091", fetch(0, replica=2)),
        ("10.9.0.1", "10.0.0.1:9092", fetch()),
    )
    one = [("10.0.0.1:9091", "replication", True), ("10.0.0.1:9092", "clients", True)]
    run.equal(
        "followers name their hosts", nodes_of(capture), [(1, one), (2, [("10.0.0.2:9091", "replication", True)])]
    )
    text = run.run("report", "--details", capture).stdout
    run.expect(
        "one row", re.search(r"^10.0.0.1:9091 \(replication\), :9092 \(clients\) +1\*", text, re.MULTILINE), text
    )


def check_load_balancer():
    ports = [("10.9.0.1", f"10.0.0.9:{9001 + p}", fetch(p)) for p in range(2)]
    want = [(None, [(server, "clients", False)]) for _, server, _ in ports]
    run.equal("a port for each broker", nodes_of(capture_of("ports", *ports)), want)

    through = [("10.0.0.9", "10.0.0.9:9002", fetch(1, replica=1)), ("10.0.0.9", "10.0.0.9:9001", fetch(0, replica=2))]
    run.equal("followers behind it", [broker for broker, _ in nodes_of(capture_of("through", *through))], [None, None])

    shared = [("10.9.0.1", "10.0.0.9:443", metadata("a.example:443", "b.example:443"), fetch(p)) for p in range(2)]
    want = [(1, []), (2, []), (None, [("10.0.0.9:443", "clients", False)])]
    run.equal("one port for all", nodes_of(capture_of("shared", *shared)), want)


def check_contradictions():
    """Nothing shows which broker is at the last server."""
    own, other = "10.0.0.9:9093", "10.0.0.9:9094"
    follower = ("10.0.0.3", own, fetch(replica=3))
    cases = {
        "the port of another broker": [
            ("10.9.0.1", own, metadata(own, "k2:9094")),
            follower,
            ("10.9.0.2", other, fetch(5)),
        ],
        "another cluster on the host": [
            ("10.9.0.1", own, metadata(own)),
            follower,
            ("10.9.0.2", other, metadata("x:1", "y:1", cluster="d")),
        ],
        "a list that changes": [("10.9.0.1", other, metadata("x:1"), metadata("y:1", "z:1", first=2))],
    }
    for name, links in cases.items():
        ids = {at[0]: broker for broker, listeners in nodes_of(capture_of(name, *links)) for at in listeners}
        run.equal(name, ids[other], None)


def check_one_name_in_two_clusters():
    for second in (1, 7):
        want = [("c", 1, "10.1.0.1:9092"), ("d", second, "10.2.0.1:9092")]
        links = [("10.9.0.1", server, metadata("kafka:9092", cluster=c, first=n)) for c, n, server in want]
        nodes = run.json("report", capture_of("namesakes", *links))["nodes"]
        got = [(n["clusterId"], n["brokerId"], *(at["address"] for at in n["listeners"])) for n in nodes]
        run.equal(f"brokers 1 and {second}", got, want)
        run.equal("both have the name", [n["advertised"] for n in nodes], [["kafka:9092"]] * 2)


def check_racks():
    steps = [metadata("10.0.0.1:9092", "10.0.0.2:9092"), fetch(rack="zone-7")]
    capture = capture_of("racks", ("10.9.0.1", "10.0.0.1:9092", *steps))
    report = run.json("report", "--details", capture)
    run.equal("racks of brokers", [node["rack"] for node in report["nodes"]], ["zone-1", "zone-2"])
    want = [{"clientId": "client-10.9.0.1", "address": "10.9.0.1", "rack": "zone-7"}]
    run.equal("racks of consumers", report["consumerRacks"], want)
    text = run.run("report", "--details", capture).stdout
    run.equal("racks in the text", re.findall(r"zone-(\d)", text), ["1", "2", "7"])


def check_affected():
    """The kinds of TCP know hosts, and the others know client ids."""
    for name in ("outages/broker-killed-a-client", "outages/one-way-a-client", "incidents/broker-stall-a"):
        report = run.json("report", "--no-lint", TESTS / f"data/captures/{name}.pcap.zst")
        affected = report["incidents"][0]["affected"]
        hosts = {host for c in report["clients"] if c["clientId"] in affected for host in c["addresses"]}
        run.equal(f"{name}: each client once", hosts & set(affected), set())
        run.equal(f"{name}: names first", affected, sorted(affected, key=lambda client: client[0].isdigit()))


check_replication()
check_load_balancer()
check_contradictions()
check_one_name_in_two_clusters()
check_racks()
check_affected()
run.finish()
