# SPDX-License-Identifier: MIT
"""Writing a file whole or not at all.

Unlike the command, the package writes a new file even if there was no Kafka traffic.
"""

import os
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from typing import Any, BinaryIO
lazy import shutil
lazy import uuid

from . import _native
from ._options import Path, local, path_words
from ._results import Status, checked, exception


def check_output(path: Path, captures: list[bytes], options: list[bytes], table: str = "") -> bool:
    """Raises UsageError if this table, or without one a saved summary, must not replace `path`.

    Returns whether any input is private.
    """
    return checked(_native.check_output(path_words(path)[0], table, captures, options)) == b"private"


def permit(file: BinaryIO, path: Path, captures: list[bytes], options: list[bytes], table: str = "") -> bool:
    """Gives a private file the permissions that the command would give `path`.

    Returns False if `path` can keep its owner only if the content is copied into it.
    """
    return checked(_native.permit_output(file.fileno(), path_words(path)[0], table, captures, options)) != b"copy"


def create_private(path: str) -> BinaryIO:
    return open(path, "xb", opener=lambda name, flags: os.open(name, flags, 0o600))


def _named_descriptor(path: Path) -> int | None:
    """The number behind /dev/stdout, /dev/fd/N and the like, whose position and append mode must be kept."""
    name = os.path.abspath(path)
    while True:
        folder, last = os.path.split(name)
        if last.isdecimal() and os.path.realpath(folder) == os.path.realpath("/dev/fd"):
            return int(last)
        if not (os.path.islink(name) and os.path.exists(name)):
            return None
        name = os.path.join(folder, os.readlink(name))


def has_earlier_result(path: Path) -> bool:
    return os.path.isfile(path) and os.path.getsize(path) > 0 and _named_descriptor(path) is None


def warns_of_no_kafka(warnings: Iterable[str]) -> bool:
    return any("No Kafka traffic was read: " in warning for warning in warnings)


def is_no_result(report: Mapping[str, Any], earlier: Path, captures: list[bytes], options: list[bytes]) -> bool:
    """Whether the report has no Kafka traffic, and so must not replace the earlier file.

    Encrypted traffic is a result, unless the earlier file is private although the inputs are not: that suggests a key
    log which is now missing.
    """
    seen = report["seen"]
    if seen["kafkaConversations"] > 0:
        return False
    if seen["tlsConversations"] == 0:
        return True
    has_private_inputs = b"--keylog" not in options and check_output(earlier, captures, options)
    return not has_private_inputs and os.stat(earlier).st_mode & 0o044 == 0


def kept_error(path: Path) -> Exception:
    message = f"{os.fspath(path)}: the earlier result was kept, because no Kafka traffic was read"
    return exception(Status.UNREADABLE_INPUT, message)


@contextmanager
def replaced(
    path: Path, captures: list[bytes], options: list[bytes], table: str = "", *, private: bool = False
) -> Iterator[BinaryIO]:
    """A file that passes check_output(), and takes the name `path` when the block ends without an exception.

    It is private until then, and afterwards has the permissions that the command would give it. With `private` it
    stays so, as it must if the readers of an input are unknown.
    """
    check_output(path, captures, options, table)
    descriptor = _named_descriptor(path)
    if descriptor is not None or (os.path.exists(path) and not os.path.isfile(path)):
        with open(path if descriptor is None else os.dup(descriptor), "wb") as stream:
            yield stream
        return
    with suppress(FileNotFoundError):
        os.stat(local(path))  # Raises for a loop, or a link that the system does not let this user follow.
    target = os.path.realpath(local(path))
    temporary = os.path.join(os.path.dirname(target), f".kparse-{uuid.uuid4().hex}")
    try:
        file = create_private(temporary)
    except OSError as error:
        raise type(error)(error.errno, error.strerror, os.fspath(path)) from None
    try:
        with file:
            yield file
            can_rename = private or permit(file, target, captures, options, table)
        if can_rename:
            os.replace(temporary, target)
        else:
            shutil.copyfile(temporary, target)
    finally:
        with suppress(FileNotFoundError):
            os.unlink(temporary)
