# SPDX-License-Identifier: MIT
"""What lint says about Kafka's guarantees in a capture."""

import json
import os
import re
import shutil
from pathlib import Path

from kit.paths import ROOT

SERVER, LOSS, DUPLICATE, CLIENT = "KP-RESPONSE-IMPOSSIBLE", "KP-RECORDS-LOST", "KP-DUP-PRODUCE", "KP-GUARANTEE-CLIENT"


class Verdict:
    def __init__(self, run, *arguments):
        baseline = run.folder / "baseline.json"
        result = run.json("lint", "--no-config", "--threads", 1, "--write-baseline", baseline, *arguments)
        rules = SERVER, LOSS, DUPLICATE, CLIENT
        self.rules = {finding["rule"] for finding in result["findings"]}
        self.findings = [finding for finding in result["findings"] if finding["rule"] in rules]
        known = json.loads(baseline.read_text())["findings"]
        self.causes = {(entry["rule"], entry.get("cause")) for entry in known if entry["rule"] in rules}
        self.counts = result.get("guarantees", {})

    def of(self, *rules):
        return [finding for finding in self.findings if finding["rule"] in rules]

    def naming(self, *packets):
        return [f for f in self.findings if {place["packet"] for place in f["packets"]} >= set(packets)]

    def __str__(self):
        return "".join(
            f"\n    {f['rule']} {f['severity']}, packet {f['packet']}: {f['message']}" for f in self.findings
        )


def causes_in(table):
    text = (ROOT / "libkparse/src/checks/guarantees" / table).read_text()
    return set(re.findall(r'\w\{\s*"([a-z-]+)",', text))


def keep(capture, name):
    """Copies the capture of a failed check to the folder $KPARSE_KEEP, if that is set."""
    if folder := os.environ.get("KPARSE_KEEP"):
        shutil.copyfile(capture, Path(folder) / (re.sub(r"[^\w.+]+", "-", name) + capture.suffix))
