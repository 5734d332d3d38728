#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`report` names what happened. On captures/incidents, each with one injected fault or none:

  named    the first of `incidents` has the cause and the culprit, and starts within 15 s of the fault
  alone    nothing else is an incident of high confidence (unless a `note` says that the cluster was overloaded)
  text     the text report has the culprit and the minute of the start within its first 15 lines
  one host seen from one broker only (--filter), nothing else is blamed with high confidence

On captures/real: those marked healthy have no incident of high confidence.
"""

import datetime
import json

from kit import conformance


def instant(text):
    return datetime.datetime.fromisoformat(text.rstrip("Z")[:23]).timestamp()


def incidents(args, path, *options):
    return json.loads(conformance.run(args, "report", "--format", "json", *options, path))["incidents"]


def matches(found, truth):
    if found["cause"] != truth["cause"]:
        return False
    got, want = found["culprit"], truth["culprit"]
    if "topicPartition" in want:
        return f"{got.get('topic')}-{got.get('partition')}" == want["topicPartition"]

    def host(culprit):
        return (culprit.get("address") or "").rsplit(":", 1)[0]

    return any(k in want and got.get(k) == want[k] for k in ("broker", "clientId")) or host(got) == host(want)


def false_alarms(found, truth):
    return [
        (i["cause"], i["culprit"]) for i in found if i["confidence"] == "high" and not (truth and matches(i, truth))
    ]


def read_manifest(folder):
    listed = conformance.load(folder / "manifest.json")
    if isinstance(listed, list):
        return [{**entry, "cause": "none", "hosts": []} for entry in listed if entry.get("healthy")]
    hosts = [address.split(":")[0] for address in listed["brokers"].values()]
    return [{**entry, "name": entry["file"], "hosts": hosts} for entry in listed["captures"]]


def check_named(args, path, found, truth):
    if not found or not matches(found[0], truth) or abs(instant(found[0]["start"]) - instant(truth["start"])) > 15:
        return [f"expected {truth['cause']} {truth['culprit']} at {truth['start']}, found {found[:1]}"]
    top = "\n".join(conformance.run(args, "report", path).replace(str(path), "").split("\n")[:15])
    names = [truth["culprit"].get(key, "").removesuffix(":9092") for key in ("topicPartition", "clientId", "address")]
    if not any(name and name in top for name in names) or found[0]["start"][11:17] not in top:
        return ["the text report does not begin with the culprit and the time"]
    return []


def main():
    args = conformance.parser(__doc__).parse_args()
    tally = conformance.Tally(args)
    for entry in conformance.entries(args, read_manifest):
        name, path = entry["name"], conformance.capture(entry)
        truth = entry if entry["cause"] != "none" else None
        with tally.guard(name):
            found = incidents(args, path)
            if truth:
                tally.add(f"{name} named", check_named(args, path, found, truth))
            if "note" not in entry:
                tally.add(f"{name} alone", false_alarms(found, truth))
                for host in entry["hosts"]:
                    tally.add(
                        f"{name} at {host}", false_alarms(incidents(args, path, "--filter", f"host {host}"), truth)
                    )
    tally.end()


if __name__ == "__main__":
    main()
