# SPDX-License-Identifier: GPL-2.0-or-later
"""A stock Wireshark with kparse.lua in its personal plugin folder."""

import json
import os
import shutil
from collections import Counter
from pathlib import Path

from wireshark import Wireshark

ROOT = Path(__file__).resolve().parents[2]
SCRIPT = ROOT / "dissector/kparse.lua"


def install(shark):
    shutil.copy(SCRIPT, shark.folder("home/.local/lib/wireshark/plugins"))


class LuaWireshark(Wireshark):
    """KPARSE_WIRESHARK_ROOT names a chroot with another version."""

    def __init__(self, plugin=None):
        super().__init__(plugin, root=os.environ.get("KPARSE_WIRESHARK_ROOT"))
        install(self)

    def output(self, *arguments):
        done = self.run(*arguments)
        if (done.returncode and "cut short" not in done.stderr) or "Lua" in done.stderr:
            raise ValueError(f"tshark: exit status {done.returncode}: {done.stderr[-600:]}")
        return done.stdout

    def read(self, capture, *options):
        return self.output("-n", "-r", self.readable(capture), *options)

    def packets(self, capture, names, *options):
        """For each packet, the values of these fields by name. Raises ValueError after a Lua error."""
        words = [word for name in {*names, "_ws.expert.message"} for word in ("-e", name)]
        packets = [one["_source"]["layers"] for one in json.loads(self.read(capture, "-T", "json", *words, *options))]
        for number, packet in enumerate(packets, 1):
            for text in packet.get("_ws.expert.message", []):
                if "Lua Error" in text or "issector bug" in text:
                    raise ValueError(f"packet {number}: {text}")
        return packets

    def values(self, capture, name, *options):
        return [value for packet in self.packets(capture, [name], *options) for value in packet.get(name, [])]

    def counts(self, capture, names, *options):
        packets = self.packets(capture, names, *options)
        return Counter((name, value) for packet in packets for name in names for value in packet.get(name, []))


def field_types(shark, prefixes="kparse."):
    """The label and type of each field with one of the prefixes, by name."""
    rows = (line.split("\t") for line in shark.run("-G", "fields").stdout.splitlines())
    return {row[2]: (row[1], row[3]) for row in rows if row[0] == "F" and row[2].startswith(prefixes)}
