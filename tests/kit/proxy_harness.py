# SPDX-License-Identifier: MIT
"""Runs kparse proxy for a test. The first argument of every test script is the kparse command."""

import collections
import os
import re
import select
import shutil
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

KPARSE = os.path.abspath(sys.argv.pop(1))
TIMEOUT = 60  # Only reached when a test fails.

Packet = collections.namedtuple("Packet", "source destination flags payload comment")


def need(*programs):
    for program in programs:
        if not shutil.which(program):
            print(f"skipped: {program} is not installed")
            sys.exit(77)


def wait_until(condition, process=None):
    """Gives up at once if the process that should bring the condition about has ended."""
    deadline = time.monotonic() + TIMEOUT
    while True:
        ended = process is not None and process.poll() is not None
        if result := condition():
            return result
        assert not ended, f"{process.args[0]} ended with status {process.returncode}"
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.01)


def receive(connection, count):
    """Returns fewer bytes only if the connection ends."""
    data = bytearray()
    while len(data) < count and (part := connection.recv(min(count - len(data), 1 << 20))):
        data += part
    return bytes(data)


def receive_frame(connection):
    size = receive(connection, 4)
    return size + receive(connection, int.from_bytes(size, "big"))


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return probe.getsockname()[1]


def read_packets(path):
    """Reads a little-endian pcapng file of raw IPv4 packets, which must end with a whole block."""
    data, packets, at = path.read_bytes(), [], 0
    while at < len(data):
        kind, size = struct.unpack_from("<II", data, at)
        block, at = data[at : at + size], at + size
        assert len(block) == size
        if kind != 6:
            continue
        (length,) = struct.unpack_from("<I", block, 20)
        ip, options = block[28 : 28 + length], block[28 + (length + 3) // 4 * 4 : -4]
        comment = options[4 : 4 + struct.unpack_from("<H", options, 2)[0]].decode() if options[:2] == b"\1\0" else ""
        ports = struct.unpack_from(">HH", ip, 20)
        ends = [(socket.inet_ntoa(ip[12 + 4 * n : 16 + 4 * n]), ports[n]) for n in (0, 1)]
        packets.append(Packet(*ends, ip[33], ip[20 + (ip[32] >> 4) * 4 :], comment))
    return packets


class ProxyTest(unittest.TestCase):
    """The test plays both the client and the broker."""

    proxy = None

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.recording = self.folder / "recording.pcapng"
        self.listener = self.listen()
        self.broker_address = self.listener.getsockname()
        self.brokers = "{}:{}".format(*self.broker_address)

    def listen(self):
        listener = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        listener.settimeout(TIMEOUT)
        return listener

    def arguments(self, *options):
        listen = [] if "--listen" in options else ["--listen", "0"]
        return [KPARSE, "proxy", self.brokers, *listen, "--no-config", "-w", self.recording, *options]

    def run_proxy(self, *options, **how):
        return subprocess.run(self.arguments(*options), capture_output=True, text=True, timeout=TIMEOUT, **how)

    def launch(self, *options, stdout=subprocess.DEVNULL):
        with open(self.folder / "stderr", "w") as stderr:
            self.proxy = self.enterContext(subprocess.Popen(self.arguments(*options), stdout=stdout, stderr=stderr))
        self.addCleanup(self.proxy.kill)

    def wait_for_address(self):
        wait_until(lambda: "listening on" in self.notes() or self.proxy.poll() is not None)
        found = re.search(r"^kparse: listening on \[?([0-9.:]+)\]?:(\d+)$", self.notes(), re.MULTILINE)
        self.assertTrue(found, self.notes())
        self.address = (found[1], int(found[2]))

    def start(self, *options, **how):
        self.launch(*options, **how)
        self.accept().close()  # The check at start-up.
        self.wait_for_address()

    def start_with_faults(self, *rules):
        self.start(*(f"--fault={rule}" for rule in rules))
        return self.connect()

    def accept(self, listener=None):
        listener = listener or self.listener
        wait_until(lambda: select.select([listener], [], [], 0.05)[0], self.proxy)
        connection = self.enterContext(listener.accept()[0])
        connection.settimeout(TIMEOUT)
        return connection

    def dial(self, address=None):
        return self.enterContext(socket.create_connection(address or self.address, TIMEOUT))

    def connect(self):
        """Returns the client's and the broker's end of a new connection."""
        self.client, self.broker = self.dial(), self.accept()
        return self.client, self.broker

    def send(self, data):
        self.client.sendall(data)
        self.assertEqual(receive(self.broker, len(data)), data)

    def exchange(self, request, response):
        """Returns what the client gets."""
        self.send(request)
        self.broker.sendall(response)
        return receive_frame(self.client)

    def stop(self, number=signal.SIGTERM, status=0):
        self.proxy.send_signal(number)
        self.assertEqual(self.proxy.wait(TIMEOUT), status, self.notes())

    def notes(self):
        return (self.folder / "stderr").read_text()

    def recorded(self):
        """Stops the proxy, and returns the recorded bytes to the broker and from it."""
        self.stop()
        packets = read_packets(self.recording)
        return (
            b"".join(p.payload for p in packets if p.destination == self.broker_address),
            b"".join(p.payload for p in packets if p.source == self.broker_address),
        )

    def comments(self):
        return [packet.comment for packet in read_packets(self.recording) if packet.comment]
