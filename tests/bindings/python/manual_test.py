# SPDX-License-Identifier: MIT
"""Runs the Python and SQL examples of docs/python.md, and checks its lists of columns."""

import contextlib
import unittest

import duckdb

import kparse
from kit.pages import ROOT, code_blocks, inline_code, prose
from python_case import SAMPLES, PythonCase

PAGE = ROOT / "docs/python.md"


class Manual(PythonCase):
    def test_examples(self):
        (self.folder / "samples").symlink_to(SAMPLES.parent)
        self.enterContext(contextlib.chdir(self.folder))
        names = {"duckdb": duckdb}
        queries = 0
        for language, code in code_blocks(PAGE):
            if language == "python":
                exec(code, names)
            elif language == "sql":
                queries += 1
                with self.subTest(code):
                    self.assertTrue(eval(f"duckdb.sql({code!r}).fetchall()", names))
        self.assertEqual(queries, 10)

    def test_columns_are_documented(self):
        known = {
            word.replace("_", "").lower()
            for page in (PAGE, ROOT / "docs/output-formats.md")
            for word in inline_code(prose(page))
        }
        for table in (kparse.records, kparse.frames, kparse.findings, kparse.timeline):
            self.assertEqual([name for name in table("unread").columns if name.replace("_", "") not in known], [])


if __name__ == "__main__":
    unittest.main()
