# SPDX-License-Identifier: MIT
"""Compiles and runs programs against a temporary installation of the libraries."""

import atexit
import os
import shutil
import tempfile
from pathlib import Path

from kit.paths import TESTS
from released_inputs import CAPTURES, REAL, output_of, run, succeeded

SUMMARY_PROGRAM = TESTS / "conformance/released_summary.cpp"
# Programs that need more than the core library: the pkg-config names, and the program's arguments.
PROGRAMS = {
    "analysis": ("kparse-analysis", [REAL / CAPTURES[0], "../stored/summary.json"]),
    SUMMARY_PROGRAM.stem: ("kparse-analysis", []),
}
DEFAULT_PROGRAM = ("kparse", [])


def sources(folder):
    return sorted([*folder.glob("*.cpp"), *folder.glob("*.c")])


def compiler(source):
    return ["gcc", "-Werror=implicit-function-declaration"] if source.suffix == ".c" else ["g++", "-std=c++20"]


def install(build):
    """The folder lasts until the program ends."""
    prefix = Path(tempfile.mkdtemp())
    atexit.register(shutil.rmtree, prefix)
    for component in ("development", "c_library"):
        output_of("cmake", "--install", build, "--prefix", prefix, "--component", component)
    return Installation(prefix)


class Installation:
    def __init__(self, prefix):
        self.prefix = prefix
        self.env = dict(
            os.environ,
            PKG_CONFIG_PATH=":".join(map(str, prefix.rglob("pkgconfig"))),
            LD_LIBRARY_PATH=str(prefix / "lib"),
            LC_ALL="C",  # upgrading.py reads the compiler's errors.
        )

    def check_syntax(self, source):
        return run(*compiler(source), "-fsyntax-only", f"-I{self.prefix}/include", source, env=self.env)

    def build(self, source):
        packages, _ = PROGRAMS.get(source.stem, DEFAULT_PROGRAM)
        query = ["pkg-config", f"--define-variable=prefix={self.prefix}", "--cflags", "--libs", *packages.split()]
        flags = succeeded(run(*query, env=self.env)).split()
        return run(*compiler(source), source, *flags, "-o", self.prefix / source.stem, env=self.env)

    def output(self, source, *arguments, cwd=None):
        """What a program prints, once it is built. By default it runs in the folder of its source."""
        _, inputs = PROGRAMS.get(source.stem, DEFAULT_PROGRAM)
        return succeeded(run(self.prefix / source.stem, *inputs, *arguments, cwd=cwd or source.parent, env=self.env))


def losses(now, was, path=""):
    """The paths at which a JSON value lacks something that it had. Objects may gain members, and lists may grow."""
    if isinstance(now, dict) and isinstance(was, dict):
        return [
            lost
            for key, value in was.items()
            for lost in (losses(now[key], value, f"{path}.{key}") if key in now else [f"{path}.{key}"])
        ]
    if isinstance(now, list) and isinstance(was, list) and len(now) >= len(was):
        return [lost for place, value in enumerate(was) for lost in losses(now[place], value, f"{path}[{place}]")]
    return [] if now == was else [path]
