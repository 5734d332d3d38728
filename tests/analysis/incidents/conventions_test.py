# SPDX-License-Identifier: MIT
"""Kinds use the named members of their signals, and give their thresholds names."""

import re
import unittest
from pathlib import Path

INCIDENTS = Path(__file__).resolve().parents[3] / "libkparse/src/analysis/incidents"
# Nothing, one, halves and doubles, percent, and the conversions and bounds of nanoseconds.
PLAIN_NUMBERS = {"0", "0.0", "1", "1.0", "2", "100", "1e-9", "1e6", "1e9", "1e18"}


def violations(source):
    code = re.sub(r'"(?:[^"\\\n]|\\.)*"|//.*', "", source)
    found = re.findall(r"\bEpisode\b|(?:\.|->)(?:saved|episodes)\b", code)
    logic = re.sub(r"constexpr [^;]*;", "", code)
    found += [n for n in re.findall(r"(?<![\w.])\d(?:e-|[\w.'])*", logic) if n not in PLAIN_NUMBERS]
    return found + re.findall(r"(?<![\w.>])second\b|\d \* millisecond", logic)


class Conventions(unittest.TestCase):
    def test_every_kind(self):
        files = sorted(INCIDENTS.glob("*/*"))
        self.assertGreater(len(files), 30)
        for path in files:
            with self.subTest(path.name):
                self.assertEqual(violations(path.read_text()), [])

    def test_violations_are_found(self):
        self.assertEqual(violations("if (row.saved->peak > 0.8 || gap > 2 * second) {}"), [".saved", "0.8", "second"])
        self.assertEqual(violations('constexpr int least = 3;  // Not 4.\nf(pair.second, "5");'), [])


if __name__ == "__main__":
    unittest.main(argv=["conventions"])
