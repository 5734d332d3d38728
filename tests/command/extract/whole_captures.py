#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Redacted copies of captures, whole and cut in mid-stream, have the same packets and diagnosis, and none of the data.

whole_captures.py KPARSE FOLDER|CAPTURE... [--names] [--max-size BYTES]
Exits with 77 if there is no capture. Fails if most captures offer nothing to compare or nothing to hide.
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
from kit.tally import conclude_with_problems, too_many_left_out

PIECE = 12
FILLER = re.compile(rb"[a-z]{0,6}x*")
NOT_COMPARED = "with no packets to compare"
NOT_SEARCHED = "with no data to search for"


def run(*words):
    return subprocess.run([ARGS.kparse, *map(str, words)], capture_output=True, check=False)


def output(*words):
    """Findings give the status 1, and damaged captures 3. After anything else, an empty output would prove nothing."""
    done = run(*words, "-q")
    assert done.returncode in (0, 1, 3), (words, done.returncode, done.stderr)
    return done.stdout


def rows(*words):
    return [json.loads(line) for line in output(*words, "--format", "ndjson").splitlines()]


def diagnosis(capture):
    report = json.loads(output("report", "--format", "json", capture))
    findings = json.loads(output("lint", "--format", "json", capture))["findings"]
    serious = {f["rule"] for f in findings if f["severity"] in ("warning", "error")}
    return {incident["cause"] for incident in report["incidents"]}, serious


def as_bytes(value):
    if isinstance(value, dict):
        return base64.b64decode(value.get("base64", ""))
    return value.encode(errors="replace") if isinstance(value, str) else b""


def contents(capture):
    """Keys, values and header values, decompressed."""
    layout = capture.name.partition(".")[0]  # The samples of a draft are named after its layout.
    options = ["--draft-headers", layout] if layout.startswith("kip82-") else []
    for record in rows("records", "--secrets", "show", "--bytes", "base64", *options, capture):
        for value in (record.get("key"), record.get("value"), *(header[1] for header in record.get("headers") or [])):
            if value and not record.get("control"):
                yield base64.b64decode(value) if isinstance(value, str) else as_bytes(value)


def leaks(original, copy, left_out):
    before, after = list(contents(original)), list(contents(copy))
    for content in after:
        if not FILLER.fullmatch(content):
            yield f"a record has {content[:40]}"
    # A record may quote a name that stays, and any capture may hold a few bytes by chance.
    names = output("dump", "--bytes", "none", "--format", "ndjson", original)
    wanted = [content[len(content) // 2 :][:PIECE] for content in before]
    shown = output("dump", "--secrets", "show", "--format", "ndjson", original)
    tokens = re.findall(rb'"(?:authBytes|token)":("(?:[^"\\]|\\.)*"|{[^}]*})', shown)
    wanted += [as_bytes(json.loads(token))[-PIECE:] for token in tokens]
    wanted = sorted({w for w in wanted if len(w) == PIECE and len(set(w)) > 6 and w.isascii() and min(w) >= 32})
    # Short values, as in the crafted samples, are searched for whole. Still shorter ones occur by chance.
    wanted = wanted or sorted({content for content in before if 6 < len(content) < 2 * PIECE and len(set(content)) > 5})
    if not wanted and (not after or all(map(FILLER.fullmatch, before))):
        left_out.add(NOT_SEARCHED)
    raw = copy.read_bytes()
    for piece in wanted[:: len(wanted) // 200 + 1]:
        if piece in raw and piece not in names:
            yield f"the copy has {piece}"


def other_packets(original, copy, left_out):
    """All packets of the connections with messages must be there, and no packet that the original lacks."""
    before = [p for p in packets.read(original) if packets.segment(p)]
    after = [p for p in packets.read(copy) if packets.segment(p) and not p.comment.startswith(b"kparse extract")]
    if not before:
        left_out.add(NOT_COMPARED)
        return
    ports = {
        frozenset(int(row[end].rpartition(":")[2]) for end in ("client", "server"))
        for row in rows("frames", original)
        if row["kind"] in ("request", "response")
    }
    needed = [p for p in before if frozenset(end[1] for end in packets.segment(p)[:2]) in ports]
    if not needed:
        left_out.add(NOT_COMPARED)
    have, kept, must = (collections.Counter(map(packets.outline, some)) for some in (before, after, needed))
    if must - kept:
        yield f"{sum((must - kept).values())} packets are missing or changed"
    if kept - have and {p.link for p in after} <= {p.link for p in before}:
        yield f"{sum((kept - have).values())} packets are new"


def problems(original, copy, left_out):
    """Adds to left_out the reason for each check that had nothing to work on."""
    done = run("extract", "--redact-names" if ARGS.names else "--redact", original, "-o", copy)
    if b"no Kafka connection" in done.stderr and not rows("records", original):
        left_out.update((NOT_COMPARED, NOT_SEARCHED))
        return
    if done.returncode != 0:
        yield f"status {done.returncode}: {done.stderr.decode().strip()[-300:]}"
    if not copy.exists():
        yield "no copy was written"
        return
    yield from sorted(set(leaks(original, copy, left_out)))[:3]
    if b"TLS was decrypted" in done.stderr:  # The copy is a selection, with generated packets.
        left_out.add(NOT_COMPARED)
        return
    (causes, serious), (copied_causes, copied_serious) = diagnosis(original), diagnosis(copy)
    if causes != copied_causes:
        yield f"causes {sorted(causes)} became {sorted(copied_causes)}"
    if copied_serious - serious:
        yield f"new findings {sorted(copied_serious - serious)}"
    yield from other_packets(original, copy, left_out)


def check(capture):
    """Returns a name, the problems and what was left out, for the whole capture and for its last two thirds."""
    results = []
    with tempfile.TemporaryDirectory() as scratch:
        folder = pathlib.Path(scratch)
        inputs = {str(capture): capture}
        whole = packets.read(capture)
        if len(whole) >= 10:
            inputs[f"{capture}, cut"] = packets.write(folder / f"{capture.name}.cut", whole[len(whole) // 3 :])
        for number, (name, original) in enumerate(inputs.items()):
            left_out = set()
            results.append((name, list(problems(original, folder / f"copy {number}", left_out)), left_out))
    return results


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
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        results = [result for some in pool.map(check, captures) for result in some]
    wrong = [f"{name}: {'; '.join(found)}" for name, found, _ in results if found]
    for why in (NOT_COMPARED, NOT_SEARCHED):
        wrong += too_many_left_out([name for name, _, left_out in results if why in left_out], len(results), why)
    return conclude_with_problems(len(results), wrong)


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("kparse")
    parser.add_argument("places", nargs="+", type=pathlib.Path)
    parser.add_argument("--names", action="store_true")
    parser.add_argument("--max-size", type=int, default=20_000_000)
    ARGS = parser.parse_args()
    sys.exit(main())
