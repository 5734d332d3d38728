#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Each detector finds the fault that was put into a simulated cluster, and nothing else."""

import ipaddress
from concurrent.futures import ThreadPoolExecutor

from cluster import BROKERS, HOSTS, START, Cluster, duration, host_of
from kit.incident_run import Run, brief, instant
from traffic import Traffic

from kit.packets import ACK, ETHERNET, RST, SYN, Packet, ethernet, write_pcap  # isort: skip

run = Run()
BROKER = {"broker": 3, "address": "172.16.0.3:9092"}
READER = {"clientId": "reader-b", "address": HOSTS["reader-b"]}
MEMBER = {**READER, "group": "readers"}
STALL = ("broker-stall", BROKER, 20, 27)
OPEN = ("open-transaction", {"clientId": "ledger", "transactionalId": "ledger-tx", "topic": "ledger"}, 15, 45)
HOT = ("hot-partition", {"topic": "events", "partition": 5, "clientId": "writer"}, 20, 40)

# The faults, and the incidents that they are: cause, culprit, start, and end or None.
CASES = {
    "healthy": ({}, []),
    "one restart": ({"restarts": [20]}, []),
    "sticky partitioner": ({"sticky": True}, []),
    "stall": ({"frozen": (20, 27)}, [STALL]),
    "short stall": ({"frozen": (20, 23)}, [("broker-stall", BROKER, 20, 23)]),
    "shutdown": ({"stopped": (20, 40)}, [("broker-down", BROKER, 20, 40)]),
    "slow follower": ({"slow_follower": (20, 40)}, [("slow-replication", BROKER, 20, 40)]),
    "fetch quota": ({"throttled": (20, 40)}, [("throttled", READER, 20, 40)]),
    "client's link": ({"lossy": HOSTS["reader-b"]}, [("packet-loss", READER, 0, None)]),
    "broker's link": ({"lossy": host_of(3)}, [("packet-loss", BROKER, 0, None)]),
    "paused": ({"paused": (20, 40)}, [("consumer-stopped", MEMBER, 20, 40)]),
    "dead": ({"dead": (20, 40)}, [("consumer-stopped", MEMBER, 20, 40)]),
    "dead for good": ({"dead": (20, 99)}, [("consumer-stopped", MEMBER, 20, None)]),
    "hung": ({"hung": (20, 45)}, [("consumer-stopped", MEMBER, 20, 45)]),
    "restart loop": ({"restarts": [10, 18, 26, 34]}, [("rebalance-storm", MEMBER, 10, 36)]),
    "crash loop": ({"restarts": [10, 18, 26, 34], "orderly": False}, [("rebalance-storm", MEMBER, 10, 36)]),
    "open transaction": ({"open_transaction": (15, 45)}, [OPEN]),
    "hot key": ({"hot": (20, 40)}, [HOT]),
    "too few replicas": ({"too_few_replicas": (20, 30)}, [("not-enough-replicas", {"topic": "events"}, 20, 30)]),
    "stall and transaction": ({"frozen": (20, 27), "open_transaction": (38, 56)}, [STALL, (*OPEN[:2], 38, 56)]),
    "stall and pause": ({"frozen": (20, 27), "paused": (40, 56)}, [STALL, ("consumer-stopped", MEMBER, 40, 56)]),
    "equal offsets": ({"open_transaction": (15, 45), "audit": True}, [OPEN]),
    "rare heartbeats": ({"paused": (15, 50), "heartbeat_pause": 4}, [("consumer-stopped", MEMBER, 15, 50)]),
    "two hot keys": (
        {"hot": (20, 40), "hot_partitions": (1, 5)},
        [("hot-partition", {"partition": p}, 20, 40) for p in (1, 5)],
    ),
    "slow follower and transaction": (
        {"slow_follower": (10, 50), "open_transaction": (15, 45)},
        [("slow-replication", BROKER, 10, 50), OPEN],
    ),
    "quota and hot key": ({"throttled": (20, 40), "hot": (20, 40)}, [("throttled", READER, 20, 40), HOT]),
}


