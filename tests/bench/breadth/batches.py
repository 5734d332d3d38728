# SPDX-License-Identifier: MIT
"""Records and record batches for the benchmark's inputs."""

from collections.abc import Sequence
from struct import pack

from kit.encoding import crc32c, sized, uvarint, varint

MS, SECOND, EPOCH = 1000, 1_000_000, 1_767_225_600  # Times are in microseconds.
XERIAL = b"\x82SNAPPY\0" + pack(">ii", 1, 1)
Header = tuple[bytes, bytes]


def prefixed(data: bytes) -> bytes:
    """Bytes after a varint length, as in a record."""
    return varint(len(data)) + data


def record(delta: int, key: bytes, value: bytes, headers: Sequence[Header] = ()) -> bytes:
    pairs = b"".join(prefixed(name) + prefixed(text) for name, text in headers)
    return prefixed(b"\0\0" + varint(delta) + prefixed(key) + prefixed(value) + varint(len(headers)) + pairs)


def xerial(data: bytes, block: int) -> bytes:
    """Each block is one literal."""
    parts = (data[at : at + block] for at in range(0, len(data), block))
    return XERIAL + b"".join(sized(uvarint(len(p)) + b"\xf4" + pack("<H", len(p) - 1) + p) for p in parts)


def batch(payload: bytes, count: int, now: int, attributes: int = 0, producer: int = -1, sequence: int = -1) -> bytes:
    """A record batch without its base offset."""
    ms, epoch = EPOCH * 1000 + now // MS, min(producer, 0)
    rest = pack(">hiqqqhii", attributes, count - 1, ms, ms, producer, epoch, sequence, count) + payload
    return pack(">iibI", len(rest) + 9, 0, 2, crc32c(rest)) + rest
