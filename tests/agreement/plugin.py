#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Runs compare.py or stats.py of tests/dissector on a set's captures. Unknown options are passed on."""

import os
import sys

from kit import conformance
from kit.tally import conclude


def main():
    parser = conformance.parser(__doc__)
    parser.add_argument("script", choices=["compare", "stats"])
    parser.add_argument("plugin")
    args, options = parser.parse_known_args()
    captures = [
        path
        for path in conformance.files(args, "**/*")
        if path.name.removesuffix(".gz").endswith((".pcap", ".pcapng")) and conformance.wanted(args, path.name)
    ]
    # Starting Wireshark for each capture takes minutes, and proves nothing if the command shows no message at all.
    if not any(conformance.run(args, "frames", "--format", "ndjson", path, statuses=(0, 1, 3)) for path in captures):
        sys.exit(conclude(0, 0))
    script = conformance.TESTS / "dissector" / f"{args.script}.py"
    os.execv(
        sys.executable, [sys.executable, "-B", script, args.kparse, args.plugin, *captures, *options, *["-v"] * args.v]
    )


if __name__ == "__main__":
    main()