def is_it(incident, cause, culprit):
    return incident["cause"] == cause and culprit.items() <= incident["culprit"].items()


def blamed_host(incident):
    return incident["culprit"].get("address", "").split(":")[0]


def expect(name, found, wanted):
    run.equal(f"{name}: the causes", [(i["cause"], i["confidence"]) for i in found], [(w[0], "high") for w in wanted])
    for incident, (cause, culprit, start, end) in zip(found, wanted, strict=False):
        run.expect(f"{name}: the culprit", is_it(incident, cause, culprit), incident["culprit"])
        times = [t and instant(t) - instant(START) for t in (incident["start"], incident["end"])]
        on_time = abs(times[0] - start) <= 3 and (times[1] is None if end is None else abs((times[1] or 0) - end) <= 3)
        run.expect(f"{name}: from {start} to {end}", on_time, times)
        complete = incident["evidence"] and all(e["packet"] > 0 for e in incident["evidence"]) and incident["next"]
        run.expect(f"{name}: evidence and advice", complete, incident)
        # Nobody in the simulation reads with read_committed.
        run.expect(f"{name}: who was affected", incident["affected"] or cause == "open-transaction", incident)


def simulate(name, faults):
    capture = run.craft(name, Cluster(**faults).script())
    hosts = [*map(host_of, BROKERS), *HOSTS.values()]
    return capture, run.incidents(capture), {host: run.incidents("--filter", f"host {host}", capture) for host in hosts}


def attempts(name, times, hosts, refused, broker=3):
    """Connections to a broker that get a RST, or whose SYN is retransmitted three times without a reply."""
    packets, broker = [], int(ipaddress.ip_address(host_of(broker)))
    for n, (time, host) in enumerate((time, host) for time in times for host in hosts):
        client, port, ns = int(ipaddress.ip_address(host)), 50000 + n, round((instant(START) + time) * 1e9)
        syn = ethernet(client, broker, port, 9092, 1000 * n, 0, SYN)
        sent = [(0, syn), (0.0001, ethernet(broker, client, 9092, port, 0, 1000 * n + 1, RST | ACK))]
        for delay, data in sent if refused else [(delay, syn) for delay in (0, 1, 3, 7)]:
            packets.append(Packet(ns + round(delay * 1e9), data, len(data)))
    write_pcap(run.folder / name, ETHERNET, sorted(packets, key=lambda p: p.time_ns))
    return run.folder / name


def check_outages(shutdown):
    found = run.incidents(shutdown, attempts("refused.pcap", range(22, 38, 3), [HOSTS["writer"]], True))
    expect("refused", found, [("broker-down", BROKER, 20, 40)])
    run.expect(
        "refused: the attempts are counted", found[0]["summary"].startswith("6 connections"), found[0]["summary"]
    )
    found = run.incidents(shutdown, attempts("lost.pcap", [21, 29], HOSTS.values(), False))
    expect("unreachable", found, [("broker-down", BROKER, 22, 40)])
    found = run.incidents(attempts("alone.pcap", [1, 2], [HOSTS["writer"]], True))
    run.equal("refusals alone", brief(found), [("broker-down", "low", {"address": BROKER["address"]})])


def check_failover():
    def heartbeats(broker, controller, begin, end):
        step = {"request": "BrokerHeartbeat", "version": 0, "body": {"brokerId": broker}, "answer": {}}
        steps = [{**step, "at": duration(time + 0.1)} for time in range(begin, end, 2)]
        return {"client": f"{host_of(broker)}:{40000 + controller}", "server": f"172.16.9.{controller}:9093",
                "clientId": str(broker), "begin": duration(begin), "steps": steps}  # fmt: skip

    terms = [heartbeats(b, *term) for b in (1, 2) for term in ((1, 0, 11), (2, 14, 30))]
    found = run.incidents(run.craft("failover", {"start": START, "connections": terms}))
    run.equal("failover", brief(found), [("controller-failover", "high", {"address": "172.16.9.1:9093"})])
    clusters = [heartbeats(1, 1, 0, 11), heartbeats(2, 2, 14, 30)]
    run.equal("two clusters", run.incidents(run.craft("clusters", {"start": START, "connections": clusters})), [])


