#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Prints the CPU time of the slowest shard and of the merge, as shares of the time of one process.

Their sum is the time that a report takes with a machine for each shard. The workloads are those of cluster.py, and each
figure is the least of several runs. If the Python package and Dask can be imported, the same is measured through them:

  tests/bindings/python/environment.py build/release tests/bench/shards.py build/release/bin/kparse

There, a shard's time is that of a worker, and the merge's includes the scheduler. The start of the cluster is left out.
"""

import argparse
import importlib.util
import resource
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from cluster import TILE, WORKLOADS

Times = tuple[float, float, float]  # one process, the slowest shard, the merge


def cpu_seconds(*command: object) -> float:
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run([str(word) for word in command], stdout=subprocess.DEVNULL, check=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def through_command(command: str, capture: Path, shards: int, runs: int) -> Iterator[Times]:
    report = [command, "report", "-q", "--threads", "1", capture]
    parts = [capture.with_name(f"{i}.kps") for i in range(shards)]
    for _ in range(runs):
        whole = cpu_seconds(*report)
        slowest = max(cpu_seconds(*report, "--shard", f"{i}/{shards}", "--save", part) for i, part in enumerate(parts))
        yield whole, slowest, cpu_seconds(command, "merge", "-q", *parts)


def through_dask(capture: Path, shards: int, runs: int) -> Iterator[Times]:
    import kparse.distributed
    from kparse.distributed._cluster import connected

    wholes = []
    for _ in range(runs):  # Before the scheduler starts, which also runs in this process.
        start = time.process_time()
        kparse.report(capture, threads=1)
        wholes.append(time.process_time() - start)
    with connected(None, shards) as client:
        client.run(lambda: bool(importlib.import_module("kparse.distributed")))
        for whole in wholes:
            before, start = client.run(time.process_time), time.process_time()
            kparse.distributed.report(capture, client, shards=shards, progress=False)
            merge, after = time.process_time() - start, client.run(time.process_time)
            yield whole, max(after[worker] - before[worker] for worker in after), merge


def print_row(name: str, runs: Iterator[Times]) -> None:
    whole, slowest, merge = (min(times) for times in zip(*runs, strict=True))
    shares = " | ".join(f"{100 * seconds / whole:.0f} %" for seconds in (slowest, merge, slowest + merge))
    print(f"| {name} | {whole:.2f} | {shares} |", flush=True)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("kparse", help="the command to measure")
    parser.add_argument("--workload", choices=WORKLOADS, default="cluster", help="default: cluster")
    parser.add_argument("--minutes", type=int, help="copies of the minute (default: 30 of cluster, 5 of busy)")
    parser.add_argument("--shards", type=int, default=4, help="default: 4")
    parser.add_argument("--runs", type=int, default=3, help="default: 3")
    options = parser.parse_args()
    if (options.minutes is not None and options.minutes < 1) or options.shards < 2 or options.runs < 1:
        parser.error("--minutes and --runs must be at least 1, and --shards at least 2")

    with tempfile.TemporaryDirectory() as folder:
        capture = Path(folder) / "workload.pcap"
        minute, copies = WORKLOADS[options.workload]
        cpu_seconds(sys.executable, TILE, minute, capture, options.minutes or copies)
        print(f"{options.workload}, {capture.stat().st_size / 1e6:.0f} MB, {options.shards} shards\n")
        print("| through | one process, CPU seconds | slowest shard | merge | both |\n|---|---|---|---|---|")
        print_row("the command", through_command(options.kparse, capture, options.shards, options.runs))
        if all(importlib.util.find_spec(name) for name in ("kparse", "distributed")):
            print_row("Dask", through_dask(capture, options.shards, options.runs))
    return 0


if __name__ == "__main__":
    sys.exit(main())
