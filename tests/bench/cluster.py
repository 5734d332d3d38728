#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Times kparse and tshark's io,stat on a real cluster's traffic, and prints a Markdown table for each workload.

A workload is one minute of traffic, repeated: "cluster" has small batches, and "busy" is one broker with about
twenty records for each message. The commands take turns, and each figure is a median.
Exit status: 0, or 2 if a command failed.

Times are compared with tshark's in the same run. The peak memory is the highest of the runs, and with two threads it
varies by a fifth or more. The script needs zstd and tshark.
"""

import argparse
import os
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

TESTS = Path(__file__).resolve().parents[1]
TILE = TESTS / "bench/tile.py"
WORKLOADS = {  # the minute, and its copies
    "cluster": (TESTS / "data/captures/incidents/healthy-a.pcap.zst", 30),
    "busy": (TESTS / "bench/busy-broker.pcap.zst", 5),
}
TSHARK = "tshark `-z io,stat`"


def measure(command: list[str]) -> tuple[float, float]:
    """Returns the elapsed seconds and the peak resident MiB."""
    with tempfile.TemporaryFile() as errors:
        start = time.perf_counter()
        with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=errors) as process:
            _, status, usage = os.wait4(process.pid, 0)
        seconds = time.perf_counter() - start
        if status != 0:
            errors.seek(0)
            print(f"{' '.join(command)} failed\n{errors.read().decode(errors='replace')}", file=sys.stderr)
            sys.exit(2)
    return seconds, usage.ru_maxrss / 1024


def commands_for(kparse: str, capture: str, with_tshark: bool) -> dict[str, list[str]]:
    commands = {}
    for mode in ([], ["--brief"], ["--details"]):
        for threads in ("1", "2"):
            words = ["report", *mode, "--threads", threads]
            commands[f"`{' '.join(words)}`"] = [kparse, *words, capture]
    for words in (["records"], ["records", "--format", "ndjson"]):
        commands[f"`{' '.join(words)}`"] = [kparse, *words, capture]
    if with_tshark:
        commands[TSHARK] = ["tshark", "-n", "-q", "-z", "io,stat,0", "-d", "tcp.port==9092-9099,kafka", "-r", capture]
    return commands


def print_table(results: dict[str, list[tuple[float, float]]]) -> None:
    seconds = {name: statistics.median(run[0] for run in runs) for name, runs in results.items()}
    print("| command | seconds | times as fast as tshark | peak MiB |\n|---|---|---|---|")
    for name, runs in results.items():
        ratio = f"{seconds[TSHARK] / seconds[name]:.1f}" if TSHARK in seconds else ""
        print(f"| {name} | {seconds[name]:.2f} | {ratio} | {max(run[1] for run in runs):.0f} |")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("kparse", help="the command to measure")
    parser.add_argument("--workload", choices=WORKLOADS, help="only this one")
    parser.add_argument("--minutes", type=int, help="copies of the minute (default: 30 of cluster, 5 of busy)")
    parser.add_argument("--runs", type=int, default=3, help="timings of each command (default: 3)")
    parser.add_argument("--no-tshark", action="store_true", help="leave out tshark, which takes most of the time")
    options = parser.parse_args()
    if (options.minutes is not None and options.minutes < 1) or options.runs < 1:
        parser.error("--minutes and --runs must be at least 1")
    for program in [options.kparse, "zstd"] + ([] if options.no_tshark else ["tshark"]):
        if not shutil.which(program):
            parser.error(f"{program} was not found")

    for workload in [options.workload] if options.workload else WORKLOADS:
        with tempfile.TemporaryDirectory() as folder:
            capture = str(Path(folder) / "workload.pcap")
            minute, copies = WORKLOADS[workload]
            measure([sys.executable, str(TILE), str(minute), capture, str(options.minutes or copies)])
            print(f"\n{workload}, {Path(capture).stat().st_size / 1e6:.0f} MB\n")
            commands = commands_for(options.kparse, capture, not options.no_tshark)
            results: dict[str, list[tuple[float, float]]] = {name: [] for name in commands}
            for _ in range(options.runs):
                for name, command in commands.items():
                    results[name].append(measure(command))
        print_table(results)
    return 0


if __name__ == "__main__":
    sys.exit(main())