def check_many_affected():
    """Consumers that get a record now and then have many episodes each."""

    def fetch(time, offset, end, records):
        body = {"isolationLevel": 1, "topics": [{"topic": "t", "partitions": [{"fetchOffset": offset}]}]}
        batches = [{"baseOffset": offset, "records": [{"value": "v"}]}] if records else ""
        result = {"highWatermark": end, "lastStableOffset": offset + records, "records": batches}
        answer = {"responses": [{"topic": "t", "partitions": [result]}]}
        return {"request": "Fetch", "version": 11, "at": f"{time}s", "body": body, "answer": answer}

    steps = [fetch(10 * n + 1, n, n + 1, 1) for n in range(40)] + [fetch(402 + 2 * n, 40, 50, 0) for n in range(30)]
    readers = [{"client": f"10.0.1.{n}:5000", "clientId": f"c{n}", "steps": steps} for n in range(1, 51)]
    found = run.incidents(run.craft("held", {"connections": [{**reader, "close": "open"} for reader in readers]}))
    run.equal("all are affected", [(i["cause"], len(i["affected"])) for i in found], [("open-transaction", 50)])


def check_authentication():
    handshake = {"request": "SaslHandshake", "version": 1, "body": {"mechanism": "PLAIN"}, "answer": {}}
    body = {"authBytes": {"text": "\0alice\0hunter2"}}
    for error, wanted in ((0, []), (58, [("authentication-failed", "high", {"address": "10.0.0.1", "clientId": "a"})])):
        attempt = {"request": "SaslAuthenticate", "version": 1, "body": body, "answer": {"errorCode": error}}
        found = run.incidents(run.craft("sasl", {"clientId": "a", "steps": [handshake, attempt]}))
        run.equal(f"authentication with error {error}", brief(found), wanted)
    run.expect("the user is named, and the password is not", "alice" in str(found) and "hunter2" not in str(found))
    token = {"token": "\0alice\0hunter2"}
    for name, steps in (
        ("SaslAuthenticate", [handshake, {"request": "SaslAuthenticate", "version": 1, "body": body}]),
        ("a bare token", [{**handshake, "version": 0}, token]),
        ("a token without a handshake", [token]),
    ):
        for closer, causes in (("server", ["authentication-failed"]), ("client", [])):
            found = run.incidents(run.craft("closed", {"closedBy": closer, "steps": steps}))
            run.equal(f"the {closer} closes after {name}", [i["cause"] for i in found], causes)
            run.expect("the password is hidden", "hunter2" not in str(found))


def check_successors():
    def member(n, client_id, begin):
        who = {"groupId": "g", "memberId": f"m{n}"}
        join = {"request": "JoinGroup", "version": 4, "body": {**who, "protocolType": "consumer"}}
        steps = [
            {**join, "at": f"{5 * n + 1}s", "answer": {"generationId": 2 * n + 1, "memberId": f"m{n}"}},
            {"request": "LeaveGroup", "version": 2, "at": f"{5 * n + 3}s", "body": who, "answer": {}},
        ]
        return {"client": f"10.0.0.5:{40000 + n}", "clientId": client_id, "begin": f"{begin}s", "steps": steps}

    restarts = [member(n, f"worker-{n}", 5 * n) for n in range(3)]
    found = run.incidents(run.craft("renamed", {"connections": restarts}))
    run.equal("each restart changes the client id", [i["cause"] for i in found], ["rebalance-storm"])
    run.expect("it says that the ids differ", "other client ids" in str(found), found)
    early = [member(n, f"worker-{n}", max(0, 5 * n - 3)) for n in range(4)]
    found = run.incidents(run.craft("early", {"connections": early}))
    run.expect("each connects before the last one leaves", "left it or was removed 4 times" in str(found), found)
    neighbours = [member(n, name, 0) for n, name in enumerate(("billing", "admin", "audit"))]
    found = run.incidents(run.craft("neighbours", {"connections": neighbours}))
    run.equal("clients that run side by side are not one consumer", brief(found), [])


