# SPDX-License-Identifier: MIT
"""keywords.py OPTION_TABLES [--update]: checks or writes kparse/keywords.py, the types of the Python keywords.

OPTION_TABLES is the program that option_tables.cpp gives.
"""

import subprocess
import sys
import textwrap
from pathlib import Path
from typing import NamedTuple

TARGET = Path(__file__).resolve().parents[3] / "tools/bindings/python/kparse/keywords.py"

HEAD = '''\
# SPDX-License-Identifier: MIT
# Generated from the command's table of options by tests/bindings/python/keywords.py. Do not edit.
"""The keyword options of each function, for editors and type checkers. None leaves an option out."""

from collections.abc import Iterable, Mapping
from datetime import datetime, timedelta
from os import PathLike
from typing import Literal, TypedDict

type _Path = str | PathLike[str]
type _Number = int | str
type _Time = datetime | timedelta | float | str
type _Binary = str | bytes | bytearray | memoryview
type _Pairs = str | Iterable[str] | Mapping[str, object]
'''

# What _options.py can convert, by the option's type in the help. Other types are text.
TYPES = {
    **dict.fromkeys(("FILE", "DIR"), "_Path"),
    **dict.fromkeys(("N", "SIZE", "PORTS", "API"), "_Number"),
    **dict.fromkeys(("TIME", "DURATION"), "_Time"),
    **dict.fromkeys(("KEY", "TEXT"), "_Binary"),
    "I/N": "str | tuple[int, int]",
}

# Each has the keywords that are the same in all of its types, and that no earlier base has.
BASES = {
    "_CaptureOptions": ("FindingsOptions", "FramesOptions", "RecordsOptions", "ReportOptions"),
    "_ValueOptions": ("DecodeOptions", "FindingsOptions", "RecordsOptions", "ReportOptions"),
    "_LintOptions": ("FindingsOptions", "ReportOptions"),
}


class Keyword(NamedTuple):
    name: str
    type: str
    help: str


def python_type(name: str, kind: str, value: str) -> str:
    if kind == "flag":
        return "bool"
    if "=" in value:
        return "_Pairs"
    if value.islower():
        return "Literal[" + ", ".join(f'"{choice}"' for choice in value.split("|")) + "]"
    single = TYPES.get(value, "str")
    if name == "config":
        return f"{single} | Literal[False]"
    return f"{single} | Iterable[{single}]" if kind == "repeated" else single


def keywords_of(names: str, kind: str, value: str, text: str) -> list[Keyword]:
    long_names = [name.lstrip("!")[2:].replace("-", "_") for name in names.split(",") if "--" in name]
    spellings = {"from": ["from_"], "client": ["client", "client_id"]}
    return [
        Keyword(spelling, python_type(name, kind, value), text if index == 0 else other_name(names, long_names[0]))
        for index, name in enumerate(long_names)
        for spelling in spellings.get(name, [name])
    ]


def other_name(names: str, first: str) -> str:
    return f"The {'opposite of' if '!' in names else 'same as'} {first}"


def class_text(name: str, bases: list[str], keywords: list[Keyword]) -> str:
    lines = [f"\n\nclass {name}({', '.join(bases or ['TypedDict'])}, total=False):"]
    for keyword in keywords:
        lines.append(f"    {keyword.name}: {keyword.type} | None")
        sentence = keyword.help if keyword.help.endswith((".", "?")) else keyword.help + "."
        lines += textwrap.wrap(f'"""{sentence}"""', 120, initial_indent="    ", subsequent_indent="    ")
    return "\n".join(lines) + "\n"


def module_text(listing: str) -> str:
    types: dict[str, list[Keyword]] = {}
    for line in listing.splitlines():
        name, *row = line.split("\t")
        types.setdefault(name, []).extend(keywords_of(*row))
    text = HEAD
    for base, users in BASES.items():
        shared = [keyword for keyword in types[users[0]] if all(keyword in types[user] for user in users)]
        text += class_text(base, [], shared)
        for user in users:
            types[user] = [keyword for keyword in types[user] if keyword not in shared]
    for name, own in types.items():
        text += class_text(name, [base for base, users in BASES.items() if name in users], own)
    return text


def main() -> None:
    text = module_text(subprocess.run([sys.argv[1]], capture_output=True, text=True, check=True).stdout)
    if sys.argv[2:] == ["--update"]:
        TARGET.write_text(text)
    elif TARGET.read_text() != text:
        sys.exit(f"{TARGET} is out of date. Run: python3 {sys.argv[0]} {sys.argv[1]} --update")


if __name__ == "__main__":
    main()
