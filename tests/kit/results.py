# SPDX-License-Identifier: MIT
"""Runs kparse on captures, and counts checks the way tests/run.sh reads them."""

import json
import re
import subprocess
import sys
from pathlib import Path

from kit.paths import ROOT, TESTS
from kit.rewrite import Capture
from kit.tally import conclude

SAMPLES = ROOT / "samples" / "captures"
OWN = [
    SAMPLES / "java-4.3-headers-lz4.pcap",
    SAMPLES / "otel-traceparent.pcap",
    SAMPLES / "librdkafka-share-group.pcap",
    TESTS / "analysis/networks/data/librdkafka-txn.pcap",
]
SHARED = ["b-txn-tv1", "b-txn-tv2", "b-group-classic-static", "b-cluster-broker-restart"]
COMMANDS = {
    "report": ["report", "--details"],
    "groups": ["groups"],
    "txns": ["txns"],
    "trace": ["trace"],
    "lint": ["lint"],
}
# Members that say where in which file something is, or how the packets were captured.
PLACES = re.compile(
    r"(\w+Capture|capture|\w+Packet|packet|inputs|packets|duplicatePackets|retransmittedBytes|strayPackets"
    r"|translated\w+|translations|clocks|notes)"
)


def without_places(value):
    if isinstance(value, dict):
        return {k: without_places(v) for k, v in value.items() if not PLACES.fullmatch(k)}
    if isinstance(value, list):
        return [without_places(v) for v in value]
    return re.sub(r"packets? \d+", "packet", value) if isinstance(value, str) else value


def first_difference(got, want, path=""):
    if isinstance(got, dict) and isinstance(want, dict):
        pairs = [(k, got.get(k), want.get(k)) for k in {**want, **got}]
    elif isinstance(got, list) and isinstance(want, list) and len(got) == len(want):
        pairs = [(n, *pair) for n, pair in enumerate(zip(got, want, strict=True))]
    else:
        return f"{path} is {str(got)[:300]}, not {str(want)[:300]}"
    return next(first_difference(a, b, f"{path}.{k}") for k, a, b in pairs if a != b)


class Checks:
    """Takes KPARSE and, optionally, the folder of real captures from the command line."""

    def __init__(self):
        self.kparse = sys.argv[1]
        self.checked = self.wrong = 0

    def captures(self):
        paths = list(OWN)
        folder = Path(sys.argv[2]) / "kafka4" if len(sys.argv) > 2 else None
        if folder and folder.is_dir():
            paths += [folder / f"{name}.pcap" for name in SHARED]
        else:
            print("skipped: the additional real captures are not here")
        for path in paths:
            capture = Capture.read(path)
            self.expect(f"{path.name} can be rewritten", capture is not None)
            if capture:
                yield path.stem, capture

    def run(self, *arguments):
        return subprocess.run([self.kparse, *map(str, arguments)], capture_output=True, text=True, check=True)

    def json(self, *arguments):
        return json.loads(self.run(*arguments, "--format", "json").stdout)

    def frames(self, *arguments):
        return [json.loads(line) for line in self.run("frames", "--format", "ndjson", *arguments).stdout.splitlines()]

    def results(self, *files):
        return {name: self.json(*command, *files) for name, command in COMMANDS.items()}

    def expect(self, what, holds, detail=""):
        self.checked += 1
        if not holds:
            self.wrong += 1
            print(f"WRONG  {what} {detail}")

    def equal(self, what, got, want):
        self.expect(what, got == want, got != want and first_difference(got, want))

    def finish(self):
        sys.exit(conclude(self.checked, self.wrong))
