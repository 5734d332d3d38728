# SPDX-License-Identifier: MIT
"""The oldest release of each client library that `kparse audit` recommends, from the audit's own table."""

import re

from product import ROOT, Product, table

SOURCE = ROOT / "libkparse/src/analysis/audit/libraries.cpp"
LIBRARY = re.compile(r'constexpr Library \w+ =\s*\{"([^"]+)",\s*"([^"]*)",\s*"([^"]*)"\};')
SETTING = re.compile(r"\w+[._][\w.=]*\w|\w+[a-z][A-Z]\w+")


def render(_product: Product) -> str:
    source = SOURCE.read_text("utf-8")
    libraries = LIBRARY.findall(source)
    if not libraries or len(libraries) != source.count("constexpr Library "):
        raise ValueError(f"cannot read every library in {SOURCE}")
    rows = [
        (name, minimum or "no release works", SETTING.sub(r"`\g<0>`", settings))
        for name, minimum, settings in libraries
    ]
    return (
        "# Library minimums\n\n"
        "[`kparse audit`](../commands/cluster.md#kparse-audit) recommends these releases for Kafka 4.\n"
        "[Speed and accuracy](../performance.md#library-minimums) says how they were found.\n\n"
    ) + table(("library", "minimum release", "configuration"), rows)
