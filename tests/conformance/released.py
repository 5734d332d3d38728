#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""What users wrote against a release still works. Each release has a folder with its facts.json,
which may be compressed.

  command        options, JSON members, CSV columns, rule ids, and files that the release wrote or read
  python-names   the Python package's names and parameters
  python-tables  its table columns; run this through tests/bindings/python/environment.py
  wireshark      the plugin's fields and preferences; needs --plugin
  lua            the Lua dissector's fields and preferences
  library        C and C++ names and programs, against a temporary installation; needs --build

The JSON members are those that the release printed for the captures listed here. If a corrected result empties a list
there, --skip its members.
"""

import concurrent.futures
import functools
import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from kit import conformance, releases

LUA = conformance.TESTS.parent / "dissector/kparse.lua"
REAL = conformance.DATA / "captures/real"
CAPTURES = [
    "kafka4/b-txn-tv2.pcap",
    "kafka4/b-group-classic-static.pcap",
    "kafka4/b-cluster-broker-restart.pcap",
    "kafka4/b-share-group.pcap",
    "kafka4/b-lossy-large.pcap",
    "kafka4/b-err-too-large.pcap",
    "security/sasl-plain-java.pcap",
]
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
]
TABLES = ["frames --format csv", "records --format csv", "audit --format csv"]
INCIDENTS = ["../incidents/broker-stall-a.pcap.zst", "../incidents/open-transaction-a.pcap.zst"]
INCIDENT_OUTPUTS = ["report --format json", "top --interval 20s --format ndjson"]
# Programs that need more than the core library: the pkg-config names, and the program's arguments.
PROGRAMS = {
    "list_requests": ("kparse", ["requests.bin"]),
    "request_headers": ("kparse-protocol", ["produce.bin"]),
    "count_headers": ("kparse", ["records.bin"]),
    "analysis": ("kparse-analysis", [REAL / CAPTURES[0], "../stored/summary.json"]),
    "decode_values": ("kparse-analysis kparse-serde", ["orders.pcapng"]),
    "c_interface": ("kparse-c", ["orders.pcapng"]),
}
# The Python facts that only the built package can give.
PYTHON_RESULT = re.compile(r"\w+ has |round trip |records \d")


def run(*command, cwd=REAL, env=None):
    return subprocess.run(
        command, cwd=cwd, env=env, stdin=subprocess.DEVNULL, capture_output=True, text=True, errors="replace"
    )


@functools.cache
def output_of(*command):
    done = run(*command)
    if done.returncode:
        raise ValueError(f"{' '.join(map(str, command))}: exit status {done.returncode}: {done.stderr}")
    return done.stdout


def documents(text):
    try:
        return [json.loads(text)]
    except ValueError:
        return [json.loads(line) for line in text.split("\n") if line.strip()]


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


def command_names(kparse):
    """The names that scripts rely on, by kind."""
    names = {"rules": {rule["id"] for rule in json.loads(output_of(kparse, "rules", "--format", "json"))["rules"]}}
    for command in OUTPUTS:
        captures = CAPTURES + INCIDENTS if command.startswith("report") else CAPTURES
        names[command] = set().union(*(printed_members(kparse, command, capture) for capture in captures))
    for command in INCIDENT_OUTPUTS:
        names[f"incidents: {command}"] = set().union(
            *(printed_members(kparse, command, capture) for capture in INCIDENTS)
        )
    for command in TABLES:
        header = run(kparse, *command.split(), CAPTURES[0]).stdout.partition("\n")[0]
        names[command] = {f"{place} {name}" for place, name in enumerate(header.split(","))}
    return names


def listed_options(kparse, command):
    lines = re.findall(r"^  (-\S+(?: --\S+)?)", output_of(kparse, command, "--help"), re.M)
    if not lines:
        raise ValueError(f"{command} --help lists no options")
    return {option for line in lines for option in re.findall(r"--?[a-z][a-z-]*", line)}


def python_facts(*capture):
    return set(
        output_of(sys.executable, "-B", Path(__file__).resolve().with_name("python_names.py"), *capture).splitlines()
    )


def wireshark_names(plugin, protocols=("kparse",)):
    rows = (line.split("\t") for line in output_of(*conformance.tshark(plugin), "-G", "fields").splitlines())
    preferences = output_of(*conformance.tshark(plugin), "-G", "defaultprefs")
    return {
        "tshark fields": {f"{row[2]} {row[3]}" for row in rows if row[0] == "F" and row[4] in protocols},
        "tshark preferences": set(re.findall(r"^#?(kparse\.[\w.]+):", preferences, re.M)),
    }


def lua_names(protocols=("kparse",)):
    return {f"lua {kind}": names for kind, names in wireshark_names(LUA, protocols).items()}


def reported_rules(kparse, *options):
    findings = documents(output_of(kparse, "lint", "--no-config", *options, "--format", "ndjson", *CAPTURES))
    return {finding["rule"] for finding in findings}


def merged(kparse, folder, name):
    """What the saved summaries of a release still say, if it had any."""
    parts = sorted(folder.glob("*.kps"))
    if not parts:
        return {}
    report = json.loads(run(kparse, "merge", "--format", "json", *parts).stdout or "null")
    return {
        name: report
        and [
            [report["seen"][k] for k in ("requests", "matched", "records")],
            sorted([a["api"], a["requests"]] for a in report["apis"]),
            [[i["cause"], i["culprit"]["broker"]] for i in report["incidents"][:1]],
        ]
    }


def stored(kparse, folder):
    """What each kind of stored file makes the command say."""
    with tempfile.TemporaryDirectory() as scratch:
        run(kparse, "craft", folder / "script.yaml", f"{scratch}/made.pcapng")
        made = documents(
            run(
                kparse, "records", "--draft-headers", "kip82-varint", "--format", "ndjson", "made.pcapng", cwd=scratch
            ).stdout
        )
    lint = run(kparse, "lint", "--config", folder / "config.toml", "--format", "ndjson", CAPTURES[0])
    diff = run(kparse, "diff", "--format", "json", folder / "report.json", folder / "report.json")
    return {
        **merged(kparse, folder, "saved summaries"),
        **merged(kparse, folder / "whole", "saved summary without shards"),
        **merged(kparse, folder / "selected", "saved summary of one client"),
        "script.yaml": [[r[k] for k in ("time", "topic", "key", "value", "headers")] for r in made],
        "config.toml": [lint.returncode, any(f["rule"] == "KP-SLOW" for f in documents(lint.stdout))],
        "register.txt": "acme.tenant"
        in run(kparse, "headers", "--register", "--header-register", folder / "register.txt").stdout,
        "report.json": [diff.returncode, run(kparse, "diff", folder / "report.json", CAPTURES[1]).returncode],
    }


@functools.cache
def installation(build):
    """A temporary folder, which lasts until the program ends."""
    prefix = tempfile.TemporaryDirectory()
    for component in ("development", "c_library"):
        output_of("cmake", "--install", build, "--prefix", prefix.name, "--component", component)
    return prefix


def programs(build, folder):
    """What each program prints, built against the installed library."""
    prefix = Path(installation(build).name)
    env = dict(
        os.environ, PKG_CONFIG_PATH=":".join(map(str, prefix.rglob("pkgconfig"))), LD_LIBRARY_PATH=str(prefix / "lib")
    )
    printed = {}
    for source in sorted([*folder.glob("*.cpp"), *folder.glob("*.c")]):
        packages, inputs = PROGRAMS.get(source.stem, ("kparse", []))
        flags = run(
            "pkg-config", f"--define-variable=prefix={prefix}", "--cflags", "--libs", *packages.split(), env=env
        )
        compiler = ["gcc"] if source.suffix == ".c" else ["g++", "-std=c++20"]
        binary = prefix / source.stem
        built = run(*compiler, source, *flags.stdout.split(), "-o", binary)
        printed[source.stem] = built.stderr if built.returncode else run(binary, *inputs, cwd=folder, env=env).stdout
    return printed


def contains(now, was):
    """A JSON object may have gained members."""
    if isinstance(now, dict) and isinstance(was, dict):
        return all(key in now and contains(now[key], value) for key, value in was.items())
    return now == was


def same_output(now, was):
    def parsed(line):
        try:
            return json.loads(line)
        except ValueError:
            return line

    now, was = now.splitlines(), was.splitlines()
    return len(now) == len(was) and all(contains(parsed(a), parsed(b)) for a, b in zip(now, was, strict=False))


def removed(args, released, present):
    return [f"{name} was removed" for name in sorted(set(released) - present) if conformance.wanted(args, name)]


def check_command(args, release, facts):
    for command, options in facts["options"].items():
        present = listed_options(args.kparse, command)
        for option in set(options) - present:  # it may live on as a hidden alias
            if not re.search(
                "no option|unknown|not expected|unrecogni", run(args.kparse, command, option).stderr, re.I
            ):
                present.add(option)
        yield f"options of {command}", removed(args, options, present)
    for kind, names in command_names(args.kparse).items():
        if kind in facts["names"]:
            yield kind, removed(args, facts["names"][kind], names)
    yield "stored files", conformance.differences(stored(args.kparse, release / "stored"), facts["stored"])
    rules = reported_rules(args.kparse, "--baseline", release / "stored/baseline.json") & set(facts["known"])
    yield (
        "baseline.json",
        [f"{rule} is no longer suppressed" for rule in sorted(rules) if conformance.wanted(args, rule)],
    )


def check_python_names(args, release, facts):
    if names := [name for name in facts["names"].get("python", []) if not PYTHON_RESULT.match(name)]:
        yield "Python names", removed(args, names, python_facts())


def check_python_tables(args, release, facts):
    if names := [name for name in facts["names"].get("python", []) if PYTHON_RESULT.match(name)]:
        yield "Python tables", removed(args, names, python_facts(CAPTURES[0]))


def check_wireshark(args, release, facts):
    # The plugin registers only those kafka.* fields that this version's built-in dissector lacks.
    for kind, names in wireshark_names(args.plugin, ("kparse", "kafka")).items():
        yield kind, removed(args, facts["names"][kind], names)


def check_lua(args, release, facts):
    # A name that this version's built-in dissector has too is listed only once, under that protocol.
    for kind, names in lua_names(("kparse", "kafka")).items():
        if kind in facts["names"]:  # Releases before 0.6.0 have no Lua dissector on record.
            yield kind, removed(args, facts["names"][kind], names)


def check_library(args, release, facts):
    compiler = ["g++", "-std=c++20", "-fsyntax-only", f"-I{installation(args.build).name}/include"]

    def check_header(source):
        built = run(*compiler, source)
        return f"api/{source.name}", (
            re.findall("error: .*", built.stderr) or [built.stderr]
        ) if built.returncode else []

    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        yield from pool.map(check_header, sorted(release.glob("api/*.cpp")))
    for name, printed in programs(args.build, release / "programs").items():
        yield f"program {name}", [] if same_output(printed, facts["programs"][name]) else [printed or "prints nothing"]


def record(args, release):
    kparse, folder = args.kparse, release / "stored"
    output_of(kparse, "report", "--format", "json", "-o", folder / "report.json", CAPTURES[0])
    output_of(kparse, "lint", "--no-config", "--write-baseline", folder / "baseline.json", *CAPTURES)
    for shard in (0, 1):
        output_of(kparse, "report", "--shard", f"{shard}/2", "--save", folder / f"{shard}.kps", INCIDENTS[0])
    (folder / "whole").mkdir(exist_ok=True)  # Shards save events, and a whole capture saves changes and series.
    output_of(kparse, "report", "--save", folder / "whole/0.kps", INCIDENTS[0])
    (folder / "selected").mkdir(exist_ok=True)  # It also has the traffic of the other clients.
    output_of(kparse, "report", "--client", "checkout-api", "--save", folder / "selected/0.kps", INCIDENTS[0])
    commands = re.findall(r"^  ([a-z]+)  ", output_of(kparse, "--help"), re.M)
    facts = {
        "options": {command: listed_options(kparse, command) for command in commands},
        "names": {
            **command_names(kparse),
            **wireshark_names(args.plugin),
            **lua_names(),
            "python": python_facts() | python_facts(CAPTURES[0]),
        },
        "stored": stored(kparse, folder),
        "programs": programs(args.build, release / "programs"),
        "known": reported_rules(kparse),
    }
    (release / "facts.json").write_text(json.dumps(facts, indent=0, default=sorted) + "\n")
    releases.compress(release)


PARTS = {
    "command": check_command,
    "python-names": check_python_names,
    "python-tables": check_python_tables,
    "wireshark": check_wireshark,
    "lua": check_lua,
    "library": check_library,
}


def main():
    parser = conformance.parser(__doc__)
    parser.add_argument("--part", choices=PARTS, default="command")
    parser.add_argument("--plugin", type=os.path.abspath, help="the Wireshark plugin")
    parser.add_argument("--build", type=os.path.abspath, help="a finished CMake build")
    parser.add_argument(
        "--record", metavar="NAME", help="first record this build as a release; needs what all parts need"
    )
    args = parser.parse_args()
    for part, option in (("wireshark", "plugin"), ("library", "build")):
        if (args.record or args.part == part) and not getattr(args, option):
            parser.error(f"--{option} is required")
    if args.record:
        record(args, conformance.DATA / args.set / args.record)
    tally = conformance.Tally(args)
    for facts in conformance.files(args, "*/facts.json*"):
        release = releases.unpacked(facts.parent)
        with tally.guard(release.name):
            for name, problems in PARTS[args.part](args, release, conformance.load(release / "facts.json")):
                tally.add(f"{release.name}: {name}", problems)
    tally.end()


if __name__ == "__main__":
    main()
