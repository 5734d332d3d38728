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

SUFFIXES = (".pcap", ".pcapng", ".gz", ".zst")
REPORTS = ["", "--memory-budget 1M", "--details", "--brief", "--topic orders --topic absent"]


def report(kparse, capture, options, threads):
    key_log = capture.with_suffix(".keylog.txt")
    secrets = ["--keylog", key_log] if key_log.exists() else []
    command = [kparse, "report", "--format", "json", *options.split(), *secrets, "--threads", threads, capture]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1), (command, done.stderr)
    return done.returncode, done.stdout, done.stderr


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
    checked = wrong = 0
    with tempfile.TemporaryDirectory() as folder:
        oversized, records = craft_oversized(kparse, Path(folder))
        assert json.loads(report(kparse, oversized, "", "3")[1])["seen"]["records"] == records
        for capture in [oversized, *sorted(p for p in Path(sys.argv[2]).rglob("*") if p.suffix in SUFFIXES)]:
            for options in REPORTS:
                checked += 1
                if report(kparse, capture, options, "1") != report(kparse, capture, options, "3"):
                    wrong += 1
                    print(f"WRONG: report {options} {capture}")
    print(f"{checked} checked, {wrong} wrong")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
