# SPDX-License-Identifier: MIT
"""Runs the examples of docs/python.md and the sample queries, and checks that the columns are documented."""

import contextlib
import unittest

import duckdb

import kparse
from kit.pages import ROOT, code_blocks, inline_code, prose
from python_case import SAMPLES, PythonCase

PAGE = ROOT / "docs/python.md"
QUERIES = ROOT / "samples/code/queries.sql"
MEMBERS = ROOT / "docs/reference/json-members.md"
COLUMNS = ROOT / "docs/reference/columns.md"


class Manual(PythonCase):
    def test_examples(self):
        (self.folder / "samples").symlink_to(SAMPLES.parent)
        self.enterContext(contextlib.chdir(self.folder))
        names = {"duckdb": duckdb}
        for language, code in code_blocks(PAGE):
            if language == "python":
                exec(code, names)
        queries = QUERIES.read_text(encoding="utf-8").split(";\n")[:-1]
        for query in queries:
            with self.subTest(query):
                self.assertTrue(eval(f"duckdb.sql({query!r}).fetchall()", names))
        self.assertEqual(len(queries), 10)

    def test_columns_are_documented(self):
        # The tables of that page are made from the columns themselves, so only the text between them counts.
        about_arrow = [line for line in prose(COLUMNS).split("## Arrow tables")[1].splitlines() if line[:1] != "|"]
        text = "\n".join([prose(PAGE), prose(MEMBERS), *about_arrow])
        known = {word.replace("_", "").lower() for word in inline_code(text)}
        for table in (kparse.records, kparse.frames, kparse.findings, kparse.timeline):
            self.assertEqual([name for name in table("unread").columns if name.replace("_", "") not in known], [])


if __name__ == "__main__":
    unittest.main()
