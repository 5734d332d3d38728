# SPDX-License-Identifier: MIT
"""abbreviations.py KPARSE [--update]: checks that the table has each abbreviation that was unique in a release."""

import json
import re
import sys
import textwrap

from kit.paths import ROOT
from kit.releases import all_releases

TABLE = ROOT / "tools/options/abbreviations.inc"
HEAD = """// SPDX-License-Identifier: MIT
// The released options of each command, with "|" after the shortest abbreviation that worked. No later option can take
// these. After recording a release, run tests/command/cli/abbreviations.py with --update.
"""

shortest = {
    command: {start + rest: len(start) for start, rest in re.findall(r"([\w-]+)\|([\w-]+)", options)}
    for command, options in re.findall(r'{"(\w+)",(.*?)}', TABLE.read_text(), re.S)
}
for release in all_releases():
    for command, options in json.loads((release / "facts.json").read_text())["options"].items():
        names = [option[2:] for option in options if option.startswith("--")]
        known = shortest.setdefault(command, {})
        for name in names:
            for size in range(1, len(name)):
                if sum(other.startswith(name[:size]) for other in names) == 1:
                    known[name] = min(size, known.get(name, size))

text = HEAD
for command, known in sorted(shortest.items()):
    words = " ".join(f"{name[:size]}|{name[size:]}" for name, size in sorted(known.items()))
    lines = "".join(f'\n "{line} "' for line in textwrap.wrap(words, 114, break_on_hyphens=False))
    text += f'{{"{command}",{lines}}},\n'
if "--update" in sys.argv:
    TABLE.write_text(text)
assert text == TABLE.read_text(), f"{TABLE} lacks a release: run this script with --update"
