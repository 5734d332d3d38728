# SPDX-License-Identifier: MIT
"""Exceptions and warnings, and how the results of the C interface become them."""

import re
import sys
import warnings
from enum import IntEnum
from types import FrameType
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from ._native import Result


class Error(Exception):
    """The base class of kparse's exceptions."""

    __module__ = "kparse"

    result: Any = None
    """What could be made in spite of the error, such as the report of the readable files. Otherwise None."""


class UsageError(Error, ValueError):
    """An option or an argument is wrong."""

    __module__ = "kparse"


class InputError(Error, OSError):
    """A file could not be read."""

    __module__ = "kparse"


class MissingInputError(InputError, FileNotFoundError):
    """A file does not exist."""


class DataError(Error, ValueError):
    """A message, a header set, a compressed payload or a saved summary is invalid."""

    __module__ = "kparse"

    kind: str | None = None
    """For bytes that do not decode: the kind of the likeliest mistake, such as "not-zigzag", if it is known."""
    field: str | None = None
    """The path of the field that has the mistake, if it is known."""
    offset: int | None = None
    """Its position in bytes, from the start of its message, header set or payload."""


class CaptureWarning(UserWarning):
    """Something was lost, encrypted, assumed or not understood."""

    __module__ = "kparse"


class Status(IntEnum):
    OK = 0
    BAD_ARGUMENT = 1
    UNREADABLE_INPUT = 2
    BAD_DATA = 3
    OUT_OF_MEMORY = 4


def warn(message: str) -> None:
    """Attributes the warning to the nearest caller outside this package."""
    level = 1
    frame: FrameType | None = sys._getframe()
    while frame is not None and frame.f_globals.get("__name__", "").partition(".")[0] == "kparse":
        level += 1
        frame = frame.f_back
    warnings.warn(message, CaptureWarning, stacklevel=level)


def _as_keyword(option: re.Match[str]) -> str:
    name = option[1].replace("-", "_")
    return "from_" if name == "from" else name


def exception(status: int, message: bytes | str, result: Any = None) -> Exception:
    text = message.decode(errors="replace") if isinstance(message, bytes) else message
    error: Error
    if status == Status.OUT_OF_MEMORY:
        return MemoryError("kparse ran out of memory")
    if status == Status.BAD_ARGUMENT:
        error = UsageError(re.sub(r"(?<![\w-])--([a-z][a-z-]*)", _as_keyword, text))
    elif status == Status.UNREADABLE_INPUT:
        error = MissingInputError(text) if text.endswith("No such file or directory") else InputError(text)
    else:
        error = DataError(text) if status == Status.BAD_DATA else Error(text)
    error.result = result
    return error


def warnings_of(result: "Result") -> list[str]:
    return result[2].decode(errors="replace").split("\n")[:-1]


def checked(result: "Result", partial: Any = None) -> bytes:
    """Issues the warnings, and returns the data or raises the error with `partial` as its result."""
    status, error, _, data = result
    for message in warnings_of(result):
        warn(message)
    if status != Status.OK:
        raise exception(status, error, partial)
    return data
