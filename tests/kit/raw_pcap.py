# SPDX-License-Identifier: MIT
"""Splits a pcap file for tests that drop, reorder or damage its packets and write the rest back unchanged."""

from pathlib import Path

from kit import packets

FILE_HEADER, PACKET_HEADER = 24, 16


def read_pcap(path):
    """The file's header, and the bytes of each packet with its own header. None if the file is not plain pcap."""
    parsed = packets.read_pcap(path)
    if parsed is None:
        return None
    with Path(path).open("rb") as file:
        return file.read(FILE_HEADER), [file.read(PACKET_HEADER + len(packet.data)) for packet in parsed[1]]
