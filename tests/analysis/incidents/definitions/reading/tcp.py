# SPDX-License-Identifier: MIT
"""The TCP connections of a capture file, read without kparse."""

import gzip
import struct
from compression import zstd
from dataclasses import dataclass, field
from functools import cache
from ipaddress import ip_address

from kit.packets import Packet, segment_of

FIN, SYN, RST, ACK = 1, 2, 4, 16


@dataclass(slots=True)
class Segment:
    time: float
    source: str
    flags: int
    seq: int  # Both numbers are relative to the first of their direction.
    ack: int | None
    window: int
    size: int
    head: bytes  # the start of the payload


@dataclass(eq=False)
class Connection:
    client: str
    server: str
    segments: list = field(default_factory=list)
    origins: dict = field(default_factory=dict)
    exchanges: list = field(default_factory=list)
    orphans: list = field(default_factory=list)  # the responses whose requests were not captured
    close: Segment | None = None  # the first FIN or RST

    def relative(self, side, number):
        return (number - self.origins.setdefault(side, number) + 2**31) % 2**32 - 2**31

    def directions(self):
        return (self.client, self.server), (self.server, self.client)

    def sent(self, side):
        """The segments with bytes that are no retransmission."""
        result = []
        for s in self.segments:
            if s.size and s.source == side and (not result or s.seq + s.size > result[-1].seq + result[-1].size):
                result.append(s)
        return result


def host_of(address):
    return address.rpartition(":")[0]


def port_of(address):
    return int(address.rpartition(":")[2])


@cache
def address_of(end):
    host = ip_address(end[0])
    return f"{host}:{end[1]}" if host.version == 4 else f"[{host}]:{end[1]}"


def options(data):
    while len(data) >= 4:
        code, size = struct.unpack_from("<HH", data)
        yield code, data[4 : 4 + size]
        data = data[4 + (size + 3) // 4 * 4 :]


def read_packets(path):
    """Link type, packet and comment for each packet of a little-endian pcap or pcapng file."""
    data = {".zst": zstd.decompress, ".gz": gzip.decompress}.get(path.suffix, bytes)(path.read_bytes())
    if unit := {b"\xd4\xc3\xb2\xa1": 1000, b"\x4d\x3c\xb2\xa1": 1}.get(data[:4]):
        link, at = struct.unpack_from("<H", data, 20)[0], 24
        while at + 16 <= len(data):
            seconds, fraction, size, wire = struct.unpack_from("<IIII", data, at)
            yield link, Packet(seconds * 10**9 + fraction * unit, data[at + 16 : at + 16 + size], wire), b""
            at += 16 + size
        return
    assert data[8:12] == b"\x4d\x3c\x2b\x1a", f"{path} has another format"
    interfaces, at = [], 0
    while at + 12 <= len(data):
        block, size = struct.unpack_from("<II", data, at)
        body, at = data[at + 8 : at + size - 4], at + size
        if block == 1:
            digits = dict(options(body[8:])).get(9, b"\6")[0]
            interfaces.append((struct.unpack_from("<H", body)[0], 10 ** (9 - digits)))
        elif block == 6:
            interface, high, low, size, wire = struct.unpack_from("<IIIII", body)
            link, unit = interfaces[interface]
            comment = b"\n".join(text for code, text in options(body[20 + (size + 3) // 4 * 4 :]) if code == 1)
            yield link, Packet((high << 32 | low) * unit, body[20 : 20 + size], wire), comment


def read_connections(packets, times, kafka_ports):
    """The connections to Kafka addresses."""
    connections, current = [], {}
    for (link, packet, _), time in zip(packets, times, strict=True):
        if not (s := segment_of(link, packet)):
            continue
        source, target = address_of(s.source), address_of(s.target)
        ends = (source, target) if s.target[1] in kafka_ports else (target, source)
        if port_of(ends[1]) not in kafka_ports:
            continue
        c = current.get(ends)
        if not c or (s.flags & (SYN | ACK) == SYN and c.origins.get(source) != s.seq):
            c = current[ends] = Connection(*ends)
            connections.append(c)
        ack = c.relative(target, s.ack) if s.flags & ACK else None
        window = int.from_bytes(packet.data[s.tcp + 14 : s.tcp + 16])
        head = packet.data[s.payload : min(s.end, s.payload + 8)]
        c.segments.append(Segment(time, source, s.flags, c.relative(source, s.seq), ack, window, s.wire, head))
        if s.flags & (FIN | RST) and not c.close:
            c.close = c.segments[-1]
        elif s.wire and c.close and c.close.flags & RST and c.close.source == source:
            c.close = None  # Its sender knows nothing of that reset.
    return connections


def zero_windows(connection, side, end):
    """The times in which `side` advertises a window of zero."""
    since = None
    for s in connection.segments:
        if s.flags & RST:
            end = s.time
            break
        if s.source == side and s.window == 0 and since is None:
            since = s.time
        elif s.source == side and s.window and since is not None:
            yield since, s.time
            since = None
    if since is not None:
        yield since, end


def acknowledgement_times(connection, sender):
    """(end, duration) for one segment at a time, until a packet without data acknowledges it."""
    timed, sent = None, -(2**31)
    for s in connection.segments:
        if s.source == sender and s.size:
            timed = None if s.seq < sent else timed or s
            sent = max(sent, s.seq + s.size)
        elif s.source != sender and timed and s.ack is not None and s.ack >= timed.seq + timed.size:
            if not s.size:
                yield s.time, s.time - timed.time
            timed = None
