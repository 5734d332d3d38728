#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A capture that starts on open connections, as almost every production capture does, agrees with the whole one.

Each complete capture is cut at a third and at a half of its packets. Of the cut copy:
  order    `frames` orders messages by their last packets, wherever it does for the whole capture
  frames   every request that starts after the cut is there, with its response, and nothing else is a request
  commits  `groups` names the same committed offset as for the whole capture, wherever it names one
"""

import json
import struct
import tempfile

from kit import conformance


def packets(path):
    """(file header, packet records) of a little-endian pcap; None for other files."""
    data = path.read_bytes()
    if data[:4] not in (b"\xd4\xc3\xb2\xa1", b"\x4d\x3c\xb2\xa1"):
        return None
    at, records = 24, []
    while at + 16 <= len(data):
        end = at + 16 + struct.unpack_from("<I", data, at + 8)[0]
        records.append(data[at:end])
        at = end
    return data[:24], records


def read(args, path):
    text = conformance.run(args, "frames", "--format", "ndjson", path)
    groups = conformance.run(args, "groups", "--format", "json", path)
    offsets = {
        (g["group"], o["topic"], o["partition"]): o["committed"]
        for g in json.loads(groups)["groups"]
        for o in g["offsets"]
        if o.get("committed") is not None and o["topic"]
    }
    return conformance.ndjson(text, path), offsets


def ordered(frames):
    last = [f["lastPacket"] for f in frames if f["kind"] in ("request", "response")]
    return last == sorted(last)


def exchanges(frames, shift, after):
    """(kind, packet of the request in the whole capture, client, API, correlation id)."""

    def start(f):
        return (f["packet"] if f["kind"] == "request" else f["requestPacket"]) + shift

    return {
        (f["kind"], start(f), f["client"], f["api"], f["correlationId"])
        for f in frames
        if f["kind"] in ("request", "response") and f.get("api") and start(f) > after
    }


def check(args, tally, path):
    header, records = packets(path) or (b"", [])
    if len(records) < 60:
        return
    whole, committed = read(args, path)
    if not whole or any(f["kind"] not in ("request", "response") or f.get("error") for f in whole):
        return  # mangled.py and truth.py cover loss, TLS, raw SASL and broken messages
    for cut in (len(records) // 3, len(records) // 2):
        with tempfile.NamedTemporaryFile(suffix=".pcap") as file:
            file.write(header + b"".join(records[cut:]))
            file.flush()
            part, offsets = read(args, file.name)
        want, got = exchanges(whole, 0, cut), exchanges(part, cut, cut)
        problems = ["order"] if ordered(whole) and not ordered(part) else []
        if want != got:
            problems.append(f"frames: {len(want - got)} missing, {len(got - want)} invented, first {min(want ^ got)}")
        problems += [f"commits: {k} is {v}, not {committed[k]}" for k, v in offsets.items() if committed.get(k, v) != v]
        tally.add(f"{path.name} without its first {cut} packets", problems)


def main():
    args = conformance.parser(__doc__).parse_args()
    tally = conformance.Tally(args)
    for entry in conformance.manifest(args):
        with tally.guard(entry["name"]):
            check(args, tally, conformance.capture(entry))
    tally.end()


if __name__ == "__main__":
    main()
