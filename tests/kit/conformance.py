# SPDX-License-Identifier: MIT
"""What the conformance tests share: finding the data, running kparse, comparing JSON and counting results."""

import argparse
import contextlib
import fnmatch
import functools
import gzip
import ipaddress
import json
import os
import subprocess
import sys
from pathlib import Path

from kit.paths import TESTS
from kit.tally import conclude

DATA = TESTS / "data"
SHARED = Path(os.environ.get("KPARSE_SHARED") or TESTS / "../../shared").resolve()


def parser(description):
    result = argparse.ArgumentParser(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)
    result.add_argument("kparse", type=os.path.abspath, help="the path of the command")
    result.add_argument("set", help="a folder of tests/data and KPARSE_SHARED, or an absolute path; a,b names several")
    result.add_argument("--only", metavar="PATTERN", help="check the names that match this glob or contain this text")
    result.add_argument("--skip", metavar="GLOB", action="append", default=[], help="leave these names out")
    result.add_argument("-v", action="store_true", help="show what passed, and every difference in full")
    return result


def wanted(args, name):
    if any(fnmatch.fnmatch(name, glob) for glob in args.skip):
        return False
    return not args.only or args.only in name or fnmatch.fnmatch(name, args.only)


def collect(args, read):
    """Joins the dictionaries that read(folder) returns. KPARSE_SHARED adds only keys that the repository lacks."""
    found = {}
    for name in args.set.split(","):
        for folder in (DATA / name, SHARED / name):
            if folder.is_dir():
                for key, value in read(folder).items():
                    found.setdefault((name, key), value)
    return list(found.values())


def files(args, pattern):
    return collect(args, lambda folder: {path.relative_to(folder): path for path in sorted(folder.glob(pattern))})


def entries(args, read):
    """The wanted entries of the lists that read(folder) returns, each with its "folder" added."""
    found = collect(args, lambda folder: {entry["name"]: {**entry, "folder": folder} for entry in read(folder)})
    return [entry for entry in found if wanted(args, entry["name"])]


def manifest(args):
    return entries(args, lambda folder: load(folder / "manifest.json"))


def capture(entry):
    return entry["folder"] / entry["file"]


def log(entry, kind):
    """The "requests" that the broker logged or the "records" that the applications logged; None without a log."""
    for suffix in ("jsonl", "jsonl.gz"):
        path = capture(entry).with_name(f"{entry['name']}.{kind}.{suffix}")
        if path.exists():
            return lines(path)
    return None


def load(path):
    return json.loads(path.read_bytes())


def table(name):
    """A two-column file of tests/data, as a dictionary."""
    return dict(line.split("\t") for line in (DATA / name).read_text().splitlines()[1:])


def address(text):
    """Normalises ip:port. The broker's log neither shortens IPv6 addresses nor puts them in brackets."""
    ip, _, port = text.rpartition(":")
    return str(ipaddress.ip_address(ip.strip("[]"))), int(port)


@functools.cache
def tshark(plugin):
    """The command that runs tshark with this plugin. Ends the test as skipped if that command skips itself."""
    command = (sys.executable, "-B", TESTS / "dissector/tshark.py", plugin)
    trial = subprocess.run([*command, "--version"], capture_output=True, text=True, check=False)
    if trial.returncode == 77:
        print(trial.stdout, end="")
        sys.exit(77)
    return command


def run(args, *words, stdin="", statuses=(0,)):
    """Returns kparse's standard output. Raises ValueError for an exit status that is not listed."""
    done = subprocess.run([args.kparse, *words], input=stdin.encode(), capture_output=True, timeout=600)
    if done.returncode not in statuses:
        raise ValueError(f"{words[0]}: exit status {done.returncode}: {done.stderr.decode(errors='replace')[-300:]}")
    return done.stdout.decode()


def ndjson(text, source):
    """The JSON values of a text with one a line (not splitlines: strings may hold U+2028 and the like)."""
    out = []
    for i, line in enumerate(text.split("\n")):
        if line.strip():
            try:
                out.append(json.loads(line))
            except ValueError as e:
                raise ValueError(f"{source}: line {i + 1} is not JSON: {e}") from e
    return out


def lines(path):
    """The lines of a .jsonl or .jsonl.gz as JSON."""
    with (gzip.open if path.suffix == ".gz" else open)(path, "rb") as f:
        return [json.loads(x) for x in f if x.strip()]


def same(a, b):
    """Equal as JSON numbers and strings: 1 is 1.0 but not true, NaN is NaN."""
    if isinstance(a, bool) or isinstance(b, bool):
        return a is b
    if isinstance(a, float) and isinstance(b, float) and a != a and b != b:
        return True
    return a == b


def differences(ours, theirs, path="", skip=lambda path, ours, theirs: False, out=None):
    """Lists the paths at which two JSON values differ, with both values."""
    out = [] if out is None else out
    if skip(path, ours, theirs):
        return out
    if isinstance(ours, dict) and isinstance(theirs, dict):
        for k in list(theirs) + [k for k in ours if k not in theirs]:
            p = f"{path}.{k}" if path else k
            if k not in ours:
                if not skip(p, None, theirs[k]):
                    out.append(f"{p}: missing, truth {brief(theirs[k])}")
            elif k not in theirs:
                if not skip(p, ours[k], None):
                    out.append(f"{p}: invented, ours {brief(ours[k])}")
            else:
                differences(ours[k], theirs[k], p, skip, out)
    elif isinstance(ours, list) and isinstance(theirs, list):
        if len(ours) != len(theirs):
            out.append(f"{path}: ours has {len(ours)} elements, truth {len(theirs)}")
        for i, (a, b) in enumerate(zip(ours, theirs, strict=False)):
            differences(a, b, f"{path}[{i}]", skip, out)
    elif not same(ours, theirs):
        out.append(f"{path}: ours {brief(ours)}, truth {brief(theirs)}")
    return out


FULL = False


def brief(v):
    s = json.dumps(v, ensure_ascii=False, default=repr)
    return s if FULL or len(s) <= 80 else s[:77] + "..."


class Tally:
    """Prints the problems and a total, and sets the exit status. Checking nothing is a failure."""

    def __init__(self, args):
        global FULL
        FULL = args.v
        self.v, self.checked, self.wrong = args.v, 0, 0

    def add(self, name, problems, summary=""):
        self.checked += 1
        if not problems:
            if self.v:
                print(f"ok     {name}  {summary}")
            return
        self.wrong += 1
        print(f"WRONG  {name}  {summary}  {len(problems)} problem{'s' * (len(problems) > 1)}")
        for p in problems[: None if self.v else 5]:
            print(f"         {p}")
        if len(problems) > 5 and not self.v:
            print(f"         ... and {len(problems) - 5} more (-v shows all)")

    @contextlib.contextmanager
    def guard(self, name):
        """Counts a failed command or malformed output as one failure, so that the other checks still run."""
        try:
            yield
        except (ValueError, KeyError, TypeError, AttributeError, subprocess.TimeoutExpired) as error:
            self.add(name, [f"{type(error).__name__}: {error}"])

    def end(self):
        sys.exit(conclude(self.checked, self.wrong))
