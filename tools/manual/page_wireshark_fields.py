# SPDX-License-Identifier: MIT
"""The preferences, statistics and fields of the Wireshark plugin and of the Lua file.

The page leaves out what depends on Wireshark's version: the kafka.* fields, of which the dissectors register only
those that the built-in one lacks, and Wireshark's own words for the type of a preference.
"""

import re
import shutil
import subprocess
import sys
from collections.abc import Container
from dataclasses import dataclass
from pathlib import Path

from product import ROOT, Product, UnavailableError, table

PREFIX = "kparse."
PORTS = "tcp.port"


@dataclass(frozen=True)
class Field:
    label: str
    type: str
    description: str


@dataclass(frozen=True)
class Preference:
    default: str
    description: str


@dataclass(frozen=True)
class Dissector:
    fields: dict[str, Field]
    preferences: dict[str, Preference]
    statistics: set[str]


def tshark(dissector: Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    command: list[str | Path] = [sys.executable, "-B", ROOT / "tests/dissector/tshark.py", dissector, *arguments]
    return subprocess.run(command, capture_output=True, encoding="utf-8", check=False)


def read_fields(dissector: Path) -> dict[str, Field]:
    rows = (line.split("\t") for line in tshark(dissector, "-G", "fields").stdout.splitlines())
    return {
        row[2]: Field(row[1], row[3].removeprefix("FT_").lower(), row[7])
        for row in rows
        if row[0] == "F" and row[2].startswith(PREFIX)
    }


def read_preferences(dissector: Path) -> dict[str, Preference]:
    """By name without the prefix. tshark prints a description, a type, and the commented-out default."""
    found = {}
    for block in tshark(dissector, "-G", "defaultprefs").stdout.split("\n\n"):
        if setting := re.search(r"^#kparse\.(\S+):(.*)", block, re.MULTILINE):
            description = block.strip().splitlines()[0].removeprefix("# ")
            found[setting[1]] = Preference(setting[2].strip().lower(), description)
    return found


def read_dissector(dissector: Path) -> Dissector:
    fields = read_fields(dissector)
    if not fields:
        raise UnavailableError(f"tshark does not load {dissector.name}")
    usage = tshark(dissector, "-z", "help")
    statistics = set(re.findall(r"^\s+(\S*kparse\S*)$", usage.stdout + usage.stderr, re.MULTILINE))
    return Dissector(fields, read_preferences(dissector), statistics)


def plugin_sources() -> str:
    return "".join(path.read_text("utf-8") for path in sorted((ROOT / "dissector").rglob("*.cpp")))


def preference_titles() -> dict[str, str]:
    """The labels in the dialog, which tshark does not print."""
    lua = re.findall(r'\{ "([\w.]+)", Pref\.\w+\("([^"]+)"', (ROOT / "dissector/lua/settings.lua").read_text("utf-8"))
    plugin = re.findall(r'prefs_register_\w+_preference\(\s*\w+,\s*"(\w+)",\s*"([^"]+)"', plugin_sources())
    return dict(lua + plugin)


def preference_tables() -> list[tuple[str, str, str]]:
    """The name, label and description of each preference that is a table. tshark does not print these."""
    patterns = (
        r'\.preference = "(\w+)",\s*\.file = "\w+",\s*\.table = \{"([^"]+)",\s*"([^"]+)"',
        r'prefs_register_uat_preference\(\s*\w+,\s*"(\w+)",\s*"([^"]+)",\s*"([^"]+)"',
    )
    sources = plugin_sources()
    rows = sorted(row for pattern in patterns for row in re.findall(pattern, sources))
    # One of the calls registers all the tables that have the first form.
    if len(rows) != sources.count(".preference = ") + sources.count("prefs_register_uat_preference(") - 1:
        raise ValueError("a preference table of the plugin has an unknown form")
    return rows


def default_ports() -> Preference:
    """Wireshark stores the plugin's ports with Decode As, so they are not among its default preferences."""
    [ports] = re.findall(r'dissector_add_uint_range_with_preference\("tcp\.port", "([^"]+)"', plugin_sources())
    return Preference(ports, "")


def plain(text: str) -> str:
    return re.sub(r"([*<_])", r"\\\1", text)


def place(name: str, plugin: Container[str], lua: Container[str]) -> str:
    if name not in lua:
        return "plugin"
    return "both" if name in plugin else "Lua"


def preference_section(native: Dissector, lua: Dissector) -> str:
    plugin = native.preferences | {PORTS: default_ports()}
    titles = preference_titles()
    rows = []
    for name in sorted(plugin | lua.preferences):
        versions = [each[name] for each in (plugin, lua.preferences) if name in each]
        first, *other = dict.fromkeys(f"`{each.default}`" if each.default else "empty" for each in versions)
        default = f"{first}; in Lua {other[0]}" if other else first
        description = next((each.description for each in versions if each.description), "")
        where = place(name, plugin, lua.preferences)
        rows.append((f"`{PREFIX}{name}`", titles[name], default, where, plain(description)))
    where_table = {"header_fields": "plugin; Lua reads its file"}
    tables = [
        (f"`kparse_{name}`", title, where_table.get(name, "plugin"), plain(text))
        for name, title, text in preference_tables()
    ]
    return (
        "## Preferences\n\n"
        + table(("preference", "label", "default", "in", "description"), rows)
        + "\n"
        + table(("table", "label", "in", "description"), tables)
    )


def statistics_section(plugin: Dissector, lua: Dissector) -> str:
    names = sorted(plugin.statistics | lua.statistics)
    rows = ((f"`{name}`", place(name, plugin.statistics, lua.statistics)) for name in names)
    return "## Statistics\n\n" + table(("`tshark -z`", "in"), rows)


def section_of(name: str) -> str:
    group = name.split(".")[1]
    if group[0].isupper():
        return "Fields by path"
    if group in ("list", "record", "cloudevents"):
        return "Fields of records"
    if group in ("batch", "gzip", "lz4", "snappy", "xerial", "zstd"):
        return "Fields of batches"
    return "Fields of messages"


def field_sections(plugin: Dissector, lua: Dissector) -> list[str]:
    sections: dict[str, list[tuple[str, str, str, str]]] = {
        f"Fields {kind}": [] for kind in ("of messages", "of records", "of batches", "by path")
    }
    for name, field in sorted((lua.fields | plugin.fields).items()):
        where = place(name, plugin.fields, lua.fields)
        sections[section_of(name)].append((f"`{name}`", field.type, where, plain(field.description or field.label)))
    return [f"## {title}\n\n" + table(("field", "type", "in", "description"), rows) for title, rows in sections.items()]


def render(product: Product) -> str:
    if not product.plugin or not shutil.which("tshark"):
        raise UnavailableError("it needs tshark and --plugin")
    script = ROOT / "dissector/kparse.lua"
    if "kparse.so" in tshark(script, "-G", "plugins").stdout:
        raise UnavailableError("the plugin is installed for all users, which turns the Lua file off")
    plugin, lua = read_dissector(product.plugin), read_dissector(script)
    title = (
        "# Wireshark fields and preferences\n\n"
        "The column *in* says whether the [plugin](../wireshark.md), the [Lua file](../wireshark-lua.md) or both "
        "have an entry.\n"
    )
    sections = [preference_section(plugin, lua), statistics_section(plugin, lua), *field_sections(plugin, lua)]
    return "\n".join([title, *sections])
