# SPDX-License-Identifier: MIT
"""What the tests of incidents and of diff share: running kparse, counting checks, and reading compressed captures."""

import json
import subprocess
import sys
import tempfile
from datetime import datetime
from pathlib import Path

from kit.packets import read_pcap
from kit.paths import TESTS
from kit.results import Checks
from kit.rewrite import Capture

SAMPLE = TESTS.parent / "samples" / "incidents" / "broker-stall.pcap.zst"


class Run(Checks):
    """Takes KPARSE and, optionally, the folder with the folders of real captures."""

    def __init__(self):
        super().__init__()
        self.scratch = tempfile.TemporaryDirectory()
        self.folder = Path(self.scratch.name)
        self.shared = Path(sys.argv[2]) if len(sys.argv) > 2 and Path(sys.argv[2]).is_dir() else None

    def incidents(self, *arguments):
        return self.json("report", "--no-lint", *arguments)["incidents"]

    def status(self, *arguments):
        return subprocess.run([self.kparse, *map(str, arguments)], capture_output=True, check=False).returncode

    def expect_lines(self, what, report, wanted, also=()):
        """`wanted` has a subject for each kind, as lines_of() writes it. Other failures must have a kind in `also`."""
        found = lines_of(report)
        shown = {kind: [line["subject"] for line in lines] for kind, lines in found.items()}
        for kind, subject in wanted.items():
            named = any(is_about(line, subject) for line in found.get(kind, ()))
            self.expect(f"{what}: {kind} is about {subject}", named, shown)
        others = [i for i in report["incidents"] if "! " + i["cause"] not in wanted and i["cause"] not in also]
        self.expect(f"{what}: no other failure", not others, [(i["cause"], i["summary"]) for i in others])

    def craft(self, name, script):
        source, capture = self.folder / f"{name}.json", self.folder / f"{name}.pcapng"
        source.write_text(json.dumps(script))
        self.run("craft", source, "--output", capture)
        return capture

    def unpack(self, path):
        plain = self.folder / path.stem
        subprocess.run(["zstd", "-qdf", path, "-o", plain], check=True)
        capture = Capture.read(plain) or Capture(*read_pcap(plain), frozenset())
        plain.unlink()
        return capture


def instant(text):
    """Seconds since 1970 of a time in RFC 3339."""
    return datetime.fromisoformat(text.rstrip("Z")[:23] + "+00:00").timestamp()


def brief(lines):
    return [(line["cause"], line["subject"]) for line in lines]


def lines_of(report):
    """The lines of a report by kind. That of a failure begins with "! ", as in the text."""
    found = {}
    for mark, member in ("! ", "incidents"), ("", "events"):
        for line in report[member]:
            found.setdefault(mark + line["cause"], []).append(line)
    return found


def is_about(line, subject):
    return subject.items() <= line["subject"].items()
