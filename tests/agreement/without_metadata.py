#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Without its Metadata messages, a real capture gives each server the same broker id as with them, or none.

usage: without_metadata.py KPARSE [FOLDER_OF_CAPTURES]
"""

import subprocess

from kit.incident_run import Run
from kit.packets import read_pcap, write_pcap
from kit.paths import TESTS

run = Run()


def ids_of(report):
    return {listener["address"]: node["brokerId"] for node in report["nodes"] for listener in node["listeners"]}


def without_metadata(path):
    """A copy without the first packet of each such message. None if there is none, or if the file is no pcap."""
    dropped = {frame.get("packet") for frame in run.frames(path, "--api", "Metadata") if frame.get("api") == "Metadata"}
    copy = run.folder / "copy.pcap"
    copy.write_bytes(subprocess.check_output(["zstd", "-qdcf", path]))
    capture = dropped and read_pcap(copy)
    if not capture:
        return None
    link, packets = capture
    write_pcap(copy, link, [packet for n, packet in enumerate(packets, 1) if n not in dropped])
    return copy


def check(root, pattern):
    """Returns how many servers keep their id."""
    known = kept = 0
    for path in sorted(root.glob(pattern)):
        copy = without_metadata(path)
        report = copy and run.json("report", "--no-lint", copy)
        # A packet may have been sent or captured twice.
        if not report or any(row["api"] == "Metadata" and row["responses"] for row in report["apis"]):
            continue
        found = ids_of(report)
        for address, right in ids_of(run.json("report", "--no-lint", path)).items():
            if right is not None and address in found:
                known += 1
                kept += found[address] is not None
                run.expect(f"{path.name}: {address} is broker {right}", found[address] in (None, right), found[address])
    print(f"{pattern}: {kept} of {known} servers keep their id")
    return kept


if run.shared:
    folders = ("cloud", "services", "busy", "outages", "incidents", "real")
    total = sum(check(run.shared, f"{folder}/**/*.pcap*") for folder in folders)
else:
    total = check(TESTS / "data/captures", "incidents/*.pcap.zst")
run.expect("some servers keep their id", total > 0)
run.finish()
