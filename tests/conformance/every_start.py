#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A broker is not taken for the client, wherever a capture starts.

Each connection of each small capture is copied from each of its packets with data, in several lengths and with several
ports. The SYN of the original shows which end is the client. `frames` must find the same client in the copy, and
every request that the copy has in full. Each copy has its own addresses, so that one run can read them all.
"""

import collections
import ipaddress
import itertools
import tempfile

from kit import conformance, packets

# The client's and the broker's. The last two pairs suggest the opposite roles.
PORTS = ((50000, 9092), (50000, 7000), (50000, 60000), (49092, 7000))
LENGTHS = (1, 2, 12)  # In packets with data.
CLIENTS, BROKERS = 10 << 24, 11 << 24

Piece = collections.namedtuple("Piece", "number packet segment from_client")
Copy = collections.namedtuple("Copy", "pieces ports")


def frames(args, path):
    rows = conformance.ndjson(conformance.run(args, "frames", "--format", "ndjson", path), path)
    return [row for row in rows if row["kind"] in ("request", "response")]


def connections(link, captured):
    """The packets with data of each connection that has a SYN."""
    found, current = [], {}
    for number, packet in enumerate(captured, 1):
        segment = packets.segment_of(link, packet)
        if segment is None:
            continue
        ends = segment.source, segment.target
        if segment.flags & (packets.SYN | packets.ACK) == packets.SYN:
            current[ends] = []
            found.append(current[ends])
        elif segment.wire and (ends in current or ends[::-1] in current):
            current[ends if ends in current else ends[::-1]].append(Piece(number, packet, segment, ends in current))
    return found


def packets_of(index, copy):
    shift = packets.sequence_shift(index)
    for _, packet, segment, from_client in copy.pieces:
        step = 1 if from_client else -1
        ends = (CLIENTS + index, BROKERS + index)[::step] + copy.ports[::step]
        payload = packet.data[segment.payload : segment.end]
        padded = payload.ljust(segment.wire)
        data = packets.ethernet(*ends, segment.seq + shift, segment.ack + shift, segment.flags, padded)
        yield packets.Packet(packet.time_ns, data[: len(data) - len(padded) + len(payload)], len(data))


def read_copies(args, copies):
    """The messages that `frames` finds, by the address that it gives as their client."""
    joined = [packet for index, copy in enumerate(copies) for packet in packets_of(index, copy)]
    by_client = collections.defaultdict(list)
    with tempfile.NamedTemporaryFile(suffix=".pcap") as file:
        packets.write_pcap(file.name, packets.ETHERNET, sorted(joined, key=lambda packet: packet.time_ns))
        for row in frames(args, file.name):
            by_client[int(ipaddress.ip_address(row["client"].partition(":")[0]))].append(row)
    return by_client


def requests(rows):
    return {(row["apiKey"], row["correlationId"]) for row in rows if row["kind"] == "request"}


def check(args, tally, path):
    parsed = packets.read_pcap(path)
    if parsed is None:
        return
    whole = frames(args, path)
    if any(row.get("error") for row in whole):
        return  # Only a SYN can show that malformed bytes were meant as a request.
    starts = {row["packet"] for row in whole}
    copies = [
        Copy(pieces[start:end], ports)
        for pieces in connections(*parsed)
        if any(piece.number in starts for piece in pieces)
        for start, ports in itertools.product(range(len(pieces)), PORTS)
        for end in sorted({min(start + length, len(pieces)) for length in LENGTHS})
    ]
    if not copies:
        return
    by_client, problems = read_copies(args, copies), []
    for index, (pieces, ports) in enumerate(copies):
        name = f"packets {pieces[0].number} to {pieces[-1].number} with the ports {ports}"
        numbers = {piece.number for piece in pieces}
        expected = requests(row for row in whole if row["packet"] in numbers and row["lastPacket"] in numbers)
        if wrong := by_client[BROKERS + index]:
            problems.append(f"{name}: the broker is the client of a {wrong[0]['kind']} of {wrong[0]['size']} bytes")
        elif missing := expected - requests(by_client[CLIENTS + index]):
            problems.append(f"{name}: no request with the API key and correlation id {min(missing)}")
    tally.add(path.name, problems, f"{len(copies)} copies")


def main():
    parser = conformance.parser(__doc__)
    parser.add_argument("--max-bytes", type=int, default=40_000, help="leave larger captures out")
    args = parser.parse_args()
    tally = conformance.Tally(args)
    for path in conformance.files(args, "**/*.pcap"):
        if conformance.wanted(args, path.name) and path.stat().st_size <= args.max_bytes:
            with tally.guard(path.name):
                check(args, tally, path)
    tally.end()


if __name__ == "__main__":
    main()
