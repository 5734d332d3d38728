# SPDX-License-Identifier: MIT
"""A capture whose names try to become markup, for the tests of the HTML report."""

import json
import shutil

from cluster import Cluster
from kit.incident_run import SAMPLE

MARKUP = "</script></title>\"'><img src=//x.invalid onerror=alert(1)>"


def hostile_capture(run):
    """Its incidents, charts, tables and findings all show MARKUP."""
    script = Cluster(paused=(20, 40), hot=(20, 40), open_transaction=(15, 45)).script()
    header = {"value": "secret-value", "headers": [[MARKUP, "secret-header"], ["traceparent", "secret-trace"]]}
    data = [{"name": MARKUP, "partitionData": [{"records": [{"records": [{"key": "secret-key", **header}]}]}]}]
    script["connections"].append(
        {"steps": [{"request": "Produce", "version": 7, "body": {"acks": 0, "topicData": data}}]}
    )
    text = json.dumps(script)
    for name in ("events", "reader-b", "readers", "writer", "ledger-tx"):
        text = text.replace(f'"{name}"', json.dumps(f"{name[:1]}{len(name)}{MARKUP}"))
    return run.craft("hostile", json.loads(text)).rename(run.folder / "it's <b>&.pcapng")


# A file name cannot have a slash.
HOSTILE_NAME = "\"'><img src=x onerror=alert(1)>&amp;.pcapng"


def night_of_captures(run):
    """A folder with incidents, healthy, truncated and encrypted traffic, and a file that is no capture."""
    folder = run.folder / "night"
    folder.mkdir()
    for path in (SAMPLE, SAMPLE.parents[1] / "captures/otel-traceparent.pcap", SAMPLE.parents[1] / "tls/tls13.pcap"):
        shutil.copy(path, folder)
    hostile_capture(run).rename(folder / HOSTILE_NAME)
    (folder / "cut.pcap").write_bytes((folder / "otel-traceparent.pcap").read_bytes()[:-5])
    (folder / "notes.pcap").write_text("This is no capture.")
    return folder
