# SPDX-License-Identifier: MIT
"""Kafka's primitive types and its checksum, written independently of kparse's encoder."""

import functools
import struct


def uvarint(number):
    """An unsigned varint, as in the lengths and tags of flexible versions."""
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + uvarint(number >> 7)


def varint(number):
    """A signed, zigzag-encoded varint or varlong, as in records."""
    return uvarint(2 * number if number >= 0 else -2 * number - 1)


def sized(data):
    """Bytes or a frame, after a 32-bit length."""
    return struct.pack(">i", len(data)) + data


def string(text):
    """Text or bytes after a 16-bit length. None is the null string."""
    if text is None:
        return struct.pack(">h", -1)
    data = text.encode() if isinstance(text, str) else text
    return struct.pack(">h", len(data)) + data


@functools.cache
def crc_tables():
    """Table n has the CRC of each byte followed by n zero bytes."""
    row, tables = range(256), []
    for _ in range(8):
        for _ in range(8):
            row = [crc >> 1 ^ 0x82F63B78 * (crc & 1) for crc in row]
        tables.append(row)
    return tables


def crc32c(data):
    """A record batch's checksum. It takes eight bytes a step, because some tests build very large batches."""
    t0, t1, t2, t3, t4, t5, t6, t7 = crc_tables()
    crc, whole = 0xFFFFFFFF, len(data) // 8 * 8
    for word, b4, b5, b6, b7 in struct.iter_unpack("<I4B", data[:whole]):
        word ^= crc
        crc = t7[word & 255] ^ t6[word >> 8 & 255] ^ t5[word >> 16 & 255] ^ t4[word >> 24]
        crc ^= t3[b4] ^ t2[b5] ^ t1[b6] ^ t0[b7]
    for byte in data[whole:]:
        crc = t0[(crc ^ byte) & 255] ^ crc >> 8
    return crc ^ 0xFFFFFFFF
