#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""No case in any cases.json of tests/data passes if the program prints nothing, whatever its exit status is."""

import argparse
import re
import sys

from cases import check_lint, read_cases, run_check
from kit.conformance import DATA
from kit.tally import conclude_with_problems


def passes_without_output(case):
    if "check" in case:
        statuses = range(4) if "rc" in case["check"] else [0]
        return any(run_check(case, "true", status, b"", "")[0] for status in statuses)
    silent = argparse.Namespace(kparse="true")
    try:
        if "args" not in case:
            return not check_lint(silent, case)
    except ValueError:
        return False
    # A result is compared only with a reference that is not empty.
    return case["expect"] == "message" and re.search(case["regex"], "")


def main():
    cases = [{**case, "folder": path.parent} for path in DATA.rglob("cases.json") for case in read_cases(path.parent)]
    problems = [
        f"{case['folder'].name}: {case['name']} passes on empty output" for case in cases if passes_without_output(case)
    ]
    return conclude_with_problems(len(cases), problems)


if __name__ == "__main__":
    sys.exit(main())
