#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Checks that instructions.py refuses a budget above its ceiling. It needs no valgrind."""

import contextlib
import io
import json
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import instructions

CASE = "wide-fetches.pcap"
LIMIT = json.loads(Path(instructions.CEILING).read_text())[CASE]["perFrame"]
REFUSED = 1
ACCEPTED = 77  # The script goes on to measure, and finds no valgrind.


def status_of(budget: object) -> int:
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "instructions.json"
        path.write_text(json.dumps(budget))
        with (
            mock.patch("instructions.BUDGET", path),
            mock.patch("sys.argv", ["instructions.py", "kparse"]),
            mock.patch("shutil.which", return_value=None),
            contextlib.redirect_stdout(io.StringIO()),
        ):
            return int(instructions.main())


class Ceiling(unittest.TestCase):
    def test_the_recorded_budget_is_accepted(self) -> None:
        self.assertEqual(status_of(json.loads(Path(instructions.BUDGET).read_text())), ACCEPTED)

    def test_one_instruction_more_is_refused(self) -> None:
        self.assertEqual(status_of({CASE: {"perFrame": LIMIT}}), ACCEPTED)
        self.assertEqual(status_of({CASE: {"perFrame": LIMIT + 1}}), REFUSED)
        self.assertEqual(status_of({CASE: {"perFrame": LIMIT + 1, "reason": "It checks more."}}), REFUSED)

    def test_a_renamed_case_does_not_escape(self) -> None:
        self.assertEqual(status_of({"renamed": {"perFrame": LIMIT + 1}}), REFUSED)

    def test_writing_lowers_a_budget_but_stops_at_the_ceiling(self) -> None:
        self.assertEqual(instructions.capped({CASE: {"perFrame": LIMIT - 1}}), {CASE: {"perFrame": LIMIT - 1}})
        self.assertEqual(instructions.capped({CASE: {"perFrame": LIMIT + 1}}), {CASE: {"perFrame": LIMIT}})


if __name__ == "__main__":
    unittest.main()
