#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""lua_manual.py PLUGIN: updates the manual's table of what the plugin has and the Lua file lacks."""

import re
import sys
from itertools import groupby

from lua_wireshark import ROOT, LuaWireshark, field_types

PAGE = ROOT / "docs/wireshark-lua.md"
HEAD = "| kind | only in the plugin |\n|---|---|\n"


def preferences(shark):
    return set(re.findall(r"^#?kparse\.(\S+):", shark.run("-G", "defaultprefs").stdout, re.M))


def statistics(shark):
    done = shark.run("-z", "help")
    return set(re.findall(r"\S*kparse\S*", done.stdout + done.stderr))


def folded(name, missing, present):
    """The name, or "prefix*" for several fields of which Lua has none."""
    parts = name.split(".")
    for prefix in (".".join(parts[:count]) + "." for count in range(2, len(parts) + 1)):
        if not any((other + ".").startswith(prefix) for other in present):
            if sum((other + ".").startswith(prefix) for other in missing) > 1:
                return prefix[:-1] + "*"
    return name


def table(lua, plugin):
    def row(kind, names):
        return f"| {kind} | {', '.join(f'`{name}`' for name in sorted(names))} |\n"

    def group_of(name):
        return re.match(r"kparse\.(batch\.|record\.(header\.)?)?", name)[0]

    present = field_types(lua).keys()
    missing = field_types(plugin).keys() - present
    layouts = {name.split(".")[1] for name in missing if name[7].isupper()}
    assert not any(name.endswith(("Request", "Response")) for name in layouts)
    general = {name for name in missing if not name[7].isupper()}
    text = HEAD + row("`tshark -z`", statistics(plugin) - statistics(lua))
    text += row("preferences", preferences(plugin) - preferences(lua))
    for group, names in groupby(sorted({folded(name, general, present) for name in general}, key=group_of), group_of):
        text += row(f"fields after `{group}`", (name.removeprefix(group) for name in names))
    return text + f"| fields by path | those of the {len(layouts)} layouts that are no request or response |\n"


if __name__ == "__main__":
    with LuaWireshark() as stock, LuaWireshark(sys.argv[1]) as native:
        PAGE.write_text(re.sub(re.escape(HEAD) + r"(\|.*\n)*", table(stock, native), PAGE.read_text()))
