#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""select_everything.py KPARSE PATH...: a filter that matches every request changes no wait, latency, backlog or event.

PATH is a capture or a folder of them. Counts of responses may differ, because one without its request has no client
and no API. Saving a summary must not change the findings either.
"""

import json
import os
import re
import subprocess
import sys
from pathlib import Path

from kit.results import Checks

SAME_MEMBERS = ("incidents", "events", "readers", "waiting", "slowest", "peakLag", "notJudged")
LATENCIES_OF_API = ("latencyMs", "ownLatencyMs", "firstByteMs", "longPolls", "unanswered")
checks = Checks()


def report(path, *options):
    words = [checks.kparse, "report", "--quiet", "--format", "json", *options, path]
    return json.loads(subprocess.run(words, stdout=subprocess.PIPE, check=False).stdout)


def figures(result):
    found = {name: result[name] for name in SAME_MEMBERS}
    found["apis"] = {row["apiKey"]: [row.get(name) for name in LATENCIES_OF_API] for row in result["apis"]}
    found["brokers"] = {row["address"]: row["latencyMs"] for row in result["brokerLatency"] if row["count"]}
    return found


def check(path):
    whole = report(path)
    if not whole["apis"]:
        return
    by_client = report(path, "--client", "*", "--save", os.devnull)
    checks.equal(f"{path.name} with --client", figures(by_client), figures(whole))
    checks.equal(f"{path.name}: the findings with --client and --save", by_client["findings"], whole["findings"])
    keys = [row["apiKey"] for row in whole["apis"]]
    if min(keys) >= 0:  # --api cannot name the key of a damaged request.
        by_api = report(path, "--api", ",".join(map(str, keys)))
        checks.equal(f"{path.name} with --api", figures(by_api), figures(whole))


for given in map(Path, sys.argv[2:]):
    if not given.exists():
        print(f"skipped: {given} is not here")
    for capture in [given] if given.is_file() else sorted(given.rglob("*")):
        if re.search(r"\.pcap(ng)?(\.gz|\.zst)?$", capture.name):
            check(capture)
checks.finish()
