# SPDX-License-Identifier: MIT
"""Header sets and xerial snappy, to bytes and back."""

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING

from . import _native
from ._messages import _as_bytes
from ._results import DataError, UsageError

if TYPE_CHECKING:
    from ._native import Mistake

type Buffer = bytes | bytearray | memoryview
type Content = str | Buffer


def _content(value: Content, what: str) -> bytes:
    if isinstance(value, str):
        return value.encode(errors="surrogateescape")
    if not isinstance(value, bytes | bytearray | memoryview):
        raise TypeError(f"{what} must be str or bytes, not {type(value).__name__}")
    return bytes(value)


def _encoded(result: tuple[bytes, str]) -> bytes:
    data, error = result
    if error:
        raise DataError(error)
    return data


def _invalid(reason: str, mistakes: list[Mistake], decoded: object) -> DataError:
    """`reason` is the decoder's own, which is needed only if no mistake explains the bytes."""
    lines = [text.rstrip() for _, _, _, text in mistakes]
    if not mistakes or mistakes[0][0] == "unexplained":
        lines.insert(0, reason)
    elif len(mistakes) > 1:
        lines.insert(0, "one of these mistakes fits:")
    error = DataError("\n".join(lines))
    error.result = decoded
    if mistakes:
        error.kind, error.field, error.offset, _ = mistakes[0]
    return error


def encode_header_set(
    headers: Iterable[tuple[Content, Content | None]] | Mapping[str, Content | None],
) -> bytes:
    """Returns the headers as they end a record: their count, and each name and value after its varint length.

    `headers` are pairs of a name and a value, or a dict. A str is written as UTF-8, and the value None as null.
    """
    pairs = []
    for header in headers.items() if isinstance(headers, Mapping) else headers:
        # A text of two characters would unpack as a name and a value.
        if isinstance(header, str | bytes | bytearray | memoryview):
            raise TypeError("a header must be a pair of a name and a value")
        name, value = header
        pairs.append((_content(name, "a name"), None if value is None else _content(value, "a value")))
    return _encoded(_native.encode_header_set(pairs))


def decode_header_set(data: Buffer) -> list[tuple[str, bytes | None]]:
    """Returns the names and values of one whole header set, in their order. A null value is None.

    A name that is not UTF-8 has surrogate escapes, so that it encodes to the same bytes again.
    Raises DataError, which names the encoder's mistake. Its ``result`` has the headers before the error.
    """
    data = _as_bytes(data)
    pairs, error = _native.decode_header_set(data)
    headers = [(name.decode(errors="surrogateescape"), value) for name, value in pairs]
    if error:
        raise _invalid(error, _native.diagnose_header_set(data)[0], headers)
    return headers


def encode_xerial(data: Content, *, block_size: int = 32 << 10) -> bytes:
    """Compresses with snappy in xerial framing, as Kafka's Java clients do. A str is written as UTF-8."""
    if not 0 < block_size < 1 << 31:
        raise UsageError("block_size must be from 1 to 2**31 - 1")
    return _encoded(_native.encode_xerial(_content(data, "the data"), block_size))


def decode_xerial(data: Buffer, *, max_size: int = 256 << 20) -> bytes:
    """Decompresses snappy in xerial framing or, like Kafka, one raw snappy block.

    Raises DataError if the bytes are invalid, or hold more than `max_size` bytes. For invalid bytes, it names the
    encoder's mistake, and its ``result`` has the content of the blocks before the error.
    """
    if not 0 <= max_size < 1 << 63:
        raise UsageError("max_size must be from 0 to 2**63 - 1")
    data = _as_bytes(data)
    content, error = _native.decode_xerial(data, max_size)
    if error:
        raise _invalid(error, _native.diagnose_xerial(data, max_size)[0], content)
    return content
