# SPDX-License-Identifier: MIT
"""Lists the names that the command, the dissectors and the Python package offer now."""

import functools
import json
import re
import sys

from kit import conformance
from kit.paths import ROOT, TESTS
from released_inputs import CAPTURES, INCIDENTS, documents, output_of, run

OUTPUTS = [
    "report --format json",
    "report --details --lint --format json",
    "frames --format ndjson",
    "dump --format ndjson",
    "records --recognise --format ndjson",
    "groups --format json",
    "txns --format json",
    "trace --format json",
    "lint --format json",
    "lint --format ndjson",
    "audit --format json",
    "headers --format json",
]
INCIDENT_OUTPUTS = ["report --format json", "top --interval 20s --format ndjson"]
TABLES = [
    *(f"{command} --format csv" for command in "frames records audit headers groups txns top".split()),
    *(f"report --table {name}" for name in "summary incidents events topics brokers apis errors timeline".split()),
]


def members(value, path=""):
    """Each path in a JSON value, with its type; null fits any."""
    if isinstance(value, dict):
        return {m for key, v in value.items() for m in members(v, f"{path}.{key}") | {f"{path}.{key}"}}
    if isinstance(value, list):
        return {m for v in value for m in members(v, path + "[]")}
    return set() if value is None else {f"{path} {'number' if type(value) in (int, float) else type(value).__name__}"}


@functools.cache
def printed_members(kparse, command, capture):
    return set().union(*map(members, documents(run(kparse, *command.split(), capture).stdout)))


def rule_ids(kparse):
    return {rule["id"] for rule in json.loads(output_of(kparse, "rules", "--format", "json"))["rules"]}


def json_members(kparse):
    """The members of each JSON output."""

    def printed(command, captures):
        return set().union(*(printed_members(kparse, command, capture) for capture in captures))

    names = {}
    for command in OUTPUTS:
        names[command] = printed(command, CAPTURES + INCIDENTS if command.startswith("report") else CAPTURES)
    for command in INCIDENT_OUTPUTS:
        names[f"incidents: {command}"] = printed(command, INCIDENTS)
    return names


def csv_columns(kparse):
    """The columns of each CSV output, with their positions."""
    headers = {command: run(kparse, *command.split(), CAPTURES[0]).stdout.partition("\n")[0] for command in TABLES}
    return {
        command: {f"{place} {name}" for place, name in enumerate(header.split(",")) if name}
        for command, header in headers.items()
    }


def commands(kparse):
    return set(re.findall(r"^  ([a-z]+)  ", output_of(kparse, "--help"), re.M))


def listed_options(kparse, command):
    lines = re.findall(r"^  (-\S+(?: --\S+)?)", output_of(kparse, command, "--help"), re.M)
    if not lines:
        raise ValueError(f"{command} --help lists no options")
    return {option for line in lines for option in re.findall(r"--?[a-z][a-z-]*", line)}


def accepts(kparse, command, option):
    """An option that the help does not list may live on as a hidden alias."""
    return not re.search("no option|unknown|not expected|unrecogni", run(kparse, command, option).stderr, re.I)


def python_facts(*capture):
    return set(output_of(sys.executable, "-B", TESTS / "conformance/python_names.py", *capture).splitlines())


def wireshark_names(plugin, protocols=("kparse",)):
    rows = (line.split("\t") for line in output_of(*conformance.tshark(plugin), "-G", "fields").splitlines())
    preferences = output_of(*conformance.tshark(plugin), "-G", "defaultprefs")
    return {
        "tshark fields": {f"{row[2]} {row[3]}" for row in rows if row[0] == "F" and row[4] in protocols},
        "tshark preferences": set(re.findall(r"^#?(kparse\.[\w.]+):", preferences, re.M)),
    }


def lua_names(protocols=("kparse",)):
    found = wireshark_names(ROOT / "dissector/kparse.lua", protocols)
    return {f"lua {kind}": names for kind, names in found.items()}