def check_mixed_failures():
    """A count is not put down to the API, server or error that came last."""

    def summary(name, script):
        return " ".join(i["summary"] for i in run.incidents(run.craft(name, script)))

    def steps(answer, *apis):
        return [{"request": api, "version": 1, "answer": answer} for api in apis]

    text = summary("denied", {"steps": steps({"errorCode": 31}, "InitProducerId", "DescribeAcls", "ListGroups")})
    run.expect("refused APIs", "DescribeAcls and 2 other kinds of requests" in text and "3 times" in text, text)
    throttled = steps({"throttleTimeMs": 500}, "Produce", "Fetch")
    throttled[0]["body"], throttled[1]["pause"] = {"acks": 1}, "500ms"
    text = summary("quota", {"steps": throttled})
    run.expect("throttled APIs", "2 responses to Fetch and Produce" in text, text)
    login = [*steps({}, "SaslHandshake"), *steps({"errorCode": 58}, "SaslAuthenticate")]
    login[0]["body"], login[1]["body"] = {"mechanism": "PLAIN"}, {"authBytes": {"text": "\0alice\0x"}}
    attempts = [{"client": f"10.0.0.1:4000{n}", "server": f"10.0.1.{n}:9092", "steps": login} for n in (1, 2, 3)]
    text = summary("logins", {"connections": attempts})
    run.expect("servers that reject", "3 attempts by craft (10.0.0.1) to authenticate at 3 servers" in text, text)
    answers = [{"responses": [{"name": "t", "partitionResponses": [{"errorCode": code}]}]} for code in (19, 20)]
    writes = [{"request": "Produce", "version": 8, "body": {"acks": -1}, "answer": answer} for answer in answers]
    text = summary("replicas", {"steps": writes})
    run.expect("errors of writes", "NOT_ENOUGH_REPLICAS and NOT_ENOUGH_REPLICAS_AFTER_APPEND" in text, text)

    def closed(n, *served):
        unanswered = {"request": "ListOffsets" if n else "Fetch", "version": 0}
        ends = {"client": f"10.0.0.1:4000{n}", "begin": f"{2 * n}s", "closedBy": "server"}
        return {**ends, "steps": [*served, unanswered]}

    attempts = [closed(0), *(closed(n, *steps({}, "Metadata")) for n in range(1, 6))]
    text = summary("closed", {"connections": attempts})
    run.expect("a close after the first request", "6 connections" in text and "Fetch and ListOffsets" in text, text)


def check_unknown_api():
    for keys, ending in (([999] * 6, "their work."), ([18, 999] * 3, "their work; ApiVersions got no response.")):
        traffic = Traffic()
        for n, key in enumerate(keys):
            link = traffic.link(at=2 * n)
            link.metadata(2 * n + 0.1)
            link.request(2 * n + 0.2, key, 0, b"")
            link.close(2 * n + 0.3, side=1)
        found = run.incidents(traffic.write(run.folder / "unknown.pcap"))
        run.equal(f"closed after the API keys {keys}", [i["cause"] for i in found], ["connections-rejected"])
        run.expect("all count, but 999 is no API", "6 connections" in str(found) and ending in str(found), found)


def check_refused_operations():
    for api, version in (("ElectLeaders", 1), ("AlterPartitionReassignments", 0)):
        for code in (0, 31):
            capture = run.craft(
                "asked", {"steps": [{"request": api, "version": version, "answer": {"errorCode": code}}]}
            )
            text = run.json("report", capture)["operations"][0]["summary"]
            run.equal(f"{api} with error {code}", "failed" in text, code != 0)


