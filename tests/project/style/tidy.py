# SPDX-License-Identifier: MIT
"""Runs clang-tidy on chosen files with the flags of an existing build.

Most of clang-tidy's time goes into the headers that every file includes. So the files that the build compiles as one
unit are checked as one unit too, and a result is kept until a file that the unit reads changes.
"""

import functools
import hashlib
import json
import os
import re
import shlex
import subprocess
from collections import defaultdict
from collections.abc import Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from exempt import ROOT

UNITY_INCLUDE = re.compile(r'^#include "(.*)"$', re.MULTILINE)
# A message may have several lines, and ends with the name of its check.
DIAGNOSTIC = re.compile(r"^(?:(\S.*?):\d+:\d+: )?(?:warning|error|fatal error): (?:.*\n)*?.*\[(.*)\]$", re.MULTILINE)
CLANG, TIDY = "clang++-22", "clang-tidy-22"
FLAGS_WITH_VALUE = ("-isystem", "-U", "-D")
UNIT_TIMEOUT_S = 900  # The data flow analysis of optionals can take exponential time on one function.


@dataclass(frozen=True)
class Unit:
    """Files that compile together. `name` is the build's own source file for them, and tells units apart."""

    name: str
    flags: tuple[str, ...]


# For what the build does not compile, such as programs that use the installed package.
PUBLIC_FLAGS = ("-std=c++20", "-Wall", "-Wextra", f"-I{ROOT}/libkparse/include", f'-DKPARSE_SOURCE_DIR="{ROOT}"')
MINGW = "x86_64-w64-mingw32"


def windows_unit() -> Unit | None:
    """For the folders named windows, which no build for Linux compiles. None without MinGW."""
    for mingw in ROOT.glob("build/cross-gcc-*/win-64"):
        headers = next(mingw.glob(f"lib/gcc/{MINGW}/*/include/c++"))
        includes = [f"-I{ROOT}/libkparse/src", "-nostdlibinc", f"-isystem{headers}", f"-isystem{headers / MINGW}"]
        # The host's folder is for libraries that are only headers.
        includes += [f"-idirafter{mingw / MINGW}/sysroot/usr/include", "-idirafter/usr/include"]
        return Unit("windows", (*PUBLIC_FLAGS, "-std=c++23", f"--target={MINGW}", "-DWIN32_LEAN_AND_MEAN", *includes))
    return None


def clang_flags(command: str) -> tuple[str, ...]:
    """Keeps the macros, include paths and warnings; the rest is for gcc's code generation or precompiled headers."""
    flags: list[str] = []
    words = iter(shlex.split(command))
    for word in words:
        if word in FLAGS_WITH_VALUE:
            flags += [word, next(words)]
        elif word.startswith(("-D", "-U", "-I", "-std=", "-W")) and not re.match("-W(no-)?error|-Winvalid-pch", word):
            flags.append(word)
    return tuple(flags)


def units_of_sources(build: Path) -> dict[Path, Unit]:
    units: dict[Path, Unit] = {}
    # The tests of the Python package build its extension module as a project of its own.
    lists = [build / "compile_commands.json", *build.glob("python/compile_commands.json")]
    for entry in (entry for path in lists for entry in json.loads(path.read_text())):
        file = Path(entry["file"])
        sources = UNITY_INCLUDE.findall(file.read_text()) if file.parent.name == "Unity" else [entry["file"]]
        for source in sources:
            units.setdefault(Path(source).resolve(), Unit(str(file), clang_flags(entry["command"])))
    return units


