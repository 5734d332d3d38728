# SPDX-License-Identifier: MIT
"""Many connections in the middle of a large request stay within --memory-budget, and keep their latencies.

Usage: partial_messages.py KPARSE [--full]

With --full, it pipes 1.5 GB to a run with a budget of 64 MiB, and 3 GB to one with the default.
"""

import json
import os
import struct
import subprocess
import sys
import tempfile

from kit.encoding import sized, string
from kit.linux_only import exit_unless_linux
from kit.packets import ACK, PSH, SYN, ethernet, sequence_shift
from kit.tally import conclude_with_problems

CLIENT, SERVER, PORT = 0x0A000000, 0x0A640001, 9092
SEGMENT, RECORDS = 60_000, 1_000_000
# What the command needs without any connection, with its threads and buffers.
BASE_MIB = 48

BODY = struct.pack(">hii", 1, 30_000, 1) + string(b"large") + struct.pack(">ii", 1, 0) + sized(bytes(RECORDS))
REQUEST = sized(struct.pack(">hhi", 0, 2, 1) + string(b"writer") + BODY)
RESPONSE = sized(struct.pack(">ii", 1, 1) + string(b"large") + struct.pack(">iihqqi", 1, 0, 0, 0, -1, 0))


def packets(connections):
    steps = [(0, SYN, b""), (1, SYN | ACK, b"")]
    steps += [(0, PSH | ACK, REQUEST[at : at + SEGMENT]) for at in range(0, len(REQUEST), SEGMENT)]
    sent = [0, 0]
    for side, flags, payload in [*steps, (1, PSH | ACK, RESPONSE)]:
        for n in range(connections):
            ends = (CLIENT + 1, 10_000 + n), (SERVER, PORT)
            (source, source_port), (target, target_port) = ends[side], ends[1 - side]
            own, other = (sequence_shift(2 * n + 1 + s) + sent[s] for s in (side, 1 - side))
            yield ethernet(source, target, source_port, target_port, own, other if flags != SYN else 0, flags, payload)
        sent[side] += len(payload) + bool(flags & SYN)


def report(kparse, connections, options):
    """The report, and the largest resident size in MiB."""
    with tempfile.TemporaryFile() as out:
        command = [kparse, "report", "-q", "--format=json", *options, "-"]
        process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=out)
        process.stdin.write(struct.pack("<IHHiIII", 0xA1B2C3D4, 2, 4, 0, 0, 262_144, 1))
        for n, packet in enumerate(packets(connections)):
            process.stdin.write(struct.pack("<IIII", 1_700_000_000, n, len(packet), len(packet)) + packet)
        process.stdin.close()
        _, _, usage = os.wait4(process.pid, 0)
        process.returncode = 0
        out.seek(0)
        return json.load(out), usage.ru_maxrss // 1024


def main(kparse, *full):
    exit_unless_linux("the largest resident size in KiB")
    runs = [(1500, 64, True), (3000, 1024, True)] if full else [(200, 32, True), (20, 1024, False)]
    problems = []
    for connections, budget, drops in runs:
        result, peak = report(kparse, connections, [f"--memory-budget={budget}M"])
        print(f"{connections} connections with a budget of {budget} MiB: {peak} MiB")
        (produce,) = result["apis"]
        checks = {
            "it stays near the budget": peak <= BASE_MIB + budget,
            "each request and response counts": produce["requests"] == result["seen"]["responses"] == connections,
            "the latency is that of the input": round(1000 * produce["latencyMs"]["max"]) == connections,
            "it says whether it dropped bodies": [e["what"] for e in result["seen"]["notSeen"]]
            == ["droppedBodies"] * drops,
        }
        problems += [f"{connections} connections: not true that {what}" for what, holds in checks.items() if not holds]
    return conclude_with_problems(4 * len(runs), problems)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
