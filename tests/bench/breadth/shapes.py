# SPDX-License-Identifier: MIT
"""The shapes of traffic. Each takes a number that is 1,000 at the usual size, which its docstring describes."""

import json
import socket
from collections.abc import Callable
from pathlib import Path
from struct import pack

from batches import MS, SECOND, Header, batch, prefixed, record, xerial
from kit.encoding import sized, string, varint
from kit.wire import array
from network import Network, ProxyNetwork, TlsNetwork, Topic


def document(n: int, items: int = 4) -> bytes:
    rows = b",".join(b'{"sku":"A-%06d","count":%d,"gift":false}' % (n + i, i % 9) for i in range(items))
    return b'{"order":%d,"items":[%s]}' % (n, rows)


def usual_records(first: int, count: int) -> list[bytes]:
    def headers(n: int) -> list[Header]:
        trace = b"00-%032x-%016x-01" % (n * 2654435761 + 1, n + 1)
        return [(b"traceparent", trace), (b"tenant", b"t%d" % (n % 7)), (b"content-type", b"application/json")]

    return [record(i, b"key-%d" % (first + i), document(first + i), headers(first + i)) for i in range(count)]


def usual(net: Network, n: int) -> None:
    """10,000 records of 190 bytes with three headers, twenty in a batch"""
    topic = Topic(net)
    for b in range(n // 2):
        topic.deliver(usual_records(20 * b, 20))


def headers(net: Network, n: int) -> None:
    """1,000 records with 20 to 200 headers each"""
    topic, pairs = Topic(net), [(b"x-app-field-%d" % h, b"value-%d" % h) for h in range(200)]
    for b in range(n // 5):
        counts = [net.random.randint(20, 200) for _ in range(5)]
        topic.deliver([record(i, b"key-%d" % (5 * b + i), document(b), pairs[:c]) for i, c in enumerate(counts)])


def names(net: Network, n: int) -> None:
    """5,000 records with three headers whose names never repeat"""
    topic = Topic(net)
    for b in range(n // 4):
        pairs = [[(b"step-%08x" % net.random.getrandbits(32), b"done") for _ in range(3)] for _ in range(20)]
        topic.deliver([record(i, b"key-%d" % (20 * b + i), document(b, 1), pairs[i]) for i in range(20)])


def large(net: Network, n: int) -> None:
    """four JSON values of 1 MB"""
    topic, value = Topic(net), document(0, 23000)
    for b in range(max(1, n // 250)):
        topic.deliver([record(0, b"key-%d" % b, value, [(b"tenant", b"t1")])])


def blocks(net: Network, n: int) -> None:
    """ten batches of 100 KB in xerial blocks of 16 bytes; the batches grow"""
    topic = Topic(net)
    for b in range(10):
        topic.deliver(usual_records(b * n, n // 3), block=16)


def wide(net: Network, n: int) -> None:
    """five requests and responses with a record for each of 2,000 partitions; the partitions grow"""
    topic = Topic(net, partitions=2 * n)
    member = topic.join(topic.consumer, "wide")
    for b in range(5):
        values = [record(0, b"key-%d-%d" % (b, p), document(p, 1), [(b"tenant", b"t1")]) for p in range(2 * n)]
        topic.deliver_batches([batch(value, 1, net.now) for value in values])
        topic.commit(topic.consumer, member)


def short(net: Network, n: int) -> None:
    """2,000 connections that each write one record"""
    topic = Topic(net)
    for c in range(2 * n):
        connection, one = net.connect(f"job-{c}"), batch(usual_records(c, 1)[0], 1, net.now)
        topic.metadata(connection)
        topic.produce([one], connection)
        connection.close()
        topic.fetch([one])


def slow(net: Network, n: int) -> None:
    """a day with a record, a heartbeat and a commit every 30 s"""
    topic = Topic(net)
    member = topic.join(topic.consumer, "slow")
    for b in range(n * 2880 // 1000):
        topic.deliver(usual_records(b, 1))
        topic.commit(topic.consumer, member)
        net.now += 30 * SECOND


def files(net: Network, n: int) -> None:
    """300 files with five batches each"""
    for f in range(n * 3 // 10):
        net.rotate(f)
        topic = Topic(net, f"orders-{f}")
        for b in range(5):
            topic.deliver(usual_records(10 * f + 2 * b, 2))
        topic.producer.close()
        topic.consumer.close()


def groups(net: Network, n: int) -> None:
    """2,000 rebalances of 20 groups"""
    topic = Topic(net, partitions=3)
    members = [net.connect(f"member-{g}") for g in range(20)]
    for r in range(2 * n):
        topic.commit(members[r % 20], topic.join(members[r % 20], f"group-{r % 20}", r // 20 + 1))
        topic.deliver(usual_records(r, 1))


def txns(net: Network, n: int) -> None:
    """2,000 transactions of one producer, of which every tenth is aborted"""
    topic, who = Topic(net), string("payments") + pack(">qh", 7, 0)
    topic.producer.call(22, 1, string("payments") + pack(">i", 60000), pack(">ihqh", 0, 0, 7, 0))
    for t in range(2 * n):
        one, commits = batch(b"".join(usual_records(2 * t, 2)), 2, net.now, 0x10, 7, 2 * t), t % 10 > 0
        added = bytes(4) + array([topic.name + array([bytes(6)])])
        topic.producer.call(24, 1, who + array([topic.name + array([bytes(4)])]), added)
        topic.produce([one], txn="payments")
        topic.producer.call(26, 1, who + bytes((commits,)), bytes(6))
        topic.fetch([one])
        topic.fetch([batch(record(0, pack(">hh", 0, commits), bytes(6)), 1, net.now, 0x30, 7)])


def damaged(net: Network, n: int) -> None:
    """100 batches of 20 records, in turn with an int32 header count and with a damaged xerial block"""
    topic = Topic(net)
    for b in range(n // 10):
        if b % 2:
            payload = bytearray(xerial(b"".join(usual_records(20 * b, 20)), 1024))
            payload[-600 - b % 7] = payload[21] = 0x7F
            topic.produce([batch(bytes(payload), 20, net.now, 2)])
        else:
            starts = [b"\0\0" + varint(i) + prefixed(b"key") + prefixed(document(b + i)) for i in range(20)]
            wrong = [prefixed(start + pack(">i", 1) + prefixed(b"tenant") + prefixed(b"t1")) for start in starts]
            topic.produce([batch(b"".join(wrong), 20, net.now)])
        topic.ends[0] += 20


def mistaken(net: Network, n: int) -> None:
    """20 batches of five records, whose header sets have the fixed-width integers of the rest of the protocol"""
    topic, header_set = Topic(net), array([string("tenant") + sized(b"t1"), string("traceparent") + sized(b"0" * 55)])
    for b in range(n // 50):
        starts = [b"\0\0" + varint(i) + prefixed(b"key") + prefixed(document(b + i)) for i in range(5)]
        topic.produce([batch(b"".join(prefixed(start + header_set) for start in starts), 5, net.now)])
        topic.ends[0] += 5


def swapped(net: Network, n: int) -> None:
    """as usual, but 5 % of the segments are swapped with the next"""
    net.swapped = 0.05
    usual(net, n)


def lossy(net: Network, n: int) -> None:
    """as usual, but 2 % of the segments are missing"""
    net.dropped = 0.02
    usual(net, n)


def topics(net: Network, n: int) -> None:
    """1,000 topics on one pair of connections, each written, read and committed twice"""
    topic = Topic(net)
    member = topic.join(topic.consumer, "topics")
    for b in range(2 * n):
        topic.name, topic.ends = string(f"orders-{b % n}"), [b // n]
        topic.metadata(topic.producer)
        topic.deliver(usual_records(b, 1))
        topic.commit(topic.consumer, member)


def teams(net: Network, n: int) -> None:
    """1,000 groups that each read the same partition on a connection of their own"""
    topic = Topic(net)
    members = [(c := net.connect(f"team-{g}"), topic.join(c, f"team-{g}")) for g in range(n)]
    for b in range(2 * n):
        topic.consumer, member = members[b % n]
        topic.deliver(usual_records(b, 1))
        topic.commit(topic.consumer, member)


def brokers(net: Network, n: int) -> None:
    """300 servers of as many clusters"""
    for b in range(n * 3 // 10):
        net.broker = (f"10.9.{b // 200}.{b % 200 + 1}", 9092)
        topic = Topic(net, f"orders-{b}")
        for i in range(3):
            topic.deliver(usual_records(3 * b + i, 1))


def broken(net: Network, n: int) -> None:
    """one Produce request with a damaged batch for each of 1,000 partitions"""
    start = b"\0\0\0" + prefixed(b"key") + prefixed(document(0))
    Topic(net, partitions=n).produce(
        [batch(prefixed(start + pack(">i", 1) + prefixed(b"tenant") + prefixed(b"t1")), 1, net.now)] * n
    )


def backlog(net: Network, n: int) -> None:
    """2,000 requests on one connection before the first response"""
    topic = Topic(net)
    sender, first = topic.producer, topic.producer.correlation + 1
    for r in range(2 * n):
        data = array([topic.name + array([bytes(4) + sized(bytes(8) + batch(usual_records(r, 1)[0], 1, net.now))])])
        sender.send(0, sized(pack(">hhi", 0, 7, first + r) + sender.client_id + pack(">hhi", -1, -1, 30000) + data))
    net.now += MS
    for r in range(2 * n):
        result = array([topic.name + array([pack(">ihqqq", 0, 0, r, -1, 0)])]) + bytes(4)
        sender.send(1, sized(pack(">i", first + r) + result))


def readers(net: Network, n: int) -> None:
    """2,000 consumers with their own client ids, which each read one record and leave"""
    topic = Topic(net)
    for c in range(2 * n):
        topic.consumer = net.connect(f"reader-{c}")
        topic.deliver(usual_records(c, 1))
        topic.consumer.close()


def copier(net: Network, n: int) -> None:
    """1,000 records with 100 headers, which one host reads and writes to another topic, at times without a header"""
    source, target = Topic(net), Topic(net, "copies")
    target.producer, pairs = source.consumer, [(b"x-app-field-%d" % h, b"value-%d" % h) for h in range(100)]
    for b in range(n // 5):
        now = net.now
        for topic, kept in ((source, pairs), (target, pairs[b % 2 :])):
            rows = [record(i, b"key-%d" % (5 * b + i), document(5 * b + i), kept) for i in range(5)]
            topic.deliver_batches([batch(b"".join(rows), 5, now)])


def baggage(net: Network, n: int) -> None:
    """four records with a traceparent and 2,000 CloudEvents attributes; the attributes grow"""
    topic = Topic(net)
    needed = [(b"ce_" + name, b"1.0") for name in (b"specversion", b"id", b"source", b"type")]
    for b in range(4):
        topic.deliver([record(0, b"key", document(b), needed + [(b"ce_x%d" % h, b"v") for h in range(2 * n)])])


def prose(net: Network, n: int) -> None:
    """10,000 values with accents, line breaks, semicolons and backslashes"""
    topic, value = Topic(net), '{"text":"Grüße; \\"à bientôt\\"",\n "path":"C:\\\\orders"}'.encode() * 4
    for b in range(n // 2):
        topic.deliver([record(i, b"key-%d" % (20 * b + i), value) for i in range(20)])


AVRO = {"name": "sku", "type": "string"}, {"name": "count", "type": "long"}
SCHEMAS = {
    "1.avsc": json.dumps({"type": "array", "items": {"type": "record", "name": "Item", "fields": AVRO}}),
    "2.proto": 'syntax = "proto3"; '
    "message Order { message Item { string sku = 1; int64 count = 2; } repeated Item items = 1; }",
}


def typed(net: Network, n: int, value: Callable[[list[bytes]], bytes]) -> None:
    topic = Topic(net)
    for b in range(n // 2):
        orders = [[b"A-%06d" % (20 * b + i + item) for item in range(8)] for i in range(20)]
        topic.deliver([record(i, b"key-%d" % (20 * b + i), value(skus)) for i, skus in enumerate(orders)])


def avro(net: Network, n: int) -> None:
    """10,000 Avro values with eight items"""
    typed(net, n, lambda skus: b"\0\0\0\0\1\x10" + b"".join(prefixed(sku) + b"\4" for sku in skus) + b"\0")


def protobuf(net: Network, n: int) -> None:
    """10,000 Protobuf values with eight items"""
    typed(net, n, lambda skus: b"\0\0\0\0\2\0" + b"".join(b"\x0a\x0c\x0a\x08" + sku + b"\x10\2" for sku in skus))


GENERAL = (
    usual,
    headers,
    names,
    large,
    blocks,
    wide,
    short,
    slow,
    files,
    groups,
    txns,
    damaged,
    mistaken,
    swapped,
    lossy,
    topics,
    teams,
    brokers,
    broken,
    backlog,
    readers,
    copier,
    baggage,
    prose,
)
SHAPES: dict[str, Callable[[Network, int], None]] = {f.__name__: f for f in (*GENERAL, avro, protobuf)}


def write_capture(shape: str, n: int, path: Path, tls: bool = False) -> None:
    net = TlsNetwork(path) if tls else Network(path)
    SHAPES[shape](net, n)
    net.finish()


def write_message(shape: str, n: int, path: Path) -> None:
    """A Produce request with one batch, or for `wide` with one for each partition. Also the batch's xerial payload."""
    pairs = [(b"x-app-field-%d" % h, b"value-%d" % h) for h in range(110 if shape == "headers" else 0)]
    count = {"headers": n // 3, "large": n // 1000 or 1, "wide": 1}.get(shape, 3 * n)
    value = document(0, 23000 if shape == "large" else 4)
    plain = b"".join(record(i, b"key-%d" % i, value, pairs) for i in range(count))
    payload = xerial(plain, 16 if shape == "blocks" else 32768)
    one = sized(bytes(8) + batch(payload, count, 0, 2))
    data = array([string("orders") + array([pack(">i", p) + one for p in range(3 * n if shape == "wide" else 1)])])
    message = sized(pack(">hhi", 0, 7, 1) + string("producer") + pack(">hhi", -1, -1, 30000) + data)
    for suffix, content in ((".bin", message), (".hex", message.hex().encode()), (".plain", plain), (".sz", payload)):
        path.with_suffix(suffix).write_bytes(content)


def play(shape: str, n: int, listener: socket.socket, proxy_port: int) -> None:
    SHAPES[shape](ProxyNetwork(listener, proxy_port), n)