def check_black_hole():
    def connection(begin, limit):
        small = {"request": "Metadata", "version": 4, "answer": {}}
        large = {"request": "Metadata", "version": 4, "body": {"topics": [{"name": "t" * 200}] * 20}}
        steps = [
            small,
            large if limit > 1000 else {**large, "body": {"topics": [{"name": "t" * 200}]}},
            {"pause": "30s"},
        ]
        return {"begin": begin, "acks": False, "close": "reset", "trouble": {"blackHole": limit}, "steps": steps}

    for name, connections, wanted in (
        ("one connection", [connection("0s", 1400)], [("mtu-black-hole", "low")]),
        ("two connections", [connection("0s", 1400), connection("31s", 1400)], [("mtu-black-hole", "high")]),
        ("small segments are lost too", [connection("0s", 1400), connection("1s", 100)], [("broker-down", "low")]),
    ):
        found = run.incidents(run.craft("mtu", {"connections": connections}))
        run.equal(f"black hole, {name}", [entry[:2] for entry in brief(found) if entry[0] != "slow-requests"], wanted)


def check_doubts(captures):
    found = run.incidents(run.craft("all frozen", Cluster(all_frozen=(20, 27)).script()))
    run.equal("all brokers frozen: confidence", {i["confidence"] for i in found}, {"low"})
    found = run.incidents("--filter", f"host {HOSTS['writer']}", captures["slow follower"])
    run.equal("a producer cannot name the follower", brief(found), [("slow-replication", "low", {})])
    run.expect("it says what is open", "followers" in found[0]["doubt"], found[0]["doubt"])
    found = run.incidents("--api", "Fetch", captures["stall"])
    run.equal("a filter hides no evidence", brief(found), brief(run.incidents(captures["stall"])))
    found = run.incidents(captures["restart loop"], attempts("stale.pcap", [1, 2], [HOSTS["writer"]], True, broker=9))
    wanted = [("rebalance-storm", "high"), ("broker-down", "low")]
    run.equal("a stale bootstrap address explains nothing", [entry[:2] for entry in brief(found)], wanted)
    found = run.incidents("--to", "2026-03-01T10:00:25Z", captures["stall"])
    run.equal("--to in the middle of a stall", [(i["cause"], i["end"]) for i in found], [("broker-stall", None)])
    summary = run.incidents(captures["rare heartbeats"])[0]["summary"]
    run.expect("rare heartbeats are heartbeats", "heartbeats continued" in summary, summary)
    text = run.run("report", "--filter", "dst port 9092", captures["stall"]).stdout
    run.expect("requests alone prove little", "inconclusive" in text and "--filter 'dst port 9092'" in text, text[:600])
    # Nothing is known about the hour between two captures.
    later = run.craft("later", {**Cluster().script(), "start": "2026-03-01T11:00:00Z", "seed": 1})
    run.equal("two captures an hour apart", brief(run.incidents(captures["healthy"], later)), [])
    text = run.run("report", "--no-lint", captures["healthy"]).stdout
    run.expect("a healthy capture says so first", text.splitlines()[2] == "No incident was found.", text[:600])


with ThreadPoolExecutor(2) as pool:
    results = dict(zip(CASES, pool.map(lambda name: simulate(name, CASES[name][0]), CASES), strict=True))
for name, (_, found, by_host) in results.items():
    wanted = CASES[name][1]
    expect(name, found, wanted)
    for host, seen in by_host.items():
        wrong = [i for i in seen if i["confidence"] == "high" and not any(is_it(i, w[0], {}) for w in wanted)]
        wrong += [i for i in seen if i["confidence"] == "high" and blamed_host(i) not in (*map(blamed_host, found), "")]
        run.equal(f"{name}, seen from {host}: wrongly blamed", brief(wrong), [])
check_outages(results["shutdown"][0])
check_failover()
check_many_affected()
check_authentication()
check_successors()
check_mixed_failures()
check_unknown_api()
check_refused_operations()
check_black_hole()
check_doubts({name: result[0] for name, result in results.items()})
run.finish()
