#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Time and loss go to whoever caused them. The expected figures follow from the timing of the written packets."""

import json
import struct

from kit.incident_run import Run
from traffic import ACK, FIN, Traffic, every, text

run = Run()
WINDOW = 65535  # The most without window scaling (RFC 7323), and what Traffic advertises.


def check(name, traffic, causes, present=(), absent=()):
    capture = traffic.write(run.folder / "capture.pcap")
    report = run.json("report", capture)
    run.equal(f"{name}: causes", [i["cause"] for i in report["incidents"]], causes)
    said = json.dumps([report["incidents"], report["applications"], [f["message"] for f in report["findings"]]])
    run.equal(f"{name}: not said", [words for words in present if words not in said], [])
    run.equal(f"{name}: wrongly said", [words for words in absent if words in said], [])


def transfer(side, piece, interval, pieces=30):
    """Metadata exchanges over a round trip of 200 ms, in which one side sends its message in pieces."""
    traffic = Traffic()
    link = traffic.link(rtt=0.2)
    link.metadata(0.5)
    for at in every(8, 1, 33):
        if side == 1:
            link.request(at, 3, 0, bytes(4))
            header = struct.pack(">i", link.requests)
        else:
            link.requests += 1
            header = struct.pack(">hhi", 3, 0, link.requests) + text("app")
        message = (struct.pack(">i", piece * pieces - 4) + header).ljust(piece * pieces, b"\0")
        for n in range(pieces):
            sent = at + 0.2 + n * interval
            link.send(sent, side, ACK, message[n * piece : (n + 1) * piece])
            link.send(sent + (0.0001 if side == 1 else 0.1999), 1 - side, ACK)
        if side == 0:
            link.send(sent + 0.21, 1, ACK, struct.pack(">ii", 12, link.requests) + bytes(8))
            link.send(sent + 0.2101, 0, ACK)
    return traffic


def holes(connections, size, acknowledged):
    """Captured at the broker. Full segments arrive at first, and then only the end of a request."""
    traffic = Traffic()
    for _ in range(connections):
        link = traffic.link()
        link.metadata(0.5)
        link.exchange(1, 3, 0, struct.pack(">i", 6) + text("t" * 240) * 6, bytes(8))
        hole = link.next[0]
        link.next[0] += size
        link.send(5, 0, ACK, bytes(300))
        if not acknowledged:
            link.next[0] = hole
        link.send(5.001, 1, ACK)
    return with_bystander(traffic)


def with_bystander(traffic):
    link = traffic.link("other", "172.16.1.2", 2)
    for at in every(1, 1, 20):
        link.produce(at, at)
    return traffic


def unanswered(flags):
    traffic = Traffic()
    link = traffic.link()
    link.metadata(1)
    link.request(2, 3, 0, bytes(4))
    link.send(2.03, 1, flags)
    link.send(2.031, 0, ACK)
    return with_bystander(traffic)


SLOW, BROKER = ["slow-requests"], "request queue, disk"
FULL = WINDOW - 100  # An IP packet must hold it.
LIMIT = "TCP window allows 64 KiB for each round trip of 200 ms"
check("client's window", transfer(1, FULL, 0.2), SLOW, ["5.8 s to transfer", f"client's {LIMIT}"], [BROKER])
check("broker's window", transfer(0, FULL, 0.2), SLOW, ["5.8 s to send", f"broker's {LIMIT}"], [BROKER])
check("slow link", transfer(1, 1400, 0.02, 300), SLOW, ["in the transfer"], [BROKER, "window allows", "paused"])
check("pausing client", transfer(0, 500, 6, 2), SLOW, ["the client paused", "6.0 s to send"], [BROKER])
check("quick transfer", transfer(1, 1400, 0.001), [])

check("open connection", unanswered(ACK), ["broker-stall"])
check("closed by the broker", unanswered(FIN | ACK), [])

check("the MTU shrinks", holes(2, 1448, False), ["mtu-black-hole"])
check("one stuck stream", holes(1, 1448, False), ["packet-loss"], ["The network lost 1448 bytes"])
check("small holes", holes(2, 200, False), ["packet-loss"], [], ["MTU"])
check("dropped by the capture", holes(2, 1448, True), [], ["missing from the capture"], ["The network"])
run.finish()
