# SPDX-License-Identifier: MIT
"""Collects the meanings of JSON members and of table columns from comments beside the C++ code that writes them.

    // JSON (report, apis): `failed` counts responses with an error code.
    // - A line that begins with a dash is an item of a list.

The first word is JSON for json-members.md, or Columns for columns.md. The parentheses hold the title of a section of
that page and, optionally, the path of the object that is described. The text is Markdown, with links relative to
docs/reference. It ends before the next such comment, or at the first line that does not begin with "// ".

unwritten_names() keeps the comments true. It checks three forms of code spans, and the path in the parentheses:

    `failed`         a member or a column that the same file writes
    `.seen.notSeen`  a member that any source file writes, with or without its parents
    `"produce"`      a value that any source file writes
"""

import functools
import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path

from product import ROOT

MARKER = r"// (?:JSON|Columns) \("
COMMENT = re.compile(rf"^ *({MARKER}.*\n(?: *(?!{MARKER})// .*\n)*)", re.MULTILINE)
PARTS = re.compile(r"(JSON|Columns) \(([^,)]+)(?:, ([\w.]+))?\):(.*)", re.DOTALL)
# The writers add these to a name, as in keyDecoded and time_ns.
AFFIX = re.compile(r"^(?:key|value)(?=[A-Z])|(?<=^time)Ns$")


@dataclass(frozen=True)
class Meaning:
    file: str
    page: str
    section: str
    path: str
    text: str

    def markdown(self) -> str:
        return (f"**`{self.path}`:** {self.text}" if self.path else self.text).replace(" \n", "\n").strip() + "\n"


def parse(file: str, source: str) -> Iterator[Meaning]:
    for comment in COMMENT.findall(source):
        lines = [line.strip().removeprefix("//").strip() for line in comment.splitlines()]
        parts = PARTS.fullmatch("".join(("\n" if line.startswith("- ") else " ") + line for line in lines).strip())
        if not parts:
            raise ValueError(f"{file}: this comment has an unknown form: {lines[0]}")
        page, section, path, text = parts.groups(default="")
        yield Meaning(file, page, section, path, text.lstrip(" ").replace("\n", "\n\n", 1))


@functools.cache
def sources() -> dict[str, str]:
    files: list[Path] = [file for top in ("libkparse/src", "tools") for file in (ROOT / top).rglob("*")]
    texts = {file.relative_to(ROOT).as_posix(): file for file in files if file.suffix in (".cpp", ".h")}
    return {name: texts[name].read_text(encoding="utf-8") for name in sorted(texts)}


def all_meanings() -> list[Meaning]:
    return [meaning for file, source in sources().items() for meaning in parse(file, source)]


def by_section(meanings: Iterable[Meaning], page: str, titles: Collection[str]) -> dict[str, list[str]]:
    """The paragraphs under each title. Those without a path come first, and the others are sorted by it."""
    paragraphs: dict[str, list[str]] = {title: [] for title in titles}
    for meaning in sorted((meaning for meaning in meanings if meaning.page == page), key=lambda meaning: meaning.path):
        if meaning.section not in paragraphs:
            raise ValueError(f"{meaning.file}: {page} has no section '{meaning.section}', only {', '.join(titles)}")
        paragraphs[meaning.section].append(meaning.markdown())
    return paragraphs


def quoted_words(source: str) -> set[str]:
    """The words that stand alone between quotes, also inside a raw string, but not in a line of comment."""
    code = re.sub(r"^ *//.*", "", source, flags=re.MULTILINE)
    return set(re.findall(r'"([\w$/-]+)(?=")', code))


def unwritten_names(meaning: Meaning, in_file: set[str], anywhere: set[str]) -> Iterator[str]:
    """The members and values that the comment names, but that are not among the quoted words of the code."""
    for span in re.findall(r"`([^`]+)`", meaning.text) + ([f".{meaning.path}"] if meaning.path else []):
        if re.fullmatch(r"[\w$]+", span):
            name = re.sub(r"_(.)", lambda match: match[1].upper(), span)  # Arrow's columns are in snake_case.
            written = name in in_file or AFFIX.sub("", name) in in_file
        elif re.fullmatch(r'(\.[\w$]+)+|"[\w/-]+"', span):
            written = anywhere.issuperset(span.strip('."').split("."))
        else:
            continue
        if not written:
            yield span


def stale_comments() -> list[str]:
    words = {file: quoted_words(source) for file, source in sources().items()}
    anywhere = set[str]().union(*words.values())
    return [
        f"{meaning.file}: a {meaning.page} comment names {name}, which the code does not write"
        for meaning in all_meanings()
        for name in unwritten_names(meaning, words[meaning.file], anywhere)
    ]
