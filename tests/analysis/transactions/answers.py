# SPDX-License-Identifier: MIT
"""What the commands say about the outcomes of transactions, in one vocabulary."""

import json
import re
from collections import Counter

COMMITTED, ABORTED = "committed", "aborted"
# The other outcomes of `txns`, open and unknown, claim nothing.
CLAIMS = {"committed": COMMITTED, "aborted": ABORTED, "fenced": ABORTED}


def unknown_count(done):
    """How many records --without-aborted has kept without knowing their outcome, by its warning."""
    found = re.search(r"kept ([\d,]+) records? whose transaction has an unknown outcome", done.stderr)
    return int(found[1].replace(",", "")) if found else 0


def records(run, *arguments):
    """The transactional records and markers that `records` lists, and its unknown_count."""
    done = run.run("records", "--format", "ndjson", *arguments)
    lines = (line for line in done.stdout.split("\n") if '"transactional":true' in line)
    return [json.loads(line) for line in lines], unknown_count(done)


def trace(run, *arguments):
    """The records that `trace` lists, and its unknown_count."""
    done = run.run("trace", "--list", "--limit", 10_000_000, "--format", "json", *arguments)
    return json.loads(done.stdout)["trace"], unknown_count(done)


def writes(run, *arguments):
    """(producer id, claim or None, partition) for each partition of each transaction in `txns`."""
    return [
        (producer["producerId"], CLAIMS.get(transaction["outcome"]), partition)
        for producer in run.json("txns", "--all", *arguments)["txns"]
        for transaction in producer["transactions"]
        for partition in transaction["partitions"]
    ]


def counted_by_txns(run, *arguments):
    """The numbers of committed and aborted records."""
    counts = Counter()
    for _, claim, partition in writes(run, *arguments):
        counts[claim] += partition["records"]
    return counts[COMMITTED], counts[ABORTED]
