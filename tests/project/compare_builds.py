#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Runs two builds of kparse on the same captures and compares every byte of output and the exit status.

Use it to prove that a refactoring changes nothing. Results of the first build are cached by its checksum.
The last line is "N checked, N wrong".
"""

import argparse
import hashlib
import json
import os
import shlex
import subprocess
import sys
import tempfile
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SUFFIXES = (".pcap", ".pcapng", ".cap", ".gz", ".zst")

FORMATS = {
    "report": "text json",
    "report --lint --details": "text json",
    "frames": "text ndjson csv",
    "dump": "text ndjson",
    "records --recognise": "text ndjson csv",
    "groups": "text json",
    "txns": "text json",
    "trace": "text json",
    "lint": "text json ndjson sarif",
    "audit": "text json csv",
}
VARIANTS = [
    "report --lint --details --color always",
    "report --separate --details",
    "report --separate --details --format json",
    "report --api Produce,Fetch --names all",
    "report --topic orders --format json",
    "report --port 1",
    "report --filter 'tcp port 9092'",
    "frames --color always --conversation 0",
    "records --color always --names all --bytes base64",
    "groups --all --color always",
    "txns --all --color always",
    "trace --list --color always",
    "trace --list --by key --format json",
    "trace --offset 1",
    "lint --all --color always",
    "audit --target 4.0 --color always",
]
# These write to the last name on their command line, so they get one capture and "-".
WRITERS = ["decrypt", "extract --conversation 0", "extract --conversation 1 --redact-names"]
# Stands for a temporary file. Its bytes are compared, and so is the report that `merge` makes of it.
SAVED = "SAVED"


def command_lines(captures):
    key_logs = [Path(c).with_suffix(".keylog.txt") for c in captures]
    inputs = [word for log in key_logs if log.exists() for word in ("--keylog", str(log))] + captures
    for command, formats in FORMATS.items():
        for name in formats.split():
            yield [*command.split(), "--format", name, *inputs]
    for variant in VARIANTS:
        yield [*shlex.split(variant), *inputs]
    yield ["report", "--save", SAVED, *inputs]
    for writer in WRITERS if len(captures) == 1 else []:
        yield [*writer.split(), *inputs, "-"]


def cases(folders, every):
    found = sorted(str(p.resolve()) for folder in folders for p in Path(folder).rglob("*") if p.suffix in SUFFIXES)
    files = found[::every]
    by_folder = defaultdict(list)
    for file in files:
        by_folder[Path(file).parent].append(file)
    # Three captures as one input cover merging, and the file names in the output.
    for captures in [[file] for file in files] + [group[:3] for group in by_folder.values() if len(group) > 1]:
        yield from command_lines(captures)
    for before, after in zip(files, files[1:], strict=False):
        for options in (["--format", "json"], ["--color", "always"]):
            yield ["diff", *options, before, after]


def checksum(program, arguments):
    if SAVED in arguments:
        with tempfile.TemporaryDirectory() as folder:
            saved = Path(folder, "summary")
            output = output_checksum(program, [saved.name if word == SAVED else word for word in arguments], folder)
            content = hashlib.sha1(saved.read_bytes()).hexdigest() if saved.exists() else "none"
            return f"{output} {content} {output_checksum(program, ['merge', '--format', 'json', saved.name], folder)}"
    return output_checksum(program, arguments)


def output_checksum(program, arguments, folder=None):
    command = [Path(program).resolve(), *arguments]
    with tempfile.TemporaryFile() as errors:
        with subprocess.Popen(command, cwd=folder, stdout=subprocess.PIPE, stderr=errors) as process:
            digest = hashlib.file_digest(process.stdout, "sha1")
        errors.seek(0)
        digest.update(b"\0" + errors.read())
    return f"{process.returncode}:{digest.hexdigest()}"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("before")
    parser.add_argument("after")
    parser.add_argument("folders", nargs="*", default=[ROOT / "samples"], help="searched for captures")
    parser.add_argument("--every", type=int, default=1, metavar="N", help="use every Nth capture")
    parser.add_argument("--only", metavar="COMMANDS", help="such as report,groups")
    parser.add_argument("--threads", default="1,4", help="of the second build; the first runs with one")
    options = parser.parse_intermixed_args()

    build = hashlib.sha1(Path(options.before).read_bytes()).hexdigest()
    cache = Path(tempfile.gettempdir()) / f"kparse-compare-{os.getuid()}-{build}.ndjson"
    known = dict(map(json.loads, cache.read_text().splitlines())) if cache.exists() else {}

    def compare(arguments):
        sizes = [os.path.getsize(word) for word in arguments if os.path.isfile(word)]
        key = f"{shlex.join(arguments)} {sizes}"
        if key not in known:
            known[key] = checksum(options.before, [*arguments, "--threads", "1"])
            with cache.open("a") as file:
                file.write(json.dumps([key, known[key]]) + "\n")
        runs = [[*arguments, "--threads", threads] for threads in options.threads.split(",")]
        return [(run, known[key], checksum(options.after, run)) for run in runs]

    chosen = [c for c in cases(options.folders, options.every) if not options.only or c[0] in options.only.split(",")]
    checked = wrong = 0
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        for results in pool.map(compare, chosen):
            for arguments, expected, actual in results:
                checked += 1
                if actual != expected:
                    wrong += 1
                    print(f"differs ({expected[:10]}, {actual[:10]}):", shlex.join(arguments), flush=True)
    print(f"{checked} checked, {wrong} wrong")
    return 1 if wrong or not checked else 0


if __name__ == "__main__":
    sys.exit(main())
