# SPDX-License-Identifier: MIT
"""Computes each kind of event from its definition in `kparse explain`, and compares it with `kparse report`.

Usage: definitions_test.py KPARSE CAPTURES [CAPTURE]...

CAPTURES is tests/data/captures. Further arguments replace its captures and those in samples.

A kind has a module of its name here, whose lines(capture) gives the start, end and mark of each line. Write the module
from the definition, never from the code. If they disagree, the packets decide. A line that kparse leaves open ends with
the capture.
"""

import importlib
import json
import subprocess
import sys
from collections import Counter
from pathlib import Path

from differences import KNOWN
from kit.tally import conclude_with_problems
from reading.capture import Capture
from reading.lines import Line

HERE = Path(__file__).resolve().parent
# These are real, apart from deployments and keeps-up-a. The other folders hold single mistakes or damaged files.
REAL = "advice applications busy containers deployments encrypted incidents outages real tls".split()
# In seconds. A definition does not say which packet of a message gives its time.
TOLERANCE = 0.05


def output_of(*command):
    return json.loads(subprocess.run([*command, "--format=json"], capture_output=True, check=True).stdout)


def real_captures(folder):
    folders = [*(folder / name for name in REAL), HERE.parents[3] / "samples/captures", HERE.parents[3] / "samples/tls"]
    paths = (path for f in folders for path in f.rglob("*.pcap*") if path.parent.name not in ("crafted", "drafts"))
    # The packet reader opens no tunnels. No real capture here has a wrong checksum.
    return [*sorted(path for path in paths if path.name != "net-gre.pcap"), folder / "probe/p05_badcrc.pcap"]


def report_and_names(kparse, path):
    """Fetches have a topic's id, and commits its name. Both sides get that link from the start of the capture."""
    command = kparse, "report", "-q", "--threads=1", path
    report = output_of(*command)
    names = {t["topicId"]: t["topic"] for t in report["topics"] if t["topicId"] and t["topic"]}
    if names:
        report = output_of(*command, *(f"--topic-id={key}={name}" for key, name in names.items()))
    return report, names


def reported_lines(capture, report, kind):
    return [
        Line(
            capture.seconds(line["start"]),
            capture.seconds(line["end"]) if line["end"] else capture.end,
            member == "incidents",
        )
        for member in ("incidents", "events")
        for line in report[member]
        if line["cause"] == kind
    ]


def alike(a, b):
    return a.failure == b.failure and abs(a.start - b.start) <= TOLERANCE and abs(a.end - b.end) <= TOLERANCE


def unmatched(defined, reported):
    """The lines of each side that the other lacks."""
    missing, extra = [], sorted(reported)
    for line in sorted(defined):
        if match := next((other for other in extra if alike(line, other)), None):
            extra.remove(match)
        else:
            missing.append(line)
    return missing, extra


def describe(lines):
    return ", ".join(f"{'!' * line.failure}{line.start:.2f}-{line.end:.2f}" for line in lines) or "none"


def main(kparse, folder, *chosen):
    kinds = [kind["id"] for kind in output_of(kparse, "explain")["kinds"]]
    names = {kind: kind.replace("-", "_") for kind in kinds}
    if problems := [f"{kind} has no module" for kind, name in names.items() if not (HERE / f"{name}.py").exists()]:
        return conclude_with_problems(len(kinds), problems)
    equal, known = Counter(), 0
    for path in map(Path, chosen or real_captures(Path(folder))):
        report, topic_names = report_and_names(kparse, path)
        capture = Capture(kparse, path, topic_names)
        for kind, name in names.items():
            defined = list(importlib.import_module(name).lines(capture))
            missing, extra = unmatched(defined, reported_lines(capture, report, kind))
            equal[kind] += len(defined) - len(missing)
            reason = KNOWN.get((kind, path.name.partition(".pcap")[0]))
            difference = f"{kind} in {path}: only defined: {describe(missing)}; only reported: {describe(extra)}"
            if (missing or extra) and reason:
                known += max(len(missing), len(extra))
                print(f"known: {difference}. {reason}")
            elif missing or extra:
                problems.append(difference)
            elif reason:
                problems.append(f"{kind} in {path} agrees now, so remove it from differences.py")
    print(f"{equal.total()} lines are equal, and {known} differ for known reasons")
    print("kinds without an equal line:", ", ".join(kind for kind in kinds if not equal[kind]) or "none")
    return conclude_with_problems(equal.total(), problems)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
