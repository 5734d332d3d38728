#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Makes a long capture by repeating a short one, each copy later in time and on client ports of its own.

Kafka's offsets and batches repeat, so the result is for timing, not for findings. The input is a zstd-compressed
little-endian pcap of Ethernet and IPv4, with servers on ports 9092 and 9093. Needs the zstd command.

To measure the memory of an open connection, divide the difference of these two peaks, which are in KiB, by the added
connections. One copy has 64 connections, and 30 copies have 1,920.

  for n in 1 30; do
    tests/bench/tile.py tests/data/captures/incidents/healthy-a.pcap.zst build/cluster.pcap $n
    /usr/bin/time -f %M build/release/bin/kparse report --threads 1 build/cluster.pcap > /dev/null
  done
"""

import argparse
import struct
import subprocess

FILE_HEADER, PACKET_HEADER = 24, 16
IP, TCP = 14, 34  # offsets in a frame
ACK = 0x10
NOP, SACK, TIMESTAMPS = 1, 5, 8
SERVER_PORTS = (9092, 9093)


def tcp_packets(data):
    """Yields the seconds, the rest of the packet header, and the frame."""
    at = FILE_HEADER
    while at < len(data):
        seconds, _, length = struct.unpack_from("<III", data, at)
        start = at + PACKET_HEADER
        frame = data[start : start + length]
        if frame[IP - 2 : IP + 1] == b"\x08\x00\x45" and frame[IP + 9] == 6:
            yield seconds, data[at + 4 : start], frame
        at = start + length


def renumbered(frame, copy):
    """Shifts the IP id and TCP's numbers, so that a copy is not taken for the same packet seen behind NAT."""
    out, shift = bytearray(frame), copy * 0x9E3779B1
    struct.pack_into(">H", out, IP + 4, (struct.unpack_from(">H", out, IP + 4)[0] + shift) & 0xFFFF)
    numbers = [TCP + 4, TCP + 8] if out[TCP + 13] & ACK else [TCP + 4]
    at, end = TCP + 20, TCP + (out[TCP + 12] >> 4) * 4
    while at < end and out[at]:
        size = 1 if out[at] == NOP else max(out[at + 1], 2)
        if out[at] in (SACK, TIMESTAMPS):
            numbers += range(at + 2, at + size, 4)
        at += size
    for at in numbers:
        struct.pack_into(">I", out, at, (struct.unpack_from(">I", out, at)[0] + shift) & 0xFFFFFFFF)
    return out


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("input")
    parser.add_argument("output")
    parser.add_argument("copies", type=int)
    options = parser.parse_args()
    data = subprocess.check_output(["zstd", "-dc", options.input])
    packets = list(tcp_packets(data))
    span, ports = packets[-1][0] - packets[0][0] + 1, {}
    with open(options.output, "wb") as output:
        output.write(data[:FILE_HEADER])
        for copy in range(options.copies):
            for seconds, header, original in packets:
                frame = renumbered(original, copy)
                client = TCP if struct.unpack_from(">H", frame, TCP + 2)[0] in SERVER_PORTS else TCP + 2
                port = ports.setdefault((copy, original[client : client + 2]), 10000 + len(ports))
                struct.pack_into(">H", frame, client, port)
                output.write(struct.pack("<I", seconds + copy * span) + header + frame)


if __name__ == "__main__":
    main()
