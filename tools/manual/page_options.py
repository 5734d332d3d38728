# SPDX-License-Identifier: MIT
"""The options of every command, from its --help. Options that many commands share are listed once."""

import re
import textwrap
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, field

from product import Product, table

MIN_SHARING_COMMANDS = 3
OWN_SECTIONS = ("Arguments", "Options")
# An option or argument, and its description, which may begin on the next line and is indented further.
ENTRY = re.compile(r"  (\S+(?: \S+)*)((?:  .*)?\n(?: {6,}\S.*\n)*)")


@dataclass(frozen=True)
class Option:
    section: str
    syntax: str
    description: str

    @property
    def name(self) -> str:
        long_name = re.search(r"--[\w-]+", self.syntax)
        return long_name[0] if long_name else self.syntax


@dataclass
class Help:
    summary: str
    usage: str = ""
    options: list[Option] = field(default_factory=list)
    texts: dict[str, str] = field(default_factory=dict)
    """By section, whatever is not a list of options, such as the examples."""


def parse_options(section: str, paragraph: str) -> list[Option]:
    """Empty unless the whole paragraph is a list of options or arguments."""
    lines = paragraph + "\n"
    if ENTRY.sub("", lines) or not (section == "Arguments" or lines.startswith("  -")):
        return []
    return [Option(section, syntax, " ".join(description.split())) for syntax, description in ENTRY.findall(lines)]


def parse_help(text: str) -> Help:
    summary, *paragraphs = re.split(r"\n{2,}", text.strip())
    result = Help(" ".join(summary.split()))
    section = "Description"
    for paragraph in paragraphs:
        if paragraph.startswith("Usage:"):
            result.usage = textwrap.dedent(paragraph.replace("Usage:", " " * len("Usage:"), 1))
            continue
        body = paragraph
        if titled := re.fullmatch(r"(\S.*):\n((?s:.*))", paragraph):
            section, body = titled.groups()
        if options := parse_options(section, body):
            result.options += options
        else:
            result.texts[section] = f"{result.texts[section]}\n\n{body}" if section in result.texts else body
    if not result.usage or not result.options:
        raise ValueError(f"this help has no usage line or no options: {result.summary}")
    return result


def by_section(options: Iterable[Option]) -> dict[str, list[Option]]:
    sections: dict[str, list[Option]] = {}
    for option in options:
        sections.setdefault(option.section, []).append(option)
    return sections


def shared_options(helps: Iterable[Help]) -> list[Option]:
    """The options that have the same text in most of the commands that have their section."""
    uses: Counter[Option] = Counter()
    commands_with_section: Counter[str] = Counter()
    for command in helps:
        uses.update(option for option in command.options if option.section not in OWN_SECTIONS)
        commands_with_section.update({option.section for option in command.options})
    return [
        option
        for option, count in uses.items()
        if count >= MIN_SHARING_COMMANDS and 2 * count > commands_with_section[option.section]
    ]


def escaped(text: str) -> str:
    return re.sub(r"([\\`*_<\[$])", r"\\\1", text)


def option_table(options: Iterable[Option]) -> str:
    return table(("option", "meaning"), ((f"`{option.syntax}`", escaped(option.description)) for option in options))


def code_block(text: str) -> str:
    return f"```text\n{textwrap.dedent(text)}\n```\n"


def group_heading(section: str) -> str:
    """The prefix keeps the anchor of the section "Rules" apart from that of the command."""
    return f"Shared: {section}"


def group_link(section: str, group: list[Option], taken: list[Option]) -> str:
    anchor = re.sub(r"[^\w -]", "", group_heading(section).lower()).replace(" ", "-")
    link = f"[{section}](#{anchor})"
    others = [option for option in group if option not in taken]
    if not others:
        return link
    word, named = ("except", others) if len(others) < len(taken) else ("only", taken)
    return f"{link} ({word} {', '.join(f'`{option.name}`' for option in named)})"


def command_parts(name: str, command: Help, groups: dict[str, list[Option]]) -> list[str]:
    own = [option for option in command.options if option not in groups.get(option.section, ())]
    taken = by_section(option for option in command.options if option not in own)
    parts = [f"## {name}\n", f"{escaped(command.summary)}\n", code_block(command.usage)]
    if own:
        parts.append(option_table(own))
    if taken:
        links = (group_link(section, groups[section], options) for section, options in taken.items())
        parts.append(f"Shared options: {', '.join(links)}.\n")
    for section, text in command.texts.items():
        parts += [f"{section}:\n", code_block(text)]
    return parts


def render(product: Product) -> str:
    product.require("live-capture", "registry")  # Help leaves out the options that a build lacks.
    names = re.findall(r"^  ([a-z]+)  ", product.output_of("--help"), re.MULTILINE)
    helps = {name: parse_help(product.output_of(name, "--help")) for name in names}
    groups = by_section(shared_options(helps.values()))
    parts = [
        "# Options of every command\n",
        "This is the text of `kparse COMMAND --help`. The [options that many commands share](#shared-options) are"
        " listed once, at the end.\n",
        ", ".join(f"[`{name}`](#{name})" for name in names) + "\n",
    ]
    for name, command in helps.items():
        parts += command_parts(name, command, groups)
    parts.append("## Shared options\n")
    for section, options in groups.items():
        parts += [f"### {group_heading(section)}\n", option_table(options)]
    return "\n".join(parts)
