#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Captures that are made to fill tables: memory stays bounded, and the report says what was full.

usage: limits.py KPARSE [--full]     --full: 100,000 connections, 2^20 topics, 10^6 header names; else just past the limits
Prints seconds and the largest resident size of each command.
With --full, `report --details --threads 2` has these largest peaks after that of the open connections, which is in
docs/limits.md: 437 MiB for 2^20 topic ids, and 373 MiB for 1,000,000 SYNs from as many addresses.
"""
import gzip
import json
import os
import resource
import struct
import subprocess
import sys
import tempfile
import time

from kit.linux_only import exit_unless_linux
from kit.packets import ACK, ETHERNET, FIN, PSH, RST, SYN, Packet, ethernet, sequence_shift, write_pcap
from kit.encoding import sized as frame, string, varint
from kit.tally import conclude

CLIENT, SERVER, PORT = 0x0a000000, 0x0a640001, 9092
COMMANDS = (["report", "--threads", "2", "--details", "--format", "json"], ["lint", "--format", "json"], ["groups", "--format", "json"], ["txns", "--format", "json"],
            ["trace", "--format", "json"], ["audit", "--format", "json"], ["frames"], ["records", "--bytes", "none"], ["dump"])


def request(key, version, number, client=b"c", body=b""):
    return frame(struct.pack(">hhi", key, version, number) + string(client) + body)


def answer(number, body):
    return frame(struct.pack(">i", number) + body)


class Capture:
    def __init__(self):
        self.packets, self.time = [], 1_700_000_000 * 10**9

    def add(self, data, step=1000):
        self.time += step
        self.packets.append(Packet(self.time, data, len(data)))


class Connection:
    def __init__(self, capture, number):
        self.capture, self.seq = capture, [sequence_shift(2 * number + 1), sequence_shift(2 * number + 2)]
        self.ends = (CLIENT + 1 + number // 50000, 10000 + number % 50000), (SERVER, PORT)

    def packet(self, side, flags, payload=b""):
        (a, p), (b, q) = self.ends[side], self.ends[1 - side]
        self.capture.add(ethernet(a, b, p, q, self.seq[side], self.seq[1 - side] if flags != SYN else 0, flags, payload))
        self.seq[side] += len(payload) + (1 if flags & (SYN | FIN) else 0)

    def open(self):
        self.packet(0, SYN)
        self.packet(1, SYN | ACK)
        self.packet(0, ACK)
        return self

    def say(self, side, data):
        for at in range(0, len(data), 60000):
            self.packet(side, PSH | ACK, data[at:at + 60000])
        return self

    def close(self):
        self.packet(0, FIN | ACK)
        self.packet(1, FIN | ACK)
        self.packet(0, ACK)


API_VERSIONS = struct.pack(">hihhh", 0, 1, 18, 0, 3)


def connections(n):
    c = Capture()
    for i in range(n):
        Connection(c, i).open().say(0, request(18, 0, 1, b"client-%d" % i)).say(1, answer(1, API_VERSIONS)).close()
    return c


def connections_at_once(n):
    """None is closed."""
    c = Capture()
    for i in range(n):
        Connection(c, i).open().say(0, request(18, 0, 1)).say(1, answer(1, API_VERSIONS)).say(0, b"\0\0\1\0half a frame")
    return c


def refused_connections(n):
    """Closed ones are remembered for a while. The first is refused again when it no longer is."""
    c = Capture()
    for i in range(n):
        t = Connection(c, i)
        t.packet(0, SYN)
        t.packet(1, RST | ACK)
    Connection(c, 0).packet(1, RST | ACK)
    return c


def syn_flood(n):
    c = Capture()
    for i in range(n):
        c.add(ethernet(i * 2654435761 % 2**32, SERVER, 1024 + i % 60000, PORT, i * 7919, 0, SYN))
    return c


def topics(n):
    """One answer that names them all, requests that name them too."""
    c = Capture()
    t = Connection(c, 0).open()
    names = [b"topic-%d" % i for i in range(n)]
    t.say(0, request(3, 1, 1, b"c", struct.pack(">i", -1)))
    broker = struct.pack(">i", 1) + string(b"10.100.0.1") + struct.pack(">ih", PORT, -1)
    partition = struct.pack(">hii", 0, 0, 1) + 2 * array([struct.pack(">i", 1)])
    t.say(1, answer(1, array([broker]) + struct.pack(">i", 1) + array(struct.pack(">h", 0) + string(x) + b"\0" + array([partition]) for x in names)))
    for k in range(0, n, 1000):
        some = names[k:k + 1000]
        body = struct.pack(">hi", -1, 1000) + struct.pack(">i", len(some)) + b"".join(string(x) + struct.pack(">iii", 1, 0, 0) for x in some)
        t.say(0, request(0, 2, 2 + k, b"c", body))
        t.say(1, answer(2 + k, struct.pack(">i", len(some)) + b"".join(string(x) + struct.pack(">iihqq", 1, 0, 0, k, -1) for x in some) + struct.pack(">i", 0)))
    t.close()
    return c


def topic_ids(n):
    """Metadata version 12: each has an id."""
    c = Capture()
    t = Connection(c, 0).open()
    broker = struct.pack(">i", 1) + b"\x0b10.100.0.1" + struct.pack(">i", PORT) + b"\0\0"
    partition = struct.pack(">hiii", 0, 0, 1, 0) + 2 * (b"\2" + struct.pack(">i", 1)) + b"\1\0"
    for k in range(0, n, 10000):
        t.say(0, request(3, 12, k, b"c", b"\0" + b"\0\1\0\0"))
        some = range(k, min(n, k + 10000))
        one = b"".join(b"\0\0" + bytes([len(x) + 1]) + x + struct.pack(">QQ", 77, i + 1) + b"\0\2" + partition + b"\x80\0\0\0\0" for i in some for x in [b"topic-%d" % i])
        count = len(some) + 1
        t.say(1, answer(k, b"\0" + struct.pack(">i", 0) + b"\2" + broker + b"\0" + struct.pack(">i", 1) + bytes([count & 127 | 128, count >> 7 & 127 | 128, count >> 14]) + one + b"\0"))
    t.close()
    return c


def header_names(n):
    c = Capture()
    t = Connection(c, 0).open()
    for k in range(0, n, 1000):
        headers = b"".join(varint(len(x)) + x + varint(-1) for i in range(k, k + 1000) for x in [b"header-%d" % i])
        content = bytes(3) + varint(-1) + varint(1) + b"v" + varint(1000) + headers
        body = struct.pack(">hhi", -1, -1, 1000) + array([string(b"t") + array([bytes(4) + frame(batch(varint(len(content)) + content))])])
        t.say(0, request(0, 3, k, b"c", body))
        t.say(1, answer(k, struct.pack(">i", 1) + string(b"t") + struct.pack(">iihqq", 1, 0, 0, k, -1) + struct.pack(">i", 0)))
    t.close()
    return c


def endless_api_versions(n):
    """Never answered."""
    c = Capture()
    t = Connection(c, 0).open()
    for i in range(n):
        t.say(0, request(18, 0, i, b"client-%d" % i))
    return c


def clock_back(n):
    """The clock goes back a day now and then; frames never end."""
    c = Capture()
    for i in range(n // 10):
        if i % 100 == 99:
            c.time -= 86400 * 10**9
        t = Connection(c, i).open()
        for k in range(3):
            t.say(0, request(18, 0, k)).say(1, answer(k, API_VERSIONS))
        t.seq[0] += 100  # lost
        t.say(0, request(18, 0, 7) * 2)
    return c


def fragments_behind_a_lost_one(n):
    """Datagrams in two halves; the first never gets its second."""
    c = Capture()
    for i in range(n):
        for place in (0x2000, 1) if i else (0x2000,):
            c.add(bytes(12) + struct.pack(">HBBHHHBBHII", 0x0800, 0x45, 0, 28, i % 65536, place, 64, 17, 0, CLIENT + i // 65536, SERVER) + bytes(8))
    return c


def array(items):
    items = list(items)
    return struct.pack(">i", len(items)) + b"".join(items)


def record(value=b"v"):
    content = bytes(3) + varint(-1) + varint(len(value)) + value + varint(0)
    return varint(len(content)) + content


def batch(payload, count=1, codec=0, producer=-1):
    return bytes(8) + frame(struct.pack(">ibIhiqqqhii", 0, 2, 0, codec, count - 1, 1, 1, producer, 0, 0, count) + payload)


def produced(by_topic, client=b"c", error=0):
    """One Produce and its answer. by_topic: names to the records of their partitions."""
    c = Capture()
    t = Connection(c, 0).open().say(0, request(18, 0, 0)).say(1, answer(0, API_VERSIONS))

    def each(f):
        return array(string(name) + array(struct.pack(">i", i) + f(r) for i, r in enumerate(sets)) for name, sets in by_topic.items())
    t.say(0, request(0, 3, 1, client, struct.pack(">hhi", -1, -1, 1000) + each(frame)))
    t.say(1, answer(1, each(lambda _: struct.pack(">hqq", error, 0, -1)) + bytes(4))).close()
    return c


def long_client_id(n):
    """Once on the wire, and in the row of each topic and error."""
    return produced({b"t%d" % i: [b""] for i in range(n)}, b"x" * 32000, error=6)


def long_topic(n):
    """Once on the wire, for all its partitions."""
    return produced({b"x" * 32000: [batch(record(), producer=1)] * n})


def wide_request(n):
    """What waits for the answer has the topic's name with each partition."""
    return produced({b"x" * 1000: [b"?"] * n})


