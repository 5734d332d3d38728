# SPDX-License-Identifier: MIT
"""Reads the repository's Markdown pages."""

import re

from kit.paths import ROOT

FOLDERS = ("dissector", "docs", "libkparse", "samples", "tests", "tools")
FENCED = re.compile(r"^```(\w*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)


def all_pages():
    return sorted([*ROOT.glob("*.md"), *(page for folder in FOLDERS for page in (ROOT / folder).rglob("*.md"))])


def code_blocks(page):
    """Pairs of language and content, in order."""
    return FENCED.findall(page.read_text(encoding="utf-8"))


def prose(page):
    """The page without its code blocks."""
    return FENCED.sub("", page.read_text(encoding="utf-8"))


def inline_code(text):
    return re.findall(r"`([^`]+)`", text)
