#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Every test that is given the command must fail with `true` in its place, and with `false`.

A test may skip itself only before it first runs the command. A later skip may be the stand-in's doing, and would
equally hide a broken kparse. The last line is "N checked, N wrong" and counts runs.
"""

import argparse
import json
import re
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

from exceptions import EXCEPTIONS
from kit.paths import TESTS
from kit.tally import conclude
from trial import FAILED, LACKS_PREREQUISITE, Test, try_with


def configured_tests(ctest, build):
    # Asked from another folder, because CTest would replace the log of the run that this test is part of.
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "CTestTestfile.cmake").write_text(f"subdirs([==[{build}]==])\n")
        listing = json.loads(subprocess.check_output([ctest, "--show-only=json-v1"], cwd=folder))
    for entry in listing["tests"]:
        properties = {item["name"]: item["value"] for item in entry.get("properties", [])}
        environment = dict(setting.split("=", 1) for setting in properties.get("ENVIRONMENT", []))
        yield Test(entry["name"], entry.get("command", []), environment, properties.get("WORKING_DIRECTORY"))


def exception_for(test):
    scripts = {Path(word).resolve() for word in test.command}
    return next((name for name in EXCEPTIONS if name == test.name or TESTS / name in scripts), None)


def unbuilt_files(test, build, kparse):
    """Programs and libraries that a partial build lacks. Other paths may be for the test's own output."""
    paths = [Path(word) for word in test.words() if word.startswith(f"{build}/") and word != kparse]
    return [p.name for p in paths if p.parent.name in ("bin", "lib", "plugins") and not p.exists()]


def results(test, options):
    """Yields the problem of each run, or None if the test failed properly."""
    if missing := unbuilt_files(test, options.build, options.kparse):
        print(f"skipped: {test.name}: {missing[0]} is not built")
        return
    for program in ("true", "false"):
        outcome, output = try_with(program, test, options.kparse, options.timeout)
        ending = output.strip().splitlines()[-5:]
        if outcome == LACKS_PREREQUISITE:
            print(f"skipped: {test.name}: {''.join(ending[-1:]).removeprefix('skipped: ')[:200]}")
            return
        lines = [f"WRONG  with `{program}`, {test.name} {outcome}", *(f"         {line[:200]}" for line in ending)]
        yield None if outcome == FAILED else "\n".join(lines)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("kparse", help="the command's path, exactly as the tests are given it")
    parser.add_argument("ctest")
    parser.add_argument("build", help="the build folder, exactly as the tests are given it")
    parser.add_argument("--only", default="", metavar="REGEX", help="try the tests whose names match")
    parser.add_argument("--timeout", type=float, default=900, metavar="SECONDS", help="when a run counts as hung")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the running test is stopped
    sys.stdout.reconfigure(line_buffering=True)

    tests = [test for test in configured_tests(options.ctest, options.build) if test.is_given(options.kparse)]
    checked = wrong = 0
    excepted = []
    for test in tests:
        if not re.search(options.only, test.name):
            continue
        if name := exception_for(test):
            excepted.append(name)
            continue
        for problem in results(test, options):
            checked += 1
            if problem:
                wrong += 1
                print(problem)
    for name in sorted(set(excepted)):
        print(f"excepted: {name} ({excepted.count(name)}): {EXCEPTIONS[name]}")
    return conclude(checked, wrong)


if __name__ == "__main__":
    sys.exit(main())
