# SPDX-License-Identifier: MIT
"""environment.py BUILD [SCRIPT ARGUMENT...]: runs a script with the Python package as it is in this checkout.

The first run installs requirements.txt into BUILD/python. Each run builds the extension module against
BUILD/lib/libkparse_c.so, so that the library is not compiled a second time. Exit status 77: PyPI cannot be reached.
"""

import fcntl
import os
import shutil
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
SOURCE = HERE.parents[2] / "tools/bindings/python"


def run(*words):
    done = subprocess.run(list(map(str, words)), capture_output=True, text=True, check=False)
    return done.stdout + done.stderr if done.returncode else ""


def install(venv):
    wanted, installed = (HERE / "requirements.txt").read_text() + sys.version, venv / "installed.txt"
    if installed.exists() and installed.read_text() == wanted:
        return
    pip = [venv / "bin/python", "-m", "pip", "install", "--retries", "1", "-r", HERE / "requirements.txt"]
    if error := run(sys.executable, "-m", "venv", "--clear", venv) or run(*pip):
        print(f"skipped: the packages for the Python tests could not be installed: {error[-300:]}")
        sys.exit(77)
    installed.write_text(wanted)


def build_package(build, folder, python):
    library = build / "lib/libkparse_c.so"
    options = [f"-DPython_EXECUTABLE={python}", f"-DKPARSE_C_LIBRARY={library}", "-DCMAKE_EXPORT_COMPILE_COMMANDS=ON"]
    configure = ["cmake", "-G", "Ninja", "-S", SOURCE, "-B", folder, "-DCMAKE_BUILD_TYPE=Release", *options]
    if error := ("" if (folder / "build.ninja").exists() else run(*configure)) or run("cmake", "--build", folder):
        sys.exit(error)
    # Links, because another test may be using the package now.
    package = folder / "site/kparse"
    package.mkdir(parents=True, exist_ok=True)
    for target in [*(SOURCE / "kparse").iterdir(), *folder.glob("_native*.so")]:
        if not (package / target.name).is_symlink():
            (package / target.name).symlink_to(target)


def main():
    build = Path(sys.argv[1]).resolve()
    folder = build / "python"
    python = folder / "venv/bin/python"
    folder.mkdir(exist_ok=True)
    if not shutil.which("cmake"):
        sys.exit("cmake is not on the PATH")
    with open(folder / "lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        install(folder / "venv")
        build_package(build, folder, python)
    if sys.argv[2:]:
        os.environ.update(PYTHONPATH=str(folder / "site"), KPARSE=str(build / "bin/kparse"))
        # The bytecode of the checkout's files belongs in the build folder.
        os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
        os.environ["PYTHONPYCACHEPREFIX"] = str(folder / "bytecode")
        os.execv(python, [python, *sys.argv[2:]])


if __name__ == "__main__":
    main()
