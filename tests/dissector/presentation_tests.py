# SPDX-License-Identifier: GPL-2.0-or-later
"""What people see: labels, the Info column, severities, the profile, header statistics and the flow graph."""

import collections
import json
import os
import re
import shutil
import subprocess

JAVA = "java-4.3-headers-lz4.pcap"
SEVERITIES = {0x200000: "chat", 0x400000: "note", 0x600000: "warning", 0x800000: "error"}


def test_labels(c):
    labels = {}
    for row in (line.split("\t") for line in c.shark.run("-G", "fields").stdout.splitlines()):
        if row[0] == "F" and row[2].startswith("kparse.") and not row[2].startswith("kparse.list.header."):
            labels[row[2]] = row[1]
    assert labels["kparse.FetchRequest.maxWaitMs"] == "Max Wait (ms)"
    assert labels["kparse.MetadataResponse.topics.partitions.isrNodes"] == "ISR Nodes"
    odd = [label for label in labels.values() if not label[0].isupper() or re.search(r"\bframe\b", label)]
    assert not odd, odd[:10]
    tree = c.shark.run("-r", c.shark.readable(c.sample(JAVA)), "-Y", "frame.number == 23", "-O", "kparse").stdout
    first_batch = tree[tree.index("API Key") : tree.index("Partition 1")]
    for once in ("Correlation ID", "checkout-lz4", "CRC", "Produce (0)", "03:07:23.879"):
        assert first_batch.count(once) == 1, once


def test_info_column(c):
    def topic(name, *partitions):
        return {"name": name, "partitionData": [{"index": p, "records": [{"records": [{}]}]} for p in partitions]}

    failed = [{"index": index, "errorCode": code} for index, code in enumerate((6, 6, 0, 7, 29))]
    step = {
        "request": "Produce",
        "version": 9,
        "correlationId": 17,
        "took": "12ms",
        "body": {"acks": 1, "topicData": [topic("orders", 5, 0, 1, 2), topic("audit", 3), topic("third", 0)]},
        "answer": {"responses": [{"name": "orders", "partitionResponses": failed}]},
    }
    rows = c.fields(c.craft("info.pcapng", {"steps": [step]}), "_ws.col.Info", filter="kafka")
    assert rows == [
        ["Produce v9 Request (id 17) · orders [0-2,5], audit [3] and 1 more topic · 6 records"],
        [
            "Produce v9 Response (id 17, 12.00 ms) · NOT_LEADER_OR_FOLLOWER (orders-0, orders-1), "
            "REQUEST_TIMED_OUT (orders-3) and 1 other error"
        ],
    ], rows


def heartbeats(c, *codes):
    steps = [
        {"request": "Heartbeat", "version": 4, "body": {"groupId": f"g{code}"}, "answer": {"errorCode": code}}
        for code in codes
    ]
    return c.craft("heartbeats.pcapng", {"clientId": "billing-1", "steps": steps})


def test_error_codes_and_context(c):
    # MEMBER_ID_REQUIRED, NOT_COORDINATOR, a code that Kafka lacks, GROUP_AUTHORIZATION_FAILED.
    path = heartbeats(c, 0, 79, 16, 999, 30)
    rows = c.fields(path, "_ws.expert.severity", "kparse.group", "kparse.client_id", filter="kparse.errorCode")
    assert [(SEVERITIES[int(severity)], group, client) for severity, group, client in rows] == [
        ("chat", "g79", "billing-1"),
        ("note", "g16", "billing-1"),
        ("warning", "g999", "billing-1"),
        ("error", "g30", "billing-1"),
    ], rows
    assert c.count(path, 'kparse.group == "g0"') == 2
    steps = [
        {"request": "FindCoordinator", "version": 3, "body": {"key": "x", "keyType": kind}, "answer": {}}
        for kind in (0, 1)
    ]
    assert c.count(c.craft("find.pcapng", {"steps": steps}), "kparse.group") == 2, "a transactional id is no group"


def test_draft_details(c):
    path = c.sample("drafts/kip82-varint.pcap")
    hint = c.fields(path, "_ws.expert.message", "_ws.col.Info", filter="kparse.batch.draftHint")[0]
    assert "kparse.draft_headers to kip82-varint" in hint[0] and "6 unreadable batches" in hint[1], hint
    wrong = ["-o", "kparse.draft_headers:kip82-int32"]
    assert (
        "to kip82-varint" in c.fields(path, "_ws.expert.message", options=wrong, filter="kparse.batch.draftHint")[0][0]
    )
    names = ("_ws.col.Info", "kparse.record.headerCount", "kparse.record.header.range")
    info, counts, ranges = c.fields(
        path, *names, options=["-o", "kparse.draft_headers:kip82-varint"], filter="kparse.record.key"
    )[0]
    assert info.endswith(" 6 records") and counts == "3,3,3,3", (info, counts)
    assert ranges.startswith("registered with Apache, open,unassigned") and "registered in-house" in ranges, ranges


def test_profile(c):
    profile = os.path.join(c.source, "dissector", "profile")
    shutil.copytree(profile, os.path.join(c.shark.user, ".config", "wireshark", "profiles", "Kafka"))
    path = c.shark.readable(heartbeats(c, 0, 16, 30))
    done = c.shark.run("-C", "Kafka", "-r", path, "-Y", "kparse.response")
    assert not done.stderr.strip() and "billing-1" in done.stdout, done
    done = c.shark.run(
        "-C", "Kafka", "--color", "-r", path, "-Y", "kafka", "-T", "fields", "-e", "frame.coloring_rule.name"
    )
    assert done.stdout.splitlines()[1::2] == ["Kafka response", "Kafka transient error", "Kafka serious error"], done
    with open(os.path.join(profile, "dfilter_buttons")) as file:
        filters = [json.loads(f"[{line}]")[2] for line in file if line.startswith('"')]
    assert len(filters) > 4
    done = c.shark.run("-r", path, "-Y", " || ".join(f"({f})" for f in filters))
    assert done.returncode == 0, done.stderr


def test_header_statistics(c):
    done = subprocess.run([c.kparse, "records", "--format", "ndjson", c.sample(JAVA)], capture_output=True, check=True)
    records = [json.loads(line) for line in done.stdout.splitlines()]
    expected = collections.Counter(name for record in records for name in dict(record["headers"]) if name)
    text = c.shark.run("-q", "-r", c.shark.readable(c.sample(JAVA)), "-z", "kparse_headers,tree").stdout
    assert re.search(r"^Records +240 ", text, re.MULTILINE), text
    assert len(expected) > 5
    for name, count in expected.items():
        assert re.search(rf"^ {re.escape(name)} +{count} .*\n  orders.lz4 +{count} ", text, re.MULTILINE), (name, text)


def test_flow_graph(c):
    done = c.shark.run("-q", "-r", c.shark.readable(heartbeats(c, 0, 16)), "-z", "flow,kparse,network")
    c.check_run(done)
    assert len(re.findall(r"\(\d+\) +-+> +\(9092\)", done.stdout)) == 2, done.stdout
    assert len(re.findall(r"\(\d+\) +<-+ +\(9092\)", done.stdout)) == 2, done.stdout
    assert "NOT_COORDINATOR · group g16" in done.stdout, done.stdout
