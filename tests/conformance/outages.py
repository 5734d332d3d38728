#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""From one host's view, `report` names each visible fault, and nothing else with high confidence."""

from incidents import incidents, instant
from kit import conformance

SLOW = ["slow-requests", "broker-stall", "slow-replication"]


def is_fault(incident, fault):
    culprit = {**incident["culprit"], "address": incident["culprit"].get("address", "").rsplit(":", 1)[0]}
    named = not fault.get("culpritVisible", True) or any(name.items() <= culprit.items() for name in fault["namedBy"])
    return named and bool({"*", incident["cause"]} & {fault["cause"], *fault["accept"]})


def is_on_time(incident, fault, entry):
    off = abs(instant(incident["start"]) - instant(fault["start"]))
    return fault["start"] < entry["from"] or off <= fault.get("startWithin", 15)


def main():
    args = conformance.parser(__doc__).parse_args()
    entries = conformance.entries(
        args, lambda folder: [{**e, "name": e["file"]} for e in conformance.load(folder / "manifest.json")["captures"]]
    )
    tally = conformance.Tally(args)
    for entry in entries:
        with tally.guard(entry["name"]):
            found, faults = incidents(args, conformance.capture(entry)), entry["faults"]
            missed = [
                f["cause"]
                for f in faults
                if f["visible"] and not any(is_fault(i, f) and is_on_time(i, f, entry) for i in found)
            ]
            tally.add(f"{entry['name']} named", missed)
            # A note says that the brokers were short of CPU.
            excused = [
                *entry.get("excused", []),
                *(SLOW if "note" in entry else []),
                *(e for f in faults for e in f.get("effects", [])),
            ]
            sure = [i for i in found if i["confidence"] == "high" and i["cause"] not in excused]
            tally.add(f"{entry['name']} alone", [i["summary"] for i in sure if not any(is_fault(i, f) for f in faults)])
    tally.end()


if __name__ == "__main__":
    main()
