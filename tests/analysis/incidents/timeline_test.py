#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The timeline adds up to the report's totals, stays bounded, and feeds the tables that it should."""

import random
import subprocess
from collections import Counter
from dataclasses import replace

from cluster import HOSTS, START, Cluster
from kit.incident_run import SAMPLE, TESTS, Run, instant
from kit.linux_only import has_linux

from kit.packets import ACK, RST, Packet, ethernet, renumbered, segment_of  # isort: skip

run = Run()


def sums(report, name, label):
    """The sum of each series with this name, by the value of its label. The series without labels has the key ""."""
    found = Counter()
    for series in report["timeline"]["series"]:
        if series["name"] == name and (label in series["labels"] if label else not series["labels"]):
            found[series["labels"].get(label, "")] += sum(series["values"])
    return found


def check_sums(path):
    report = run.json("report", "--no-lint", path)
    seen, name = report["seen"], path.name
    totals = {member: seen[member] for member in ("requests", "responses", "recordsProduced", "recordsFetched")}
    totals |= {member: sum(b[member] for b in report["brokers"]) for member in ("requestBytes", "responseBytes")}
    totals["errors"] = sum(api["failed"] for api in report["apis"])
    for member, total in totals.items():
        by_label = {label: sums(report, member, label).total() for label in ("", "role", "address", "api")}
        run.equal(f"{name}: {member}", by_label, dict.fromkeys(by_label, total))
    requests = Counter({api["api"] or str(api["apiKey"]): api["requests"] for api in report["apis"]})
    run.equal(f"{name}: requests by API", sums(report, "requests", "api"), +requests)
    split = Counter()
    for api in (api for role in report["traffic"] for api in role["apis"]):
        split[api["api"] or str(api["apiKey"])] += api["requests"]
    run.equal(f"{name}: requests by role and API", +split, +requests)
    for member, flow in (("recordsProduced", "produced"), ("recordsFetched", "fetched")):
        by_topic = Counter()
        for topic in report["topics"]:
            by_topic[topic["topic"]] += topic[flow]["records"]
        run.equal(f"{name}: {member} by topic", sums(report, member, "topic"), +by_topic)
    timed = sum(broker["count"] for broker in report["brokerLatency"])
    run.equal(f"{name}: the heat map", sums(report, "latencyClass", "upToMs").total(), timed)
    lengths = {len(series["values"]) for series in report["timeline"]["series"]}
    run.expect(f"{name}: at most 128 buckets in all series alike", len(lengths) <= 1 and max(lengths, default=0) <= 128)
    brief = run.json("report", "--brief", path)
    del brief["verdict"]
    if any("clusterId" in topic for topic in report["topics"]):  # --brief does not tell clusters apart.
        brief = {member: brief[member] for member in ("seen", "apis")}
    run.equal(f"{name}: --brief has the same counts", brief, {member: report[member] for member in brief})
    run.equal(f"{name}: and nothing else", {"incidents", "findings", "timeline"} & brief.keys(), set())


def resets(capture):
    """Clients end all their connections. Memory follows the number of open ones."""
    ends = {}
    for s in (segment_of(capture.link, p) for p in capture.packets if capture.from_client(p)):
        ends[s.source, s.target] = s
    packets = []
    for (client, server), s in ends.items():
        addresses = [int.from_bytes(end[0], "big") for end in (client, server)]
        data = ethernet(*addresses, client[1], server[1], s.seq + s.wire, s.ack, RST | ACK)
        packets.append(Packet(capture.packets[-1].time_ns, data, len(data)))
    return packets


def repeated(capture, times):
    """Copies follow each other closely, each with connections of its own."""
    length = capture.packets[-1].time_ns - capture.packets[0].time_ns + 1000
    packets = capture.packets + resets(capture)
    for copy in range(times):
        for p in packets:
            moved = capture.readdressed(p, client=lambda end, copy=copy: (end[0], (end[1] + 101 * copy) % 65536))
            yield replace(p, time_ns=p.time_ns + copy * length, data=renumbered(capture.link, moved.data, copy))


def peak_kib(path):
    # Through another process, since a child of this one would start with this one's peak.
    command = ["/usr/bin/time", "-f", "%M", run.kparse, "report", "--threads", "1", "--format", "json", path]
    return int(subprocess.run(command, capture_output=True, text=True, check=True).stderr.split()[-1])


