#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Runs the tests that CTest selects, but GoogleTest's cases in shards instead of one process for each.

It prints failures and skips, and writes every result to RESULTS. The last line is "N checked, N wrong, N skipped".
CTEST_PARALLEL_LEVEL sets the number of jobs.

A shard has up to 100 cases. That took 99 s of processor time for 3,161 quick cases, against 139 s with a process each.
To find cases that depend on earlier cases, shuffle them:

  export GTEST_SHUFFLE=1 GTEST_RANDOM_SEED=7
  tests/run_tests.py build/results/shuffled.tsv --preset release -LE 'slow|extended' -R '[.]'
"""

import argparse
import json
import os
import re
import signal
import subprocess
import sys
import tempfile
import threading
import time
from collections import Counter, defaultdict
from concurrent.futures import ThreadPoolExecutor
from fnmatch import fnmatchcase
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree

CASES_IN_A_SHARD = 100
PROGRESS_SECONDS = 30

# The cases that get a process of their own, as patterns for PROGRAM:SUITE.CASE.
OWN_PROCESS = [
    # These fail each allocation, also those of a first use.
    "api_memory_test:*",
    "no_memory_test:*",
    # These count what the process keeps: bytes, buffers and threads.
    "kept_bytes_test:*",
    "spare_buffers_test:*",
    "api_test:Snapshot.*",
    # The peak memory of a child includes that of its parent at the fork.
    "cli_inputs_test:*",
    "cli_large_test:*",
    "craft_test:*",
    # These change the environment, a signal's action, a limit or the working directory.
    "output_test:*",
    "capture_source_test:Timeline.*",
    "cli_options_test:*",
    # This depends on the order in which static objects were made.
    "api_test:FrameRecords.WorksWhileTheProgramEnds",
]


class Program(NamedTuple):
    """How CTest would start a case. The cases of a shard agree in all of it."""

    path: str
    folder: str
    environment: tuple[str, ...]
    timeout: float  # for each case


class Result(NamedTuple):
    name: str
    verdict: str  # passed, failed or skipped
    seconds: float = 0
    output: str = ""


def plan(tests):
    """Returns the shards, and the names of the other tests. A shard maps GoogleTest's names to CTest's."""
    groups, shards, others = defaultdict(list), [], []
    for test in tests:
        command = test.get("command", [])
        if command[2:] != ["--gtest_also_run_disabled_tests"]:  # as gtest_discover_tests writes it
            others.append(test["name"])
            continue
        given = {item["name"]: item["value"] for item in test["properties"]}
        program = Program(command[0], given["WORKING_DIRECTORY"], tuple(given.get("ENVIRONMENT", [])), given["TIMEOUT"])
        case = command[1].removeprefix("--gtest_filter=")
        name = test["name"].partition("  # GetParam() = ")[0]  # The value may be a dump with addresses.
        if any(fnmatchcase(f"{Path(program.path).name}:{case}", pattern) for pattern in OWN_PROCESS):
            shards.append((program, {case: name}))
        else:
            groups[program].append((case, name))
    for program, cases in groups.items():
        count = 1 + (len(cases) - 1) // CASES_IN_A_SHARD
        shards += [(program, dict(cases[first::count])) for first in range(count)]
    return shards, others


def run_process(program, cases):
    """Returns its output, and how it ended unless its status was 0."""
    environment = {**os.environ, "GTEST_BRIEF": "0", "GTEST_COLOR": "no", "GTEST_PRINT_TIME": "1"}
    environment.update(setting.split("=", 1) for setting in program.environment)
    command = [program.path, f"--gtest_filter={':'.join(cases)}", "--gtest_also_run_disabled_tests"]
    with tempfile.NamedTemporaryFile(prefix="kparse-shard-") as log:
        try:
            process = subprocess.Popen(
                command, cwd=program.folder, env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )
        except OSError as error:
            return "", f"did not start: {error}"
        started, since, ending = 0, time.monotonic(), ""
        while process.returncode is None:
            try:
                process.wait(1)
            except subprocess.TimeoutExpired:
                if (count := Path(log.name).read_bytes().count(b"[ RUN      ] ")) > started:
                    started, since = count, time.monotonic()
                elif time.monotonic() - since > program.timeout:
                    ending = f"was stopped after {program.timeout:g} s"
                    process.kill()
        if (status := process.returncode) and not ending:
            ending = f"died of signal {-status}" if status < 0 else f"ended with status {status}"
        return Path(log.name).read_text("utf-8", "replace"), ending


def run_shard(program, shard):
    """Returns one result for each case. After a crash or a hang, a new process runs the remaining cases."""
    output, ending = run_process(program, shard)
    results = {}
    pieces = re.split(r"\[ RUN      \] (\S+)\n", output)
    for case, text in dict(zip(pieces[1::2], pieces[2::2], strict=True)).items():
        if case not in shard:  # only text that a case printed
            continue
        if end := re.search(rf"\[ +(OK|FAILED|SKIPPED) +\] {re.escape(case)}(?:, where .*)? \((\d+) ms\)\n", text):
            verdict = "passed" if end[1] == "OK" else end[1].lower()
            results[case] = Result(shard[case], verdict, int(end[2]) / 1000, text[: end.start()])
        else:
            results[case] = Result(shard[case], "failed", 0, f"{text}\n{program.path} {ending or 'ended'} in this case")

    if not results:
        why = f"{output}\n{program.path} ran no case, and {ending or 'ended'}"
        return [Result(name, "failed", 0, why) for name in shard.values()]
    if ending and all(result.verdict != "failed" for result in results.values()):
        # It failed outside the cases, for example in the search for leaks. Look for a case that does so alone.
        last = list(results)[-1]
        if len(results) > 1:
            results = {case: run_shard(program, {case: shard[case]})[0] for case in results}
        if all(result.verdict != "failed" for result in results.values()):
            results[last] = Result(shard[last], "failed", 0, f"{output}\n{program.path} {ending} after this case")
    remaining = {case: name for case, name in shard.items() if case not in results}
    return [*results.values(), *(run_shard(program, remaining) if remaining else [])]


class Report:
    def __init__(self, file, total):
        self.file, self.total = file, total
        self.finished = 0
        self.results = []
        self.lock = threading.Lock()

    def add(self, result):
        with self.lock:
            self.results.append(result)
            print(f"{result.verdict}\t{result.seconds:.3f}\t{result.name}", file=self.file, flush=True)
            if result.verdict == "failed":
                print(f"-- {result.name} failed:\n{result.output.strip()}\n")

    def show_progress(self, done):
        while not done.wait(PROGRESS_SECONDS):
            with self.lock:
                print(f"{max(self.finished, len(self.results))} of {self.total} tests are done")

    def conclude(self):
        for result in sorted(self.results):
            if result.verdict == "skipped":
                reason = result.output.strip().rpartition("\n")[2].removeprefix("skipped: ")
                print(f"skipped: {result.name}: {reason[:200]}")
        for result in sorted(self.results):
            if result.verdict == "failed":
                print(f"failed: {result.name}")
        counts = Counter(result.verdict for result in self.results)
        print(f"Each test's result is in {self.file.name}")
        print(f"{counts['passed'] + counts['failed']} checked, {counts['failed']} wrong, {counts['skipped']} skipped")
        return 1 if counts["failed"] else 0


def run_with_ctest(ctest, names, report):
    """CTest reports a test's output only at the end, so this names a failure as soon as it happens."""
    report.finished = len(report.results)
    with tempfile.TemporaryDirectory() as folder:
        junit = Path(folder, "tests.xml")
        command = [*ctest, "--tests-regex", f"^({'|'.join(map(re.escape, names))})$", "--output-junit", str(junit)]
        with subprocess.Popen(command, stdout=subprocess.PIPE, encoding="utf-8", errors="replace") as process:
            for line in process.stdout or []:
                if re.match(r" *\d+/\d+ Test +#", line):
                    report.finished += 1
                    if re.search(r"\*\*\*(?!Skipped)", line):
                        print(line, end="")
        cases = {case.get("name"): case for case in ElementTree.parse(junit).iter("testcase")} if junit.exists() else {}
    for name in names:
        if (case := cases.get(name)) is None:
            report.add(Result(name, "failed", 0, "CTest gave no result"))
        else:
            verdict = "passed" if case.get("status") == "run" else "failed"
            # CTest also calls a test skipped if its program is missing.
            if (skip := case.find("skipped")) is not None and skip.get("message", "").startswith("SKIP_"):
                verdict = "skipped"
            report.add(Result(name, verdict, float(case.get("time", 0)), case.findtext("system-out", "")))


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("results", type=Path, metavar="RESULTS")
    parser.add_argument("options", nargs=argparse.REMAINDER, help="for CTest, such as --preset release -LE slow")
    arguments = parser.parse_args()
    signal.signal(signal.SIGINT, signal.SIG_DFL)  # An interrupted shard must not be resumed.
    sys.stdout.reconfigure(line_buffering=True, errors="replace")

    ctest = ["ctest", *arguments.options]
    tests = json.loads(subprocess.check_output([*ctest, "--show-only=json-v1"]))["tests"]
    if not tests:
        sys.exit("failed: no test was selected")
    shards, others = plan(tests)
    print(f"{len(tests) - len(others)} unit tests in {len(shards)} processes, and {len(others)} other tests")
    arguments.results.parent.mkdir(parents=True, exist_ok=True)
    with arguments.results.open("w", encoding="utf-8") as file:
        report, done = Report(file, len(tests)), threading.Event()
        progress = threading.Thread(target=report.show_progress, args=[done], daemon=True)
        progress.start()

        def run_and_report(shard):
            for result in run_shard(*shard):
                report.add(result)

        with ThreadPoolExecutor(int(os.environ.get("CTEST_PARALLEL_LEVEL") or 1)) as pool:
            list(pool.map(run_and_report, shards))
        if others:
            run_with_ctest(ctest, others, report)
        done.set()
        progress.join()
        return report.conclude()


if __name__ == "__main__":
    sys.exit(main())
