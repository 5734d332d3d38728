# SPDX-License-Identifier: MIT
"""The types of header values, from their source tables, and the conventions that `kparse headers` lists."""

import json
import re
from typing import Any

from product import ROOT, Product, table

SOURCE = ROOT / "libkparse/src/protocol/headers/header_value.cpp"


def source_rows(array: str, pattern: str) -> list[tuple[str, ...]]:
    """The groups of the pattern for each row of a C++ array. Every row must match."""
    [body] = re.findall(rf" {array}\[\] = \{{\n(.*?)\n\}};", SOURCE.read_text("utf-8"), re.DOTALL)
    rows = re.findall(pattern, body)
    if len(rows) != body.count("{"):
        raise ValueError(f"{SOURCE.name}: a row of {array} has an unknown form")
    return rows


def size_range(least: str, most: str) -> str:
    if most == "SIZE_MAX":
        return "any" if least == "0" else f"{least} or more"
    return least if least == most else f"{least} to {most}"


def known_headers() -> str:
    types: dict[str, list[str]] = {}
    for name, type_name in source_rows("framework_headers", r'\{"([^"]+)", type_named\("([^"]+)"\)'):
        types.setdefault(name, []).append(f"`{type_name}`")
    return table(("header", "type"), ((f"`{name}`", " or ".join(names)) for name, names in types.items()))


def value_types() -> str:
    rows = source_rows("header_types", r'\{"([^"]+)", (\d+), (\w+),')
    return table(("type", "size in bytes"), ((f"`{name}`", size_range(least, most)) for name, least, most in rows))


def conventions(listing: dict[str, Any]) -> str:
    rows = []
    for convention in listing["carriers"]:
        kind = convention["kind"]
        names = ", ".join(f"`{header['name']}`" for header in listing["headers"] if header["kind"] == kind)
        title, rule = (re.sub(r"([*<_])", r"\\\1", convention[name]) for name in ("title", "rule"))
        rows.append((f"`{kind}`", title, convention["where"], names, convention["confidence"], rule))
    return table(
        ("kind", "convention", "in", "header names, in lower case", "confidence from one record", "rule"), rows
    )


def render(product: Product) -> str:
    listing = json.loads(product.output_of("headers", "--format", "json"))
    return "\n".join(
        [
            "# Header types and conventions\n\n[Record headers](../record-headers.md) explains how to use them.\n",
            "## Headers with a known type\n\n" + known_headers(),
            "## Types for --header-type\n\n" + value_types(),
            "## Conventions\n\n" + conventions(listing),
        ]
    )
