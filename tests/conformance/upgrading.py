# SPDX-License-Identifier: MIT
"""The rule for removals: a documented name may go only if the changelog has an upgrade step for it.

A step counts if it is in the section "Upgrading" of a later release, and has the name in backticks. Each function below
takes the names of one kind that a release had and those that exist now, and returns the removals that have no step.
"""

import re
from collections.abc import Iterable, Set


def announced(changelog: str, version: str) -> set[str]:
    """What the upgrade steps of the releases after this version have in backticks. The newest release comes first."""
    heading = re.search(rf"^## {re.escape(version)}(?!\S)", changelog, re.M)
    if not heading:
        raise ValueError(f"the changelog has no section for {version}")
    newer = re.sub(r"^ *```.*?^ *```", "", changelog[: heading.start()], flags=re.M | re.S)
    sections = re.findall(r"^### Upgrading$(.*?)(?=^#{1,3} |\Z)", newer, re.M | re.S)
    spans = {span for section in sections for span in re.findall(r"`([^`]+)`", section)}
    # Spans are not split into words, or the field `kparse.batch.crcValid` would excuse the JSON member crcValid.
    options = {option for span in spans for option in re.findall(r"(?<!\S)--?[a-zA-Z][\w-]*", span)}
    return {span.removesuffix("()") for span in spans} | options


def plain_names(released: Iterable[str], present: Set[str], steps: Set[str]) -> list[str]:
    """For options, rule ids, preferences and Wireshark fields. A field is followed by its type."""
    return sorted(name for name in released if name not in present and name.split(" ")[0] not in steps)


def commands(released: Iterable[str], present: Set[str], steps: Set[str]) -> list[str]:
    return [name for name in plain_names(released, present, steps) if f"kparse {name}" not in steps]


def has_step(path: str, steps: Set[str]) -> bool:
    """A step may give a dotted path in full, or only its end: `apis[].longPoll`, `apis.longPoll` or `longPoll`."""

    def dotted(text: str) -> str:
        return "." + text.replace("[]", "").removeprefix(".")

    return any(dotted(path).endswith(dotted(step)) for step in steps)


def outermost_missing(path: str, present: Set[str]) -> str | None:
    """The shortest start of a dotted path that no longer exists."""
    starts = (path[: part.end()] for part in re.finditer(r"[^.\[\]]+", path))
    return next((start for start in starts if start not in present), None)


def json_members(released: Iterable[str], present: Set[str], steps: Set[str]) -> list[str]:
    """For paths such as ".apis[].api", which may be followed by a type.

    The step for a removed member covers everything inside it. Naming a member that still exists excuses nothing inside.
    """

    def excused(name: str) -> bool:
        path = name.split(" ")[0]
        return has_step(outermost_missing(path, present) or path, steps)

    return sorted(name for name in released if name not in present and not excused(name))


def csv_columns(released: Iterable[str], present: Set[str], steps: Set[str]) -> list[str]:
    """For columns with their positions, such as "0 time". A removal with a step lets the later columns move up."""

    def in_order(columns: Iterable[str]) -> list[str]:
        pairs = (column.split(" ", 1) for column in columns)
        return [name for _, name in sorted(pairs, key=lambda pair: int(pair[0]))]

    now = in_order(present)
    expected = [name for name in in_order(released) if name in now or name not in steps]
    return [f"{place} {name}" for place, name in enumerate(expected) if f"{place} {name}" not in present]


def python_names(released: Iterable[str], present: Set[str], steps: Set[str]) -> list[str]:
    """For the lines that python_names.py prints. The step for a removed class or function covers its parts."""

    def excused(name: str) -> bool:
        if detail := re.fullmatch(r"(?:kparse-distributed \w+|\w+ has) (\S+)", name):  # an option or a table's column
            return detail[1] in steps
        parts = re.fullmatch(r"([\w.]+)(?:\((?:\d+: )?(\w+)=?\)| is a (\w+))?", name)
        if not parts:
            return False
        path, parameter, base = parts.groups()
        # The module `distributed` has no line of its own.
        if missing := outermost_missing(path, {*present, "distributed"}):
            return has_step(f"kparse.{missing}", steps)
        return not steps.isdisjoint({parameter, f"{parameter}=", base})

    return sorted(name for name in released if name not in present and not excused(name))


MISSING_CPP_NAME = re.compile(
    r"(\S+): No such file"
    r"|member named '(\w+)'"
    r"|unknown type name '(\w+)'"
    r"|implicit declaration of function '(\w+)'"
    r"|'(?:\w+::)*(\w+)' (?:is not a member|was not declared|has not been declared|undeclared|.*does not name a)"
)


def explains_compiler_error(diagnostics: str, steps: Set[str]) -> bool:
    """Whether GCC's first error is about a missing header or name that has a step. Later ones often follow from it."""
    error = re.search(r"error: (.*)", diagnostics)
    missing = error and MISSING_CPP_NAME.search(error[1])
    if not missing:
        return False
    name = next(filter(None, missing.groups()))
    return any(step == name or step.endswith(f"::{name}") for step in steps)
