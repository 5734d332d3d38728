#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Checks the two promises to users, against the records of the releases.

1. A program that follows the manual of the newest release still works. A name may go only if the changelog's section
   "Upgrading" of a later release has it in backticks: see upgrading.py.
2. The files that users stored with any release still open, whole. There is no exception.

  command        commands, options, JSON members, CSV columns and rule ids; the files that the command opens
  python-names   the Python package's names and parameters
  python-tables  its table columns; run this through tests/bindings/python/environment.py
  wireshark      the plugin's fields and preferences; needs --plugin
  lua            the Lua dissector's fields and preferences
  library        C and C++ programs and samples; the summaries that Summary::serialize wrote; needs --build

The JSON members are those that the release printed for the captures in released_inputs.py. If a corrected result
empties a list there, --skip its members.
"""

import argparse
import concurrent.futures
import fnmatch
import functools
import json
import os
import re
from pathlib import Path

import released_files
import released_library
import released_names
import upgrading
from kit import conformance, releases
from kit.paths import ROOT
from released_inputs import CAPTURES, succeeded
from released_library import SUMMARY_PROGRAM
from released_record import record

# The Python facts that only the built package can give.
PYTHON_RESULT = re.compile(r"\w+ has |round trip |records \d")
# Of the names that a dissector shares with this version's built-in one, some are listed only under "kafka".
PROTOCOLS = ("kparse", "kafka")


class Checks:
    """Each public method is a part, and adds its results to the tally."""

    def __init__(self, args):
        self.args = args
        self.tally = conformance.Tally(args)
        self.releases = releases.all_releases(args.records)
        self.newest = releases.newest(self.releases)
        self.facts = releases.facts(self.newest)
        self.steps = upgrading.announced(args.changelog.read_text(encoding="utf-8"), self.newest.name)

    def command(self):
        for release in self.releases:
            with self.tally.guard(f"{release.name}: stored files"):
                self._stored_files(release)
        kparse, names = self.args.kparse, self.facts["names"]
        self._commands_and_options()
        self._names("rules", upgrading.plain_names, names["rules"], released_names.rule_ids(kparse))
        self._kinds(upgrading.json_members, released_names.json_members(kparse))
        self._kinds(upgrading.csv_columns, released_names.csv_columns(kparse))

    def python_names(self):
        names = [name for name in self.facts["names"]["python"] if not PYTHON_RESULT.match(name)]
        self._names("Python names", upgrading.python_names, names, released_names.python_facts())

    def python_tables(self):
        names = [name for name in self.facts["names"]["python"] if PYTHON_RESULT.match(name)]
        self._names("Python tables", upgrading.python_names, names, released_names.python_facts(CAPTURES[0]))

    def wireshark(self):
        self._kinds(upgrading.plain_names, released_names.wireshark_names(self.args.plugin, PROTOCOLS))

    def lua(self):
        self._kinds(upgrading.plain_names, released_names.lua_names(PROTOCOLS))

    def library(self):
        installation = released_library.install(self.args.build)
        samples = released_library.sources(self.newest / "samples")
        with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
            for source, compiled in zip(samples, pool.map(installation.check_syntax, samples), strict=True):
                self.tally.add(f"{self.newest.name}: sample {source.name}", self._compiler_errors(compiled))
        for name, expected in self.facts["programs"].items():
            with self.tally.guard(f"{self.newest.name}: program {name}"):
                self._program(installation, name, expected)
        succeeded(installation.build(SUMMARY_PROGRAM))
        for release in self.releases:
            with self.tally.guard(f"{release.name}: summary.json"):
                self._stored_summary(installation, release)

    def _names(self, kind, rule, released, present):
        problems = [
            f"{name} was removed or changed without an upgrade step"
            for name in rule(released, present, self.steps)
            if not any(fnmatch.fnmatch(name, glob) for glob in self.args.skip)
        ]
        self.tally.add(f"{self.newest.name}: {kind}", problems)

    def _kinds(self, rule, present):
        for kind, names in present.items():
            if kind in self.facts["names"]:  # An output may be newer than the release.
                self._names(kind, rule, self.facts["names"][kind], names)

    def _commands_and_options(self):
        kparse, options = self.args.kparse, self.facts["options"]
        commands = released_names.commands(kparse)
        self._names("commands", upgrading.commands, options, commands)
        for command in sorted(commands & set(options)):
            listed = released_names.listed_options(kparse, command)
            accepts = functools.partial(released_names.accepts, kparse, command)
            hidden = set(filter(accepts, set(options[command]) - listed))
            self._names(f"options of {command}", upgrading.plain_names, options[command], listed | hidden)

    def _compiler_errors(self, compiled):
        if not compiled.returncode or upgrading.explains_compiler_error(compiled.stderr, self.steps):
            return []
        return re.findall("(?:error: |undefined reference).*", compiled.stderr) or [compiled.stderr]

    def _program(self, installation, name, expected):
        [source] = [source for source in released_library.sources(self.newest / "programs") if source.stem == name]
        built = installation.build(source)
        if built.returncode:
            problems = self._compiler_errors(built)
        else:
            problems = conformance.differences(installation.output(source).splitlines(), expected.splitlines())
        self.tally.add(f"{self.newest.name}: program {name}", problems)

    def _stored_files(self, release):
        kparse, folder, facts = self.args.kparse, release / "stored", releases.facts(release)
        results = released_files.results(kparse, folder)
        self.tally.add(
            f"{release.name}: stored files",
            conformance.differences(results, released_files.in_current_terms(facts["stored"])),
        )
        rules = released_files.reported_rules(kparse, "--baseline", folder / "baseline.json") & set(facts["known"])
        self.tally.add(f"{release.name}: baseline.json", [f"{rule} is no longer suppressed" for rule in sorted(rules)])

    def _stored_summary(self, installation, release):
        file, facts = release / "stored/summary.json", releases.facts(release)
        if not file.exists() and "summary" not in facts:  # 0.1.0 could not store one.
            return
        results = installation.output(SUMMARY_PROGRAM, "show", file).splitlines()
        rewritten = json.loads(installation.output(SUMMARY_PROGRAM, "rewrite", file))
        stored = conformance.load(file)["summary"]
        # The signals are converted into those of today's kinds of events. The results show what they still say.
        for part in (stored, *stored.get("unselected", ())):
            (part.get("observations") or {}).pop("signals", None)
            # Leftover bytes may be those of a record, which a summary no longer holds.
            for finding in (f for s in part.get("shards", ()) for f in (s.get("findings") or {}).get("findings", ())):
                if finding["rule"] == "KP-FRAME-TRAIL":
                    finding["message"] = re.sub(r":( [0-9a-f]{2})+\b", "", finding["message"])
        lost = released_library.losses(rewritten["summary"], stored)
        problems = conformance.differences(results, released_files.in_current_terms(facts["summary"])) + [
            f"{path} was lost" for path in lost
        ]
        self.tally.add(f"{release.name}: summary.json", problems)


PARTS = {
    "command": Checks.command,
    "python-names": Checks.python_names,
    "python-tables": Checks.python_tables,
    "wireshark": Checks.wireshark,
    "lua": Checks.lua,
    "library": Checks.library,
}


def arguments():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("kparse", type=os.path.abspath, help="the path of the command")
    parser.add_argument("records", type=conformance.DATA.joinpath, help="a folder of tests/data, or an absolute path")
    parser.add_argument("--part", choices=PARTS, default="command")
    parser.add_argument("--plugin", type=os.path.abspath, help="the Wireshark plugin")
    parser.add_argument("--build", type=os.path.abspath, help="a finished CMake build")
    parser.add_argument("--changelog", type=Path, default=ROOT / "CHANGELOG.md", help="the file with the upgrade steps")
    parser.add_argument("--skip", metavar="GLOB", action="append", default=[], help="leave these names out")
    parser.add_argument("--record", metavar="VERSION", help="first record this build; needs what all parts need")
    parser.add_argument("-v", action="store_true", help="show what passed, and every difference in full")
    args = parser.parse_args()
    for part, option in (("wireshark", "plugin"), ("library", "build")):
        if (args.record or args.part == part) and not getattr(args, option):
            parser.error(f"--{option} is required")
    return args


def main():
    args = arguments()
    if args.record:
        record(args.records / args.record, args.kparse, args.plugin, args.build)
    checks = Checks(args)
    with checks.tally.guard(args.part):
        PARTS[args.part](checks)
    checks.tally.end()


if __name__ == "__main__":
    main()
