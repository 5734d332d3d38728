#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A removal passes with an upgrade step, and fails without one."""

import unittest

import upgrading

CHANGELOG = """# Changes

The introduction has `--introduction`.

## 0.9.0

### Upgrading

```sh
# A comment is no heading.
kparse report --example
```

- `--newest` is gone, and so is --unquoted.

#### Scripts

- Leave out `encode --with-command=1`.

### Changes

- `--changes` is gone.

## 0.8.0

### Upgrading

- `--newer` is gone.

## 0.7.0

### Upgrading

- `--recorded` is gone.

## 0.6.0

### Upgrading

- `--older` is gone.
"""


def steps(*names):
    text = ", ".join(f"`{name}`" for name in names)
    return upgrading.announced(f"## 2.0.0\n\n### Upgrading\n\n{text}\n\n## 1.0.0\n", "1.0.0")


class Changelog(unittest.TestCase):
    def unannounced(self, option):
        return upgrading.plain_names([option, "--kept"], {"--kept"}, upgrading.announced(CHANGELOG, "0.7.0"))

    def test_a_step_of_any_newer_release_counts(self):
        for option in ("--newest", "--newer", "--with-command"):
            self.assertEqual(self.unannounced(option), [])

    def test_other_mentions_do_not_count(self):
        for option in "--absent --new --introduction --changes --recorded --older --unquoted --example".split():
            self.assertEqual(self.unannounced(option), [option])

    def test_the_recorded_release_must_have_a_section(self):
        with self.assertRaises(ValueError):
            upgrading.announced(CHANGELOG, "0.7")


class Rules(unittest.TestCase):
    def check(self, rule, released, present, enough, not_enough=()):
        """The change passes with any one step of `enough`, and fails with no step or with all of `not_enough`."""
        self.assertEqual(rule(released, set(released), steps()), [])
        self.assertTrue(rule(released, set(present), steps()))
        self.assertTrue(rule(released, set(present), steps(*not_enough)))
        for step in enough:
            self.assertEqual(rule(released, set(present), steps(step)), [], step)

    def test_command(self):
        self.check(upgrading.commands, ["top", "lint"], ["lint"], ["top", "kparse top"], ["kparse top --all"])

    def test_wireshark_field(self):
        for present in [], ["kparse.a.b FT_STRING"]:
            self.check(upgrading.plain_names, ["kparse.a.b FT_NONE"], present, ["kparse.a.b"], ["b", "kparse.a"])

    def test_json_member(self):
        released = [".apis", ".apis[].poll", ".apis[].poll bool"]
        enough = ["poll", "apis[].poll", ".apis.poll"]
        not_enough = ["apis", "polls", "oll", "kparse.batch.poll", "topics[].poll"]
        self.check(upgrading.json_members, released, [".apis"], enough, not_enough)
        self.check(upgrading.json_members, released, [".apis", ".apis[].poll", ".apis[].poll str"], enough, not_enough)

    def test_a_removed_json_member_covers_its_contents(self):
        self.check(upgrading.json_members, [".a", ".a[].b", ".a[].b.c", ".a[].b.c str"], [], ["a"], ["b", "c"])

    def test_a_removed_csv_column_lets_later_ones_move_up(self):
        released = [f"{place} {name}" for place, name in enumerate("abcdefghijkl")]
        present = [f"{place} {name}" for place, name in enumerate("acdefghijklm")]
        self.check(upgrading.csv_columns, released, present, ["b"], ["a", "c"])

    def test_other_csv_columns_keep_their_order(self):
        released = ["0 a", "1 b", "2 c"]
        self.assertEqual(upgrading.csv_columns(released, {"0 c", "1 b"}, steps("a")), ["0 b", "1 c"])
        self.assertEqual(upgrading.csv_columns(released, {"0 a", "1 b", "2 new", "3 c"}, steps("new")), ["2 c"])

    def test_python(self):
        for kept, removed, enough, not_enough in [
            ([], ["T", "T is a dict", "T.f", "T.f(0: self)"], ["T", "kparse.T"], ["f"]),
            (["T"], ["T.f", "T.f(0: self)"], ["f", "T.f()"], ["T", "U.f"]),
            (["T"], ["T is a dict"], ["dict"], ["T"]),
            (["f"], ["f(all=)"], ["all", "all="], ["f"]),
            ([], ["distributed.f", "distributed.f(0: paths)"], ["distributed.f"], ["paths"]),
            ([], ["records has key"], ["key"], ["records"]),
            ([], ["kparse-distributed report --all"], ["--all"], ["report"]),
            ([], ["records 183"], [], ["records", "183"]),
        ]:
            with self.subTest(removed):
                self.check(upgrading.python_names, kept + removed, kept, enough, not_enough)

    def test_compiler_error(self):
        for error, step in [
            ("fatal error: kparse/old.h: No such file or directory", "kparse/old.h"),
            ("error: 'old' is not a member of 'kparse'", "kparse::old()"),
            ("error: 'struct kparse::Kept' has no member named 'old'", "Kept::old"),
            ("error: 'Old' in namespace 'kparse' does not name a type", "Old"),
            ("error: implicit declaration of function 'kparse_old'", "kparse_old"),
        ]:
            diagnostics = f"a.cpp:1:1: {error}\na.cpp:2:1: error: 'later' was not declared in this scope\n"
            self.assertTrue(upgrading.explains_compiler_error(diagnostics, steps(step)), error)
            self.assertFalse(upgrading.explains_compiler_error(diagnostics, steps("kparse", "Kept", "later")), error)


if __name__ == "__main__":
    unittest.main()
