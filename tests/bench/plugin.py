#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Times the Wireshark plugin, and prints a Markdown table of median CPU seconds. The two sides take turns.

The filter reads real traffic. The Fetch is opened in the GUI, which needs wireshark, xvfb and xdotool.
"""

import argparse
import json
import os
import random
import shutil
import statistics
import subprocess
import sys
from functools import partial
from pathlib import Path

from cluster import MINUTE, TILE

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "dissector"))
from gui import Gui
from lua_wireshark import LuaWireshark
from speed import measure
from traffic import fetch
from wireshark import Wireshark


def print_ratio(what, first, second, runs):
    a, b = map(statistics.median, zip(*((first(), second()) for _ in range(runs)), strict=True))
    print(f"| {what} | {a:.2f} | {b:.2f} | {a / b:.2f} |", flush=True)


def header_filter(options):
    with Wireshark(options.plugin) as plugin, Wireshark(None) as builtin, LuaWireshark() as lua:
        path = os.path.join(plugin.home, "cluster.pcap")
        subprocess.run([sys.executable, TILE, MINUTE, path, "5"], check=True, stdout=subprocess.DEVNULL)

        def seconds(shark, protocol, output, field="kafka.header_key"):
            # No record matches, so that both print the same.
            selection = ("-d", f"tcp.port==9092-9099,{protocol}", "-Y", f'{field} == "absent"')
            return measure(shark.line("-n", "-r", path, *selection, *output))[0]

        for name, output in (("packet list", ()), ("`-T fields`", ("-T", "fields", "-e", "frame.number"))):
            sides = partial(seconds, plugin, "kparse", output), partial(seconds, builtin, "kafka", output)
            print_ratio(f"header filter, {name}: plugin, built-in", *sides, options.runs)
        sides = (partial(seconds, shark, "kparse", (), "kparse.record.header.name") for shark in (lua, plugin))
        print_ratio("header filter, packet list: Lua, plugin", *sides, options.runs)


def open_fetch(options):
    rng = random.Random(1)

    def records(size):
        return [
            {"key": f"key-{n}", "value": rng.randbytes(size).hex(), "headers": {"tenant": "acme"}} for n in range(4000)
        ]

    def seconds(batches):
        with Gui(options.plugin) as gui:
            path = os.path.join(gui.home, "fetch.pcapng")
            script = json.dumps({"steps": [fetch(batches)], "mss": 32768})
            subprocess.run([options.kparse, "craft", "--output", path, "-"], input=script, text=True, check=True)
            gui.open(path, "-Y", "kparse.api")
            before = gui.cpu_seconds()
            gui.do("mousemove", 300, 101, "click", 1)  # The second row is the response.
            return gui.cpu_seconds() - before

    small = [{"codec": "snappy", "records": [record]} for record in records(68)]
    sides = partial(seconds, small), partial(seconds, [{"records": records(110)}])
    print_ratio("opening a 1 MB Fetch: 4,000 snappy batches, one uncompressed batch", *sides, options.runs)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("kparse")
    parser.add_argument("plugin")
    parser.add_argument("--runs", type=int, default=3)
    options = parser.parse_args()
    print("| comparison | first | second | ratio |\n|---|---|---|---|")
    if MINUTE.exists():
        header_filter(options)
    else:
        print(f"skipped: {MINUTE} is missing")
    if all(map(shutil.which, ("wireshark", "Xvfb", "xdotool"))):
        open_fetch(options)
    else:
        print("skipped: the GUI needs wireshark, xvfb and xdotool")


if __name__ == "__main__":
    main()
