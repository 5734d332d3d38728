#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""same_with_threads.py KPARSE SAMPLES: the report is the same with one thread and with three.

Besides the samples, it reads messages that do not fit between the threads' stages.
"""

import json
import subprocess
import sys
import tempfile
from pathlib import Path

from ways import compare, with_threads

SUFFIXES = (".pcap", ".pcapng", ".gz", ".zst")
REPORTS = ["", "--memory-budget 1M", "--details", "--brief", "--topic orders --topic absent"]


def report_command(kparse, capture, options=""):
    key_log = capture.with_suffix(".keylog.txt")
    secrets = ["--keylog", key_log] if key_log.exists() else []
    return [kparse, "report", "--format", "json", *options.split(), *secrets, capture]


def produce(codec, value_bytes, batches=1):
    batch = {"codec": codec, "records": [{"value": {"text": "0123456789", "times": value_bytes // 10}}]}
    partitions = [{"index": index, "records": [batch]} for index in range(batches)]
    body = {"acks": 0, "topicData": [{"name": "orders", "partitionData": partitions}]}
    return {"request": "Produce", "version": 9, "body": body}


def craft_oversized(kparse, folder):
    """Returns a capture and the number of its records."""
    small = [produce("lz4", 100)] * 50
    steps = [*small, produce("none", 6_000_000), *small, produce("snappy", 900_000, batches=12), *small]
    script = folder / "script.json"
    script.write_text(json.dumps({"mss": 8948, "steps": steps}))
    capture = folder / "oversized.pcapng"
    subprocess.run([kparse, "craft", script, "--output", capture], check=True)
    return capture, 3 * len(small) + 1 + 12


def main():
    kparse = sys.argv[1]
    with tempfile.TemporaryDirectory() as folder:
        oversized, records = craft_oversized(kparse, Path(folder))
        report = subprocess.check_output([*report_command(kparse, oversized), "--threads", "3"])
        assert json.loads(report)["seen"]["records"] == records
        captures = [oversized, *sorted(p for p in Path(sys.argv[2]).rglob("*") if p.suffix in SUFFIXES)]
        commands = [report_command(kparse, capture, options) for capture in captures for options in REPORTS]
        return 0 if compare(commands, with_threads(1, 3)) else 1


if __name__ == "__main__":
    sys.exit(main())
