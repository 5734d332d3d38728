# SPDX-License-Identifier: MIT
"""The kinds of encoder mistakes that the diagnosis gives, with their meanings from the comment on Mistake::kind."""

import re

from product import ROOT, Product, table

HEADER = ROOT / "libkparse/include/kparse/mistake.h"
SOURCES = ROOT / "libkparse/src/checks/diagnose"
KIND = r'"([a-z][a-z-]*)"'
PLACES_OF_KINDS = (
    rf"\bkind = {KIND}",
    rf"\{{IntegerLayout::\w+, [^\"\n]*{KIND},",
    rf"(?:ContainerMistake|return |found = |differences_\.push_back\()\{{\s*{KIND},\s*\"",
)


def kinds_in_sources() -> set[str]:
    code = "\n".join(path.read_text("utf-8") for path in sorted(SOURCES.iterdir()))
    [kind_of] = re.findall(r"^std::string_view kind_of\(.*?^\}", code, re.DOTALL | re.MULTILINE)
    return {*re.findall(KIND, kind_of), *(kind for place in PLACES_OF_KINDS for kind in re.findall(place, code))}


def meanings() -> dict[str, str]:
    """Fails unless the header lists exactly the kinds that the diagnosis gives."""
    listed = dict(re.findall(r"^  /// - ([a-z-]+): (.+)$", HEADER.read_text("utf-8"), re.MULTILINE))
    kinds = kinds_in_sources()
    if missing := kinds - listed.keys():
        raise ValueError(f"{HEADER.name} gives no meaning for {', '.join(sorted(missing))}")
    if unused := listed.keys() - kinds:
        raise ValueError(f"{HEADER.name} lists {', '.join(sorted(unused))}, which the diagnosis never gives")
    return listed


def render(_product: Product) -> str:
    return (
        "# Encoder mistakes\n\n"
        "These are the mistakes that kparse can [name in a malformed message](../client-authors.md#1-find-the-mistake)."
        "\nIn records, up to three integers may each have their own wrong encoding. The kind is then that of the first."
        "\n\n"
    ) + table(("`kind`", "the encoder wrote"), ((f"`{kind}`", meaning) for kind, meaning in meanings().items()))
