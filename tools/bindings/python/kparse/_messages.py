# SPDX-License-Identifier: MIT
"""Single messages, without a capture."""

import base64
import json
from collections.abc import Iterable, Mapping
from typing import Any, Unpack

from . import _native
from ._options import option_words
from ._results import DataError, Status, UsageError, checked
from .keywords import CheckOptions, DecodeOptions, EncodeOptions


def _as_bytes(data: bytes | bytearray | memoryview) -> bytes:
    if isinstance(data, str | int):
        raise TypeError("expected bytes; for hex digits, use bytes.fromhex()")
    return bytes(data)


def check(data: bytes | bytearray | memoryview, **options: Unpack[CheckOptions]) -> list[dict[str, Any]]:
    """Returns lint's warnings and errors for one request with its size field. The list is empty if it is valid.

    A response needs ``response="Fetch"`` and ``version=12``. With ``records=True`` the bytes are record batches.
    Each finding has "rule", "severity", "message" and, for printing, "text". If the bytes do not decode, it also has
    "field", "offset" and "mistakes".
    """
    return _findings(_native.check(_as_bytes(data), option_words(options)))


def check_exchange(
    request: bytes | bytearray | memoryview,
    response: bytes | bytearray | memoryview,
    *,
    ignore: str | Iterable[str] | None = None,
) -> list[dict[str, Any]]:
    """Like check(), for a request and its response, each with its size field.

    It also finds a response that does not fit its request, such as one with another correlation id.
    """
    return _findings(_native.check_exchange(_as_bytes(request), _as_bytes(response), option_words({"ignore": ignore})))


def _findings(result: "_native.Result") -> list[dict[str, Any]]:
    findings: list[dict[str, Any]] = json.loads(result[3] if result[0] == Status.BAD_DATA else checked(result))
    return findings


def decode_all(data: bytes | bytearray | memoryview, **options: Unpack[DecodeOptions]) -> list[dict[str, Any]]:
    """Like decode(), for any number of messages with size prefixes. A response must follow its request."""
    result = _native.decode(_as_bytes(data), option_words(options))
    messages = [json.loads(line) for line in result[3].splitlines()]
    try:
        checked(result, messages or None)
    except DataError as error:
        located = [finding for message in messages for finding in message.get("findings", ()) if "field" in finding]
        if located:
            first = min(located, key=lambda finding: finding["severity"] != "error")
            error.field, error.offset = first["field"], first["offset"]
            error.kind = next((mistake["kind"] for mistake in first.get("mistakes", ())), None)
        raise
    return messages


def decode(data: bytes | bytearray | memoryview, **options: Unpack[DecodeOptions]) -> dict[str, Any]:
    """Decodes a message as ``kparse decode`` does, into a dict with "message", "version", "header" and "body".

    A request is recognised with or without its size prefix. A response needs ``message="FetchResponse"`` and
    ``version=12``. With ``records=True`` the bytes are record batches.

    Raises DataError if the bytes are invalid. Its ``result`` lists what was decoded before the error. A broken batch in
    a valid message gives a CaptureWarning, or with ``fail_on="error"`` a DataError.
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