@functools.cache
def checksum(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest()


def select_findings(output: str, files: set[Path]) -> list[str]:
    """The diagnostics in `files`, each with its notes, and compile errors wherever they are."""
    starts = list(DIAGNOSTIC.finditer(output))
    ends = [match.start() for match in starts[1:]] + [len(output)]
    return [
        output[match.start() : end].rstrip()
        for match, end in zip(starts, ends, strict=False)
        if "clang-diagnostic-error" in match[2] or (match[1] and Path(match[1]).resolve() in files)
    ]


class Tidy:
    """Runs either clang's static analyzer or all the other checks."""

    def __init__(self, build: Path, analyzer: bool) -> None:
        self.units = units_of_sources(build)
        self.work = build / "tidy"
        self.work.mkdir(exist_ok=True)
        checks = "-*,clang-analyzer-*" if analyzer else "-clang-analyzer-*,bugprone-unchecked-optional-access"
        self.command = [
            TIDY,
            "--quiet",
            f"--config-file={ROOT}/.clang-tidy",
            "--header-filter=.*",
            f"--checks={checks}",
        ]
        # The system's standard library lacks much of C++23.
        gcc = os.environ.get("CXX") or "g++"
        libgcc = Path(subprocess.check_output([gcc, "-print-libgcc-file-name"], text=True).strip())
        self.library_flag = f"--gcc-install-dir={libgcc.parent}"
        self.timeout_s = None if analyzer else UNIT_TIMEOUT_S
        self.version = subprocess.check_output([TIDY, "--version"], text=True)

    def unit_of(self, file: Path) -> Unit:
        """A header gets the unit of its own source file, or else of another source file in its folder."""
        neighbours = (unit for source, unit in self.units.items() if source.parent == file.parent)
        own = self.units.get(file.with_suffix(".cpp"))
        return own or next(neighbours, None) or Unit(str(file if file.suffix == ".cpp" else file.parent), PUBLIC_FLAGS)

    def check_unit(self, unit: Unit, files: Sequence[Path]) -> tuple[str, set[Path]]:
        """Returns clang-tidy's output and every file that it read."""
        text = "".join(f'#include "{file}"\n' for file in files)
        name = hashlib.sha256(repr((unit, text, self.command)).encode()).hexdigest()[:16]
        # The static analyzer follows included .cpp files only from a main file with this name.
        source = self.work / f"UnifiedSource-{name}.cpp"
        source.write_text(text)

        flags = [*unit.flags, f"-I{self.work.parent}/libkparse/generated/include"]  # PUBLIC_FLAGS know no build
        if unit.name != "windows":
            flags.append(self.library_flag)
        listed = subprocess.run([CLANG, "-M", "-w", *flags, source], capture_output=True, text=True)
        read = {Path(word).resolve() for word in shlex.split(listed.stdout.replace("\\\n", " "))[1:]}
        key = hashlib.sha256(self.version.encode())
        for path in [ROOT / ".clang-tidy", *sorted(read)]:
            key.update(checksum(path).encode())
        cache = source.with_suffix(".json")
        if listed.returncode == 0 and cache.exists():
            cached_key, output = json.loads(cache.read_text())
            if cached_key == key.hexdigest():
                return output, read

        command = [*self.command, str(source), "--", *flags]
        done = subprocess.run(command, capture_output=True, text=True, timeout=self.timeout_s)
        if done.returncode < 0 or (done.returncode and not DIAGNOSTIC.search(done.stdout)):
            raise RuntimeError(f"clang-tidy failed on {source}:\n{done.stdout}{done.stderr}")
        cache.write_text(json.dumps([key.hexdigest(), done.stdout]))
        return done.stdout, read

    def check_together(self, files: Iterable[Path]) -> list[tuple[str, set[Path]]]:
        groups: dict[Unit, list[Path]] = defaultdict(list)
        for file in sorted(files):
            # A source file that the build lacks may have a main() of its own.
            unit = self.unit_of(file)
            groups[unit if file in self.units or file.suffix == ".h" else Unit(str(file), unit.flags)].append(file)
        units = sorted(groups, key=lambda unit: -len(groups[unit]))
        jobs = int(subprocess.check_output(["cmake", "-P", ROOT / "tools/cmake/jobs.cmake"]))
        with ThreadPoolExecutor(jobs) as pool:
            return list(pool.map(lambda unit: self.check_unit(unit, groups[unit]), units))

    def findings(self, files: set[Path]) -> list[str]:
        """Checks the source files, then the headers that none of them includes."""
        module = ROOT / "tools/bindings/python"
        if any(file.parent == module for file in files) and module / "module.cpp" not in self.units:
            print(
                "clang-tidy leaves out tools/bindings/python, which tests/bindings/python/environment.py has not built"
            )
            files = {file for file in files if file.parent != module}
        for_windows = {file for file in files if file.parent.name == "windows"}
        if windows := windows_unit():
            self.units.update(dict.fromkeys(for_windows, windows))
        elif for_windows:
            print("clang-tidy leaves out the code for Windows, because MinGW is not installed")
            files = files - for_windows
        results = self.check_together(file for file in files if file.suffix == ".cpp")
        seen = {path for _, read in results for path in read}
        results += self.check_together(file for file in files - seen if file.suffix == ".h")
        return sorted({finding for output, _ in results for finding in select_findings(output, files)})
