#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""real_brokers.py KPARSE FOLDER...: no capture of an Apache Kafka broker breaks a guarantee of KP-RESPONSE-IMPOSSIBLE.

It searches the folders for captures, and exits with 77 if there are none.
"""

import concurrent.futures
import json
import os
import pathlib
import re
import subprocess
import sys

from kit.tally import conclude_with_problems, too_many_left_out

CAPTURE = re.compile(r"\.pcap(ng)?(\.(gz|zst))?$")
# To reuse a port, this copy moved a producer's connection to after the Fetch response that carries its records.
REORDERED = "mangled/reuse.pcap"


def complaints(kparse, capture):
    """Returns None if the capture has no message to judge, as when it is encrypted."""

    def run(*words):
        return subprocess.run([kparse, *words, "--threads", "1", capture], capture_output=True, text=True, check=False)

    listing = run("frames", "--format", "ndjson")
    if listing.returncode == 0 and not re.search(r'"kind":"(request|response)"', listing.stdout):
        return None
    lint = run("lint", "--no-config", "--select", "KP-RESPONSE-IMPOSSIBLE", "--format", "json")
    lines = [json.dumps(finding) for finding in json.loads(lint.stdout)["findings"]] if lint.stdout else ["no output"]
    if lint.returncode != 0:
        lines.append(f"exit status {lint.returncode}: {lint.stderr.strip()}")
    return [f"{capture}: {line}" for line in lines]


def main():
    kparse, *folders = sys.argv[1:]
    captures = [path for folder in folders for path in pathlib.Path(folder).rglob("*") if CAPTURE.search(path.name)]
    captures = [path for path in captures if not path.match(REORDERED)]
    if not captures:
        print("no captures found")
        return 77
    captures.sort(key=lambda path: path.stat().st_size)
    with concurrent.futures.ThreadPoolExecutor(max_workers=os.cpu_count()) as pool:
        results = dict(zip(captures, pool.map(lambda capture: complaints(kparse, capture), captures), strict=True))
    left_out = [capture for capture, lines in results.items() if lines is None]
    wrong = ["\n".join(lines) for lines in results.values() if lines]
    wrong += too_many_left_out(left_out, len(captures), "with no readable message")
    return conclude_with_problems(len(captures) - len(left_out), wrong)


if __name__ == "__main__":
    sys.exit(main())
