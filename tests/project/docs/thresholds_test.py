# SPDX-License-Identifier: MIT
"""The page of thresholds lists each constant of the detectors, excludes it by name or type, or fails."""

import importlib
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[3] / "tools/manual"))
page_causes = importlib.import_module("page_causes")


def listed(source):
    return [(threshold.values, threshold.reason) for threshold in page_causes.thresholds_in(source, {})]


class Thresholds(unittest.TestCase):
    def test_a_constant_with_a_reason_is_listed_wherever_it_is(self):
        for source in (
            "/// A reason.\nconstexpr double max_share = 0.9;",
            "void f() {\n  constexpr double max_share = 0.9;  // A reason.\n}",
            "struct S {\n  static constexpr double max_share = 0.9;  ///< A reason.\n};",
        ):
            self.assertEqual(listed(source), [(["`max_share` = 0.9"], "A reason.")], source)

    def test_a_constant_that_cannot_be_listed_is_an_error(self):
        for source in (
            "constexpr int max_tries = 3;",
            "void f() {\n  constexpr int tries = 3;\n}",
            "void f() { constexpr int tries = 3; }",
            "constexpr int max_cached = 64, tries = 3;",
            "constexpr auto tries = 3;  ///< A reason.",
            "constexpr int tries{3};  ///< A reason.",
            "constexpr double shares[] = {0.5, 0.9};  ///< A reason.",
        ):
            with self.assertRaises(ValueError, msg=source):
                listed(source)

    def test_texts_functions_and_excluded_names_are_left_out(self):
        source = 'constexpr const char* text = "a";\nconstexpr int f(int a = 1);\nconstexpr int max_cached = 64;'
        self.assertEqual(listed(source), [])


if __name__ == "__main__":
    unittest.main()
