#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`report` shows what happened. On captures/incidents, each with one injected fault or none:

  named    a line has a kind of that fault, is about the right party, and starts within 15 s of the fault
  text     the first screen of the text report has that line
  quiet    no failure ends before the fault begins, also as seen from one broker (--filter), unless a `note` says that
           the cluster was overloaded

On captures/real: those marked healthy have no failure.
"""

import json

from kit import conformance
from kit.faults import shows
from kit.incident_run import instant

SCREEN = 40


def report(args, path, *options):
    return json.loads(conformance.run(args, "report", "--no-lint", "--format", "json", *options, path))


def false_alarms(found, start):
    """The failures that ended before the first fault. `start` is None if there was none."""
    return [i["summary"] for i in found["incidents"] if not start or (i["end"] and i["end"] < start)]


def read_manifest(folder):
    listed = conformance.load(folder / "manifest.json")
    if isinstance(listed, list):
        return [{**entry, "start": None, "hosts": []} for entry in listed if entry.get("healthy")]
    hosts = [address.split(":")[0] for address in listed["brokers"].values()]
    return [{**entry, "name": entry["file"], "hosts": hosts} for entry in listed["captures"]]


def check_named(args, path, found, fault):
    lines = [line for line in found["incidents"] + found["events"] if shows(line, fault)]
    lines = [line for line in lines if abs(instant(line["start"]) - instant(fault["start"])) <= 15]
    if not lines:
        return [f"expected {fault['cause']} {fault['culprit']} at {fault['start']}, found {found['incidents']}"]
    screen = conformance.run(args, "report", path).split("\n")[:SCREEN]
    if not any(line["cause"] in row and line["start"][11:19] in row for line in lines for row in screen):
        return ["the first screen lacks the line"]
    return []


def main():
    args = conformance.parser(__doc__).parse_args()
    tally = conformance.Tally(args)
    for entry in conformance.entries(args, read_manifest):
        name, path = entry["name"], conformance.capture(entry)
        with tally.guard(name):
            found = report(args, path)
            if entry["start"]:
                tally.add(f"{name} named", check_named(args, path, found, entry))
            if "note" not in entry:
                tally.add(f"{name} quiet", false_alarms(found, entry["start"]))
                for host in entry["hosts"]:
                    seen = report(args, path, "--filter", f"host {host}")
                    tally.add(f"{name} quiet at {host}", false_alarms(seen, entry["start"]))
    tally.end()


if __name__ == "__main__":
    main()
