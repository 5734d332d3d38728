# SPDX-License-Identifier: MIT
"""Single messages, without a capture."""

import base64
import json
from collections.abc import Mapping
from typing import Any, Unpack

from . import _native
from ._options import option_words
from ._results import DataError, UsageError, checked
from .keywords import DecodeOptions, EncodeOptions


def decode_all(data: bytes | bytearray | memoryview, **options: Unpack[DecodeOptions]) -> list[dict[str, Any]]:
    """Like decode(), for any number of messages with size prefixes. A response must follow its request."""
    if isinstance(data, str | int):
        raise TypeError("expected bytes; for hex digits, use bytes.fromhex()")
    result = _native.decode(bytes(data), option_words(options))
    messages = [json.loads(line) for line in result[3].splitlines()]
    checked(result, messages or None)
    return messages


def decode(data: bytes | bytearray | memoryview, **options: Unpack[DecodeOptions]) -> dict[str, Any]:
    """Decodes a message as ``kparse decode`` does, into a dict with "message", "version", "header" and "body".

    A request is recognised with or without its size prefix. A response needs ``message="FetchResponse"`` and
    ``version=12``. With ``records=True`` the bytes are record batches.

    Raises DataError if the bytes are invalid. Its ``result`` lists what was decoded before the error.
    """
    messages = decode_all(data, **options)
    if len(messages) == 1:
        return messages[0]
    error = DataError(f"the bytes have {len(messages)} messages; decode_all() returns them all")
    error.result = messages
    raise error


def _base64(value: object) -> str:
    if not isinstance(value, bytes | bytearray | memoryview):
        raise TypeError(f"a message cannot contain {type(value).__name__}")
    return base64.b64encode(value).decode()


def encode(content: Mapping[str, Any], /, **options: Unpack[EncodeOptions]) -> bytes:
    """Encodes what decode() returns, or a body with ``message="MetadataRequest"`` and ``version=12``.

    A message with a header also gets its size prefix, unless ``frame=False``. Fields of bytes may be bytes or base64.
    To encode decoded records or secrets again, decode them with ``raw_records=True`` and ``secrets="show"``.
    With ``defaults=True``, fields that are left out get their default values.

    Raises DataError with the name of a field that cannot be encoded.
    """
    given: dict[str, object] = dict(options)
    if "body" in content:
        named = {name: content.get(name) for name in ("message", "version")}
        if "header" in content:
            given = {**named, "header": True, "frame": True, **given}
        else:
            given, content = {**named, **given}, content["body"]
    if given.get("message") is None or given.get("version") is None:
        raise UsageError('name the message and its version, as in message="MetadataRequest", version=12')
    return checked(_native.encode(json.dumps(content, default=_base64), option_words(given)))
