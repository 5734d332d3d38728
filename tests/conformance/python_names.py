#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""python_names.py [CAPTURE]: prints what the Python package offers, one fact a line, for released.py.

Without a capture: the public names and parameters of the checkout's package. A stub replaces the extension module,
so nothing has to be built or downloaded. With a capture: the table columns and two results of the built package.
"""

import inspect
import io
import os
import re
import sys
from contextlib import redirect_stdout, suppress
from unittest.mock import MagicMock

from kit.paths import ROOT, import_from


def show(name, value):
    print(name)
    if inspect.isfunction(value):
        for place, parameter in enumerate(inspect.signature(value).parameters.values()):
            if parameter.kind == parameter.KEYWORD_ONLY:
                print(f"{name}({parameter.name}=)")
            elif parameter.kind == parameter.POSITIONAL_OR_KEYWORD:
                print(f"{name}({place}: {parameter.name})")
    elif inspect.isclass(value):
        for base in value.__mro__[1:]:
            print(f"{name} is a {base.__name__}")
        for member in dir(value):
            if not member.startswith("_"):
                show(f"{name}.{member}", inspect.getattr_static(value, member))


def show_names():
    import_from(ROOT / "tools/bindings/python")
    sys.modules["kparse._native"] = MagicMock()
    import kparse

    for name in kparse.__all__:
        show(name, getattr(kparse, name))
    show_distributed()


def show_distributed():
    from kparse import distributed
    from kparse.distributed.__main__ import main

    for name in distributed.__all__:
        show(f"distributed.{name}", getattr(distributed, name))
    os.environ["COLUMNS"] = "1000"  # argparse would wrap lines at an option's hyphen
    for command in ("report", "export"):
        with redirect_stdout(io.StringIO()) as text, suppress(SystemExit):
            main([command, "--help"])
        for option in sorted(set(re.findall(r"(?<= )--?[a-z][a-z-]*", text.getvalue()))):
            print(f"kparse-distributed {command} {option}")


def show_results(capture):
    import kparse

    for table in ("records", "frames", "findings", "timeline"):
        for column in getattr(kparse, table)(capture).columns:
            print(f"{table} has {column}")
    request = bytes.fromhex("0000000e0012000000000007000464656d6f")
    print("round trip", kparse.encode(kparse.decode(request)) == request)
    print("records", kparse.report(capture, details=True, lint=False, max_batch="1G")["seen"]["records"])


if __name__ == "__main__":
    if sys.argv[1:]:
        show_results(sys.argv[1])
    else:
        show_names()
