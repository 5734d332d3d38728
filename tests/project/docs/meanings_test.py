# SPDX-License-Identifier: MIT
"""The comments that explain JSON members and columns name only what the code writes."""

import importlib
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[3] / "tools/manual"))
meanings = importlib.import_module("meanings")


def unwritten(source: str, elsewhere: str = "") -> list[str]:
    (meaning,) = meanings.parse("a.cpp", source)
    return list(
        meanings.unwritten_names(meaning, meanings.quoted_words(source), meanings.quoted_words(source + elsewhere))
    )


class Meanings(unittest.TestCase):
    def test_no_comment_in_the_sources_is_stale(self) -> None:
        self.assertTrue(meanings.all_meanings())
        self.assertEqual(meanings.stale_comments(), [])

    def test_a_member_must_be_written_by_the_same_file(self) -> None:
        source = '// JSON (report): `kept`, `raw` and `gone`.\nf.count("kept", 1);\nw.append(R"(,"raw":true)");\n'
        self.assertEqual(unwritten(source, 'f.count("gone", 1);'), ["gone"])

    def test_paths_and_values_may_be_written_by_any_file(self) -> None:
        source = '// JSON (report, apis): `.seen.gone`, `.seen`, `"high"`, `"low"` and `--all`.\n'
        self.assertEqual(unwritten(source, '"seen", "high"'), [".seen.gone", '"low"', ".apis"])

    def test_a_comment_ends_at_the_next_one_or_at_other_text(self) -> None:
        source = "// JSON (a, b): One\n// line.\n// - An\n//   item.\n// - Two.\n// JSON (a): Next.\n/// Not this.\n"
        self.assertEqual(
            meanings.by_section(meanings.parse("a.cpp", source), "JSON", ["a"]),
            {"a": ["Next.\n", "**`b`:** One line.\n\n- An item.\n- Two.\n"]},
        )

    def test_an_unknown_section_or_form_is_an_error(self) -> None:
        for source in ("// JSON (reprot): Text.\n", "// JSON (report) Text.\n"):
            with self.subTest(source), self.assertRaises(ValueError):
                meanings.by_section(meanings.parse("a.cpp", source), "JSON", ["report"])


if __name__ == "__main__":
    unittest.main()
