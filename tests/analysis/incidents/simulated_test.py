#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A fault that was put into a simulated cluster has the lines that their definitions give, and no other failure."""

import ipaddress
from concurrent.futures import ThreadPoolExecutor

from cluster import HOSTS, START, Cluster, duration, host_of
from kit.incident_run import Run, brief, instant, is_about, lines_of

from kit.packets import ACK, ETHERNET, RST, SYN, Packet, ethernet, write_pcap  # isort: skip

run = Run()
BROKER = {"broker": 3, "address": "172.16.0.3:9092"}
READER = {"clientId": "reader-b", "address": HOSTS["reader-b"]}
MEMBER = {**READER, "group": "readers"}
STALL = ("! no-response", BROKER, 20, 27)
LEDGER = {"clientId": "ledger", "transactionalId": "ledger-tx", "topic": "ledger"}
OPEN = [("! open-transaction", LEDGER, 15, 45), ("! stable-offset", {"topic": "ledger"}, 15, 45)]
HOT = ("hot-partition", {"topic": "events", "partition": 5, "clientId": "writer"}, 20, 40)
QUOTA = ("! throttled", READER, 20, 40)
FOLLOWER = {"broker": 3}


def paused(start, end):
    return [("! fetch-gap", MEMBER, start, end), ("! commits-stalled", MEMBER, start, end)]


# The faults, and their lines: kind, subject, start, and end or None.
CASES = {
    "healthy": ({}, []),
    "one restart": ({"restarts": [20]}, []),
    "sticky partitioner": ({"sticky": True}, []),
    "stall": ({"frozen": (20, 27)}, [STALL]),
    "short stall": ({"frozen": (20, 23)}, [("! no-response", BROKER, 20, 23)]),
    "all frozen": ({"all_frozen": (20, 27)}, [STALL]),
    "shutdown": ({"stopped": (20, 40)}, [("closed-by-server", BROKER, 20, 20)]),
    "slow follower": (
        {"slow_follower": (20, 40)},
        [("! slow-follower", FOLLOWER, 20, 40), ("! slow-responses", {"clientId": "writer"}, 20, 40)],
    ),
    "fetch quota": ({"throttled": (20, 40)}, [QUOTA]),
    "client's link": ({"lossy": HOSTS["reader-b"]}, [("! retransmissions", READER, 0, 60)]),
    "broker's link": ({"lossy": host_of(3)}, [("! retransmissions", {}, 0, 60)]),
    "paused": ({"paused": (20, 40)}, paused(20, 40)),
    # With a commit every 8 s, the first higher one is at 56 s.
    "rare heartbeats": ({"paused": (15, 50), "heartbeat_pause": 4}, [paused(15, 50)[0], paused(15, 56)[1]]),
    "dead": ({"dead": (20, 40)}, [("! commits-stalled", MEMBER, 20, 40)]),
    "dead for good": ({"dead": (20, 99)}, [("! commits-stalled", MEMBER, 20, None)]),
    "hung": ({"hung": (20, 45)}, [("! commits-stalled", MEMBER, 20, 45)]),
    "restart loop": ({"restarts": [10, 18, 26, 34]}, [("! group-changes", MEMBER, 10, 36)]),
    "crash loop": ({"restarts": [10, 18, 26, 34], "orderly": False}, [("group-changes", {"group": "readers"}, 10, 36)]),
    "open transaction": ({"open_transaction": (15, 45)}, OPEN),
    "equal offsets": ({"open_transaction": (15, 45), "audit": True}, OPEN),
    "hot key": ({"hot": (20, 40)}, [HOT]),
    "too few replicas": ({"too_few_replicas": (20, 30)}, [("! not-enough-replicas", {"topic": "events"}, 20, 30)]),
    "stall and transaction": ({"frozen": (20, 27), "open_transaction": (15, 45)}, [STALL, *OPEN]),
    "stall and pause": ({"frozen": (20, 27), "paused": (38, 56)}, [STALL, *paused(38, 56)]),
    "quota and hot key": ({"throttled": (20, 40), "hot": (20, 40)}, [QUOTA, HOT]),
}