def check_growth():
    capture = run.unpack(SAMPLE)
    once, long = capture.write(run.folder / "once.pcap"), run.folder / "long.pcap"
    capture.having(repeated(capture, 10)).write(long)
    check_sums(long)
    steps = [run.json("report", "--no-lint", path)["timeline"]["stepMs"] for path in (once, long)]
    run.equal("61 s and 610 s in at most 128 buckets of 125 ms times a power of two", steps, [500, 8000])
    stalls = [i["cause"] for i in run.incidents(long) if i["subject"].get("broker") == 2]
    run.equal("ten stalls", stalls, ["no-response"] * 10)
    if b"__asan_init" in open(run.kparse, "rb").read():  # noqa: SIM115
        print("skipped: memory under AddressSanitizer")
        return
    if not has_linux("GNU time"):
        return
    # Closed connections, histograms and episodes are all bounded, but one minute does not reach their bounds.
    small, large = peak_kib(once), peak_kib(long)
    run.expect("memory is flat", large < 1.4 * small, f"{small} KiB, and {large} KiB for ten times as much")


def check_tables():
    report = run.json("report", "--no-lint", run.craft("paused", Cluster(paused=(20, 40)).script()))
    # reader-b has four partitions, which get 10 records a second each. Commits are 1.4 s apart.
    (group,) = report["peakLag"]
    run.expect("the peak of the group's lag", 800 <= group["peak"] <= 950, group["peak"])
    run.expect("and its time", 39 <= instant(group["time"]) - instant(START) <= 42, group["time"])
    run.equal("the partitions that lagged", sorted(p["partition"] for p in group["partitions"][:4]), [2, 3, 6, 7])
    # The sample's topics have three replicas, and nobody consumes app-logs.
    logs = next(t for t in run.json("report", "--no-lint", SAMPLE)["topicTraffic"] if t["topic"] == "app-logs")
    copies = (logs["recordsConsumed"], logs["recordsReplicated"])
    run.equal("two followers copy each record", copies, (0, 2 * logs["recordsProduced"]))
    run.equal("the followers", {c["clientId"][:20] for c in report["internalClients"]}, {"ReplicaFetcherThread"})

    frozen = run.craft("frozen", Cluster(frozen=(50, 99), lossy=HOSTS["reader-a"]).script())
    cut = ["--to", "2026-03-01T10:00:58Z", frozen]
    report = run.json("report", "--no-lint", *cut)
    worst = max(report["clientHosts"], key=lambda host: host["fromClients"]["sentAgain"])
    run.equal("the host with the bad link", worst["address"], HOSTS["reader-a"])

    capture = run.unpack(SAMPLE)
    dice = random.Random(1)
    lossy = capture.having(p for p in capture.packets if dice.random() > 0.02).write(run.folder / "lossy.pcap")
    slowest = max(broker["latencyMs"]["max"] for broker in run.json("report", "--no-lint", lossy)["brokerLatency"])
    run.expect("a response that only the capture lacks is no long wait", slowest < 7000, slowest)
    end = round(instant("2026-12-26T08:02:22.274Z") * 1e9)  # five seconds into the stall
    path = capture.having(p for p in capture.packets if p.time_ns < end).write(run.folder / "cut.pcap")
    report = run.json("report", "--no-lint", path)
    stalled = next(broker for broker in report["brokerLatency"] if broker["broker"] == 2)
    run.expect("requests that still wait count as latency", stalled["latencyMs"]["max"] >= 5000, stalled)
    run.equal("and are listed", report["waiting"][0]["server"], "10.20.0.12:9092")
    text = run.run("report", "--all", path).stdout
    slowest = text[text.index("Slowest") :].splitlines()[1]
    run.expect("also in the text", "no response" in slowest and ">5." in slowest, slowest)
    run.expect("the controller is no broker", "3 brokers, 1 controller" in text, text[:300])
    run.expect("followers are no consumers", "fetched by broker-" not in text and "by analytics-1" in text)


paths = [SAMPLE, *sorted((TESTS.parent / "samples" / "captures").rglob("*.pcap*"))]
if run.shared:
    paths += sorted((run.shared / "real" / "kafka4").glob("b-cluster*.pcap"))
    paths += sorted((run.shared / "mangled").glob("*.pcap"))
for path in paths:
    check_sums(path)
check_growth()
check_tables()
run.finish()
