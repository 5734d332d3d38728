# SPDX-License-Identifier: MIT
"""csv_tables.py KPARSE FOLDER...: each CSV table, read with the csv module, has the figures of the JSON."""

import csv
import io
import json
import re
import subprocess
import sys
from datetime import datetime, timedelta
from pathlib import Path

from kit.tally import conclude

UNMARKED = {"nameInferred": False}


def run(*words):
    return subprocess.run([sys.argv[1], *words, "-q"], capture_output=True, check=True).stdout.decode()


def renamed(row, **names):
    return row | {column: row.get(member) for column, member in names.items()}


def latencies(name, values):
    return {f"{name}{key.capitalize()}Ms": value for key, value in (values or {}).items()}


def each(rows, member):
    return [row[member] for row in rows]


def first(rows, member, value):
    return next((row for row in rows if row[member] == value), {})


def period(start, end):
    length = start and end and (datetime.fromisoformat(end) - datetime.fromisoformat(start)).total_seconds() * 1000
    return {"start": start, "end": end, "durationMs": length}


def summary(report):
    seen, file = report["seen"], report["inputs"][0]
    yield {
        **renamed(
            seen,
            kafkaConnections="kafkaConversations",
            unansweredRequests="unanswered",
            throttledResponses="throttled",
            producedRecords="recordsProduced",
            fetchedRecords="recordsFetched",
        ),
        **renamed(
            period(file["firstTime"], file["lastTime"]),
            captureStart="start",
            captureEnd="end",
            captureDurationMs="durationMs",
        ),
        **{f"judged{name.capitalize()}": report["verdict"][name] for name in ("start", "end", "requests")},
        "selection": report["verdict"]["selection"],
        "incidentsLeftOut": report["verdict"]["leftOut"],
        "consumedRecords": sum(each(report["topicTraffic"], "recordsConsumed")),
        **latencies("produceLatency", first(report["apis"], "api", "Produce").get("latencyMs")),
        **{f"{level}Findings": each(report["findings"], "severity").count(level) for level in ("error", "warning")},
        "files": 1,
        "incidents": len(report["incidents"]),
        "causes": each(report["incidents"], "cause"),
        "errorResponses": sum(each(report["apis"], "failed")),
        "replicatedRecords": sum(each(report["topicTraffic"], "recordsReplicated")),
        "notSeen": each(seen["notSeen"], "message") + [f"{limit['name']} beyond the limit" for limit in seen["limits"]],
        "notJudged": report["notJudged"],
    }


def line(row):
    evidence = renamed(row["evidence"][0], evidenceCapture="capture", evidencePacket="packet")
    return UNMARKED | row | renamed(row["subject"], brokerId="broker") | evidence | period(row["start"], row["end"])


def incidents(report):
    return map(line, report["incidents"])


def events(report):
    return map(line, report["events"])


def topics(report):
    for row in report["topics"]:
        key = "topic" if row["topic"] else "topicId"
        in_cluster = [t for t in report["topicTraffic"] if t.get("clusterId") == row.get("clusterId")]
        traffic = first(in_cluster, key, row[key])
        yield {
            **UNMARKED,
            **renamed(traffic, consumedRecords="recordsConsumed", replicatedRecords="recordsReplicated"),
            **row,
            **{way + unit.capitalize(): count for way in ("produced", "fetched") for unit, count in row[way].items()},
            "producers": each(row["producers"], "clientId"),
            "readers": each(row["consumers"], "clientId"),
            "copiesWithNullKey": row["nullKeys"],
            "copiesWithNullValue": row["nullValues"],
            "copiesWithHeaders": row["recordsWithHeaders"],
            **latencies("produceLatency", traffic.get("produceLatencyMs")),
            **renamed(row["recordBytes"], recordMeanBytes="mean", recordMaxBytes="max"),
            "batchMeanRecords": row["recordsPerBatch"]["mean"],
        }


def brokers(report):
    nodes = {listener["address"]: node for node in report["nodes"] for listener in node["listeners"]}
    for address in filter(None, dict.fromkeys(each(report["brokers"], "address"))):
        row = renamed(first(report["brokers"], "address", address), advertisedHost="host", advertisedPort="port")
        yield (
            row
            | nodes.get(address, {})
            | latencies("latency", first(report["brokerLatency"], "address", address).get("latencyMs"))
        )


def apis(report):
    for row in report["apis"]:
        times = latencies("latency", row["latencyMs"]) | latencies("ownLatency", row["ownLatencyMs"])
        yield renamed(row, unansweredRequests="unanswered", errorResponses="failed") | times


def errors(report):
    return (UNMARKED | renamed(row, error="name", firstClientId="clientId") for row in report["errors"])


def timeline(report):
    whole = report["timeline"]
    totals = {series["name"]: series["values"] for series in whole["series"] if not series["labels"]}
    counts = {
        name: name for name in ("requests", "responses", "requestBytes", "responseBytes", "rebalances", "leaderChanges")
    }
    counts |= {f"{way}Records": f"records{way.capitalize()}" for way in ("produced", "fetched", "replicated")}
    counts |= {"errorResponses": "errors", "throttleMs": "throttleTime"}
    for step, values in enumerate(zip(*totals.values(), strict=True)):
        row = dict(zip(totals, values, strict=True))
        time = datetime.fromisoformat(whole["start"]) + timedelta(milliseconds=step * whole["stepMs"])
        yield {
            **renamed(row, latencyMeanMs="meanLatency", latencyMaxMs="maxLatency"),
            **{column: row.get(name, 0) for column, name in counts.items()},
            "time": f"{time:%Y-%m-%dT%H:%M:%S.%f}000Z",
            "stepMs": whole["stepMs"],
        }