def lasts(line, start, end):
    first, last = (t and instant(t) - instant(START) for t in (line["start"], line["end"]))
    return abs(first - start) <= 3 and (last is None if end is None else abs((last or 60) - end) <= 3)


def expect(name, report, wanted):
    run.expect_lines(name, report, {kind: subject for kind, subject, _, _ in wanted})
    for kind, subject, start, end in wanted:
        found = [line for line in lines_of(report).get(kind, ()) if is_about(line, subject)]
        times = [(line["start"], line["end"]) for line in found]
        run.expect(f"{name}: {kind} from {start} to {end}", any(lasts(line, start, end) for line in found), times)
        run.expect(f"{name}: {kind} has packets", all(min(e["packet"] for e in i["evidence"]) > 0 for i in found))


def report_of(*arguments):
    return run.json("report", "--no-lint", *arguments)


def simulate(name, faults):
    capture = run.craft(name, Cluster(**faults).script())
    hosts = host_of(1), host_of(3), HOSTS["writer"], HOSTS["reader-a"], HOSTS["reader-b"]
    return capture, report_of(capture), {host: run.incidents("--filter", f"host {host}", capture) for host in hosts}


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
    report = report_of(shutdown, attempts("refused.pcap", range(22, 38, 3), [HOSTS["writer"]], True))
    expect("refused", report, [("! connect-failed", BROKER, 22, 37)])
    run.expect("refused: the attempts are counted", "6 connections" in str(report["incidents"]), report["incidents"])
    report = report_of(shutdown, attempts("lost.pcap", [21, 29], HOSTS.values(), False))
    expect("unreachable", report, [("! connect-failed", BROKER, 21, 36)])
    report = report_of(attempts("alone.pcap", [1, 2], [HOSTS["writer"]], True))
    expect("two refusals", report, [("connect-failed", {"address": BROKER["address"]}, 1, 2)])


def check_failover():
    def heartbeats(broker, controller, begin, end):
        step = {"request": "BrokerHeartbeat", "version": 0, "body": {"brokerId": broker}, "answer": {}}
        steps = [{**step, "at": duration(time + 0.1)} for time in range(begin, end, 2)]
        return {"client": f"{host_of(broker)}:{40000 + controller}", "server": f"172.16.9.{controller}:9093",
                "clientId": str(broker), "begin": duration(begin), "steps": steps}  # fmt: skip

    terms = [heartbeats(b, *term) for b in (1, 2) for term in ((1, 0, 11), (2, 14, 30))]
    report = report_of(run.craft("failover", {"start": START, "connections": terms}))
    expect("failover", report, [("controller-failover", {"address": "172.16.9.2:9093"}, 14, 14)])
    clusters = [heartbeats(1, 1, 0, 11), heartbeats(2, 2, 14, 30)]
    run.equal("two clusters", lines_of(report_of(run.craft("clusters", {"start": START, "connections": clusters}))), {})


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
    capture = run.craft("held", {"connections": [{**reader, "close": "open"} for reader in readers]})
    (found,) = run.incidents(capture)
    run.equal("a list that is cut says so", found["affectedCut"], len(found["affected"]) < len(readers))
    unlisted = min({reader["clientId"] for reader in readers} - set(found["affected"]), default="c1")
    status = run.status("report", "--fail-on-incident", "--client", unlisted, capture)
    run.expect("a client that it leaves out does not pass", status in (1, 3), status)


def check_authentication():
    handshake = {"request": "SaslHandshake", "version": 1, "body": {"mechanism": "PLAIN"}, "answer": {}}
    body = {"authBytes": {"text": "\0alice\0hunter2"}}
    for error, wanted in ((0, []), (58, [("authentication-failed", {"address": "10.0.0.9:9092", "clientId": "a"})])):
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


