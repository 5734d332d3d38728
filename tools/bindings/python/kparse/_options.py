# SPDX-License-Identifier: MIT
"""Python's arguments as the words of a command line."""

import os
from collections.abc import Iterable, Mapping
from datetime import UTC, datetime, timedelta

from ._results import UsageError
from ._urls import shown_argument

type Path = str | os.PathLike[str]
type Paths = Path | Iterable[Path]

# These are on unless their opposite is given.
_NEGATED = {"lint": "--no-lint", "config": "--no-config"}
# These take text, or bytes as hex digits.
_BINARY = {"key", "value"}


def _encoded(word: Path) -> bytes:
    encoded = os.fsencode(word)
    if b"\0" in encoded:
        raise UsageError(f"{shown_argument(os.fsdecode(word))!r} has a null character")
    return encoded


def path_text(path: Path) -> str:
    """Refuses a URL with credentials whose "//" pathlib has shortened, since messages would show it as a file name."""
    name = os.fspath(path)
    if isinstance(name, str) and "://" not in name and (shown := shown_argument(name)) != name:
        raise UsageError(f"{shown}: a URL needs both slashes; pass it as a string, not a pathlib.Path")
    return name


def path_list(paths: Paths) -> list[str]:
    if isinstance(paths, bytes | bytearray | memoryview) or hasattr(paths, "read"):
        raise TypeError("expected the path of a file, not its content or an open file")
    return [path_text(path) for path in ([paths] if isinstance(paths, str | os.PathLike) else paths)]


def local(path: Path) -> str:
    name = os.fspath(path)
    if "://" in name and not os.path.exists(name):
        raise UsageError(
            f"{shown_argument(name)} is a URL; only the captures and exports of kparse.distributed may be URLs"
        )
    return name


def path_words(paths: Paths) -> list[bytes]:
    return [_encoded(local(path)) for path in path_list(paths)]


def _text(name: str, value: object) -> str:
    if isinstance(value, datetime):
        if value.tzinfo is None:
            raise UsageError(f"{name}: the datetime has no time zone; add one, such as tzinfo=datetime.UTC")
        return value.astimezone(UTC).isoformat()
    if isinstance(value, timedelta):
        sign = "+" if name in ("from", "from_", "to") and value >= timedelta() else ""
        return f"{sign}{value.total_seconds():f}s"
    if isinstance(value, bytes | bytearray | memoryview):
        return "0x" + value.hex() if value and name in _BINARY else os.fsdecode(bytes(value))
    if isinstance(value, str | os.PathLike):
        return os.fsdecode(value)
    if isinstance(value, bool) or not hasattr(value, "__float__"):
        raise TypeError(f"{name} cannot be {shown_argument(repr(value))}")
    return str(value)


def _values(name: str, value: object) -> list[str]:
    if isinstance(value, Mapping):
        if name == "topic_ids":
            raise UsageError("topic_ids takes files; pass a mapping of ids to names as topic_id")
        return [f"{key}={_text(name, item)}" for key, item in value.items()]
    if isinstance(value, range) and value and value.step == 1 and name in ("offset", "partition", "port"):
        return [f"{value[0]}-{value[-1]}"]
    if isinstance(value, str | bytes | bytearray | memoryview) or not isinstance(value, Iterable):
        return [_text(name, value)]
    values = [_text(name, item) for item in value]
    if not values:
        raise UsageError(f"{name} is an empty list; pass None to leave the option out")
    return ["/".join(values)] if name == "shard" else values


def option_words(options: Mapping[str, object]) -> list[bytes]:
    words: list[str] = []
    for name, value in options.items():
        option = "--client" if name == "client_id" else "--" + name.rstrip("_").replace("_", "-")
        if value is True:
            words.append(option)
        elif value is False and name in _NEGATED:
            words.append(_NEGATED[name])
        elif value is not False and value is not None:
            for text in _values(name, value):
                words += [option, text]
    return [_encoded(word) for word in words]
