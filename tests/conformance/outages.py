#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""From one host's view, `report` has a line for each visible fault, and no failure without a fault."""

import re

from incidents import false_alarms, report
from kit import conformance
from kit.faults import KINDS, host_of, kinds_of
from kit.incident_run import instant


def names(line, party):
    """The subject has only one address, and no partition if the line has several. The summary may have the others."""
    about = {**line["subject"], "address": host_of(line["subject"])}
    words = re.findall(r"[\w.-]*\w", line["summary"])
    if party.get("address") in words:
        about["address"] = party["address"]
    if f"{party.get('topic')}-{party.get('partition')}" in words:
        about["partition"] = party["partition"]
    return party.items() <= about.items()


def is_fault(line, fault):
    named = not fault.get("culpritVisible", True) or any(names(line, party) for party in fault["namedBy"])
    return named and bool({"*", line["cause"]} & kinds_of(fault))


def is_on_time(line, fault, entry):
    off = abs(instant(line["start"]) - instant(fault["start"]))
    return fault["start"] < entry["from"] or off <= fault.get("startWithin", 15)


def main():
    args = conformance.parser(__doc__).parse_args()
    entries = conformance.entries(
        args, lambda folder: [{**e, "name": e["file"]} for e in conformance.load(folder / "manifest.json")["captures"]]
    )
    tally = conformance.Tally(args)
    for entry in entries:
        with tally.guard(entry["name"]):
            found, faults = report(args, conformance.capture(entry)), entry["faults"]
            lines = found["incidents"] + found["events"]
            missed = [
                f["cause"]
                for f in faults
                if f["visible"] and not any(is_fault(line, f) and is_on_time(line, f, entry) for line in lines)
            ]
            tally.add(f"{entry['name']} named", missed)
            # A note says that the brokers were short of CPU.
            labels = entry.get("excused", []) + ["slow-requests", "slow-replication"] * ("note" in entry)
            excused = {kind for label in labels for kind in KINDS.get(label, [label])}
            found["incidents"] = [i for i in found["incidents"] if i["cause"] not in excused]
            start = min((f["start"] for f in faults), default=None)
            tally.add(f"{entry['name']} quiet", false_alarms(found, start))
    tally.end()


if __name__ == "__main__":
    main()
