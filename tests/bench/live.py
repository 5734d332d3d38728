#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Measures live use: how soon lines appear, and what the proxy costs in throughput, latency and memory.

The broker is librdkafka's mock cluster. Everything runs in a network namespace of its own, so that -i needs no root
and the short connections have all ephemeral ports. Needs kcat and iproute2, and an optimised build of kparse.
"""

import argparse
import contextlib
import ctypes
import os
import random
import re
import select
import shutil
import signal
import socket
import statistics
import struct
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

from kit.encoding import crc32c, sized, string

HOST, TOPIC = "127.0.0.1", b"bench"
PRODUCE, METADATA, API_VERSIONS = 0, 3, 18
LINES, ROUND_TRIPS, RUNS = 40, 5000, 5


def start_mock_broker() -> int:
    """Returns its port. It runs in a thread of librdkafka until this program ends."""
    library = ctypes.CDLL("librdkafka.so.1")
    for function in (library.rd_kafka_conf_new, library.rd_kafka_new, library.rd_kafka_mock_cluster_new):
        function.restype = ctypes.c_void_p
    library.rd_kafka_mock_cluster_bootstraps.restype = ctypes.c_char_p
    settings = ctypes.c_void_p(library.rd_kafka_conf_new())
    library.rd_kafka_conf_set(settings, b"log_level", b"3", None, 0)
    handle = ctypes.c_void_p(library.rd_kafka_new(0, settings, None, 0))
    cluster = ctypes.c_void_p(library.rd_kafka_mock_cluster_new(handle, 1))
    library.rd_kafka_mock_topic_create(cluster, TOPIC, 1, 1)
    return int(library.rd_kafka_mock_cluster_bootstraps(cluster).rpartition(b":")[2])


def request(api: int, version: int, number: int, body: bytes = b"", client: bytes = b"bench") -> bytes:
    return sized(struct.pack(">hhi", api, version, number) + string(client) + body)


def produce_body() -> bytes:
    """Produce v7 with one record of 50 bytes."""
    record = bytes([0, 0, 0, 1, 2 * 50]) + b"v" * 50 + b"\0"
    now = int(time.time() * 1000)
    checked = struct.pack(">hiqqqhii", 0, 0, now, now, -1, -1, -1, 1) + bytes([2 * len(record)]) + record
    batch = bytes(8) + sized(struct.pack(">ibI", -1, 2, crc32c(checked)) + checked)
    return struct.pack(">hhii", -1, -1, 30000, 1) + string(TOPIC) + struct.pack(">ii", 1, 0) + sized(batch)


def connect(port: int) -> socket.socket:
    connection = socket.socket()
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    # Python's own timeout would add a poll to each call.
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("ll", 30, 0))
    connection.connect((HOST, port))
    return connection


def exchange(connection: socket.socket, message: bytes) -> None:
    connection.sendall(message)
    reply = b""
    while len(reply) < 4 or len(reply) < 4 + int.from_bytes(reply[:4], "big"):
        if not (more := connection.recv(65536)):
            sys.exit("a connection was closed before its response")
        reply += more
    if reply[4:8] != message[8:12]:
        sys.exit("a response has the wrong correlation id")


@dataclass
class Running:
    process: subprocess.Popen[bytes]
    log: Path

    def wait_until_it_says(self, pattern: str) -> re.Match[str]:
        deadline = time.monotonic() + 30
        while not (found := re.search(pattern, self.log.read_text())):
            if self.process.poll() is not None or time.monotonic() > deadline:
                sys.exit("kparse did not start")
            time.sleep(0.02)
        return found

    def port(self) -> int:
        return int(self.wait_until_it_says(r"listening on [\d.]+:(\d+)\D")[1])

    def resident_mib(self) -> float:
        pages = int(Path(f"/proc/{self.process.pid}/statm").read_text().split()[1])
        return pages * os.sysconf("SC_PAGESIZE") / 2**20

    def prints(self, text: bytes, seconds: float) -> bool:
        """Waits for a complete line with the text."""
        assert self.process.stdout
        deadline, seen = time.monotonic() + seconds, b""
        while b"\n" not in seen.partition(text)[2]:
            if not select.select([self.process.stdout], [], [], max(0, deadline - time.monotonic()))[0]:
                return False
            if not (more := os.read(self.process.stdout.fileno(), 65536)):
                sys.exit("kparse ended early")
            seen += more
        return True


class Benchmark:
    def __init__(self, kparse: Path, folder: Path) -> None:
        self.kparse, self.folder = kparse, folder
        self.broker = start_mock_broker()

    @contextlib.contextmanager
    def run(self, *arguments: str, output: int = subprocess.DEVNULL) -> Iterator[Running]:
        """Passes on what kparse says on standard error, since it may have left traffic out to keep up."""
        log = self.folder / "log"
        with open(log, "w") as errors:
            command = [str(self.kparse), *arguments]
            process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=output, stderr=errors, bufsize=0)
        try:
            yield Running(process, log)
        finally:
            process.send_signal(signal.SIGINT)
            try:
                process.communicate(timeout=60)
            finally:
                process.kill()
            routine = re.compile("listening on|capturing on|reading was stopped")
            sys.stderr.writelines(line for line in log.read_text().splitlines(True) if not routine.search(line))

    def proxy(self, *options: str, output: int = subprocess.DEVNULL) -> contextlib.AbstractContextManager[Running]:
        return self.run("proxy", f"{HOST}:{self.broker}", "--listen", f"{HOST}:0", *options, output=output)

    def lines(self) -> None:
        print("| input | median ms until the line | longest (target: 200) |\n|---|---|---|")
        with self.run("frames", "-", output=subprocess.PIPE) as running:
            line_delays("a pipe", running, PipedCapture(running.process).exchange)
        with self.run("frames", "-i", "lo", "--port", str(self.broker), output=subprocess.PIPE) as running:
            running.wait_until_it_says("capturing on")
            with connect(self.broker) as connection:
                line_delays("`-i`", running, lambda message: exchange(connection, message))
        with self.proxy("--show", "frames", output=subprocess.PIPE) as running, connect(running.port()) as connection:
            line_delays("the proxy", running, lambda message: exchange(connection, message))

    def throughput(self) -> None:
        print("| kcat produces | direct MB/s | proxy / direct (target: 0.5) | with `-w` |\n|---|---|---|---|")
        for name, size, count, batch in (
            ("1,000-byte records, batches of 1 MB", 1000, 200_000, 10_000),
            ("100-byte records, batches of 16 KB", 100, 400_000, 150),
            ("100-byte records, one in a batch", 100, 20_000, 1),
        ):
            records = self.folder / "records"
            records.write_bytes((b"v" * size + b"\n") * count)
            runs = []
            for _ in range(RUNS):
                seconds = [produce_seconds(self.broker, records, batch)]
                for options in ((), ("-w", str(self.folder / "recording.pcapng"))):
                    with self.proxy(*options) as running:
                        seconds.append(produce_seconds(running.port(), records, batch))
                    (self.folder / "recording.pcapng").unlink(missing_ok=True)
                runs.append(seconds)
            direct, proxied, recorded = map(statistics.median, zip(*runs, strict=True))
            print(f"| {name} | {size * count / direct / 1e6:.1f} | {direct / proxied:.2f} | {direct / recorded:.2f} |")

    def latency(self) -> None:
        print("| request | direct median ms | added (target: 1) | added at the 99th percentile |\n|---|---|---|---|")
        for name, api, version, body in (
            ("Produce", PRODUCE, 7, produce_body()),
            ("Metadata, which is rewritten", METADATA, 2, struct.pack(">i", 1) + string(TOPIC)),
        ):
            times: tuple[list[float], list[float]] = ([], [])
            with self.proxy() as running, connect(self.broker) as first, connect(running.port()) as second:
                for number in range(ROUND_TRIPS):
                    message = request(api, version, number, body)
                    for connection, samples in zip((first, second), times, strict=True):
                        begun = time.perf_counter()
                        exchange(connection, message)
                        samples.append(1000 * (time.perf_counter() - begun))
            direct, proxied = (statistics.quantiles(samples, n=100) for samples in times)
            print(f"| {name} | {direct[49]:.3f} | {proxied[49] - direct[49]:.3f} | {proxied[98] - direct[98]:.3f} |")

    def memory(self, connections: int) -> None:
        print("| short connections | resident MiB of the proxy (target: flat) |\n|---|---|")
        message = request(METADATA, 2, 0, struct.pack(">i", 1) + string(TOPIC))
        with self.proxy() as running:
            port = running.port()
            print(f"| 0 | {running.resident_mib():.1f} |")
            for done in range(1, connections + 1):
                with connect(port) as connection:
                    exchange(connection, message)
                if done % max(1, connections // 10) == 0:
                    print(f"| {done:,} | {running.resident_mib():.1f} |")


class PipedCapture:
    """Writes one TCP connection to a process, as a pcap file of raw IP packets."""

    def __init__(self, process: subprocess.Popen[bytes]) -> None:
        assert process.stdin
        self.pipe = process.stdin
        self.sequence = [0, 0]
        self.pipe.write(struct.pack("<IHHiIII", 0xA1B2C3D4, 2, 4, 0, 0, 65535, 101))
        self.segment(0, flags=0x02)
        self.segment(1, flags=0x12)

    def segment(self, side: int, payload: bytes = b"", flags: int = 0x18) -> None:
        ports, numbers = (50000, 9092), self.sequence
        tcp = struct.pack(">HHII", ports[side], ports[1 - side], numbers[side], numbers[1 - side])
        tcp += struct.pack(">BBHI", 0x50, flags, 65535, 0)
        packet = struct.pack(">BBHIBBH", 0x45, 0, 40 + len(payload), 0, 64, 6, 0) + socket.inet_aton(HOST) * 2
        packet += tcp + payload
        self.sequence[side] += len(payload) or 1
        self.pipe.write(struct.pack("<IIII", *divmod(time.time_ns() // 1000, 10**6), len(packet), len(packet)) + packet)

    def exchange(self, api_versions: bytes) -> None:
        self.segment(0, api_versions)
        self.segment(1, sized(api_versions[8:12] + struct.pack(">hihhh", 0, 1, API_VERSIONS, 0, 2)))


def line_delays(name: str, running: Running, send: Callable[[bytes], None]) -> None:
    """The link is silent after each request and its response, so no later traffic pushes the line out."""

    def delay(number: int, seconds: float) -> float | None:
        client = b"line-%04d" % number
        begun = time.perf_counter()
        send(request(API_VERSIONS, 0, number, client=client))
        return 1000 * (time.perf_counter() - begun) if running.prints(client, seconds) else None

    if not any(delay(number, 0.5) for number in range(20)):  # until kparse has started
        sys.exit(f"{name}: no line appeared")
    delays = []
    for number in range(20, 20 + LINES):
        time.sleep(random.uniform(0, 0.1))  # out of step with any timer
        delays.append(delay(number, 5) or sys.exit(f"{name}: a line did not appear within 5 s"))
    print(f"| {name} | {statistics.median(delays):.1f} | {max(delays):.1f} |")


def produce_seconds(port: int, records: Path, batch: int) -> float:
    """kcat fails unless every record is acknowledged. It keeps five requests in flight, as Java's producer does."""
    command = ["kcat", "-P", "-b", f"{HOST}:{port}", "-t", TOPIC.decode(), "-p", "0", "-l", str(records)]
    for setting in (f"batch.num.messages={batch}", "max.in.flight=5", "socket.nagle.disable=true"):
        command += ["-X", setting]
    # With a shorter queue kcat would sleep whenever it is full.
    command += ["-X", "queue.buffering.max.messages=1000000"]
    begun = time.perf_counter()
    subprocess.run(command, check=True)
    return time.perf_counter() - begun


def enter_network_namespace() -> None:
    if os.environ.get("KPARSE_BENCH_NAMESPACE") != str(os.getpid()):
        os.environ["KPARSE_BENCH_NAMESPACE"] = str(os.getpid())
        os.execvp("unshare", ["unshare", "-Urn", sys.executable, "-u", *sys.argv])
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    # On loopback a port in TIME_WAIT can be used again after a second, so these are enough.
    Path("/proc/sys/net/ipv4/ip_local_port_range").write_text("1024 65535")


def main() -> None:
    parts = ("lines", "throughput", "latency", "memory")
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("kparse", type=Path)
    parser.add_argument("--only", choices=parts, action="append")
    parser.add_argument("--connections", type=int, default=100_000)
    options = parser.parse_args()
    for program in ("kcat", "ip", "unshare"):
        if not shutil.which(program):
            print(f"skipped: {program} is not installed")
            sys.exit(77)
    enter_network_namespace()
    with tempfile.TemporaryDirectory() as folder:
        benchmark = Benchmark(options.kparse.resolve(), Path(folder))
        for part in options.only or parts:
            if part == "memory":
                benchmark.memory(options.connections)
            else:
                getattr(benchmark, part)()
            print()


if __name__ == "__main__":
    main()