def check_mixed_failures():
    """A count is not put down to the API, server or error that came last."""

    def summary(name, script):
        return " ".join(i["summary"] for i in run.incidents(run.craft(name, script)))

    def steps(answer, *apis):
        return [{"request": api, "version": 1, "answer": answer} for api in apis]

    text = summary("denied", {"steps": steps({"errorCode": 31}, "InitProducerId", "DescribeAcls", "ListGroups")})
    run.expect("refused APIs", "3 responses (DescribeAcls, InitProducerId, ListGroups)" in text, text)
    throttled = steps({"throttleTimeMs": 500}, "Produce", "Fetch")
    throttled[0]["body"], throttled[1]["pause"] = {"acks": 1}, "500ms"
    text = summary("quota", {"steps": throttled})
    run.expect("throttled APIs", "2 responses (Fetch, Produce)" in text, text)
    login = [*steps({}, "SaslHandshake"), *steps({"errorCode": 58}, "SaslAuthenticate")]
    login[0]["body"], login[1]["body"] = {"mechanism": "PLAIN"}, {"authBytes": {"text": "\0alice\0x"}}
    attempts = [{"client": f"10.0.0.1:4000{n}", "server": f"10.0.1.{n}:9092", "steps": login} for n in (1, 2, 3)]
    text = summary("logins", {"connections": attempts})
    run.expect("servers that reject", text.startswith("3 ") and "2 other servers" in text, text)
    answers = [{"responses": [{"name": "t", "partitionResponses": [{"errorCode": code}]}]} for code in (19, 20)]
    writes = [{"request": "Produce", "version": 8, "body": {"acks": -1}, "answer": answer} for answer in answers]
    text = summary("replicas", {"steps": writes})
    run.expect("errors of writes", text.count("1 write ") == 2, text)

    def closed(n, *served):
        unanswered = {"request": "ListOffsets" if n else "Fetch", "version": 0}
        ends = {"client": f"10.0.0.1:4000{n}", "begin": f"{2 * n}s", "closedBy": "server"}
        return {**ends, "steps": [*served, unanswered]}

    attempts = [closed(0), *(closed(n, *steps({}, "Metadata")) for n in range(1, 6))]
    text = summary("closed", {"connections": attempts})
    run.expect("a close after the first request", "6 connections" in text, text)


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

    capture = run.craft("mtu", {"connections": [connection("0s", 1400), connection("31s", 1400)]})
    run.expect_lines(
        "a black hole", report_of(capture), {"! unacknowledged": {"address": "10.0.0.9:9092"}}, ["no-response"]
    )


def check_views(captures):
    found = run.incidents("--api", "Fetch", captures["stall"])
    run.expect("a filter hides no evidence", any(is_about(i, BROKER) for i in found), brief(found))
    found = run.incidents("--to", "2026-03-01T10:00:25Z", captures["stall"])
    run.equal("--to in the middle of a stall", {(i["cause"], i["end"]) for i in found}, {("no-response", None)})
    text = run.run("report", "--filter", "dst port 9092", captures["stall"]).stdout
    run.expect("requests alone prove little", "inconclusive" in text and "--filter 'dst port 9092'" in text, text[:600])
    # Nothing is known about the hour between two captures.
    later = run.craft("later", {**Cluster().script(), "start": "2026-03-01T11:00:00Z", "seed": 1})
    run.equal("two captures an hour apart", brief(run.incidents(captures["healthy"], later)), [])
    text = run.run("report", "--no-lint", captures["healthy"]).stdout
    run.expect(
        "a healthy capture says so first", text.splitlines()[2].startswith("No failure was measured."), text[:600]
    )


with ThreadPoolExecutor(2) as pool:
    results = dict(zip(CASES, pool.map(lambda name: simulate(name, CASES[name][0]), CASES), strict=True))
for name, (_, report, by_host) in results.items():
    expect(name, report, CASES[name][1])
    kinds = {line["cause"] for line in report["incidents"] + report["events"]}
    for host, seen in by_host.items():
        run.equal(f"{name}, seen from {host}: new failures", brief(i for i in seen if i["cause"] not in kinds), [])
check_outages(results["shutdown"][0])
check_failover()
check_many_affected()
check_authentication()
check_mixed_failures()
check_black_hole()
check_views({name: result[0] for name, result in results.items()})
run.finish()
