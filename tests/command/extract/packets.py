# SPDX-License-Identifier: MIT
"""Reads and writes the packets of small captures, independently of kparse."""

import collections
import gzip
import struct
import subprocess

Packet = collections.namedtuple("Packet", "time data length link comment", defaults=[b""])
Segment = collections.namedtuple("Segment", "source destination header payload ip")
LINK_HEADERS = {0: 4, 1: 14, 101: 0, 108: 4, 113: 16, 228: 0, 229: 0, 276: 20}


def read(path):
    """The packets of a pcap or pcapng file; none for another format."""
    data = path.read_bytes()
    if path.suffix == ".gz":
        data = gzip.decompress(data)
    elif path.suffix == ".zst":
        data = subprocess.run(["zstd", "-dc"], input=data, capture_output=True, check=True).stdout
    if data[:4] == b"\n\r\r\n" and data[8] == 0x4D:
        return list(read_pcapng(data))
    return list(read_pcap(data)) if data[2:4] == b"\xb2\xa1" else []


def read_pcap(data):
    at, unit, link = 24, 1 if data[0] == 0x4D else 1000, struct.unpack_from("<H", data, 20)[0]
    while at + 16 <= len(data):
        seconds, fraction, captured, length = struct.unpack_from("<4I", data, at)
        at += 16 + captured
        if at <= len(data):
            yield Packet(seconds * 10**9 + fraction * unit, data[at - captured : at], length, link)


def options(data):
    found = {}
    while len(data) >= 4:
        code, size = struct.unpack_from("<HH", data)
        found.setdefault(code, data[4 : 4 + size])
        data = data[4 + size + -size % 4 :]
    return found


def read_pcapng(data):
    at, interfaces = 0, []
    while at + 12 <= len(data):
        kind, size = struct.unpack_from("<II", data, at)
        body = data[at + 8 : at + size - 4]
        at += max(size, 12)
        if kind == 0x0A0D0D0A:
            interfaces = []
        elif kind == 1:
            interfaces.append((struct.unpack_from("<H", body)[0], 10 ** (9 - options(body[8:]).get(9, b"\6")[0])))
        elif kind == 6 and at <= len(data):
            interface, high, low, captured, length = struct.unpack_from("<5I", body)
            link, unit = interfaces[interface]
            comment = options(body[20 + captured + -captured % 4 :]).get(1, b"")
            yield Packet((high << 32 | low) * unit, body[20 : 20 + captured], length, link, comment)


def padded(data):
    return data + bytes(-len(data) % 4)


def block(kind, body):
    size = struct.pack("<I", len(padded(body)) + 12)
    return struct.pack("<I", kind) + size + padded(body) + size


def write(path, packets, more_blocks=b""):
    links = sorted({p.link for p in packets})
    out = [block(0x0A0D0D0A, struct.pack("<IHHq", 0x1A2B3C4D, 1, 0, -1)), more_blocks]
    out += [block(1, struct.pack("<HHIHHII", link, 0, 0, 9, 1, 9, 0)) for link in links]
    for p in packets:
        head = struct.pack("<5I", links.index(p.link), p.time >> 32, p.time & 0xFFFFFFFF, len(p.data), p.length)
        comment = struct.pack("<HH", 1, len(p.comment)) + padded(p.comment) + bytes(4) if p.comment else b""
        out.append(block(6, head + padded(p.data) + comment))
    path.write_bytes(b"".join(out))
    return path


def segment(packet):
    """None unless TCP follows a plain IP header. An end is an address and a port."""
    ip = packet.data[LINK_HEADERS.get(packet.link, len(packet.data)) :]
    if len(ip) >= 40 and ip[0] == 0x45 and ip[9] == 6 and ip[6] & 0x3F == ip[7] == 0:
        source, destination, size, end = ip[12:16], ip[16:20], 20, int.from_bytes(ip[2:4], "big") or None
    elif len(ip) >= 60 and ip[0] >> 4 == 6 and ip[6] == 6:
        source, destination, size, end = ip[8:24], ip[24:40], 40, 40 + int.from_bytes(ip[4:6], "big")
    else:
        return None
    tcp = ip[size:end]
    if len(tcp) < 20:
        return None
    ports, header = struct.unpack_from(">HH", tcp), tcp[12] // 16 * 4
    return Segment((source, ports[0]), (destination, ports[1]), tcp[:header], tcp[header:], ip[:size])


def outline(packet):
    """What a copy keeps: the time, both lengths, and the TCP header without its checksum."""
    header = segment(packet).header
    return packet.time, len(packet.data), packet.length, header[:16] + header[18:]
