#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""chosen_rows.py KPARSE PATH...: a filtered listing is the matching rows of the unfiltered one.

PATH is a capture or a folder of them. Each is read whole, and without the first third of its packets. The filters take
their values from the capture, and this file computes which rows they must choose.
"""

import functools
import gzip
import json
import random
import re
import struct
import subprocess
import sys
import tempfile
from pathlib import Path

from kit.tally import conclude

KPARSE = sys.argv[1]
LARGEST = 2_000_000
MESSAGES = ("request", "response")
ENDS = ("client", "server", "translatedClient", "translatedServer")
API_OF = {"produce": "Produce", "fetch": "Fetch", "shareFetch": "ShareFetch", "snapshot": "FetchSnapshot"}


def without_start(data):
    """The last two thirds of the packets of a little-endian pcap or pcapng, or None for another format."""
    pcapng = data[:4] == b"\n\r\r\n" and data[8:12] == b"\x4d\x3c\x2b\x1a"
    if not pcapng and data[:4] not in (b"\xd4\xc3\xb2\xa1", b"\x4d\x3c\xb2\xa1"):
        return None
    at, blocks = (0, []) if pcapng else (24, [(False, data[:24])])
    while at + 12 <= len(data):
        kind, length, captured = struct.unpack_from("<III", data, at)
        size = max(length, 12) if pcapng else 16 + captured
        blocks.append((not pcapng or kind == 6, data[at : at + size]))
        at += size
    return b"".join(block for i, (packet, block) in enumerate(blocks) if not packet or i > len(blocks) // 3)


def like(pattern, name):
    return re.fullmatch(re.escape(pattern).replace(r"\*", ".*").replace(r"\?", "."), name or "", re.DOTALL) is not None


def at_host(host, *endpoints):
    return any(e and host in (e, e.rpartition(":")[0].strip("[]")) for e in endpoints)


def message_of(row):
    return row["conversation"], row["packet"]


class Capture:
    def __init__(self, path):
        self.path = path
        self.random = random.Random(path.name)
        self.wrong = []
        self.compared = 0
        self.frames = self.rows("frames")
        self.requests = [row for row in self.frames if row["kind"] == "request"]

    @functools.cache  # noqa: B019
    def output(self, command, *options):
        lines = command in ("frames", "dump", "records")
        words = [KPARSE, command, "--format", "ndjson" if lines else "json", *options, self.path]
        done = subprocess.run(words, capture_output=True, check=False)
        data = [json.loads(line) for line in done.stdout.split(b"\n") if line] if lines else json.loads(done.stdout)
        return data, done.stderr

    def rows(self, command, *options):
        data = self.output(command, *options)[0]
        return data if isinstance(data, list) else data[{"headers": "topicClients"}.get(command, command)]

    def unfiltered(self, command, options):
        if command in ("groups", "txns") and options[-1].startswith("--to="):  # It asks for their state at that time.
            return self.rows(command, options[-1])
        return self.rows(command, *(["--names", "all"] if options[0].startswith("--topic") else []))

    def compare(self, command, options, must, may=None):
        """The result has the rows for which `must` is true, and can have those for which `may` is."""
        whole, got = self.unfiltered(command, options), self.rows(command, *options)
        texts = {json.dumps(row) for row in got}
        expected = [row for row in whole if must(row) or (may and may(row) and json.dumps(row) in texts)]
        self.compared += len(expected)
        if got != expected:
            first = next(([a, b] for a, b in zip(got, expected, strict=False) if a != b), "")
            self.wrong.append(f"{command} {options}: {len(got)} rows, expected {len(expected)} {str(first)[:900]}")
        elif whole and not got and not self.output(command, *options)[1]:
            self.wrong.append(f"{command} {options}: nothing, without a word")

    def some(self, values):
        values = sorted({value for value in values if value})
        return self.random.sample(values, min(1, len(values)))

    def with_requests(self, rows):
        """Returns a function from a row to its request, or to an empty one."""
        by_place = {(*message_of(r), r["correlationId"]): r for r in rows if r["kind"] == "request"}

        def request_of(row):
            if row["kind"] == "request":
                return row
            return by_place.get((row["conversation"], row.get("requestPacket"), row.get("correlationId")), {})

        return request_of

    def message_filters(self):
        """Options, each with its test of a row of `frames`, `dump` or `records` and of that row's request."""
        for client in self.some(r["clientId"] for r in self.requests):
            pattern = client[: len(client) // 2] + "*"
            yield [f"--client={client}"], lambda _, q, c=client: q.get("clientId") == c
            yield [f"--client=nobody,{pattern}"], lambda _, q, p=pattern: bool(q) and like(p, q["clientId"])
        for api in self.some(r["api"] for r in self.requests if r["api"] in API_OF.values()):
            yield [f"--api={api}"], lambda _, q, a=api: q.get("api") == a
        for host in self.some(r[side] for r in self.requests for side in ("client", "server")):
            yield [f"--host={host}"], lambda r, _, h=host: at_host(h, *map(r.get, ENDS))
        times = sorted(r["time"] for r in self.frames)
        first, last = times[len(times) // 3], times[2 * len(times) // 3]
        yield [f"--from={first}", f"--to={last}"], lambda r, _: first <= r["time"] <= last

    def check_messages(self, options, chooses):
        request_of = self.with_requests(self.frames)
        for command in ("frames", "dump"):
            self.compare(command, options, lambda row: chooses(row, request_of(row)))
        self.compare("records", options, lambda r: chooses(r, {"clientId": r["clientId"], "api": API_OF[r["via"]]}))

        selected = {message_of(r) for r in self.frames if r["kind"] in MESSAGES and chooses(r, request_of(r))}
        packets = {packet for _, packet in selected}
        others = {r["packet"] for r in self.frames if r["kind"] in MESSAGES and not chooses(r, request_of(r))}
        certain = packets - others  # A packet may begin several messages.

        def places(way):
            return {place["packet"] for place in [way["produced"], *way["fetched"]] if place}

        self.compare("trace", options, lambda way: places(way) & certain, lambda way: places(way) & packets)
        self.check_tables(options, [r for r in self.rows("dump") if chooses(r, request_of(r))], certain)

    def check_tables(self, options, messages, packets):
        """A group or a producer is listed if it acts in a selected message, and only if such a message names it."""
        request_of = self.with_requests(self.rows("dump"))
        text = json.dumps([[row, request_of(row)] for row in messages])
        self.compare(
            "groups",
            options,
            lambda g: any(e["packet"] in packets and e["event"] == "join" for e in g["events"]),
            lambda g: json.dumps(g["group"]) in text,
        )
        produced = {r["producerId"] for r in self.rows("records") if r["via"] == "produce" and r["packet"] in packets}
        self.compare(
            "txns",
            options,
            lambda p: p["producerId"] in produced,
            lambda p: f'"producerId": {p["producerId"]}' in text or json.dumps(p["transactionalId"] or 0.5) in text,
        )

    def check_topic(self, topic):
        options = [f"--topic={topic}"]

        def has_topic(row):
            return topic in (row["topic"], row["topicId"])

        for command in ("records", "trace", "headers"):
            self.compare(command, options, has_topic)
        dump = self.unfiltered("dump", options)
        words = {topic} | {
            r[k] for r in self.unfiltered("records", options) if has_topic(r) for k in ("topic", "topicId")
        }

        def mentions(row):
            return any(json.dumps(word) in json.dumps(row) for word in words if word)

        request_of = self.with_requests(dump)
        mentioning = {message_of(row) for row in dump if mentions([row, request_of(row)])}
        listed = self.with_requests(self.unfiltered("frames", options))
        self.compare(
            "frames",
            options,
            lambda row: topic in row.get("topics", []) + listed(row).get("topics", []),
            lambda row: message_of(row) in mentioning,
        )
        self.compare(
            "groups", options, lambda g: any(map(has_topic, g["offsets"])), lambda g: g["members"] or mentions(g)
        )
        self.compare("txns", options, lambda p: any(map(has_topic, p["partitions"])), mentions)

    def check_records(self):
        records = self.rows("records")
        for way in self.rows("trace")[-1:]:
            partitions, offsets = (way["partition"], 7, 8), range(way["offset"] // 2, way["offset"] + 1)
            options = [f"--partition={way['partition']},7-8", f"--offset={offsets[0]}-{offsets[-1]}"]
            for command in ("records", "trace"):
                self.compare(
                    command, options, lambda r, p=partitions, o=offsets: r["partition"] in p and r["offset"] in o
                )
        for key in self.some(r["key"] for r in records if isinstance(r["key"], str) and r["key"].isascii()):
            if key.isprintable():
                self.compare(
                    "records",
                    [f"--key={key[:-1]}?"],
                    lambda r, k=key: isinstance(r["key"], str) and r["key"].isascii() and like(k[:-1] + "?", r["key"]),
                    lambda r: not isinstance(r["key"], str),
                )

    def check_group(self, group):
        options = [f"--group={group[:-1]}*"]
        self.compare("groups", options, lambda g: g["group"].startswith(group[:-1]))
        self.compare(
            "trace", options, lambda w: any(f["group"] and f["group"].startswith(group[:-1]) for f in w["fetched"])
        )
        self.compare("records", options, lambda _: False, lambda r: r["via"] == "shareFetch")

    def check(self):
        for options, chooses in self.message_filters():
            self.check_messages(options, chooses)
        for topic in self.some(r["topic"] or r["topicId"] for r in self.rows("records", "--names", "all")):
            self.check_topic(topic)
        for group in self.some(g["group"] for g in self.rows("groups")):
            self.check_group(group)
        self.check_records()


def captures(folder):
    for given in map(Path, sys.argv[2:]):
        for path in sorted(given.rglob("*.pcap*")) if given.is_dir() else [given]:
            if not path.exists() or path.suffix not in (".pcap", ".pcapng", ".gz") or path.stat().st_size > LARGEST:
                continue
            yield path
            data = path.read_bytes()
            if cut := without_start(gzip.decompress(data) if path.suffix == ".gz" else data):
                copy = folder / f"{path.name}.cut"
                copy.write_bytes(cut)
                yield copy
                copy.unlink()


def main():
    if not any(Path(given).exists() for given in sys.argv[2:]):
        print("skipped: no captures")
        return 77
    failures = compared = 0
    with tempfile.TemporaryDirectory() as folder:
        for path in captures(Path(folder)):
            capture = Capture(path)
            if capture.requests:
                capture.check()
            for line in capture.wrong:
                print(f"{path.name}: {line}", flush=True)
            failures += len(capture.wrong)
            compared += capture.compared
            Capture.output.cache_clear()
    return conclude(compared, failures)


if __name__ == "__main__":
    sys.exit(main())
