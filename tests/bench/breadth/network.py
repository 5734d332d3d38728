# SPDX-License-Identifier: MIT
"""Clients and a broker, whose connections are written to a capture, with or without TLS, or played through the proxy.

The messages have versions that the built-in dissector of Wireshark 4.0 reads too.
"""

import random
import socket
import ssl
import subprocess
from collections.abc import Sequence
from pathlib import Path
from struct import Struct, pack
from typing import BinaryIO

from batches import EPOCH, MS, SECOND, batch, xerial
from kit.encoding import sized, string
from kit.packets import ACK, FIN, PSH, SYN
from kit.wire import array


class Network:
    """Writes a pcap file. With `trouble`, it swaps or drops that share of the segments."""

    PACKET = Struct("<IIII")
    HEADERS = Struct(">16sH8s12sIIBBH4x")
    LINK, IP = bytes.fromhex("02000000000102000000000208004500"), bytes.fromhex("0000400040060000")

    def __init__(self, path: Path | None) -> None:
        self.now, self.connections, self.broker = 0, 0, ("10.0.0.9", 9092)
        self.random, self.segment, self.swapped, self.dropped = random.Random(1), 1448, 0.0, 0.0
        self.path, self.file = path, self.begin(path) if path else None

    @staticmethod
    def begin(path: Path) -> BinaryIO:
        file = open(path, "wb", buffering=1 << 20)
        file.write(pack("<IHHiIII", 0xA1B2C3D4, 2, 4, 0, 0, 262144, 1))
        return file

    def rotate(self, number: int) -> None:
        """Makes the output a folder, and begins its next file."""
        assert self.path and self.file
        self.file.close()
        if self.path.is_file():
            self.path.unlink()
            self.path.mkdir()
        self.file = self.begin(self.path / f"{number:05}.pcap")

    def write(self, packet: bytes) -> None:
        assert self.file
        self.now += 2
        self.file.write(self.PACKET.pack(EPOCH + self.now // SECOND, self.now % SECOND, len(packet), len(packet)))
        self.file.write(packet)

    def connect(self, client_id: str) -> "Connection":
        return Connection(self, client_id)

    def finish(self) -> None:
        if self.file:
            self.file.close()


class Connection:
    def __init__(self, net: Network, client_id: str) -> None:
        self.net, self.client_id, self.correlation = net, string(client_id), 0
        n = net.connections = net.connections + 1
        client, server = bytes((10, 1, n // 20000, n % 50 + 1)), socket.inet_aton(net.broker[0])
        ports = 32768 + n % 20000, net.broker[1]
        self.ends = client + server + pack(">HH", *ports), server + client + pack(">HH", *ports[::-1])
        self.seq = [n * 2654435761 % 2**32, n * 2246822519 % 2**32]
        self.open()
        keys = ((0, 8), (1, 11), (3, 8), (8, 7), (11, 5), (12, 3), (14, 3), (18, 2), (22, 1), (24, 1), (26, 1))
        self.call(18, 2, b"", bytes(2) + array([pack(">hhh", key, 0, last) for key, last in keys]) + bytes(4))

    def packet(self, side: int, flags: int, data: bytes = b"") -> bytes:
        options = bytes.fromhex("020405b40103030a") if flags & SYN else b""
        seq, ack, net = self.seq[side], self.seq[1 - side] if flags & ACK else 0, self.net
        self.seq[side] = (seq + (1 if flags & (SYN | FIN) else len(data))) % 2**32
        size, words = 40 + len(options) + len(data), 80 + 4 * len(options)
        return net.HEADERS.pack(net.LINK, size, net.IP, self.ends[side], seq, ack, words, flags, 65535) + options + data

    def open(self) -> None:
        for side, flags in ((0, SYN), (1, SYN | ACK), (0, ACK)):
            self.net.write(self.packet(side, flags))

    def close(self) -> None:
        for side, flags in ((0, FIN | ACK), (1, FIN | ACK), (0, ACK)):
            self.net.write(self.packet(side, flags))

    def send(self, side: int, data: bytes) -> None:
        net = self.net
        packets = [self.packet(side, PSH | ACK, data[at : at + net.segment]) for at in range(0, len(data), net.segment)]
        for i in range(len(packets)):
            if net.swapped and i + 1 < len(packets) and net.random.random() < net.swapped:
                packets[i], packets[i + 1] = packets[i + 1], packets[i]
            if not (net.dropped and net.random.random() < net.dropped):
                net.write(packets[i])

    def call(self, key: int, version: int, request: bytes, response: bytes) -> None:
        self.correlation += 1
        self.send(0, sized(pack(">hhi", key, version, self.correlation) + self.client_id + request))
        self.net.now += MS
        self.send(1, sized(pack(">i", self.correlation) + response))


class TlsNetwork(Network):
    """Writes the key log beside the capture."""

    def __init__(self, path: Path) -> None:
        super().__init__(path)
        pem, keys = path.with_suffix(".pem"), path.with_suffix(".keys")
        request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=broker"
        subprocess.run([*request.split(), "-keyout", pem, "-out", pem], check=True, capture_output=True)
        self.client, self.server = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.client.check_hostname, self.client.verify_mode = False, ssl.CERT_NONE
        self.client.keylog_filename, self.server.num_tickets = str(keys), 0
        self.server.load_cert_chain(pem)

    def connect(self, client_id: str) -> Connection:
        return TlsConnection(self, client_id)


class TlsConnection(Connection):
    def open(self) -> None:
        super().open()
        assert isinstance(self.net, TlsNetwork)
        inputs, self.outputs = (ssl.MemoryBIO(), ssl.MemoryBIO()), (ssl.MemoryBIO(), ssl.MemoryBIO())
        contexts = self.net.client, self.net.server
        self.tls = [contexts[side].wrap_bio(inputs[side], self.outputs[side], side == 1) for side in (0, 1)]
        for side in (0, 1, 0, 1):
            try:
                self.tls[side].do_handshake()
            except ssl.SSLWantReadError:
                pass
            flight = self.outputs[side].read()
            inputs[1 - side].write(flight)
            super().send(side, flight)

    def send(self, side: int, data: bytes) -> None:
        self.tls[side].write(data)
        super().send(side, self.outputs[side].read())


class ProxyNetwork(Network):
    """Plays both the clients and the broker, with the proxy between them."""

    def __init__(self, listener: socket.socket, proxy_port: int) -> None:
        super().__init__(None)
        self.listener, self.proxy_port, self.broker = listener, proxy_port, listener.getsockname()

    def connect(self, client_id: str) -> Connection:
        return ProxyConnection(self, client_id)


class ProxyConnection(Connection):
    def open(self) -> None:
        assert isinstance(self.net, ProxyNetwork)
        self.sockets = socket.create_connection(("127.0.0.1", self.net.proxy_port), 20), self.net.listener.accept()[0]
        for end in self.sockets:
            end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            end.settimeout(20)

    def close(self) -> None:
        for end in self.sockets:
            end.close()

    def send(self, side: int, data: bytes) -> None:
        self.sockets[side].sendall(data)  # The proxy forwards a message only when it has all of it.
        with self.sockets[1 - side].makefile("rb") as arrived:
            arrived.read(int.from_bytes(arrived.read(4), "big"))


class Topic:
    """One producer and one consumer, which reads each batch as soon as it is stored."""

    def __init__(self, net: Network, name: str = "orders", partitions: int = 1) -> None:
        self.net, self.name, self.ends = net, string(name), [0] * partitions
        self.producer, self.consumer = net.connect("producer"), net.connect("consumer")
        self.metadata(self.producer)

    def metadata(self, connection: Connection) -> None:
        host, port = self.net.broker
        rows = [pack(">hiiiiii", 0, p, 1, 1, 1, 1, 1) for p in range(len(self.ends))]
        brokers = array([pack(">i", 1) + string(host) + pack(">ih", port, -1)]) + string("breadth") + pack(">i", 1)
        topics = array([bytes(2) + self.name + b"\0" + array(rows)])
        connection.call(3, 4, array([self.name]) + b"\0", bytes(4) + brokers + topics)

    def produce(self, batches: Sequence[bytes], connection: Connection | None = None, txn: str | None = None) -> None:
        """Writes a batch to each partition."""
        data = [pack(">i", p) + sized(bytes(8) + one) for p, one in enumerate(batches)]
        results = [pack(">ihqqq", p, 0, self.ends[p], -1, 0) for p in range(len(batches))]
        request = (string(txn) if txn else b"\xff\xff") + pack(">hi", -1, 30000) + array([self.name + array(data)])
        (connection or self.producer).call(0, 7, request, array([self.name + array(results)]) + bytes(4))

    def fetch(self, batches: Sequence[bytes]) -> None:
        asked, rows = [], []
        for p, one in enumerate(batches):
            start, end = self.ends[p], self.ends[p] + int.from_bytes(one[49:53], "big")
            asked.append(pack(">iiqqi", p, -1, start, -1, 1 << 20))
            rows.append(pack(">ihqqqii", p, 0, end, end, 0, -1, -1) + sized(pack(">q", start) + one))
            self.ends[p] = end
        request = pack(">iiiibii", -1, 500, 1, 50 << 20, 0, 0, -1) + array([self.name + array(asked)]) + bytes(6)
        self.consumer.call(1, 11, request, bytes(10) + array([self.name + array(rows)]))

    def deliver(self, records: Sequence[bytes], block: int = 0) -> None:
        payload = xerial(b"".join(records), block) if block else b"".join(records)
        self.deliver_batches([batch(payload, len(records), self.net.now, 2 if block else 0)])

    def deliver_batches(self, batches: Sequence[bytes]) -> None:
        self.produce(batches)
        self.fetch(batches)
        self.net.now += 10 * MS

    def join(self, connection: Connection, group: str, generation: int = 1) -> bytes:
        """Returns the fields with which the member's later requests begin."""
        me, null = string(f"{group}-member-{generation}"), b"\xff\xff"
        subscription = sized(bytes(2) + array([self.name]) + pack(">i", -1))
        share = array([self.name + array([pack(">i", p) for p in range(len(self.ends))])])
        assignment, member = (
            sized(bytes(2) + share + pack(">i", -1)),
            string(group) + pack(">i", generation) + me + null,
        )
        join = string(group) + pack(">ii", 45000, 300000) + me + null + string("consumer")
        joined = pack(">ihi", 0, 0, generation) + string("range") + me + me + array([me + null + subscription])
        connection.call(11, 5, join + array([string("range") + subscription]), joined)
        connection.call(14, 3, member + array([me + assignment]), bytes(6) + assignment)
        return member

    def commit(self, connection: Connection, member: bytes) -> None:
        offsets = [pack(">iqih", p, end, -1, -1) for p, end in enumerate(self.ends)]
        results = [pack(">ih", p, 0) for p in range(len(self.ends))]
        connection.call(12, 3, member, bytes(6))
        connection.call(
            8, 7, member + array([self.name + array(offsets)]), bytes(4) + array([self.name + array(results)])
        )
