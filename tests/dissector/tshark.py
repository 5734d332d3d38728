#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""tshark.py PLUGIN [TSHARK ARGUMENT...]: runs tshark with a plugin that is not installed, also as root.

PLUGIN is kparse.so or kparse.lua.
Wireshark loads no personal plugins for root, so tshark then runs as "nobody". A capture named with -r is copied to
where that user can read it. The output and the exit status are tshark's.
"""

import os
import shutil
import subprocess
import sys

from wireshark import Wireshark


def main() -> int:
    if len(sys.argv) < 2 or not os.path.isfile(sys.argv[1]):
        print(__doc__, file=sys.stderr)
        return 2
    plugin, *arguments = sys.argv[1:]
    is_lua = plugin.endswith(".lua")
    with Wireshark(None if is_lua else plugin) as shark:
        if is_lua:
            shutil.copy(plugin, shark.folder("home/.local/lib/wireshark/plugins"))
        for index in range(1, len(arguments)):
            if arguments[index - 1] in ("-r", "--read-file") and os.path.isfile(arguments[index]):
                arguments[index] = shark.readable(arguments[index])
        return subprocess.run(shark.line(*arguments)).returncode


if __name__ == "__main__":
    sys.exit(main())
