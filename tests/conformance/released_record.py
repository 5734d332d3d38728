# SPDX-License-Identifier: MIT
"""Records a build as the newest release."""

import json
import shutil
import sys

import released_files
import released_library
import released_names
from kit import releases
from kit.paths import ROOT
from released_inputs import CAPTURES, REAL, succeeded
from released_library import SUMMARY_PROGRAM

# Users write these files, and kparse only reads them.
USER_FILES = ["config.toml", "register.txt", "script.yaml"]
# The members of facts.json that are about stored files. Only the newest release has others.
LASTING_FACTS = ["stored", "known", "summary"]


def record(release, kparse, plugin, build):
    previous = releases.newest(releases.folders(release.parent))
    if releases.version(release) <= releases.version(previous):
        sys.exit(f"{release.name} is not a version after {previous.name}, and recorded releases are frozen")
    installation = released_library.install(build)
    facts = {
        **store_files(release / "stored", previous / "stored", kparse, installation),
        **names(kparse, plugin),
        "programs": run_programs(release / "programs", installation),
    }
    (release / "samples").mkdir(exist_ok=True)
    for source in released_library.sources(ROOT / "samples/code"):
        shutil.copy(source, release / "samples")
    write_facts(release, facts)
    releases.compress(release)
    keep_only_stored_files(previous)


def store_files(folder, previous, kparse, installation):
    folder.mkdir(parents=True, exist_ok=True)
    for name in USER_FILES:
        if not (folder / name).exists():
            shutil.copy(previous / name, folder)
    released_files.write(kparse, folder)
    succeeded(installation.build(SUMMARY_PROGRAM))
    (folder / "summary.json").write_text(installation.output(SUMMARY_PROGRAM, "analyse", CAPTURES[0], cwd=REAL))
    return {
        "stored": released_files.results(kparse, folder),
        "known": released_files.reported_rules(kparse),
        "summary": installation.output(SUMMARY_PROGRAM, "show", folder / "summary.json").splitlines(),
    }


def names(kparse, plugin):
    commands = sorted(released_names.commands(kparse))
    return {
        "options": {command: released_names.listed_options(kparse, command) for command in commands},
        "names": {
            "rules": released_names.rule_ids(kparse),
            **released_names.json_members(kparse),
            **released_names.csv_columns(kparse),
            **released_names.wireshark_names(plugin),
            **released_names.lua_names(),
            "python": released_names.python_facts() | released_names.python_facts(CAPTURES[0]),
        },
    }


def run_programs(folder, installation):
    printed = {}
    for source in released_library.sources(folder):
        succeeded(installation.build(source))
        printed[source.stem] = installation.output(source)
    return printed


def write_facts(release, facts):
    (release / "facts.json.gz").unlink(missing_ok=True)
    (release / "facts.json").write_text(json.dumps(facts, indent=0, default=sorted) + "\n")


def keep_only_stored_files(release):
    facts = releases.facts(releases.unpacked(release))
    write_facts(release, {key: value for key, value in facts.items() if key in LASTING_FACTS})
    for folder in (release / "programs", release / "samples"):
        if folder.exists():
            shutil.rmtree(folder)
