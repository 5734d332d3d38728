# SPDX-License-Identifier: MIT
"""Writing a file whole or not at all.

Unlike the command, the package writes a new file even if there was no Kafka traffic.
"""

import os
import shutil
import uuid
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from itertools import pairwise
from typing import Any, BinaryIO

from . import _native
from ._options import Path, local, path_words
from ._results import Status, checked, exception


def check_output(path: Path, captures: list[bytes], options: list[bytes], table: str = "") -> None:
    """Raises UsageError if this table, or without one a saved summary, must not replace `path`."""
    checked(_native.check_output(path_words(path)[0], table, captures, options))


def may_hold_secrets(options: list[bytes]) -> bool:
    """Whether a result made with these options shows secrets, or may hold decrypted traffic."""
    return b"--keylog" in options or (b"--secrets", b"show") in pairwise(options) or bool(os.getenv("SSLKEYLOGFILE"))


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


def is_no_result(report: Mapping[str, Any], earlier: Path) -> bool:
    """Whether the report has no Kafka traffic, and so must not replace the earlier file.

    Encrypted traffic is a result, unless the earlier file is private: that suggests a key log which is now missing.
    """
    seen = report["seen"]
    if seen["kafkaConversations"] > 0:
        return False
    return bool(seen["tlsConversations"] == 0 or os.stat(earlier).st_mode & 0o044 == 0)


def kept_error(path: Path) -> Exception:
    message = f"{os.fspath(path)}: the earlier result was kept, because no Kafka traffic was read"
    return exception(Status.UNREADABLE_INPUT, message)


def _put_in_place(temporary: str, target: str) -> None:
    """The earlier file's owner, group and mode stay. If this user cannot give a file away, the content is copied."""
    with suppress(FileNotFoundError):
        former, own = os.stat(target), os.stat(temporary)
        if (former.st_uid, former.st_gid) != (own.st_uid, own.st_gid):
            try:
                os.chown(temporary, former.st_uid, former.st_gid, follow_symlinks=False)
            except OSError:
                shutil.copyfile(temporary, target)
                return
    with suppress(OSError):  # There is no earlier file, or the file system has no modes.
        shutil.copymode(target, temporary)
    os.replace(temporary, target)


@contextmanager
def replaced(path: Path, captures: list[bytes], options: list[bytes], table: str = "") -> Iterator[BinaryIO]:
    """A file that passes check_output(), and takes the name `path` when the block ends without an exception.

    It has the owner and mode of the file that it replaces. A new one that may hold secrets has mode 0600.
    """
    check_output(path, captures, options, table)
    descriptor = _named_descriptor(path)
    if descriptor is not None or (os.path.exists(path) and not os.path.isfile(path)):
        with open(path if descriptor is None else os.dup(descriptor), "wb") as file:
            yield file
        return
    with suppress(FileNotFoundError):
        os.stat(local(path))  # Raises for a loop, or a link that the system does not let this user follow.
    target = os.path.realpath(local(path))
    temporary = os.path.join(os.path.dirname(target), f".kparse-{uuid.uuid4().hex}")
    mode = 0o600 if may_hold_secrets(options) or os.path.exists(target) else 0o666
    try:
        file = open(temporary, "xb", opener=lambda name, flags: os.open(name, flags, mode))
    except OSError as error:
        raise type(error)(error.errno, error.strerror, os.fspath(path)) from None
    try:
        with file:
            yield file
        _put_in_place(temporary, target)
    finally:
        with suppress(FileNotFoundError):
            os.unlink(temporary)
