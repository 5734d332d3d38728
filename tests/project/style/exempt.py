#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Checks or updates exempt.txt, the list of older files that the linters leave alone.

An entry has to exist and to descend from a file of the commit BASE, and one that has left the list never returns.
"""

import argparse
import subprocess
import sys
from collections.abc import Iterable
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
LIST = "tests/project/style/exempt.txt"
BASE = "586ef1e"
HEADER = f"""\
# Files of commit {BASE}, which the linters leave alone. A file that has moved is followed by its path in that commit.
# The list only shrinks. After moving or deleting files: git add -A && tests/project/style/exempt.py --update
"""
RENAMES = ("--name-status", "-z", "--find-renames", "-l0", "--diff-filter=DR")


def git(*arguments: str) -> str:
    return subprocess.run(["git", *arguments], cwd=ROOT, check=True, capture_output=True, text=True).stdout


def has_history() -> bool:
    try:
        git("merge-base", "--is-ancestor", BASE, "HEAD")
        return not git("rev-parse", "--show-prefix").strip()
    except OSError, subprocess.CalledProcessError:
        return False


def parse(text: str) -> dict[str, str]:
    """Maps the path of each entry to its path in BASE."""
    lines = [line.split("\t") for line in text.splitlines() if line and not line.startswith("#")]
    return {fields[0]: fields[-1] for fields in lines}


def read() -> dict[str, str]:
    return parse((ROOT / LIST).read_text())


def departures(diff: str) -> dict[str, str | None]:
    """Maps each path that a diff with the options RENAMES removes to its new path, or to None if it was deleted."""
    fields = iter(diff.strip("\0\n").split("\0"))
    found: dict[str, str | None] = {}
    for status in filter(None, fields):
        old = next(fields)
        found[old] = next(fields) if status.startswith("R") else None
    return found


def descendants() -> dict[str, str]:
    """Maps the path of each file of BASE that survives to its path in the working tree."""
    # Commit by commit, because a file that is moved and then rewritten no longer resembles the original.
    log = git(
        "log", "--reverse", "--first-parent", "--diff-merges=first-parent", "--format=%x01", *RENAMES, f"{BASE}.."
    )
    paths = {path: path for path in git("ls-tree", "-r", "-z", "--name-only", BASE).split("\0") if path}
    for diff in [*log.split("\x01"), git("diff", *RENAMES, "HEAD")]:
        moved = departures(diff)
        paths = {origin: new for origin, path in paths.items() if (new := moved.get(path, path))}
    return paths


def always_listed() -> set[str] | None:
    """The files of BASE that every committed version of the list has; None before its first commit."""
    commits = git("log", "--format=%H", "--diff-filter=AM", "--", LIST).split()
    versions = [set(parse(git("show", f"{commit}:{LIST}")).values()) for commit in commits]
    return set.intersection(*versions) if versions else None


def missing_files(entries: Iterable[str]) -> list[str]:
    return [
        f"{LIST}: {path} does not exist; run tests/project/style/exempt.py --update"
        for path in entries
        if not (ROOT / path).is_file()
    ]


def history_problems(entries: dict[str, str]) -> list[str]:
    paths, allowed = descendants(), always_listed()
    problems = []
    for path, origin in entries.items():
        if paths.get(origin) != path:
            problems.append(f"{LIST}: {path} does not descend from {origin} of {BASE}")
        elif allowed is not None and origin not in allowed:
            problems.append(f"{LIST}: {path} was added, but the list only shrinks")
    return problems


def update() -> None:
    paths, lines = descendants(), []
    for path, origin in read().items():
        new = paths.get(origin)
        if new is None:
            print(f"dropped: {path} was deleted, or changed too much in the commit that moved it")
            continue
        lines.append(origin if new == origin else f"{new}\t{origin}")
    (ROOT / LIST).write_text(HEADER + "".join(f"{line}\n" for line in sorted(lines)))
    print(f"{len(lines)} files are exempt")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--update", action="store_true", help="follow committed and staged moves; drop deleted files")
    options = parser.parse_args()
    if not has_history():
        print(f"this needs the git history since {BASE}", file=sys.stderr)
        return 2
    if options.update:
        update()
    entries = read()
    problems = missing_files(entries) or history_problems(entries)
    for problem in problems:
        print(problem)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
