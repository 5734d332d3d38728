#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Without its Metadata messages, a real capture gives each server the same broker id as with them, or none.

usage: without_metadata.py KPARSE [FOLDER_OF_CAPTURES]
"""

from kit.incident_run import Run
from kit.paths import TESTS

run = Run()


def ids_of(report):
    return {listener["address"]: node["brokerId"] for node in report["nodes"] for listener in node["listeners"]}


def check(root, pattern):
    known = kept = 0
    for path in sorted(root.glob(pattern)):
        whole = run.json("report", "--no-lint", path)
        apis = {row["api"] for row in whole["apis"] if row["api"]}
        if not apis > {"Metadata"}:
            continue
        copy = run.folder / "copy.pcapng"
        copy.unlink(missing_ok=True)
        run.run("extract", "--api", ",".join(apis - {"Metadata"}), path, "--output", copy)
        right = ids_of(whole)
        for address, broker in ids_of(run.json("report", "--no-lint", copy)).items():
            if right.get(address) is not None:
                known += 1
                kept += broker is not None
                run.expect(
                    f"{path.name}: {address} is broker {right[address]}", broker in (None, right[address]), broker
                )
    print(f"{pattern}: {kept} of {known} servers keep their id")
    run.expect(f"{pattern}: some servers keep their id", kept > 0)


if run.shared:
    for folder in ("cloud", "services", "busy", "outages", "incidents", "real"):
        check(run.shared, f"{folder}/**/*.pcap*")
else:
    check(TESTS / "data/captures", "busy/steady-a.*.pcap.zst")
run.finish()