def groups(document):
    for row in document["groups"]:
        lags = [lag for lag in each(row["offsets"], "lag") if lag is not None]
        names = {
            "members": "currentMembers",
            "lagPartial": "partial",
            "rebalances": "generations",
            "pausedMs": "standstillMs",
        }
        yield renamed(row, **names) | {"lagOffsets": sum(lags) if lags else None}


def offsets(document):
    for group in document["groups"]:
        for row in group["offsets"]:
            names = {"committedOffset": "committed", "endOffset": "end", "lagOffsets": "lag", "failedCommits": "failed"}
            yield UNMARKED | group | renamed(row, **names)


def names_in(row):
    return {
        "topics": each(row["partitions"], "topic"),
        "topicIds": each(row["partitions"], "topicId"),
        "errorNames": each(row["errors"], "error"),
        "nameInferred": any("nameInferred" in partition for partition in row["partitions"]),
    }


def producers(document):
    for row in document["txns"]:
        counts = {name: row[name] for name in ("batches", "records")}
        counts |= {f"{outcome}Transactions": row[outcome] for outcome in ("committed", "aborted")}
        counts |= renamed(row["sequences"], repeatedBatches="repeated", sequenceGaps="gaps", oldEpochBatches="oldEpoch")
        counts = {name: count if count or row["requestsSeen"] else None for name, count in counts.items()}
        yield row | counts | names_in(row) | {"clientIds": each(row["clients"], "clientId")}


def transactions(document):
    for producer in document["txns"]:
        for row in producer["transactions"]:
            own = renamed(row, start="begin", startCapture="beginCapture", startPacket="beginPacket")
            yield producer | own | names_in(row) | {"records": sum(each(row["partitions"], "records")) or None}


def top(lines):
    for row in map(json.loads, lines.split("\n")[:-1]):
        state = {"causes": each(row.get("incidents", []), "cause"), "notSeen": each(row.get("notSeen", []), "message")}
        if "tls" in each(row.get("notSeen", []), "what") and row["connections"] == row["requests"] == 0:
            row.update({name: None for name, value in row.items() if value == 0 and not name.endswith("Ms")})
        names = {"brokerId": "broker", "address": "server", "lagOffsets": "lag", "lagPartial": "partial"}
        yield renamed(row, latencyP50Ms="p50Ms", latencyP99Ms="p99Ms", **names) | state


def same(cell, value, blind):
    if isinstance(value, list):
        value = ", ".join(dict.fromkeys(item for item in value if item is not None))
    if isinstance(value, bool):
        return cell == json.dumps(value)
    if value is None or isinstance(value, str):
        return re.sub(r"(^|[;\r\n])'(?=[-=+@\t\r])", r"\1", cell) == (value or "").replace("\0", "␀")
    if not re.fullmatch(r"-?\d+(\.\d{1,6})?", cell):
        return blind and value == 0 and not cell
    # datetime has only microseconds.
    return cell == str(value) or (isinstance(value, float) and abs(float(cell) - value) <= 0.001)


def differences(text, expected, capture):
    header, *lines = csv.reader(io.StringIO(text, newline=""), strict=True)
    if len(lines) != len(expected):
        yield f"{len(lines)} rows in place of {len(expected)}"
    for line, members in zip(lines, expected, strict=False):
        row = dict(zip(header, line, strict=True))
        blind = row.pop("coverage", "full") not in ("full", "partial")
        wanted = members | {"capture": str(capture)}
        if "topicLabel" in members:  # It tells the topics of two clusters apart.
            wanted["topic"] = members["topicLabel"]
        if "verdict" in row:
            wanted["verdict"] = "incident" if members["incidents"] else "inconclusive" if blind else "noIncident"
            wanted["doubt"] = (row["doubt"] or "a reason") if blind else None
        for column, cell in row.items():
            if not same(cell, wanted.get(column), blind):
                yield f"{column} is {cell!r} in CSV and {wanted.get(column)!r} in JSON"


def tables_of(capture):
    """The words of each command, and the rows that it must write."""
    for command, tables in (
        ("report", (summary, incidents, events, topics, brokers, apis, errors, timeline)),
        ("groups", (groups, offsets)),
        ("txns", (producers, transactions)),
    ):
        document = json.loads(run(command, "--format", "json", capture))
        for table in tables:
            yield [command, "--table", table.__name__], table(document)
    for by in ("topic", "client", "broker", "group"):
        words = ["top", "--by", by, "--interval", "20s", "--format"]
        yield [*words, "csv"], top(run(*words, "ndjson", capture))


def main():
    files = sorted(file for folder in sys.argv[2:] for file in Path(folder).rglob("*"))
    captures = [file for file in files if re.search(r"\.pcap(ng)?(\.gz|\.zst)?$", file.name)]
    checked = wrong = 0
    for capture in captures:
        for words, rows in tables_of(capture):
            checked += 1
            if difference := next(differences(run(*words, capture), list(rows), capture), None):
                wrong += 1
                print(*words, capture, difference)
    return conclude(checked, wrong) if captures else 77


if __name__ == "__main__":
    sys.exit(main())
