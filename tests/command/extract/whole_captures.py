#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Redacted copies of captures, whole and cut in mid-stream, have the same packets and diagnosis, and none of the data.

whole_captures.py KPARSE FOLDER|CAPTURE... [--names] [--max-size BYTES]
Exits with 77 if there is no capture.
"""

import argparse
import base64
import collections
import concurrent.futures
import json
import pathlib
import re
import subprocess
import sys
import tempfile

import packets

PIECE = 12


def run(*words):
    return subprocess.run([ARGS.kparse, *map(str, words)], capture_output=True, check=False)


def rows(*words):
    return [json.loads(line) for line in run(*words, "-q", "--format", "ndjson").stdout.splitlines()]


def diagnosis(capture):
    report = json.loads(run("report", "-q", "--format", "json", capture).stdout or "{}")
    findings = json.loads(run("lint", "-q", "--format", "json", capture).stdout or "{}").get("findings", [])
    serious = {f["rule"] for f in findings if f["severity"] in ("warning", "error")}
    return {incident["cause"] for incident in report.get("incidents", [])}, serious


def as_bytes(value):
    if isinstance(value, dict):
        return base64.b64decode(value.get("base64", ""))
    return value.encode(errors="replace") if isinstance(value, str) else b""


def contents(capture):
    """Keys, values and header values, decompressed."""
    for record in rows("records", "--bytes", "base64", capture):
        for value in (record.get("key"), record.get("value"), *(header[1] for header in record.get("headers") or [])):
            if value and not record.get("control"):
                yield base64.b64decode(value) if isinstance(value, str) else as_bytes(value)


def leaks(original, copy):
    for content in contents(copy):
        if not re.fullmatch(rb"[a-z]{0,6}x*", content):
            yield f"a record has {content[:40]}"
    # A record may quote a name that stays, and any capture may hold a few bytes by chance.
    names = run("dump", "-q", "--bytes", "none", "--format", "ndjson", original).stdout
    wanted = [content[len(content) // 2 :][:PIECE] for content in contents(original)]
    shown = run("dump", "-q", "--secrets", "show", "--format", "ndjson", original).stdout
    tokens = re.findall(rb'"(?:authBytes|token)":("(?:[^"\\]|\\.)*"|{[^}]*})', shown)
    wanted += [as_bytes(json.loads(token))[-PIECE:] for token in tokens]
    wanted = sorted({w for w in wanted if len(w) == PIECE and len(set(w)) > 6 and w.isascii() and min(w) >= 32})
    raw = copy.read_bytes()
    for piece in wanted[:: len(wanted) // 200 + 1]:
        if piece in raw and piece not in names:
            yield f"the copy has {piece}"


def other_packets(original, copy):
    """All packets of the connections with messages must be there, and no packet that the original lacks."""
    before = [p for p in packets.read(original) if packets.segment(p)]
    after = [p for p in packets.read(copy) if packets.segment(p) and not p.comment.startswith(b"kparse extract")]
    if not before:
        return
    ports = {
        frozenset(int(row[end].rpartition(":")[2]) for end in ("client", "server"))
        for row in rows("frames", original)
        if row["kind"] in ("request", "response")
    }
    needed = [p for p in before if frozenset(end[1] for end in packets.segment(p)[:2]) in ports]
    have, kept, must = (collections.Counter(map(packets.outline, some)) for some in (before, after, needed))
    if must - kept:
        yield f"{sum((must - kept).values())} packets are missing or changed"
    if kept - have and {p.link for p in after} <= {p.link for p in before}:
        yield f"{sum((kept - have).values())} packets are new"


def problems(original, copy):
    done = run("extract", "--redact-names" if ARGS.names else "--redact", original, "-o", copy)
    if b"no Kafka connection" in done.stderr and not rows("records", original):
        return
    if done.returncode != 0:
        yield f"status {done.returncode}: {done.stderr.decode().splitlines()[-1]}"
    if not copy.exists() or b"TLS was decrypted" in done.stderr:
        return
    (causes, serious), (copied_causes, copied_serious) = diagnosis(original), diagnosis(copy)
    if causes != copied_causes:
        yield f"causes {sorted(causes)} became {sorted(copied_causes)}"
    if copied_serious - serious:
        yield f"new findings {sorted(copied_serious - serious)}"
    yield from other_packets(original, copy)
    yield from sorted(set(leaks(original, copy)))[:3]


def check(capture):
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        wrong = [f"{capture}: {problem}" for problem in problems(capture, folder / "copy")]
        whole = packets.read(capture)
        if len(whole) >= 10:
            cut = packets.write(folder / "cut", whole[len(whole) // 3 :])
            wrong += [f"{capture}, cut: {problem}" for problem in problems(cut, folder / "copy of cut")]
        return wrong


def main():
    files = [file for place in ARGS.places for file in ([place] if place.is_file() else sorted(place.rglob("*")))]
    captures = [
        file
        for file in files
        if re.search(r"\.pcap(ng)?(\.gz|\.zst)?$", file.name) and file.stat().st_size <= ARGS.max_size
    ]
    if not captures:
        print("skipped: no captures")
        return 77
    failed = 0
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        for wrong in pool.map(check, captures):
            failed += bool(wrong)
            print("".join(line + "\n" for line in wrong), end="", flush=True)
    print(f"{len(captures)} checked, {failed} wrong")
    return 1 if failed else 0


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("kparse")
    parser.add_argument("places", nargs="+", type=pathlib.Path)
    parser.add_argument("--names", action="store_true")
    parser.add_argument("--max-size", type=int, default=20_000_000)
    ARGS = parser.parse_args()
    sys.exit(main())
