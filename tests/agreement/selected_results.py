#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""selected_results.py KPARSE PATH...: selecting what an incident or a finding names finds it again.

PATH is a capture or a folder of them. Each incident, error and warning of the unfiltered run is looked for with every
client, group and topic that it names. A client that has nothing to do with any incident must get none.
"""

import functools
import ipaddress
import json
import re
import subprocess
import sys
from pathlib import Path

from kit.results import Checks

GATES = {"report": ["--fail-on-incident"], "lint": ["--fail-on", "warning"]}
OPTIONS = {"clientId": "--client", "group": "--group", "topic": "--topic"}
HEALTHY_CLIENTS = 3
TRANSACTION_APIS = {"AddPartitionsToTxn", "WriteTxnMarkers"}
checks = Checks()


@functools.lru_cache(maxsize=256)
def run(command, path, *options):
    words = [checks.kparse, command, "--quiet", "--format", "json", *GATES[command], *options, path]
    done = subprocess.run(words, capture_output=True, check=False)
    return json.loads(done.stdout), done.returncode


def is_host(name):
    try:
        ipaddress.ip_address(name)
    except ValueError:
        return False
    return True


def named_by(incident, report):
    """Its members, and the groups and topics that its sentence mentions."""
    names = {(option, incident["subject"][key]) for key, option in OPTIONS.items() if key in incident["subject"]}
    names |= {("--client", name) for name in incident["affected"] if not is_host(name)}
    text = incident["summary"]
    for group in report["groups"]:
        if re.search(rf"\bgroup {re.escape(group['group'])}[ .,:;]", text, re.IGNORECASE):
            names.add(("--group", group["group"]))
    for topic in filter(None, (row["topic"] for row in report["topics"])):
        if re.search(rf"(\btopic {re.escape(topic)}|(^| ){re.escape(topic)}-\d+)[ .,:;]", text):
            names.add(("--topic", topic))
    return sorted(names)


def check_incidents(path):
    report, status = run("report", path)
    for incident in report["incidents"]:
        for option, name in named_by(incident, report):
            selected, selected_status = run("report", path, f"{option}={name}")
            wanted = [incident]
            if option == "--topic":  # It implies --names all, which may name more topics.
                named = run("report", path, "--names=all")[0]["incidents"]
                wanted = [other for other in named if other["cause"] == incident["cause"]]
            found = any(one in selected["incidents"] for one in wanted)
            what = f"{path.name}: {incident['cause']} with {option} {name}"
            checks.expect(what, found and selected_status == status, f"status {selected_status}")
    return report


def check_findings(path):
    lint, status = run("lint", path)
    for finding in lint["findings"]:
        if finding["severity"] not in ("error", "warning"):
            continue
        for key, option in OPTIONS.items():
            if not finding[key]:
                continue
            selected, selected_status = run("lint", path, f"{option}={finding[key]}")
            found = any(
                other["rule"] == finding["rule"] and other["packet"] == finding["packet"]
                for other in selected["findings"]
            )
            what = f"{path.name}: {finding['rule']} with {option} {finding[key]}"
            checks.expect(what, found and selected_status == status, f"status {selected_status}")


def unrelated_clients(report):
    """Those that no incident or warning mentions, and that share no host, group or topic with one."""
    incidents = report["incidents"]
    if not incidents or any(incident["affectedCut"] or not incident["affected"] for incident in incidents):
        return []
    text = json.dumps([incidents, [f for f in report["findings"] if f["severity"] in ("error", "warning")]])
    related = {client["clientId"] for row in report["groups"] if row["group"] in text for client in row["clients"]}
    for row in report["topics"]:
        if (row["topic"] or row["topicId"]) in text:
            related |= {client["clientId"] for client in row["producers"] + row["consumers"]}
            # A broker's own clients name the topics of transactions, but are neither their producers nor consumers.
            related |= {client["clientId"] for client in report["clients"] if TRANSACTION_APIS & client["apis"].keys()}
    return [
        client["clientId"]
        for client in report["clients"]
        if client["clientId"] and client["clientId"] not in related
        if not any(name in text for name in (client["clientId"], *client["addresses"]))
    ]


def captures():
    for path in map(Path, sys.argv[2:]):
        if path.is_file():
            yield path
        elif path.is_dir():
            yield from sorted(p for p in path.rglob("*") if re.search(r"\.pcap(ng)?(\.gz|\.zst)?$", p.name))
        else:
            print(f"skipped: {path} is not here")


for capture in captures():
    whole = check_incidents(capture)
    check_findings(capture)
    for client in unrelated_clients(whole)[:HEALTHY_CLIENTS]:
        result, code = run("report", capture, f"--client={client}")
        detail = f"{[incident['cause'] for incident in result['incidents']]}, status {code}"
        checks.expect(f"{capture.name}: {client} has no incident", not result["incidents"] and code != 1, detail)
checks.finish()
