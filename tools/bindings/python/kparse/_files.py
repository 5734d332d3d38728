# SPDX-License-Identifier: MIT
"""Writing a file whole or not at all."""

import os
import uuid
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import BinaryIO

from . import _native
from ._options import Path, local, path_words
from ._results import checked


def check_output(path: Path, captures: list[bytes], options: list[bytes], table: str = "") -> None:
    """Raises UsageError if this table, or without one a saved summary, must not replace `path`."""
    checked(_native.check_output(path_words(path)[0], table, captures, options))


@contextmanager
def replaced(path: Path, captures: list[bytes], options: list[bytes], table: str = "") -> Iterator[BinaryIO]:
    """A file that passes check_output(), and takes the name `path` when the block ends without an exception."""
    check_output(path, captures, options, table)
    if os.path.exists(path) and not os.path.isfile(path):
        with open(path, "wb") as file:
            yield file
        return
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
