#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""real_brokers.py KPARSE FOLDER...: no capture of an Apache Kafka broker breaks a guarantee of KP-RESPONSE-IMPOSSIBLE.

It searches the folders for captures, and exits with 77 if there are none.
"""

import concurrent.futures
import os
import pathlib
import re
import subprocess
import sys

from kit.tally import conclude

CAPTURE = re.compile(r"\.pcap(ng)?(\.(gz|zst))?$")
# To reuse a port, this copy moved a producer's connection to after the Fetch response that carries its records.
REORDERED = "mangled/reuse.pcap"


def complaints(kparse, capture):
    command = [kparse, "lint", "--no-config", "--select", "KP-RESPONSE-IMPOSSIBLE", "--format", "ndjson"]
    run = subprocess.run([*command, "--threads", "1", capture], capture_output=True, text=True, check=False)
    lines = run.stdout.splitlines()
    if run.returncode != 0:
        lines.append(f"exit status {run.returncode}: {run.stderr.strip()}")
    return [f"{capture}: {line}" for line in lines]


def main():
    kparse, *folders = sys.argv[1:]
    captures = [path for folder in folders for path in pathlib.Path(folder).rglob("*") if CAPTURE.search(path.name)]
    captures = [path for path in captures if not path.match(REORDERED)]
    if not captures:
        print("no captures found")
        return 77
    captures.sort(key=lambda path: path.stat().st_size)
    wrong = 0
    with concurrent.futures.ThreadPoolExecutor(max_workers=os.cpu_count()) as pool:
        for lines in pool.map(lambda capture: complaints(kparse, capture), captures):
            wrong += bool(lines)
            for line in lines:
                print(line, flush=True)
    return conclude(len(captures), wrong)


if __name__ == "__main__":
    sys.exit(main())
