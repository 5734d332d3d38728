# SPDX-License-Identifier: MIT
"""Turns a capture of a flat network into what other capture points would have recorded of the same traffic."""

import struct
from dataclasses import dataclass, replace
from pathlib import Path

from kit.packets import ACK, SYN, read_pcap, renumbered, segment_of, write_pcap

SERVICE = bytes([10, 96, 0, 0])
NODE = bytes([192, 168, 49, 0])
SIDECAR = (bytes([127, 0, 0, 1]), 15001)


@dataclass(frozen=True)
class Capture:
    link: int
    packets: list
    servers: frozenset

    @staticmethod
    def read(path):
        """None unless it is a pcap of TCP over IPv4 alone."""
        link, packets = read_pcap(path) or (0, [])
        segments = [segment_of(link, p) for p in packets]
        if not segments or not all(s and len(s.source[0]) == 4 for s in segments):
            return None
        servers = {s.target for s in segments if s.flags & (SYN | ACK) == SYN}
        ports = {port for _, port in servers} | {9092, 9093}
        servers |= {end for s in segments for end in (s.source, s.target) if end[1] in ports}
        if not all((s.source in servers) != (s.target in servers) for s in segments):
            return None
        return Capture(link, packets, frozenset(servers))

    def write(self, path):
        write_pcap(path, self.link, self.packets)
        return path

    def having(self, packets):
        return replace(self, packets=list(packets))

    def from_client(self, packet):
        return segment_of(self.link, packet).target in self.servers

    def readdressed(self, packet, client=None, server=None):
        """`client` and `server` map an (address, port) to another."""
        s = segment_of(self.link, packet)
        first, second = (client, server) if s.target in self.servers else (server, client)
        source, target = first(s.source) if first else s.source, second(s.target) if second else s.target
        data = bytearray(packet.data)
        data[s.start + 12 : s.start + 20] = source[0] + target[0]
        struct.pack_into(">HH", data, s.tcp, source[1], target[1])
        return replace(packet, data=bytes(data))

    def split(self, count, folder, stem):
        """Writes it as the files of a rotated capture."""
        size = -(-len(self.packets) // count)
        return [self.having(self.packets[n * size :][:size]).write(folder / f"{stem}{n}.pcap") for n in range(count)]


def dnat(end):
    return SERVICE[:3] + end[0][3:], end[1] + 1


def snat(end):
    return NODE[:3] + end[0][3:], end[1] ^ 0x1555


def through_router(capture, client=None, server=None):
    """tcpdump -i any on a router: each packet as it comes in, then as it goes out."""
    packets = []
    for packet in capture.packets:
        pair = [packet, capture.readdressed(packet, client, server)]
        packets += pair if capture.from_client(packet) else reversed(pair)
    return capture.having(packets)


def through_bridge(capture, client, server):
    """A Docker host: DNAT on the bridge, then masquerading, and each stage is captured."""
    packets = []
    for packet in capture.packets:
        stages = [packet, capture.readdressed(packet, server=server), capture.readdressed(packet, client, server)]
        packets += stages if capture.from_client(packet) else reversed(stages)
    return capture.having(packets)


def redirected(capture):
    """iptables REDIRECT: the client's packets go to the sidecar, and the replies come from the broker's address."""
    return capture.having(
        capture.readdressed(p, server=lambda _: SIDECAR) if capture.from_client(p) else p for p in capture.packets
    )


def other_end(capture, ahead_ns, client=None, server=None, delay_ns=0):
    """The broker's own capture, whose clock is ahead by so much."""
    return capture.having(
        replace(
            capture.readdressed(p, client, server),
            time_ns=p.time_ns + ahead_ns + (delay_ns if capture.from_client(p) else -delay_ns),
        )
        for p in capture.packets
    )


def truncated(capture, snaplen):
    return capture.having(replace(p, data=p.data[:snaplen]) for p in capture.packets)


def resegmented(capture, size):
    """Without segmentation offload: no payload is longer than `size`."""
    packets = []
    for packet in capture.packets:
        s = segment_of(capture.link, packet)
        for n, at in enumerate(range(0, max(s.wire, 1), size)):
            data = bytearray(packet.data[: s.payload] + packet.data[s.payload : s.end][at : at + size])
            (ip_id,) = struct.unpack_from(">H", data, s.start + 4)
            struct.pack_into(">HH", data, s.start + 2, len(data) - s.start, (ip_id + n) % 2**16)
            struct.pack_into(">I", data, s.tcp + 4, (s.seq + at) % 2**32)
            if at + size < s.wire:
                data[s.tcp + 13] = ACK
            packets.append(replace(packet, data=bytes(data), wire=len(data)))
    return capture.having(packets)


def with_second_connections(capture, client, delay_ns, reply_delay_ns):
    """Each connection once more from another address and with its own sequence numbers."""
    second = [
        replace(
            p,
            data=renumbered(capture.link, capture.readdressed(p, client).data, 1),
            time_ns=p.time_ns + (delay_ns if capture.from_client(p) else reply_delay_ns),
        )
        for p in capture.packets
    ]
    return capture.having(sorted(capture.packets + second, key=lambda p: p.time_ns))


def write_pcapng(path, captures):
    """One interface for each capture, merged by the recorded times as mergecap does."""

    def block(kind, body):
        body += bytes(-len(body) % 4)
        return struct.pack("<II", kind, len(body) + 12) + body + struct.pack("<I", len(body) + 12)

    nanoseconds = struct.pack("<HHB3xI", 9, 1, 9, 0)
    blocks = [block(0x0A0D0D0A, struct.pack("<IHHq", 0x1A2B3C4D, 1, 0, -1))]
    blocks += [block(1, struct.pack("<HHI", c.link, 0, 0) + nanoseconds) for c in captures]
    numbered = [(n, p) for n, c in enumerate(captures) for p in c.packets]
    for n, p in sorted(numbered, key=lambda pair: pair[1].time_ns):
        head = struct.pack("<IIIII", n, p.time_ns >> 32, p.time_ns % 2**32, len(p.data), p.wire)
        blocks.append(block(6, head + p.data))
    Path(path).write_bytes(b"".join(blocks))
    return path
