#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""same_rows.py KPARSE FOLDER: the JSON lines of frames and records agree with the row descriptions behind their CSV.

The JSON writers are written by hand for speed, so this is what keeps the two from drifting apart.
"""

import csv
import io
import json
import subprocess
import sys
from pathlib import Path

from kit.tally import conclude

# JSON lines leave out a member that does not apply to their kind, or have it under another name.
ONLY_IN_CSV = {
    "frames": {"from": ("request", "response"), "api": ("other",), "size": ("gap",)},
    "records": {},
}
# CSV leaves these empty, where JSON has a placeholder.
ONLY_IN_JSON = {"other": ("offset", "size")}
# JSON has error codes and CSV their names, which must pair up in the same way everywhere.
ERROR_NAMES = {}


def run(*arguments):
    return subprocess.run([sys.argv[1], *arguments, "--quiet"], capture_output=True, check=True).stdout.decode()


def same(column, cell, value):
    if column in ("headers", "carrier"):
        return (json.loads(cell) if cell else None) == value
    if column in ("keySize", "valueSize") and value == -1:
        return cell == ""
    if column == "error" and not isinstance(value, str):
        return cell == (value["code"] if value else "")
    if column == "errorCodes":
        names, codes = cell.split(), value or []
        return len(names) == len(codes) and all(
            ERROR_NAMES.setdefault(c, n) == n for c, n in zip(codes, names, strict=True)
        )
    if isinstance(value, list):
        value = " ".join(value)
    if isinstance(value, bool):
        return cell == json.dumps(value)
    # An apostrophe keeps a spreadsheet from taking a cell for a formula.
    return cell in ("" if value is None else str(value), f"'{value}")


def differences(command, row, line):
    kind = line.get("kind")
    if "topicLabel" in line:  # It tells the topics of two clusters apart.
        line = line | {"topic": line["topicLabel"]}
    for column, cell in row.items():
        if kind in ONLY_IN_CSV[command].get(column, ()) or column in ONLY_IN_JSON.get(kind, ()):
            continue
        if not same(column, cell, line.get(column)):
            yield f"{column} is {cell!r} in CSV and {line.get(column)!r} in JSON"


def main():
    csv.field_size_limit(1 << 30)
    checked = wrong = 0
    for capture in sorted(Path(sys.argv[2]).glob("*.pcap*")):
        for command, options in (("frames", []), ("records", ["--recognise", "--bytes", "base64"])):
            rows = list(csv.DictReader(io.StringIO(run(command, *options, "--format", "csv", capture), newline="")))
            lines = run(command, *options, "--format", "ndjson", capture).split("\n")[:-1]
            for row, line in zip(rows, lines, strict=True):
                found = list(differences(command, row, json.loads(line)))
                checked += 1
                wrong += bool(found)
                if found and wrong <= 10:
                    print(f"{capture.name}, {command}, packet {row['packet']}: {'; '.join(found)}")
    return conclude(checked, wrong)


if __name__ == "__main__":
    sys.exit(main())
