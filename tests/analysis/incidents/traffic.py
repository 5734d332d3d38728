# SPDX-License-Identifier: MIT
"""Writes Kafka traffic with the timing of TCP, as a capture beside the clients has it.

Craft scripts have no round trip after the handshake, and would be too large for thousands of groups. Times are in
seconds since the start.
"""

import functools
import ipaddress
import struct

from cluster import START, host_of
from kit.encoding import crc32c
from kit.incident_run import instant

from kit.packets import ACK, ETHERNET, FIN, RST, SYN, Packet, ethernet, write_pcap  # isort: skip

START_NS = round(instant(START)) * 10**9
DELAYED_ACK = 0.04


def text(value):
    return struct.pack(">h", len(value)) + value.encode()


def partition_of(topic, partition):
    """The start of an array of one topic with one partition."""
    return struct.pack(">i", 1) + text(topic) + struct.pack(">ii", 1, partition)


@functools.cache
def batch_body(offsets):
    checked = struct.pack(">hiqqqhii", 0, offsets - 1, 0, 0, -1, -1, -1, 1) + b"\x0e\0\0\0\x01\x02v\0"
    return struct.pack(">ibI", 0, 2, crc32c(checked)) + checked


def batch(base, offsets):
    """One record that stands for a range of offsets, as after compaction."""
    body = batch_body(offsets)
    return struct.pack(">iqi", len(body) + 12, base, len(body)) + body if offsets > 0 else bytes(4)


def every(interval, begin=1, end=60):
    return [begin + n * interval for n in range(round((end - begin) / interval))]


class Traffic:
    def __init__(self):
        self.packets, self.links = [], 0

    def link(self, client_id="app", host="172.16.1.1", broker=1, rtt=0.001, at=0):
        link = Link(self, client_id, host, host_of(broker), rtt)
        link.send(at, 0, SYN)
        link.send(at + rtt, 1, SYN | ACK)
        link.send(at + rtt, 0, ACK)
        return link

    def refused(self, at, server, host="172.16.1.1"):
        link = Link(self, "", host, server, 0)
        link.send(at, 0, SYN)
        link.send(at + 0.001, 1, RST | ACK)

    def write(self, path):
        write_pcap(path, ETHERNET, sorted(self.packets, key=lambda p: p.time_ns))
        return path


class Link:
    """Side 0 is the client."""

    def __init__(self, traffic, client_id, host, server, rtt):
        traffic.links += 1
        self.traffic, self.client_id, self.rtt = traffic, client_id, rtt
        self.ends = [
            (int(ipaddress.ip_address(host)), 30500 + traffic.links),
            (int(ipaddress.ip_address(server)), 9092),
        ]
        self.next, self.requests = [traffic.links * 100003, traffic.links * 700001], 0

    def send(self, at, side, flags, payload=b"", delays=(0,)):
        (source, source_port), (target, target_port) = self.ends[side], self.ends[1 - side]
        data = ethernet(source, target, source_port, target_port, self.next[side], self.next[1 - side], flags, payload)
        self.traffic.packets += [Packet(START_NS + round((at + delay) * 1e9), data, len(data)) for delay in delays]
        self.next[side] += len(payload) + bool(flags & (SYN | FIN))

    def close(self, at, side=0):
        self.send(at, side, FIN | ACK)
        self.send(at + 0.001, 1 - side, FIN | ACK)
        self.send(at + 0.002, side, ACK)

    def request(self, at, key, version, body, delays=(0,)):
        self.requests += 1
        message = struct.pack(">hhi", key, version, self.requests) + text(self.client_id) + body
        self.send(at, 0, ACK, struct.pack(">i", len(message)) + message, delays)

    def exchange(self, at, key, version, body, response, took=0.003):
        self.request(at, key, version, body)
        if took > DELAYED_ACK:
            self.send(at + self.rtt + DELAYED_ACK, 1, ACK)
        self.send(at + self.rtt + took, 1, ACK, struct.pack(">ii", len(response) + 4, self.requests) + response)
        self.send(at + self.rtt + took + 0.00001, 0, ACK)

    def produce(self, at, offset=0, error=0, topic="events", partition=0, took=0.003):
        where = partition_of(topic, partition)
        body = struct.pack(">hhi", -1, -1, 30000) + where + batch(0, 1)
        self.exchange(at, 0, 3, body, where + struct.pack(">hqqi", error, -1 if error else offset, -1, 0), took)

    def fetch(self, at, offset, end, count=None, error=0, topic="events", wait=500, replica=-1):
        where, count = partition_of(topic, 0), end - offset if count is None else count
        body = struct.pack(">iiiib", replica, wait, 1, 1 << 20, 0) + where + struct.pack(">qi", offset, 1 << 20)
        response = bytes(4) + where + struct.pack(">hqqi", error, end, end, 0) + batch(offset, count)
        self.exchange(at, 1, 4, body, response, 0.001 if count or error else wait / 1000)

    def commit(self, at, group, offset, topic="events"):
        where = partition_of(topic, 0)
        body = text(group) + struct.pack(">i", 1) + text("m") + struct.pack(">q", -1) + where
        self.exchange(at, 8, 2, body + struct.pack(">q", offset) + text(""), where + bytes(2))

    def heartbeat(self, at, group, error=0):
        self.exchange(at, 12, 0, text(group) + struct.pack(">i", 1) + text("m"), struct.pack(">h", error))

    def metadata(self, at, hosts=None, leader=1):
        hosts = hosts or [host_of(n) for n in (1, 2, 3)]
        brokers = b"".join(struct.pack(">i", n) + text(h) + struct.pack(">i", 9092) for n, h in enumerate(hosts, 1))
        topics = (
            struct.pack(">ih", 1, 0) + text("events") + struct.pack(">ihiiii", 1, 5 * (leader < 0), 0, leader, 0, 0)
        )
        self.exchange(at, 3, 0, bytes(4), struct.pack(">i", len(hosts)) + brokers + topics)

    def cluster_id(self, at, name):
        """Metadata v2 without topics."""
        brokers = [struct.pack(">i", n) + text(host_of(n)) + struct.pack(">ih", 9092, -1) for n in (1, 2, 3)]
        self.exchange(at, 3, 2, bytes(4), struct.pack(">i", 3) + b"".join(brokers) + text(name) + bytes(8))


def healthy_traffic():
    """A cluster's metadata and one steady producer, to which a test adds its fault."""
    traffic = Traffic()
    traffic.link("admin", "172.16.3.1").metadata(0.1)
    other = traffic.link("other", "172.16.3.2", 3)
    for n, at in enumerate(every(0.5)):
        other.produce(at, n, topic="other")
    return traffic
