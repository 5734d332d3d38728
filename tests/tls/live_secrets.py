#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Secrets that arrive while a capture is piped in, and key logs in other encodings, decrypt as much as the plain files.

usage: live_secrets.py KPARSE SAMPLES     SAMPLES: the folder with tls13.pcap and tls13.keylog.txt
"""

import fcntl
import json
import os
import struct
import subprocess
import sys
import tempfile
import termios
import time
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from kit.packets import read_pcap, segment_of

REQUESTS = 13  # tshark -o tls.keylog_file:tls13.keylog.txt shows as many
KPARSE, SAMPLES = sys.argv[1], Path(sys.argv[2])
CAPTURE = SAMPLES / "tls13.pcap"
LINK, PACKETS = read_pcap(CAPTURE)
KEY_LOG = (SAMPLES / "tls13.keylog.txt").read_text()
REPORT = [KPARSE, "report", "--format", "json"]


def block(kind: int, body: bytes) -> bytes:
    """A pcapng block."""
    body += bytes(-len(body) % 4)
    return struct.pack("<II", kind, len(body) + 12) + body + struct.pack("<I", len(body) + 12)


HEADER = block(0x0A0D0D0A, struct.pack("<IHHq", 0x1A2B3C4D, 1, 0, -1)) + block(1, struct.pack("<HHI", LINK, 0, 0))


def events() -> Iterator[bytes | str]:
    """Packet blocks and key log lines. A client's lines come as late as they can: just before its Finished."""
    lines = [line for line in KEY_LOG.splitlines(keepends=True) if not line.startswith("#")]
    waiting, segments = {}, Counter()
    for packet in PACKETS:
        segment = segment_of(LINK, packet)
        if segment and segment.wire:
            segments[segment.source] += 1
            if segments[segment.source] == 1:
                waiting[segment.source] = [x for x in lines if bytes.fromhex(x.split()[1]) in packet.data]
            else:
                yield from waiting.pop(segment.source, [])
        time_us = packet.time_ns // 1000
        yield block(6, struct.pack("<5I", 0, *divmod(time_us, 2**32), len(packet.data), packet.wire) + packet.data)


def check(name: str, out: bytes, err: bytes) -> None:
    seen = json.loads(out)["seen"]
    assert (seen["requests"], seen["responses"], seen["lostBytes"]) == (REQUESTS, REQUESTS, 0), (name, seen)
    assert b"key log" not in err, (name, err)


def blocks_in_a_pipe() -> None:
    stream = HEADER + b"".join(
        block(10, struct.pack("<II", 0x544C534B, len(e)) + e.encode()) if isinstance(e, str) else e for e in events()
    )
    for threads in "1", "4":
        done = subprocess.run([*REPORT, "--threads", threads, "-"], input=stream, capture_output=True, check=True)
        check(f"blocks, {threads} threads", done.stdout, done.stderr)


def growing(path: Path, options: list[str], environment: dict[str, str]) -> None:
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
    with subprocess.Popen([*REPORT, *options, "-"], bufsize=0, env=os.environ | environment, **pipes) as kparse:
        kparse.stdin.write(HEADER)
        for event in events():
            if isinstance(event, bytes):
                kparse.stdin.write(event)
                continue
            while kparse.poll() is None and fcntl.ioctl(kparse.stdin, termios.FIONREAD, bytes(4)) != bytes(4):
                time.sleep(0.01)
            time.sleep(0.02)  # if kparse is slower than this, the test is only less strict
            with path.open("a") as file:
                file.write(event)
        check(path.name, *kparse.communicate(timeout=120))


def encodings(path: Path) -> None:
    for encoding in "utf-8-sig", "utf-16", "utf-16-be", "utf-32":
        for end in "\n", "\r\n", "\r":
            path.write_bytes(KEY_LOG.strip().replace("\n", end).encode(encoding))
            done = subprocess.run([*REPORT, "--keylog", path, CAPTURE], capture_output=True, check=True)
            check(f"{encoding} {end!r}", done.stdout, done.stderr)


def main() -> None:
    os.environ.pop("SSLKEYLOGFILE", None)
    blocks_in_a_pipe()
    with tempfile.TemporaryDirectory() as name:
        option, variable, fifo = Path(name, "option"), Path(name, "variable"), Path(name, "fifo")
        option.touch()
        assert (
            b"is empty"
            in subprocess.run([*REPORT, "--keylog", option, CAPTURE], capture_output=True, check=True).stderr
        )
        growing(option, ["--keylog", str(option)], {})
        growing(variable, [], {"SSLKEYLOGFILE": str(variable)})
        os.mkfifo(fifo)
        with fifo.open("rb+", buffering=0) as kept_open:
            kept_open.write(b"# SSL/TLS secrets log file\n")
            growing(fifo, ["--keylog", str(fifo)], {})
        encodings(option)


if __name__ == "__main__":
    main()
