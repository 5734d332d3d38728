#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Runs the linters on every file that exempt.txt does not list.

The last line is "N checked, N wrong, N skipped" and counts steps. The exit status is 1 if a step found something.

The linters are clang-format, clang-tidy, ruff, mypy, shellcheck and luacheck. clang-tidy needs a finished build.
"""

import argparse
import functools
import os
import shutil
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

import exempt
from exempt import ROOT
from tidy import Tidy

VENV = ROOT / "build" / "venv"
REQUIREMENTS = Path(__file__).with_name("requirements.txt")
NOT_SOURCE = (ROOT / "build", ROOT / ".git", ROOT / "tests" / "data")  # the releases' programs are frozen


class Skipped(Exception):
    """A step lacks something from outside the source tree."""


def source_files() -> Iterator[Path]:
    """Walks the tree itself, since a tarball has no git index. Paths are relative to ROOT."""
    for folder, subfolders, names in os.walk(ROOT):
        if "CMakeCache.txt" in names or "pyvenv.cfg" in names:
            subfolders.clear()
            continue
        subfolders[:] = [name for name in subfolders if Path(folder, name) not in NOT_SOURCE]
        yield from (Path(folder, name).relative_to(ROOT) for name in names)


def is_test(file: Path) -> bool:
    return file.is_relative_to("tests") and not file.is_relative_to("tests/project/style")


@functools.cache
def install_from_pypi() -> str:
    """Brings the virtual environment up to date. Returns why that failed, or nothing."""
    installed = VENV / REQUIREMENTS.name
    if installed.exists() and installed.read_text() == REQUIREMENTS.read_text():
        return ""
    pip = [str(VENV / "bin" / "pip"), "install", "--quiet", "--disable-pip-version-check", "--retries", "1"]
    for command in ([sys.executable, "-m", "venv", "--clear", str(VENV)], [*pip, "-r", str(REQUIREMENTS)]):
        done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        if done.returncode:
            return "it could not be installed from PyPI: " + done.stdout.strip().rpartition("\n")[2]
    shutil.copy(REQUIREMENTS, installed)
    return ""


def from_pypi(program: str) -> str:
    if reason := install_from_pypi():
        raise Skipped(reason)
    return str(VENV / "bin" / program)


def run(command: Sequence[str], files: Sequence[Path]) -> list[str]:
    """Returns the output of a linter that fails."""
    if not files:
        return []
    done = subprocess.run([*command, *files], cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    return [done.stdout.rstrip()] if done.returncode else []


class Linters:
    """Each step returns its findings."""

    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.exempt = exempt.read()
        wanted = [path.resolve() for path in options.paths] or [ROOT]
        files = sorted(
            file
            for file in source_files()
            if str(file) not in self.exempt and any((ROOT / file).is_relative_to(path) for path in wanted)
        )
        self.cpp = [file for file in files if file.suffix in (".c", ".cpp", ".h")]
        self.python = [file for file in files if file.suffix in (".py", ".pyi")]
        self.lua = [file for file in files if file.suffix == ".lua" and file.is_relative_to("dissector/lua")]
        self.shell = [file for file in files if file.suffix == ".sh" or file.parent == Path(".ci")]

    def exempt_files(self) -> list[str]:
        return exempt.missing_files(self.exempt)

    def exempt_history(self) -> list[str]:
        if not exempt.has_history():
            raise Skipped(f"the git history since {exempt.BASE} is not here")
        return exempt.history_problems(self.exempt)

    def clang_format(self) -> list[str]:
        return run(["clang-format-22", *(["-i"] if self.options.fix else ["--dry-run", "--Werror"])], self.cpp)

    def ruff_format(self) -> list[str]:
        return run([from_pypi("ruff"), "format", *([] if self.options.fix else ["--diff"])], self.python)

    def ruff_check(self) -> list[str]:
        fix = ["--fix"] if self.options.fix else []
        return run([from_pypi("ruff"), "check", "--output-format=concise", *fix], self.python)

    def mypy(self) -> list[str]:
        # Silent imports keep findings in exempt modules out.
        mypy = [from_pypi("mypy"), "--strict", "--follow-imports=silent", "--cache-dir=build/mypy-cache"]
        return run(mypy, [file for file in self.python if not is_test(file)])

    def shellcheck(self) -> list[str]:
        return run(["shellcheck", "--external-sources", "--format=gcc"], self.shell)

    def luacheck(self) -> list[str]:
        return run(["luacheck", "--no-color", "--quiet", "--config", "dissector/lua/.luacheckrc"], self.lua)

    def clang_tidy(self, analyzer: bool = False) -> list[str]:
        build = self.options.build.resolve()
        if not (build / "compile_commands.json").exists():
            return [f"{build} has no compile_commands.json: build it first, or name another build with --build"]
        return Tidy(build, analyzer).findings({ROOT / file for file in self.cpp})


STEPS: dict[str, Callable[[Linters], list[str]]] = {
    "exempt-files": Linters.exempt_files,
    "exempt-history": Linters.exempt_history,
    "clang-format": Linters.clang_format,
    "ruff-format": Linters.ruff_format,
    "ruff-check": Linters.ruff_check,
    "mypy": Linters.mypy,
    "shellcheck": Linters.shellcheck,
    "luacheck": Linters.luacheck,
    "clang-tidy": Linters.clang_tidy,
    "analyzer": functools.partial(Linters.clang_tidy, analyzer=True),
}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("paths", nargs="*", type=Path, help="check only these files and folders")
    parser.add_argument("--build", type=Path, default=ROOT / "build" / "release", help="gives clang-tidy its flags")
    parser.add_argument("--analyzer", action="store_true", help="add clang's static analyzer, which is slow")
    parser.add_argument("--fix", action="store_true", help="apply the formatters and ruff's fixes")
    parser.add_argument("--only", action="append", choices=STEPS, help="run this step alone; may be repeated")
    parser.add_argument("--without", action="append", choices=STEPS, default=[], help="leave this step out")
    options = parser.parse_args()
    for path in options.paths:
        if not path.exists():
            parser.error(f"{path} does not exist")

    linters = Linters(options)
    counts: Counter[str] = Counter()
    for name in options.only or [name for name in STEPS if options.analyzer or name != "analyzer"]:
        if name in options.without:
            continue
        start = time.monotonic()
        try:
            findings = STEPS[name](linters)
        except Skipped as reason:
            print(f"skipped: {name}: {reason}", flush=True)
            counts["skipped"] += 1
            continue
        for finding in findings:
            print(finding)
        print(f"{name}: {'FAILED' if findings else 'ok'} ({time.monotonic() - start:.0f} s)", flush=True)
        counts["checked"] += 1
        counts["wrong"] += bool(findings)
    print(f"{counts['checked']} checked, {counts['wrong']} wrong, {counts['skipped']} skipped")
    return 1 if counts["wrong"] else 0


if __name__ == "__main__":
    sys.exit(main())
