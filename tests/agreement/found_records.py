#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Real captures with something taken away or changed, in the command and in both dissectors.

requests: without the clients' packets, each fetched batch of magic 2 is still found, and none is invented.
starts:   on other ports and from a random packet on, a dissector shows the records of the command, or warns.
"""

import base64
import contextlib
import json
import random
import re
import shutil
import sys
from collections import Counter
from pathlib import Path

from kit import conformance
from kit.paths import TESTS, import_from
from kit.rewrite import Capture

import_from(TESTS / "dissector")
from lua_wireshark import LuaWireshark

# Free ones, and those of SMPP, AMQP, HTTP and EtherNet/IP.
BROKER_PORTS = (19092, 29092, 31234, 55001, 2775, 5672, 8080)
CLIENT_PORT = 44818


def content(value):
    return base64.b64decode(value["base64"]) if isinstance(value, dict) else value if value is None else value.encode()


def identity(record):
    headers = tuple((name, content(value)) for name, value in record["headers"])
    return record["timestamp"], content(record["key"]), content(record["value"]), headers


def of_command(path, *options):
    text = conformance.run(args, "records", "--format", "ndjson", "--secrets", "show", *options, path, statuses=(0, 1))
    return conformance.ndjson(text, "records")


def all_records_of(capture):
    return of_command(capture.write(folder / "whole.pcap"), "--unmatched")


def of_dissector(shark, path, *options):
    """Returns the records, and standard error."""
    words = ("-n", "-r", shark.readable(path), "-o", "kparse.show_secrets:TRUE", "-Y", "kparse.record.json")
    done = shark.run(*words, "-T", "json", "-e", "kparse.record.json", *options)
    if done.returncode or "Lua" in done.stderr:
        raise ValueError(done.stderr[-300:])
    rows = [row for packet in json.loads(done.stdout) for row in packet["_source"]["layers"]["kparse.record.json"]]
    return [json.loads(row) for row in rows], done.stderr


def compare(name, found, expected, may_miss=False):
    found, expected = Counter(map(identity, found)), Counter(map(identity, expected))
    if expected - found and not may_miss:
        yield f"{name} misses {(expected - found).total()} of {expected.total()} records"
    if found - expected:
        yield f"{name} invents {(found - expected).total()} records"


def check_requests(capture, _rng):
    fetched = [r for r in all_records_of(capture) if r["via"] != "produce" and r["magic"] == 2]
    numbers = [n for n, packet in enumerate(capture.packets, 1) if not capture.from_client(packet)]
    path = capture.having(capture.packets[n - 1] for n in numbers).write(folder / "responses.pcap")
    path.chmod(0o644)
    frames = conformance.ndjson(conformance.run(args, "frames", "--format", "ndjson", path, statuses=(0, 1)), "frames")
    framed = {numbers[frame["packet"] - 1] for frame in frames}
    expected = [record for record in fetched if record["packet"] in framed]
    totals.update(fetched=len(fetched), framed=len(expected))
    found = of_command(path, "--unmatched")
    yield from compare("the command", found, expected)
    if any(not r["unmatched"] or r["partition"] is not None for r in found):
        yield "a record is not marked"
    for name, shark in sharks.items():
        shown, errors = of_dissector(shark, path, "-2")
        if cure := re.findall(r"took this .* Add port (\d+)", errors):
            totals.update(cured=1)
            shown, _ = of_dissector(shark, path, "-2", "-o", "kparse.tcp.port:" + ",".join(cure))
        yield from compare(name, shown, fetched, may_miss=True)
        yield from (line for line in compare(name, shown, expected) if "misses" in line)


def check_starts(capture, rng):
    ports = sorted({port for _, port in capture.servers})
    base = rng.choice(BROKER_PORTS)
    victim = rng.choice(capture.packets)
    clients = {}

    def client(end):
        return end[0], clients.setdefault(end, CLIENT_PORT if not clients and rng.random() < 0.5 else end[1])

    def server(end):
        return end[0], base + ports.index(end[1])

    first = capture.packets.index(victim) if rng.random() < 0.8 else 0
    path = capture.having(capture.readdressed(p, client, server) for p in capture.packets[first:]).write(
        folder / "moved.pcap"
    )
    path.chmod(0o644)
    expected, all_records = of_command(path), all_records_of(capture)
    for name, shark in sharks.items():
        shown, errors = of_dissector(shark, path, *rng.choice([["-2"], []]))
        warns = "ecords may be missing" in errors
        name += f" on port {base} from packet {first + 1}"
        if "took this" in errors:  # The other dissector's reassembly may pass a message twice.
            yield from compare(name, {identity(r): r for r in shown}.values(), all_records, may_miss=True)
        else:
            yield from compare(name, shown, all_records, may_miss=True)
        missed = [line for line in compare(name, shown, expected) if "misses" in line]
        totals.update(runs=1, warned=bool(missed and warns))
        yield from [] if warns else missed


parser = conformance.parser(__doc__)
parser.add_argument("check", choices=["requests", "starts"])
parser.add_argument("--plugin", help="the path of kparse.so")
parser.add_argument("--seed", default="1")
args = parser.parse_args()
tally, totals = conformance.Tally(args), Counter()
if not shutil.which("tshark"):
    print("skipped: tshark is not installed")
    sys.exit(77)
with contextlib.ExitStack() as stack:
    sharks = {"Lua": stack.enter_context(LuaWireshark())}
    if args.plugin:
        sharks["the plugin"] = stack.enter_context(LuaWireshark(args.plugin))
    folder = Path(sharks["Lua"].folder("files"))
    for entry in conformance.manifest(args):
        is_plain = entry.get("complete") is not False and not entry.get("keylog") and entry["group"] != "network"
        if capture := is_plain and Capture.read(conformance.capture(entry)):
            with tally.guard(entry["name"]):
                check = check_requests if args.check == "requests" else check_starts
                tally.add(entry["name"], list(check(capture, random.Random(args.seed + entry["name"]))))
print(dict(totals))
tally.end()
