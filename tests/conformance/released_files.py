# SPDX-License-Identifier: MIT
"""Writes the files that users store, and opens those of a release with the command."""

import json
import tempfile

from released_inputs import CAPTURES, INCIDENTS, documents, output_of, run

# The kind that replaces the cause in the stored facts.
STALL = "broker-stall", "no-response"


def in_current_terms(facts):
    return json.loads(json.dumps(facts).replace(*STALL))


def write(kparse, folder):
    output_of(kparse, "report", "--format", "json", "-o", folder / "report.json", CAPTURES[0])
    output_of(kparse, "lint", "--no-config", "--write-baseline", folder / "baseline.json", *CAPTURES)
    for shard in (0, 1):
        output_of(kparse, "report", "--shard", f"{shard}/2", "--save", folder / f"{shard}.kps", INCIDENTS[0])
    (folder / "whole").mkdir(exist_ok=True)  # Shards save events, and a whole capture saves changes and series.
    output_of(kparse, "report", "--save", folder / "whole/0.kps", INCIDENTS[0])
    (folder / "selected").mkdir(exist_ok=True)  # It also has the traffic of the other clients.
    output_of(kparse, "report", "--client", "checkout-api", "--save", folder / "selected/0.kps", INCIDENTS[0])


def reported_rules(kparse, *options):
    findings = documents(output_of(kparse, "lint", "--no-config", *options, "--format", "ndjson", *CAPTURES))
    return {finding["rule"] for finding in findings}


def merged(kparse, folder, name):
    """What the saved summaries of a release still say, if it had any."""
    parts = sorted(folder.glob("*.kps"))
    if not parts:
        return {}
    report = json.loads(run(kparse, "merge", "--format", "json", *parts).stdout or "null")
    return {
        name: report
        and [
            [report["seen"][k] for k in ("requests", "matched", "records")],
            sorted([a["api"], a["requests"]] for a in report["apis"]),
            [[i["cause"], i["subject"].get("broker")] for i in report["incidents"] if i["cause"] == STALL[1]][:1],
        ]
    }


def results(kparse, folder):
    """What each kind of stored file makes the command say."""
    with tempfile.TemporaryDirectory() as scratch:
        run(kparse, "craft", folder / "script.yaml", f"{scratch}/made.pcapng")
        made = documents(
            run(
                kparse, "records", "--draft-headers", "kip82-varint", "--format", "ndjson", "made.pcapng", cwd=scratch
            ).stdout
        )
    lint = run(kparse, "lint", "--config", folder / "config.toml", "--format", "ndjson", CAPTURES[0])
    diff = run(kparse, "diff", "--format", "json", folder / "report.json", folder / "report.json")
    return {
        **merged(kparse, folder, "saved summaries"),
        **merged(kparse, folder / "whole", "saved summary without shards"),
        **merged(kparse, folder / "selected", "saved summary of one client"),
        "script.yaml": [[r[k] for k in ("time", "topic", "key", "value", "headers")] for r in made],
        "config.toml": [lint.returncode, any(f["rule"] == "KP-SLOW" for f in documents(lint.stdout))],
        "register.txt": "acme.tenant"
        in run(kparse, "headers", "--register", "--header-register", folder / "register.txt").stdout,
        "report.json": [diff.returncode, run(kparse, "diff", folder / "report.json", CAPTURES[1]).returncode],
    }
