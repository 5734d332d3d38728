# SPDX-License-Identifier: MIT
"""Writing a file whole or not at all."""

import os
import uuid
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import BinaryIO

from . import _native
from ._options import Path, local, path_words
from ._results import Status, UsageError


@contextmanager
def replaced(path: Path) -> Iterator[BinaryIO]:
    """A file that takes the name `path` when the block ends without an exception. It never replaces a capture."""
    if os.path.exists(path) and not os.path.isfile(path):
        with open(path, "wb") as file:
            yield file
        return
    if os.path.isfile(path) and _native.find_hosts(path_words(path))[0] == Status.OK:
        raise UsageError(f"{os.fspath(path)} is a capture, and would be replaced")
    target = os.path.realpath(local(path))
    temporary = os.path.join(os.path.dirname(target), f".kparse-{uuid.uuid4().hex}")
    try:
        file = open(temporary, "xb")
    except OSError as error:
        raise type(error)(error.errno, error.strerror, os.fspath(path)) from None
    try:
        with file:
            yield file
        os.replace(temporary, target)
    finally:
        with suppress(FileNotFoundError):
            os.unlink(temporary)
