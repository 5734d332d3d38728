#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A line names an address that a client cannot reach, and lint says which response advertised it."""

from cluster import START, duration
from kit.incident_run import Run
from kit.paths import TESTS
from traffic import Traffic, every

run = Run()
CONTAINERS = TESTS / "data/captures/containers"
# The advertised.listeners of record_containers.py.
WRONG = {
    "localhost": "localhost:9094",
    "name": "3f1c9a7e52b1:9095",
    "internal": "172.31.9.2:9096",
    "port": "kafka.test:29097",
}
ONE, TWO = "10.0.0.1:9092", "10.0.0.2:9092"


def findings_of(report):
    return [finding["message"] for finding in report["findings"] if finding["rule"] == "KP-ADVERTISED"]


def check_containers():
    for path in sorted(CONTAINERS.glob("*.pcap.zst")):
        mistake, client = path.name.split(".")[:2]
        report = run.json("report", path)
        # If the name does not resolve, this reader exits after its first request, as a listing does.
        if mistake == "right" or client == "kcat-listing" or (mistake, client) == ("name", "kcat-reader"):
            run.equal(path.name, report["incidents"], [])
            run.equal(f"{path.name}: lint", bool(findings_of(report)), mistake == "localhost")
            continue
        # A name that does not resolve leaves no packet to measure.
        ports = {(i["cause"], i["subject"]["address"].split(":")[1]) for i in report["incidents"]}
        run.equal(path.name, ports, set() if mistake == "name" else {("connect-failed", WRONG[mistake].split(":")[1])})
        run.equal(f"{path.name}: lint", [WRONG[mistake] in message for message in findings_of(report)], [True])
        saved = run.folder / f"{path.stem}.kps"
        run.run("report", "--save", saved, path)
        run.equal(f"{path.name}: merged", run.json("merge", saved)["incidents"], report["incidents"])


def metadata(leader, addresses=(ONE, TWO), cluster="a"):
    brokers = [{"nodeId": n, "host": address.split(":")[0], "port": 9092} for n, address in enumerate(addresses, 1)]
    answer = {
        "clusterId": cluster,
        "brokers": brokers,
        "topics": [{"name": "orders", "partitions": [{"leaderId": leader}]}],
    }
    return {"request": "Metadata", "version": 5, "body": {"topics": [{"name": "orders"}]}, "answer": answer}


def produce(result=None, **more):
    partitions = [{"index": 0, "records": [{"records": [{"value": "v"}]}]}]
    body = {"acks": -1, "timeoutMs": 30000, "topicData": [{"name": "orders", "partitionData": partitions}]}
    answer = {"responses": [{"name": "orders", "partitionResponses": [{"index": 0, **(result or {})}]}], **more}
    return {"request": "Produce", "version": 10, "body": body, "answer": answer}


def link(server, steps, client_id="app", host="172.16.1.1"):
    return {"client": host, "server": server, "steps": steps, "clientId": client_id, "begin": "0us", "close": "open"}


def refusals(host, times):
    attempts = Traffic()
    for at in times:
        attempts.refused(at, host)
    return attempts.write(run.folder / "attempts.pcap")


def capture_of(name, *links):
    connections = [{**c, "client": f"{c['client']}:{41000 + n}"} for n, c in enumerate(links)]
    return run.craft(name, {"start": START, "connections": connections})


def repeated(first, second, end):
    return [step for at in every(1, 1, end) for step in ({**first, "at": duration(at)}, second)]


def check_leader_hint():
    """A proxy rewrites Metadata, but passes on the broker's own address in a hint."""
    moved = {"errorCode": 6, "currentLeader": {"leaderId": 2, "leaderEpoch": 1}}
    hint = produce(moved, nodeEndpoints=[{"nodeId": 2, "host": "192.168.7.2", "port": 9092}])
    links = link(ONE, [metadata(1), hint, {**metadata(2), "at": "9s"}]), link(TWO, [{**produce(), "at": "10s"}])
    report = run.json("report", capture_of("hint", *links), refusals("192.168.7.2", every(1, 1, 9)))
    run.expect_lines("a leader hint", report, {"! connect-failed": {"address": "192.168.7.2:9092"}})
    run.equal("a leader hint: lint", ["192.168.7.2:9092" in message for message in findings_of(report)], [True])


def check_another_broker():
    answer = {"nodeId": 2, "host": "10.0.0.2", "port": 9092}
    find = {"request": "FindCoordinator", "version": 2, "body": {"key": "g"}, "answer": answer}
    heartbeat = {"request": "Heartbeat", "version": 2, "body": {"groupId": "g"}, "answer": {"errorCode": 16}}
    for lookup, refused in ((metadata(2), produce({"errorCode": 6})), (find, heartbeat)):
        api = lookup["request"]
        report = run.json("report", capture_of(api, link(TWO, repeated(lookup, refused, 20))))
        run.expect_lines(f"{api} leads to another broker", report, {"! requests-refused": {"address": TWO}})


def asking(lookup):
    """A producer that never gets further."""
    start = {"request": "InitProducerId", "version": 0, "body": {}, "answer": {}}
    return [start, *({**lookup, "at": duration(at)} for at in every(1, 1, 12))]


def check_harmless():
    named, local = metadata(1, ["kafka:9092"]), metadata(1, ["localhost:9092"])
    hint = produce({"errorCode": 6}, nodeEndpoints=[{"nodeId": 2, "host": "10.0.0.2", "port": 9092}])
    body = {"clusterId": "a", "nodeId": 2, "clientSoftwareName": "a", "clientSoftwareVersion": "1"}
    stale = {"request": "ApiVersions", "version": 5, "body": body, "answer": {"errorCode": 129}}
    cases = {
        "another client of the host reaches the name": [link(ONE, asking(named)), link(ONE, [produce()], "other")],
        "the second address of a name works": [link("10.0.0.9:29092", [named]), link(ONE, [named])],
        "a port forward": [link("127.0.0.1:9092", [local], host="127.0.0.1"), link(ONE, [{**local, "at": "5ms"}])],
        "a broker moves": [link(ONE, [hint, {**metadata(2, [ONE, "10.0.0.3:9092"]), "at": "200s"}])],
        "a stale address is cured": [link(ONE, [stale]), link(ONE, [stale]), link(TWO, [metadata(2), produce()])],
    }
    for name, links in cases.items():
        report = run.json("report", capture_of(name, *links), refusals("10.0.0.77", [0.5]))
        run.equal(name, report["incidents"] + findings_of(report), [])


def check_not_hidden():
    local = metadata(1, ["localhost:9092"])
    links = link(ONE, asking(local)), link("127.0.0.1:9092", [local], "health", "127.0.0.1")
    found = findings_of(run.json("report", capture_of("health", *links)))
    run.expect("beside a health check", "localhost" in str(found), found)

    working = link(ONE, [metadata(1, [ONE]), *repeated(produce(), metadata(1, [ONE]), 3)], host="172.16.2.2")
    stuck = link("10.9.0.1:29092", asking(metadata(1, ["kafka:9092"], "b")))
    found = run.incidents(capture_of("dead", working, stuck), refusals("10.9.0.2", every(1, 1, 12)))
    run.equal("a dead server's cluster", [(i["cause"], i["clusterId"]) for i in found], [("connect-failed", "b")])


check_containers()
check_leader_hint()
check_another_broker()
check_harmless()
check_not_hidden()
run.finish()