def bursts(n):
    """Each connection once has 12,000 requests in flight; all are answered."""
    c = Capture()
    asked = b"".join(request(18, 0, i) for i in range(12_000))
    answered = b"".join(answer(i, API_VERSIONS) for i in range(12_000))
    for i in range(n):
        Connection(c, i).open().say(0, asked).say(1, answered)
    return c


def growing_records(n):
    """Never answered: what waits is given up for long fields, which don't fit where the short ones were."""
    c = Capture()
    for number, (size, count) in enumerate([(10_000, 100)] * (n // 10**6) + [(3_000_000, n // 3_000_000)]):
        body = struct.pack(">hhi", -1, -1, 1000) + array([string(b"t") + array([bytes(4) + frame(batch(record(b"v" * size)))])])
        Connection(c, number).open().say(0, b"".join(request(0, 3, i, b"c", body) for i in range(count)))
    return c


PRODUCE_50_KB = struct.pack(">hhi", -1, 0, 1000) + array([string(b"t") + array([bytes(4) + frame(batch(record(b"v" * 50_000)))])])


def behind_holes(n, senders=8):
    """Connections go on sending, unacknowledged, after a packet that comes last of all."""
    c = Capture()
    all_ = [Connection(c, i).open().say(0, request(18, 0, 0)).say(1, answer(0, API_VERSIONS)) for i in range(senders)]
    for t in all_:
        t.say(0, request(18, 0, 1))
    late, c.packets = c.packets[-len(all_):], c.packets[:-len(all_)]
    for i in range(n // 50_000):
        all_[i % len(all_)].say(0, request(0, 3, 2 + i, b"c", PRODUCE_50_KB))
    for p in late:
        c.add(p.data)
    return c


def behind_one_hole(n):
    """Another connection has a cut packet, acknowledged: a hole only in what extract writes, and no cause to warn again."""
    c = behind_holes(n, senders=1)
    t = Connection(c, 1).open().say(0, request(18, 0, 0)).say(1, answer(0, API_VERSIONS))
    for i in range(n // 50_000):
        t.say(0, request(0, 3, 1 + i, b"c", PRODUCE_50_KB))
        if i == 0:
            p = c.packets[-1]
            c.packets[-1] = Packet(p.time_ns, p.data[:1000], p.wire)
        t.packet(1, ACK)
    return c


def tiny_requests_in_midstream(n):
    """Connections without a SYN, whose first segments are held together and then become very many messages."""
    c = Capture()
    open_ones = [Connection(c, number) for number in range(8)]
    for first in range(0, n // len(open_ones), 4000):
        requests = b"".join(request(18, 0, first + i) for i in range(4000))
        for t in open_ones:
            t.say(0, requests)
    return c


def bomb(n):
    """Blocks of zstd, four bytes for 128 KiB."""
    return produced({b"t": [batch(bytes.fromhex("28b52ffd0058" + "02001000" * n), codec=4)]})


def tiny_records(n):
    return produced({b"t": [batch(gzip.compress(record() * n), n, codec=1)]})


def many_large_batches(n):
    """Each within the limits of a batch, all in one small frame."""
    return produced({b"t": [batch(gzip.compress(record(b"a" * 4_000_000)), codec=1) * n]})


# What makes it; its size in the tests, and the MiB that no command may pass there; its full size; the limit that the report has to name.
KINDS = ((fragments_behind_a_lost_one, 500_000, 28, 1_500_000, None),  # first, while this process is small
         (bursts, 30, 32, 100, None),
         (refused_connections, 70_000, 80, 200_000, "closed connections"),
         (connections, 52_000, 256, 100_000, "clients"),
         (connections_at_once, 4_000, 96, 100_000, None),
         (syn_flood, 80_000, 440, 1_000_000, "connections without data"),  # with threads, 10 MiB are DelayedInfo
         (topics, 40_000, 152, 2**20, "topics"),
         (topic_ids, 40_000, 100, 2**20, None),
         (header_names, 40_000, 110, 1_000_000, "header names by topic"),
         (endless_api_versions, 52_000, 224, 500_000, "clients"),
         (clock_back, 8_000, 64, 200_000, None),
         (long_client_id, 3_000, 96, 10_000, "names"),
         (long_topic, 3_000, 64, 10_000, "names"),
         (wide_request, 150_000, 152, 500_000, None),
         (growing_records, 66_000_000, 112, 66_000_000, None),
         (behind_holes, 80_000_000, 80, 80_000_000, "bytes behind holes"),
         (behind_one_hole, 20_000_000, 64, 20_000_000, "bytes behind the holes of one direction"),
         (tiny_requests_in_midstream, 640_000, 176, 2_000_000, None),
         (bomb, 2_500, 96, 2_500, None),  # each of the two threads decompresses it up to the limit
         (tiny_records, 200_000, 64, 1_000_000, None),
         (many_large_batches, 120, 384, 120, None))
WARNINGS = {"closed connections": "without a SYN", "bytes behind holes": "out-of-order TCP",
            "bytes behind the holes of one direction": "out-of-order TCP"}  # of every command, once
WRITERS = (["decrypt", "-o", os.devnull], ["extract", "--from", "1", "-o", os.devnull])  # tried for these warnings only


def run(kparse, words, capture, out):
    begun = time.monotonic()
    # Through time(1), since a child of this process would start with the peak that parsing the reports has caused here.
    with open(out, "wb") as f, tempfile.NamedTemporaryFile("r") as peak:
        p = subprocess.run(["/usr/bin/time", "-f", "%M", "-o", peak.name, kparse, *words, capture], stdout=f, stderr=subprocess.PIPE)
        kib = int(peak.read().split()[-1])
    return p.returncode, time.monotonic() - begun, kib / 1024, p.stderr.decode(errors="replace")


def copy_by_pages(program: str, folder: str) -> str:
    """Linux caches a file that was written in large blocks in large folios, and maps each of them whole. That adds up to
    3 MiB to the resident size, depending on what wrote the program."""
    copy = os.path.join(folder, os.path.basename(program))
    with open(program, "rb") as source, open(copy, "wb", buffering=0) as target:
        while page := source.read(resource.getpagesize()):
            target.write(page)
    os.chmod(copy, 0o755)
    return copy


def main():
    exit_unless_linux("GNU time and RLIMIT_AS")
    if sys.argv[1] == "--make":  # in a process of its own: a child's peak counts from what its parent has
        make = next(k for k, *_ in KINDS if k.__name__ == sys.argv[2])
        write_pcap(sys.argv[4], ETHERNET, make(int(sys.argv[3])).packets)
        return
    kparse, at_full_size = os.path.abspath(sys.argv[1]), "--full" in sys.argv
    checked = wrong = 0
    with tempfile.TemporaryDirectory() as work:
        kparse = copy_by_pages(kparse, work)
        capture, out = os.path.join(work, "capture.pcap"), os.path.join(work, "out")
        for make, n, most, full, table in KINDS:
            if at_full_size:
                n, most = full, 1200
            subprocess.run([sys.executable, os.path.abspath(__file__), "--make", make.__name__, str(n), capture], check=True)
            size = os.path.getsize(capture) / 2**20
            for words in COMMANDS + (WRITERS if table in WARNINGS else ()):
                status, seconds, peak, err = run(kparse, words, capture, out if words[0] == "report" else os.devnull)
                checked += 1
                print(f"{make.__name__} {n}, {size:.0f} MiB: {words[0]}: {seconds:.2f} s, {peak:.0f} MiB", flush=True)
                if status not in (0, 1) or peak > most:
                    wrong += 1
                    print(f"  status {status}, {peak:.0f} of {most} MiB: {err[:300]}")
                    continue
                if table in WARNINGS and [capture in line for line in err.splitlines() if WARNINGS[table] in line] != [True]:
                    wrong += 1
                    print(f"  not one warning of {table}, with the name of the capture: {err[:300]}")
                if words[0] == "report":
                    with open(out, encoding="utf-8") as f:
                        said = {t["name"]: t for t in json.load(f)["seen"]["limits"]}
                    if table and table not in said:
                        wrong += 1
                        print(f"  the limit of {table} must have been reached, limits: {said}")
        # The last capture, with too little memory.
        p = subprocess.run([kparse, "dump", "-o", os.devnull, capture], capture_output=True,
                           preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_AS, (100 << 20, 100 << 20)))
        checked += 1
        if p.returncode != 3 or b"memory" not in p.stderr:
            wrong += 1
            print(f"  with too little memory: status {p.returncode}, {p.stderr[:300]}")
    sys.exit(conclude(checked, wrong))


if __name__ == "__main__":
    main()
