# SPDX-License-Identifier: MIT
"""The captures on which releases are recorded and checked, and how programs are run on them."""

import functools
import json
import subprocess

from kit.paths import TESTS

REAL = TESTS / "data/captures/real"
CAPTURES = [
    "kafka4/b-txn-tv2.pcap",
    "kafka4/b-group-classic-static.pcap",
    "kafka4/b-cluster-broker-restart.pcap",
    "kafka4/b-share-group.pcap",
    "kafka4/b-lossy-large.pcap",
    "kafka4/b-err-too-large.pcap",
    "security/sasl-plain-java.pcap",
]
INCIDENTS = ["../incidents/broker-stall-a.pcap.zst", "../incidents/open-transaction-a.pcap.zst"]


def run(*command, cwd=REAL, env=None):
    return subprocess.run(
        command, cwd=cwd, env=env, stdin=subprocess.DEVNULL, capture_output=True, text=True, errors="replace"
    )


def succeeded(done):
    """The output of a finished program. Raises ValueError if it failed."""
    if done.returncode:
        raise ValueError(f"{' '.join(map(str, done.args))}: exit status {done.returncode}: {done.stderr}")
    return done.stdout


@functools.cache
def output_of(*command):
    return succeeded(run(*command))


def documents(text):
    """The values of a JSON or NDJSON text."""
    try:
        return [json.loads(text)]
    except ValueError:
        return [json.loads(line) for line in text.split("\n") if line.strip()]
