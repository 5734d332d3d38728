# SPDX-License-Identifier: MIT
"""What lint says about Kafka's guarantees in a capture."""

import json
import os
import re
import shutil
from pathlib import Path

from kit.paths import ROOT

SERVER, LOSS, DUPLICATE, CLIENT = "KP-RESPONSE-IMPOSSIBLE", "KP-RECORDS-LOST", "KP-DUP-PRODUCE", "KP-GUARANTEE-CLIENT"
COMPLETE = "--set", f"{SERVER}.complete-history=1"

# The legal explanations, in the words of a notice.
RECREATED = "the topic was deleted and created again"
REELECTED = "the broker restarted or was elected again"
CLEANED = "compaction, retention or DeleteRecords removed records"
REMOTE = "the records are in tiered storage"
EXPIRED = "the producer's state expired"
FORCED_ABORT = "an admin client aborted the transaction"
OTHER_CLIENT = "another client changed or deleted the offset"
HIDDEN = "an ACL hides it from that client"
DISKLESS = "the topic is diskless, so that each zone has its own leader"
LOADING = "the coordinator was loading the group"
RACED = "the broker read the last stable offset just as a transaction began"


class Verdict:
    def __init__(self, run, *arguments, causes=True):
        """Only a baseline has the causes, and lint writes none for a capture without a request."""
        baseline = run.folder / "baseline.json"
        options = ("--write-baseline", baseline) if causes else ("--fail-on", "never")
        result = run.json("lint", "--no-config", "--threads", 1, *options, *arguments)
        rules = SERVER, LOSS, DUPLICATE, CLIENT
        self.rules = {finding["rule"] for finding in result["findings"]}
        self.findings = [finding for finding in result["findings"] if finding["rule"] in rules]
        known = json.loads(baseline.read_text())["findings"] if causes else []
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


def excuses_of(finding):
    named = re.search(r"That is legal if (.*) \([a-z-]+\)\. If you can rule that out", finding["message"])
    return set(named[1].split(", or ")) if named else set()


def expect_blame(run, name, capture, cause, legal=(), rule=SERVER):
    """The cause is an error with the setting. Without it, it is a notice if `legal` explains it, and else the same.

    Returns the verdicts without and with the setting.
    """
    usual, complete = Verdict(run, capture), Verdict(run, capture, *COMPLETE)
    for how, got, excuses in ("by default", usual, set(legal)), ("with the setting", complete, set()):
        said = [(f["severity"], excuses_of(f), " ".join(COMPLETE) in f["message"]) for f in got.of(rule)]
        wanted = "notice" if excuses else "error", excuses, bool(excuses)
        holds = got.causes == {(rule, cause)} and said and all(one == wanted for one in said)
        run.expect(f"{name} is {cause} {how}, as {wanted[:2]}", holds, got)
        if not holds:
            keep(capture, name)
    places = [[finding["packets"] for finding in got.findings] for got in (usual, complete)]
    run.equal(f"{name}: the packets with and without the setting", *places)
    if legal:
        run.equal(f"{name}: the harm in a notice", [usual.counts.get(n, 0) for n in ("lost", "changed")], [0, 0])
    return usual, complete


def causes_in(table):
    text = (ROOT / "libkparse/src/checks/guarantees" / table).read_text()
    return set(re.findall(r'\w\{\s*"([a-z-]+)",', text))


def keep(capture, name):
    """Copies the capture of a failed check to the folder $KPARSE_KEEP, if that is set."""
    if folder := os.environ.get("KPARSE_KEEP"):
        shutil.copyfile(capture, Path(folder) / (re.sub(r"[^\w.+]+", "-", name) + capture.suffix))
