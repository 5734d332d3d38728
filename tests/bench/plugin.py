#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Times both dissectors, and prints a Markdown table of median CPU seconds with start-up. The two sides take turns.

The Kafka traffic is real. The Fetch is opened in the GUI, which needs wireshark, xvfb and xdotool. Without arguments
only the Lua file is timed, for which KPARSE_WIRESHARK_ROOT may name a chroot of tests/dissector/other-wireshark.sh.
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

from cluster import TILE, WORKLOADS
from kit.paths import TESTS, import_from

import_from(TESTS / "dissector")
from craft import Pcap
from gui import Gui
from lua_wireshark import LuaWireshark
from speed import measure
from traffic import fetch
from wireshark import Wireshark

# No record matches, so that both sides print the same.
HEADER_FILTER = 'kafka.header_key == "absent"'


def print_ratio(what, first, second, runs):
    a, b = map(statistics.median, zip(*((first(), second()) for _ in range(runs)), strict=True))
    print(f"| {what} | {a:.2f} | {b:.2f} | {a / b:.2f} |", flush=True)


def header_filter(options):
    with Wireshark(options.plugin) as plugin, Wireshark(None) as builtin:
        path = os.path.join(plugin.home, "cluster.pcap")
        subprocess.run(
            [sys.executable, TILE, WORKLOADS["cluster"][0], path, "5"], check=True, stdout=subprocess.DEVNULL
        )

        def seconds(shark, protocol, output):
            selection = ("-d", f"tcp.port==9092-9099,{protocol}", "-Y", HEADER_FILTER)
            return measure(shark.line("-n", "-r", path, *selection, *output))[0]

        for name, output in (("packet list", ()), ("`-T fields`", ("-T", "fields", "-e", "frame.number"))):
            sides = partial(seconds, plugin, "kparse", output), partial(seconds, builtin, "kafka", output)
            print_ratio(f"header filter, {name}: plugin, built-in", *sides, options.runs)


def write_other_traffic(path):
    """200,000 packets: HTTP, and a protocol that no dissector knows, so that the heuristics see it."""
    rng, parts = random.Random(1), []
    for port in 80, 7777:
        pcap = Pcap(path, port)
        for _ in range(25000):
            http = b"GET / HTTP/1.1\r\nHost: a\r\n\r\n", b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok"
            for side in 0, 1:
                pcap.packet(side, http[side] if port == 80 else b"data " + rng.randbytes(100).hex().encode())
                pcap.packet(1 - side, b"", 0x10)
        pcap.close()
        parts.append(Path(path).read_bytes())
    Path(path).write_bytes(parts[0] + parts[1][24:])


def lua_file(options):
    with LuaWireshark() as lua, Wireshark(None, root=lua.root) as builtin:
        busy, other = (os.path.join(lua.home, name) for name in ("busy.pcap", "other.pcap"))
        subprocess.run([sys.executable, TILE, WORKLOADS["busy"][0], busy, "1"], check=True, stdout=subprocess.DEVNULL)
        write_other_traffic(other)

        def compare(what, path, lua_words, builtin_words):
            def seconds(shark, words):
                return measure(shark.line("-n", "-r", lua.inside(path), *words))[0]

            sides = partial(seconds, lua, lua_words), partial(seconds, builtin, builtin_words)
            print_ratio(f"{what}: Lua, built-in of {lua.version}", *sides, options.runs)

        for what, words in ("loading", ()), ("header filter", ("-Y", HEADER_FILTER)):
            compare(what, busy, *(("-d", f"tcp.port==9092-9099,{name}", *words) for name in ("kparse", "kafka")))
        compare("no Kafka", other, (), ())
        compare("start-up", other, ("-c", "1"), ("-c", "1"))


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
    parser.add_argument("kparse", nargs="?")
    parser.add_argument("plugin", nargs="?")
    parser.add_argument("--runs", type=int, default=3)
    options = parser.parse_args()
    print("| comparison | first | second | ratio |\n|---|---|---|---|")
    lua_file(options)
    if not options.plugin:
        return
    header_filter(options)
    if all(map(shutil.which, ("wireshark", "Xvfb", "xdotool"))):
        open_fetch(options)
    else:
        print("skipped: the GUI needs wireshark, xvfb and xdotool")


if __name__ == "__main__":
    main()
