#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Beside a copy with other addresses and another cluster id, a real capture gives the results that it gives alone.

usage: two_clusters.py KPARSE [FOLDER_OF_CAPTURES]
"""

import csv
import json
import re
import subprocess
from dataclasses import replace

from kit.incident_run import Run, brief
from kit.packets import read_pcap, renumbered, segment_of
from kit.paths import TESTS
from kit.results import without_places
from kit.rewrite import Capture

OWN = ["incidents/healthy-a", "incidents/open-transaction-a", "incidents/broker-stall-a"]
OTHERS = ["healthy-a", "broker-down-a", "consumer-stopped-a", "hot-partition-a", "rebalance-storm-a", "throttled-a"]
run = Run()


def other_id(cluster):
    return "~" + cluster[1:]


def copy_of(capture, cluster, hosts):
    """In the network 11.0.0.0/8 instead of 10.0.0.0/8. All texts keep their lengths."""
    texts = {cluster: other_id(cluster)} | {host: "11" + host[2:] for host in hosts}
    pattern = re.compile("|".join(map(re.escape, texts)).encode())
    for packet in capture.packets:
        if segment := segment_of(capture.link, packet):
            data = bytearray(renumbered(capture.link, packet.data, 1))
            data[segment.start + 12] += 1
            data[segment.start + 16] += 1
            data[segment.payload :] = pattern.sub(lambda m: texts[m[0].decode()].encode(), data[segment.payload :])
            yield replace(packet, data=bytes(data))


def prepare(path):
    """The cluster id, and the files of the capture, of its copy and of both."""
    capture = run.unpack(path)
    nodes = run.json("report", "--no-lint", path)["nodes"]
    cluster = nodes[0]["clusterId"]
    copy = list(copy_of(capture, cluster, [name.split(":")[0] for node in nodes for name in node["advertised"]]))
    both = sorted(capture.packets + copy, key=lambda packet: packet.time_ns)
    files = [capture.having(p).write(run.folder / f"{n}-{path.stem}") for n, p in enumerate((copy, both))]
    return cluster, [path, *files]


def rows_of(cluster, rows):
    """Without what depends on the other cluster: the order, the numbers of packets and connections, and labels."""
    texts = [json.dumps(without_places(row)) for row in rows if row["clusterId"] == cluster]
    return [json.loads(t) for t in sorted(re.sub(r' \(cluster 2\)|, "conversation": \d+', "", t) for t in texts)]


def compare(name, cluster, results, members):
    *alone, both = results
    for member in members:
        run.equal(f"{name}: the number of {member}", len(both[member]), 2 * len(alone[0][member]))
        for own_id, own in zip((cluster, other_id(cluster)), alone, strict=True):
            want = rows_of(own_id, own[member])
            run.equal(f"{name}: all {member} have a cluster", len(want), len(own[member]))
            run.equal(f"{name}: {member} of {own_id}", rows_of(own_id, both[member]), want)


def compare_topics(name, cluster, reports, members):
    """A report of one cluster does not repeat its id in these rows."""
    *alone, both = reports
    for member in members:
        rows = [row for row in both[member] if row["topic"] or row["topicId"]]
        labels = [row.get("topicLabel") for row in rows]
        run.equal(f"{name}: labels of {member}", 2 * labels.count(None), len(rows))
        rows = [{k: v for k, v in row.items() if k != "topicLabel"} for row in rows]
        for own_id, own in zip((cluster, other_id(cluster)), alone, strict=True):
            want = [row for row in own[member] if row["topic"] or row["topicId"]]
            run.expect(f"{name}: {member} of one cluster", not any("clusterId" in row for row in want))
            got = [{k: v for k, v in row.items() if k != "clusterId"} for row in rows if row["clusterId"] == own_id]
            run.equal(f"{name}: {member} of {own_id}", without_places(got), without_places(want))


def check_topics(name, cluster, files, reports):
    members = ["topics", "topicTraffic", "topicClients", "clientHeaders"]
    compare_topics(name, cluster, reports, members)
    compare_topics(f"{name}, headers", cluster, [run.json("headers", file) for file in files], members[2:])
    saved = [run.folder / f"{n}.kps" for n in range(2)]
    # Captures with equal times and sizes would be refused as one and the same.
    copy = Capture(*read_pcap(files[1]), frozenset())
    later = copy.having(replace(p, time_ns=p.time_ns + 1000) for p in copy.packets).write(run.folder / "later.pcap")
    for file, summary in zip((files[0], later), saved, strict=True):
        run.run("report", "--no-lint", "--save", summary, file)
    for order in (saved, saved[::-1]):
        compare_topics(f"{name}, merged", cluster, [*reports[:2], run.json("merge", *order)], members)

    produced = {t.get("topicLabel", t["topic"]): t["produced"]["records"] for t in reports[2]["topics"] if t["topic"]}
    table = csv.DictReader(run.run("report", "--table", "topics", "--format", "csv", files[2]).stdout.splitlines())
    run.equal(f"{name}: CSV", {row["topic"]: int(row["producedRecords"]) for row in table if row["topic"]}, produced)
    label = max((label for label in produced if label.endswith("(cluster 2)")), key=produced.get)
    for command in (["report"], ["report", "--format", "html"], ["headers", "--format", "csv"], ["top", "--plain"]):
        run.expect(f"{name}: {command} has {label}", label in run.run(*command, files[2]).stdout)


def changes(before, after):
    result = subprocess.run([run.kparse, "diff", "--format", "json", before, after], capture_output=True, check=False)
    rows = json.loads(result.stdout)["diff"]
    return {(r["what"], r["path"]): (r["old"], r["new"]) for r in rows if r["what"] in ("incident", "lag")}


def check_new_cluster(name, cluster, files):
    """The topics of the cluster that both sides have did not change, although their namesakes are new."""
    result = subprocess.run(
        [run.kparse, "diff", "--format", "json", files[0], files[2]], capture_output=True, check=False
    )
    paths = [row["path"] for row in json.loads(result.stdout)["diff"] if row["path"].startswith("records.produced.")]
    run.expect(f"{name}: diff", paths and all(p.endswith(f" (cluster {other_id(cluster)})") for p in paths), paths)


def compare_changes(name, cluster, before, after):
    want = {}
    for (what, subject), (old, new) in changes(before[0], after[0]).items():
        if what == "incident":
            want[what, subject] = (2 * old, 2 * new)
        else:
            want |= {(what, f"{subject} (cluster {c})"): (old, new) for c in (cluster, other_id(cluster))}
    run.equal(f"{name}: diff", changes(before[2], after[2]), want)


def main():
    paths = [TESTS / f"data/captures/{name}.pcap.zst" for name in OWN]
    if run.shared:
        paths = [run.shared / f"incidents/{name}.pcap.zst" for name in OTHERS]
    healthy = None
    for path in paths:
        cluster, files = prepare(path)
        reports = [run.json("report", "--no-lint", file) for file in files]
        for report in reports:  # No Metadata states the cluster of a controller.
            report["nodes"] = [n for n in report["nodes"] if "controller" not in str(n["listeners"])]
        compare(path.name, cluster, reports, ["incidents", "events", "readers", "peakLag", "nodes"])
        details = run.run("report", "--no-lint", "--details", files[2]).stdout
        run.expect(f"{path.name}: leaders", not re.search(r"broker \d+ leads", details), details)
        saved = run.folder / "both.kps"
        run.run("report", "--no-lint", "--save", saved, files[2])
        run.equal(f"{path.name}: merged", brief(run.json("merge", saved)["incidents"]), brief(reports[2]["incidents"]))
        chosen = [run.json(c, "--host", "11.0.0.0/8", files[2])[c] for c in ("groups", "txns")]
        run.equal(f"{path.name}: a filter", {row["clusterId"] for rows in chosen for row in rows}, {other_id(cluster)})
        for command in ("groups", "txns"):
            compare(path.name, cluster, [run.json(command, file) for file in files], [command])
        if healthy:
            run.expect(f"{path.name} has an incident", reports[0]["incidents"])
            compare_changes(path.name, cluster, healthy, files)
        else:
            check_topics(path.name, cluster, files, reports)
            check_new_cluster(path.name, cluster, files)
        healthy = healthy or files
    run.finish()


main()
