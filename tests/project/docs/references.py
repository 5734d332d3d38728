# SPDX-License-Identifier: MIT
"""references.py KPARSE: checks that the links, headings, repository paths and options that the pages name exist.

It also checks that the manual's index has every command and every page.
"""

import re
import subprocess
import sys

from kit.pages import FOLDERS, ROOT, all_pages, code_blocks, inline_code, prose
from kit.tally import conclude_with_problems

PATH = re.compile(rf"(?<![\w/.-])(?:{'|'.join(FOLDERS)})/[\w./-]*\w")
HEADER = re.compile(r"(?<![\w/])kparse/\w+\.h")
OPTION = re.compile(r"(?<![\w-])--[a-z][a-z-]*")
# These pages, like those in docs/commands, name the options of no other program.
COMMAND_PAGES = ("client-authors.md", "incidents.md", "output-formats.md", "record-headers.md", "report.md")


def anchors(page):
    headings = re.findall(r"^#+ (.*)", prose(page), re.MULTILINE)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def links(page):
    """Yields the file and anchor of each relative link."""
    for link in re.findall(r"\]\(([^)\s]+)\)", prose(page)):
        if "://" not in link:
            path, _, anchor = link.partition("#")
            yield (page.parent / path).resolve() if path else page, anchor


def help_text(kparse, *command):
    return subprocess.run([kparse, *command, "--help"], capture_output=True, encoding="utf-8", check=True).stdout


def checks(kparse):
    """Yields a page, whether one of its references holds, and what is wrong otherwise."""
    pages = all_pages()
    headings = {page: anchors(page) for page in pages}
    index = ROOT / "docs/README.md"
    indexed = {target for target, _ in links(index)}
    for page in pages:
        for target, anchor in links(page):
            yield page, target.exists(), f"no file {target}"
            if anchor:
                yield page, anchor in headings.get(target, ()), f"no heading #{anchor} in {target}"
        code = "\n".join(inline_code(prose(page)) + [content for _, content in code_blocks(page)])
        for path in PATH.findall(code):
            yield page, (ROOT / path).exists(), f"no path {path}"
        # Upgrade steps name the headers that are gone.
        for header in HEADER.findall(code) if page.name != "CHANGELOG.md" else ():
            yield (
                page,
                any(next(ROOT.glob(f"{top}/include/{header}*"), None) for top in ("libkparse", "tools/bindings/c")),
                f"no header {header}",
            )
    for page in pages:
        if page.is_relative_to(ROOT / "docs"):
            yield page, page == index or page in indexed, "the manual's index does not link here"

    commands = re.findall(r"^  ([a-z]+)  ", help_text(kparse), re.MULTILINE)
    for command in commands:
        yield index, command in inline_code(prose(index)), f"the command {command} is missing"
    options = {option for command in commands for option in OPTION.findall(help_text(kparse, command))}
    for page in [*(ROOT / "docs/commands").glob("*.md"), *(ROOT / "docs" / name for name in COMMAND_PAGES)]:
        for option in OPTION.findall(prose(page)):
            yield page, option in options, f"no command has the option {option}"


def main():
    results = list(checks(sys.argv[1]))
    problems = [f"{page.relative_to(ROOT)}: {what}" for page, holds, what in results if not holds]
    return conclude_with_problems(len(results), problems)


if __name__ == "__main__":
    sys.exit(main())
