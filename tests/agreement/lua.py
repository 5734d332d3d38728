#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The Lua dissector in tshark, against kparse dump and records (real), Kafka's vectors (golden) or damage (mangled).

With --plugin, the other side of the real captures is that plugin, and so it is for the kafka.* fields of vectors.
Each field must have the same values, as often as the other side has them.
"""

import base64
import contextlib
import json
import shutil
import struct
import sys
from collections import Counter

from kit import conformance
from kit.paths import TESTS, import_from

import_from(TESTS / "dissector")
import craft
from lua_compare import Comparison
from lua_wireshark import LuaWireshark, field_types

HEADER = {"apiKey": "api_key", "version": "version", "correlationId": "correlation_id", "size": "length"}
PARTS = ["kparse.record." + name for name in ("key", "value", "header.name", "header.value")]
SHOW = ("-o", "kparse.show_secrets:TRUE")


def comparable(name, value):
    """Versions of Wireshark differ in how they print flags, empty bytes and control characters."""
    kind = TYPES[name][1]
    if kind == "FT_BOOLEAN":
        return value in (True, "1", "True")
    if kind == "FT_DOUBLE":
        return f"{max(min(float(value), 1e308), -1e308):.12g}"
    if kind == "FT_STRING":
        return value if value.isprintable() and not {"\\", "\ufffd", "\u2400"} & set(value) else "(unprintable)"
    return "" if value == "<MISSING>" else str(value).replace(":", "")


def add(counts, name, value):
    kind = TYPES[name][1]
    if kind == "FT_BYTES":
        value = base64.b64decode(value["base64"] if isinstance(value, dict) else value or "").hex()
    elif kind == "FT_UINT32" and not isinstance(value, int):
        value = value["sizeInBytes"] if isinstance(value, dict) else len(base64.b64decode(value or ""))
    counts[name, comparable(name, "" if value is None else value)] += 1


def add_body(counts, name, body):
    for member, value in (body or {}).items():
        path = f"{name}.{member}"
        if path not in TYPES:
            assert member.endswith(".decoded") or member.startswith("_"), path
        elif TYPES[path][1] == "FT_NONE":
            add_body(counts, path, value)
        elif path in PARENTS:
            add(counts, path, -1 if value is None else len(value))
            for element in value or []:
                add_body(counts, path, element)
        elif value is not None or TYPES[path][1] in ("FT_BYTES", "FT_UINT32"):
            for element in value if isinstance(value, list) else [value]:
                add(counts, path, element)


def add_record(counts, record):
    for part in ("key", "value"):
        add(counts, "kparse.record." + part, record[part])
    for name, value in record["headers"]:
        add(counts, "kparse.record.header.name", name)
        add(counts, "kparse.record.header.value", value)


def differences(capture, expected, names, *options):
    found = Counter()
    for (name, value), count in shark.counts(capture, names, *SHOW, *options).items():
        found[name, comparable(name, value)] += count
    # Null strings are empty in Wireshark, and absent from `expected`.
    extra = Counter({(n, v): c for (n, v), c in (found - expected).items() if v or TYPES[n][1] != "FT_STRING"})
    return [
        f"{word} {count} times: {name} {conformance.brief(value)}"
        for word, counts in (("missing", expected - found), ("invented", extra))
        for (name, value), count in counts.items()
    ]


def check_real(entry):
    capture, expected = conformance.capture(entry), Counter()
    keys = capture.parent / entry["keylog"].split("/")[-1] if entry.get("keylog") else None
    options = ["--secrets", "show", "--bytes", "base64", "--format", "ndjson", *(["--keylog", keys] if keys else [])]
    lines = conformance.ndjson(conformance.run(args, "dump", "--records", "none", *options, capture), "dump")
    if not lines:
        return ["dump shows no message"]
    for line in lines:
        if line["kind"] == "sasl":
            add(expected, "kparse.length", line["size"])
        # Wireshark's TCP never hands on a message whose connection ends before it does.
        if line["kind"] in ("request", "response") and line.get("error", {}).get("code") != "cut":
            for member, name in HEADER.items():
                if line[member] is not None:
                    add(expected, "kparse." + name, line[member])
            add_body(expected, f"kparse.{line['api']}{line['kind'].title()}", line.get("body"))
    for record in conformance.ndjson(conformance.run(args, "records", "--unmatched", *options, capture), "records"):
        add_record(expected, record)
    names = {name for name, _ in expected} | set(PARTS)
    settings = ["-o", f"tls.keylog_file:{shark.readable(keys)}"] if keys else []
    if any(line["kind"] == "response" and line["apiKey"] is None for line in lines):
        # Only the port marks a connection as Kafka before its first request.
        settings += ["-o", "kparse.tcp.port:" + ",".join(map(str, entry["ports"]))]
    return differences(capture, expected, names, *settings, *["-2"] * args.two_pass)


def compare_with_plugin(capture, *options):
    options += (*SHOW, "-o", "kparse.verify_crc:TRUE")
    return list(comparison.differences(capture, *options, with_statistics=args.check == "real")) if comparison else []


def check_real_with_plugin(entry):
    capture, settings = conformance.capture(entry), ["-o", "kparse.tcp.port:" + ",".join(map(str, entry["ports"]))]
    if entry.get("keylog"):
        settings += ["-o", f"tls.keylog_file:{shark.readable(capture.parent / entry['keylog'].split('/')[-1])}"]
    return compare_with_plugin(capture, *settings)


def crafted(name, exchanges):
    path = f"{shark.folder('files')}/{name}.pcap"
    pcap = craft.Pcap(path)
    for exchange in exchanges:
        for side, data in enumerate(exchange):
            for at in range(0, len(data), 60000):
                pcap.packet(side, data[at : at + 60000])
    pcap.file.close()
    return path


def exchange_of(row, key, number):
    """The vector behind its header. A response follows an empty request, which is malformed but names the API."""
    body, tags = bytes.fromhex(row["hex"]), b"\0" * row["flexible"]
    client_id = b"" if (key, row["version"]) == (7, 0) else craft.text("golden")
    request = struct.pack(">hhi", key, row["version"], number) + client_id + tags
    response = struct.pack(">i", number) + (b"" if key == 18 else tags)
    parts = [request + body] if row["type"] == "request" else [request, response + body]
    return [struct.pack(">i", len(part)) + part for part in parts]


def check_messages(rows, side):
    rows = [row for row in rows if row["type"] == side and row.get("layout") != "old"]
    expected, exchanges = Counter(), []
    for number, row in enumerate(rows):
        api = APIS[row["message"].removesuffix(side.title())]
        exchanges.append(exchange_of(row, api["apiKey"], number))
        if api["api"] == "SaslHandshake" and side == "response":
            exchanges.append([craft.request(18, 0, -1, b"")])  # Until a valid request, the client sends tokens.
        add_body(expected, f"kparse.{api['api']}{side.title()}", row["json"])
    capture = crafted(side, exchanges)
    select = ("-Y", f"kparse.{side}")
    problems = differences(capture, expected, {name for name, _ in expected}, *select)
    trouble = " || ".join("kparse." + name for name in ("malformed", "remark", "unknown", "limit"))
    for packet in shark.packets(capture, ["frame.number"], *SHOW, "-Y", f"kparse.{side} && ({trouble})"):
        problems.append(f"packet {packet['frame.number']}: {packet['_ws.expert.message']}")
    if len(shark.values(capture, "kparse.length", *select)) != len(rows):
        problems.append("not every vector is a message")
    return problems + compare_with_plugin(capture, *select)


def fetch_of(number, records):
    request = struct.pack(">iiii", -1, 0, 0, 0)
    response = struct.pack(">i", 1) + craft.text("t") + struct.pack(">iihqi", 1, 0, 0, 0, len(records)) + records
    return craft.request(1, 0, number, request), craft.response(number, response)


def check_records(rows):
    """What Kafka reads has the same records, and what it refuses gives no Lua error."""
    shark.values(crafted("all", [fetch_of(n, bytes.fromhex(row["hex"])) for n, row in enumerate(rows)]), PARTS[0])
    rows = [row for row in rows if row["group"] != "bad" and row["outcome"] in ("ok", "partial tail")]
    rows = [row for row in rows if "sha256" not in json.dumps(row["batches"]).lower()]  # Only a hash of large ones.
    expected = Counter()
    for batch in (batch for row in rows for batch in row["batches"]):
        for record in batch["records"]:
            add_record(expected, record)
            add(expected, "kparse.record.offset", record["offset"])
            if batch["magic"] > 0:
                add(expected, "kparse.record.timestamp", record["timestamp"])
    capture = crafted("good", [fetch_of(n, bytes.fromhex(row["hex"])) for n, row in enumerate(rows)])
    problems = differences(capture, expected, {name for name, _ in expected})
    wrong = shark.values(capture, "frame.number", "-o", "kparse.verify_crc:TRUE", "-Y", "kparse.batch.crcBad")
    return problems + [f"packet {number} has a wrong CRC" for number in wrong] + compare_with_plugin(capture)


def check_damaged(capture):
    shark.packets(capture, [], "-2", "-Y", "kparse")
    text = shark.read(capture, "-O", "kparse")
    return [line for line in text.splitlines() if "Lua Error" in line or "issector bug" in line]


parser = conformance.parser(__doc__)
parser.add_argument("check", choices=["real", "golden", "mangled"])
parser.add_argument("--two-pass", action="store_true", help="read the real captures with tshark -2")
parser.add_argument("--plugin", help="the path of kparse.so")
args = parser.parse_args()
tally = conformance.Tally(args)
if not shutil.which("tshark"):
    print("skipped: tshark is not installed")
    sys.exit(77)
with LuaWireshark() as shark, LuaWireshark(args.plugin) if args.plugin else contextlib.nullcontext() as native:
    comparison = native and Comparison(shark, native)
    if comparison and args.check == "golden":
        # The vectors give one topic id several names, and the plugin has no ratio for a batch that it finds fault with.
        unsure = ("kafka.topic_name", "kafka.message_compression_reduction")
        comparison.types = {
            n: kind for n, kind in comparison.types.items() if n.startswith("kafka.") and n not in unsure
        }
    TYPES = field_types(shark)
    PARENTS = {name.rpartition(".")[0] for name in TYPES}
    if args.check == "real":
        for entry in conformance.manifest(args):
            if entry.get("complete") is not False:
                with tally.guard(entry["name"]):
                    tally.add(entry["name"], (check_real_with_plugin if native else check_real)(entry))
    elif args.check == "mangled":
        for path in conformance.files(args, "*.pcap*"):
            with tally.guard(path.name):
                tally.add(path.name, check_damaged(path))
    else:
        listed = json.loads(conformance.run(args, "schema", "--format", "json"))["apis"]
        APIS = {name: api for api in listed for name in (api["api"], api["formerName"])}
        vectors = [
            row for path in conformance.files(args, "messages-*-clients.jsonl.gz") for row in conformance.lines(path)
        ]
        for side in ("request", "response"):
            tally.add(side, check_messages(vectors, side))
        tally.add("records", check_records(conformance.lines(conformance.files(args, "records.jsonl.gz")[0])))
    if comparison:
        print(f"{len(comparison.seen)} of the {len(comparison.types)} fields that both have occurred")
tally.end()
