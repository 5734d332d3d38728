# SPDX-License-Identifier: MIT
"""installed.py KPARSE CMAKE BUILD: the installed library's exports, and the C sample built against it in two ways."""

import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
SAMPLE = ROOT / "samples/code/c_interface.c"
PROJECT = f"""cmake_minimum_required(VERSION 4.4)
project(user LANGUAGES C)
find_package(kparse REQUIRED COMPONENTS c)
add_executable(user {SAMPLE})
target_link_libraries(user PRIVATE kparse::c)
"""


def run(*words, **environment):
    return subprocess.check_output(list(map(str, words)), text=True, env={**os.environ, **environment})


def main(cmake, build, folder):
    prefix = folder / "prefix"
    for component in ("c_library", "development"):  # A full installation would replace the list for `uninstall`.
        run(cmake, "--install", build, "--prefix", prefix, "--component", component)
    (library,) = prefix.rglob("libkparse_c.so")
    assert "[libkparse_c.so.1]" in run("readelf", "-d", library)
    symbols = [line.split() for line in run("nm", "-D", "--defined-only", library).splitlines()]
    exported = {name.partition("@")[0] for _, kind, name in symbols if kind != "A"}
    declared = set(re.findall(r"KPARSE_C_API [^(;]*?(kparse_\w+)\(", (prefix / "include/kparse/c.h").read_text()))
    assert exported == declared and len(declared) > 20, exported ^ declared

    flags = run("pkg-config", "--cflags", "--libs", "kparse-c", PKG_CONFIG_PATH=str(library.parent / "pkgconfig"))
    strict = ["-std=c99", "-pedantic", "-Wall", "-Wextra", "-Werror"]
    run("cc", *strict, SAMPLE, "-o", folder / "by-pkg-config", *flags.split())
    (folder / "CMakeLists.txt").write_text(PROJECT)
    run(cmake, "-G", "Ninja", "-S", folder, "-B", folder / "build", f"-DCMAKE_PREFIX_PATH={prefix}")
    run(cmake, "--build", folder / "build")
    for program in (folder / "by-pkg-config", folder / "build/user"):
        printed = run(program, ROOT / "samples/captures/java-4.3-headers-lz4.pcap", LD_LIBRARY_PATH=str(library.parent))
        assert printed == (ROOT / "tests/project/samples/c_interface.txt").read_text(), printed


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        main(sys.argv[2], sys.argv[3], Path(scratch))
