# SPDX-License-Identifier: MIT
"""Batches of three records with one mistake each, written from the specifications of Kafka and of the codecs."""

import gzip
import struct
from compression import zstd

from kit.encoding import crc32c, sized, uvarint, varint

TIME = 1_767_225_600_000
NONE, GZIP, SNAPPY, LZ4, ZSTD = range(5)
CONTROL = 0x20


def field(data):
    return varint(len(data)) + data


def record(index, key=None, value=None, headers=None, delta=None, length=varint):
    """The arguments replace the bytes of a field. `length` encodes the record's length."""
    body = b"\0\0" + varint(index if delta is None else delta) + (key or field(b"k%d" % index))
    body += (value or field(b"twenty bytes of value")) + (headers or varint(1) + field(b"name") + field(b"value"))
    return length(len(body)) + body


def records(only=1, **mistake):
    return b"".join(record(n, **(mistake if only in (n, None) else {})) for n in range(3))


def batch(payload, codec=NONE, count=3, last_delta=None, producer=-1):
    last_delta = count - 1 if last_delta is None else last_delta
    epoch = -1 if producer < 0 else 0
    body = struct.pack(">hiqqqhii", codec, last_delta, TIME, TIME, producer, epoch, -1, count) + payload
    return bytes(8) + sized(struct.pack(">ibI", 0, 2, crc32c(body)) + body)


def raw_snappy(data):
    """One literal."""
    return uvarint(len(data)) + struct.pack("<BH", 61 << 2, len(data) - 1) + data


def xerial(data, version=1):
    return b"\x82SNAPPY\0" + struct.pack(">ii", version, 1) + sized(raw_snappy(data))


def xxh32(data):
    p1, p2, p3, p4, p5 = 2654435761, 2246822519, 3266489917, 668265263, 374761393

    def rotated(number, bits):
        number &= 0xFFFFFFFF
        return (number << bits | number >> 32 - bits) & 0xFFFFFFFF

    assert len(data) < 16, "only a frame's header is hashed"
    whole, state = len(data) // 4 * 4, p5 + len(data)
    for (word,) in struct.iter_unpack("<I", data[:whole]):
        state = rotated(state + word * p3, 17) * p4
    for byte in data[whole:]:
        state = rotated(state + byte * p5, 11) * p1
    for shift, factor in (15, p2), (13, p3), (16, 1):
        state &= 0xFFFFFFFF
        state = (state ^ state >> shift) * factor
    return state & 0xFFFFFFFF


def lz4(data, flags=0x60, size=None, hashes_magic=False):
    """One uncompressed block. If `flags` ask for checksums of the block or the content, they are wrong."""
    magic = b"\x04\x22\x4d\x18"
    descriptor = bytes([flags, 0x40]) if size is None else struct.pack("<BBQ", flags | 0x08, 0x40, size)
    checksum = xxh32(magic * hashes_magic + descriptor) >> 8 & 0xFF
    block = struct.pack("<I", len(data) | 1 << 31) + data + bytes(4 if flags & 0x10 else 0)
    return magic + descriptor + bytes([checksum]) + block + bytes(8 if flags & 0x04 else 4)


def packed(data, **header):
    return batch(xerial(data), SNAPPY, **header)


GOOD, FIRST, REST = records(), record(0), record(1) + record(2)
AFTER = batch(b"".join(record(n, field(key), headers=varint(0)) for n, key in enumerate((b"next", b"after"))), count=2)
COMPRESSORS = {GZIP: gzip.compress, SNAPPY: xerial, LZ4: lz4, ZSTD: zstd.compress}


def valid_batch(size):
    """A batch of three records and exactly `size` bytes, which keeps the place of a refused one in the log."""
    for one in range(size):
        for other in range(3):
            values = (bytes(one), bytes(other), b"")
            data = b"".join(record(n, field(b""), field(v), varint(0)) for n, v in enumerate(values))
            if 61 + len(data) == size:
                return batch(data)
    raise ValueError(size)


def codec_cases():
    for codec, compress in COMPRESSORS.items():
        whole = compress(GOOD)
        yield "valid", batch(whole, codec)
        yield "corrupt_stream", batch(GOOD, codec)
        yield "corrupt_stream", batch(whole[:-4], codec)
        yield "corrupt_stream", batch(whole[:-12], codec)
        yield "unreadable_records", batch(compress(whole), codec)
        few = {GZIP: "valid", SNAPPY: "bytes_after_xerial", LZ4: "bytes_after_lz4", ZSTD: "corrupt_stream"}[codec]
        yield few, batch(whole + bytes(3), codec)
        for many in bytes(48), b"junk" * 12:
            yield "corrupt_stream" if codec == SNAPPY else few, batch(whole + many, codec)
        joined = {GZIP: "gzip_members", SNAPPY: "xerial_streams", LZ4: "several", ZSTD: "valid"}[codec]
        yield joined, batch(compress(FIRST) + compress(REST), codec)
        yield joined, batch(compress(GOOD[:50]) + compress(GOOD[50:]), codec)
        yield "bytes_after_lz4" if codec == LZ4 else "several", batch(whole + whole, codec)
    yield "gzip_members", batch(gzip.compress(b"") + gzip.compress(GOOD), GZIP)
    yield "valid", batch(gzip.compress(GOOD) + gzip.compress(b""), GZIP)
    yield "valid", batch(xerial(GOOD, version=0), SNAPPY)
    yield "xerial_streams", batch(xerial(FIRST) + xerial(REST, version=2), SNAPPY)
    for version in 0, -1:
        yield "later_xerial_version", batch(xerial(FIRST) + xerial(REST, version), SNAPPY)
    yield "corrupt_stream", batch(raw_snappy(GOOD) + bytes(2), SNAPPY)
    yield "lz4_linked_blocks", batch(lz4(GOOD, flags=0x40), LZ4)
    yield "corrupt_stream", batch(lz4(GOOD, hashes_magic=True), LZ4)
    yield "corrupt_stream", batch(lz4(GOOD, flags=0x70), LZ4)
    yield "lz4_content_checksum", batch(lz4(GOOD, flags=0x64), LZ4)
    for size in 9, 999:
        yield "lz4_content_size", batch(lz4(GOOD, size=size), LZ4)
    yield "unknown_codec", batch(GOOD, 5)


def record_cases(wrap):
    length = "unreadable_records" if wrap is batch else "compressed_record_length"
    for index, error in (1, -1), (2, -1), (1, 1), (1, 5000):
        yield length, wrap(records(index, length=lambda size, error=error: varint(size + error)))
    yield "unreadable_records", wrap(records(length=lambda size: varint(-size)))
    for data in GOOD + bytes(2), GOOD[:-3], records(headers=varint(-1)), records(headers=varint(1) + varint(-1) * 2):
        yield "unreadable_records", wrap(data)
    for count in 2, 4:
        yield "unreadable_records", wrap(GOOD, count=count)
    yield "no_records", wrap(GOOD, count=0)
    yield "last_offset_delta", wrap(GOOD, last_delta=0)
    deltas = "offset_deltas" if wrap is batch else "compressed_offset_deltas"
    yield deltas, wrap(records(delta=0))
    yield deltas, wrap(b"".join(record(n, delta=n + 1) for n in range(3)))
    for index in 0, 1:
        yield "odd_null", wrap(records(index, value=varint(-2)))
    yield "odd_null_in_header", wrap(records(headers=varint(1) + field(b"name") + varint(-2)))
    yield "oversized_varint", wrap(records(key=b"\x84\x80\x80\x80\x10k1"))
    yield "valid", wrap(records(key=b"\x84\x00k1"))


def cases():
    """Yields a batch after its row in bad_batches.def, or after "valid" or "several" (mistakes)."""
    yield from codec_cases()
    yield from record_cases(batch)
    yield from record_cases(packed)
    yield "wrong_crc", batch(GOOD).replace(b"twenty", b"thirty", 1)
    yield "control_from_client", batch(GOOD, CONTROL)
    yield "negative_sequence", batch(GOOD, producer=74)
    yield "several", batch(lz4(GOOD) + bytes(3), LZ4, last_delta=0)
