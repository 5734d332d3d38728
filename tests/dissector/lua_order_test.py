# SPDX-License-Identifier: GPL-2.0-or-later
"""The Lua dissector shows each captured record once, in whatever order the TCP segments were captured."""

import random
import re
import struct
from collections import Counter
from pathlib import Path

import craft
from kit.encoding import crc32c, sized, string, varint
from lua_case import PLUGIN, ROOT, LuaCase, main, needs_plugin
from lua_wireshark import LuaWireshark

REORDER = ("-o", "tcp.reassemble_out_of_order:TRUE")
NO_ANALYSIS = ("-o", "tcp.analyze_sequence_numbers:FALSE")
NO_REASSEMBLY = ("-o", "tcp.desegment_tcp_streams:FALSE")
NO_WARNINGS = ("-o", "kparse.loss_warnings:FALSE")
LOSSES = "kparse.bytesLost || kparse.resync || kparse.segmentSkipped"
FIN, SYN, ACK, DATA = 0x01, 0x02, 0x10, 0x18


def batch(key, value):
    body = b"\0\0\0" + varint(len(key)) + key.encode() + varint(len(value)) + value + b"\0"
    rest = struct.pack(">hiqqqhii", 0, 0, 1, 1, -1, -1, -1, 1) + varint(len(body)) + body
    return bytes(8) + sized(struct.pack(">ibI", 0, 2, crc32c(rest)) + rest)


def produce(number, key, value):
    """The request and its response."""
    topic = struct.pack(">i", 1) + string("orders") + struct.pack(">ii", 1, 0)
    request = craft.request(0, 7, number, struct.pack(">hhi", -1, 1, 0) + topic + sized(batch(key, value)))
    return request, craft.response(number, topic + struct.pack(">hqqqi", 0, number, -1, 0, 0))


def fetch(number, key, value):
    topic = struct.pack(">ii", 0, 1) + string("orders") + struct.pack(">iihqqi", 1, 0, 0, 9, 9, -1)
    request = craft.request(1, 4, number, struct.pack(">iiiibi", -1, 0, 0, 1000, 0, 0))
    return request, craft.response(number, topic + sized(batch(key, value)))


def ipv4(side, payload, protocol=6, fragment=0x4000):
    ends = bytes([10, 0, 0, 1 + side, 10, 0, 0, 2 - side])
    return (
        b"\x08\0" + struct.pack(">BBHHHBBH", 0x45, 0, 20 + len(payload), 7, fragment, 64, protocol, 0) + ends + payload
    )


def ipv6_with_options(side, payload):
    options = b"\x3c\0\1\4" + bytes(4) + b"\6\1\1\x0c" + bytes(12)
    ends = b"".join(b"\xfd" + bytes(14) + bytes([end]) for end in (1 + side, 2 - side))
    return b"\x86\xdd" + struct.pack(">IHBB", 6 << 28, len(options + payload), 0, 64) + ends + options + payload


def vxlan(side, payload):
    inner = b"\x08" + bytes(19) + ipv4(side, payload)
    return ipv4(0, struct.pack(">HHHH", 5555, 4789, 8 + len(inner), 0) + inner, 17)


def gre(side, payload):
    return ipv4(0, b"\0\0" + ipv4(side, payload), 47)


def padded_vlan(side, payload):
    return b"\x81\0\0\5" + ipv4(side, payload).ljust(60, b"\0")


class Connection:
    """Each of the `segments` is (side, position, bytes, acknowledged position, flags)."""

    def __init__(self, exchanges, cut, client_port=50000, port=9092, first_seq=1000, in_flight=1):
        self.ports, self.first_seq = (client_port, port), first_seq
        self.handshake = [(0, -1, b"", None, SYN), (1, -1, b"", 0, SYN | ACK)]
        self.segments, self.streams = [], [b"", b""]
        for at in range(0, len(exchanges), in_flight):
            for side in 0, 1:
                position = len(self.streams[side])
                self.streams[side] += b"".join(exchange[side] for exchange in exchanges[at : at + in_flight])
                while position < len(self.streams[side]):
                    data = self.streams[side][position : position + cut()]
                    self.segments.append((side, position, data, len(self.streams[1 - side]), DATA))
                    position += len(data)

    def tcp(self):
        for side, position, data, ack, flags in self.handshake + self.segments:
            numbers = [(self.first_seq + number) % 2**32 for number in (position, ack or 0)]
            ports = self.ports[side], self.ports[1 - side]
            yield side, struct.pack(">HHIIBBHHH", *ports, *numbers, 5 << 4, flags, 65535, 0, 0) + data

    def frames(self, wrap=ipv4):
        return [wrap(side, segment) for side, segment in self.tcp()]


def disorder(rng, connection):
    """Delays segments, and adds copies with other boundaries."""
    segments, reach = list(connection.segments), rng.choice([1.5, 3, 10, 1000])
    for side, position, data, ack, flags in rng.sample(segments, rng.choice([0, len(segments) // 5])):
        start = max(0, position - rng.randrange(200))
        copy = connection.streams[side][start : position + rng.randint(1, len(data))]
        segments.insert(segments.index((side, position, data, ack, flags)), (side, start, copy, ack, flags))
    rate = rng.choice([0.1, 1])
    delays = [index + (rng.random() < rate) * rng.uniform(0, reach) for index in range(len(segments))]
    connection.segments = [segment for _, segment in sorted(zip(delays, segments, strict=True))]


class Order(LuaCase):
    def write(self, frames, microseconds=10):
        header = struct.pack("<IHHiIII", 0xA1B2C3D4, 2, 4, 0, 0, 262144, 1)
        packets = (
            struct.pack("<4I", *divmod(n * microseconds, 10**6), 12 + len(frame), 12 + len(frame)) + bytes(12) + frame
            for n, frame in enumerate(frames)
        )
        Path(self.path).write_bytes(header + b"".join(packets))

    def keys(self, *options):
        return self.shark.values(self.path, "kparse.record.key.text", *options)

    def notices(self, *options):
        done = self.shark.run("-n", "-r", self.shark.readable(self.path), *options)
        return [line for line in done.stderr.splitlines() if line.startswith("kparse: ")]

    def three_messages(self, order, make=produce, **options):
        """Each has two segments, and `order` selects among those six."""
        side = int(make is fetch)
        size = 200 + len(make(0, "k0", bytes(200))[side]) % 2
        exchanges = [make(n, f"k{n}", bytes(size)) for n in range(3)]
        connection = Connection(exchanges, lambda: len(exchanges[0][side]) // 2, in_flight=3, **options)
        large = [segment for segment in connection.segments if segment[0] == side]
        before = [segment for segment in connection.segments if segment[0] < side]
        connection.segments = before + [large[index] for index in order]
        return connection

    def test_a_response_time_includes_the_wait_for_earlier_bytes_or_is_absent(self):
        """Packets are 10 ms apart. Each case has the times that responses may have, in ms."""
        exchanges = [produce(n, f"k{n}", b"v") for n in range(3)]
        connection = Connection(exchanges, lambda: 9999)
        requests = [(*segment[:3], 0, DATA) for segment in connection.segments[::2]]
        sent, size = len(connection.streams[0]), len(exchanges[0][1])
        first, second, third = ((*segment[:3], sent, DATA) for segment in connection.segments[1::2])
        start, end = (1, 2 * size, third[2][:9], sent, DATA), (1, 2 * size + 9, third[2][9:], sent, DATA)
        asks, has_two, has_all = ((0, sent, b"", n * size, ACK) for n in (1, 2, 3))
        cases = {
            "retransmitted": ([*requests, first, third, asks, second, has_all], {0: 30, 1: 50}, {2: 40}),
            "retransmitted unseen": ([*requests, first, third, asks, asks, has_all], {0: 30}, {}),
            "dropped by the capture": ([*requests, first, has_two, third, has_all], {0: 30, 2: 30}, {}),
            "reordered after a drop": ([*requests, first, has_two, end, start, has_all], {0: 30, 2: 40}, {}),
            "a request that waited": ([*requests[::2], first, third], {0: 20}, {}),
        }
        sharks = [self.shark, *([self.enterContext(LuaWireshark(PLUGIN))] if PLUGIN else [])]
        for name, (connection.segments, required, allowed) in cases.items():
            self.write(connection.frames(), 10_000)
            for shark in sharks:
                for passes in ("-2",), ():
                    with self.subTest(name, plugin=shark is not self.shark, passes=passes):
                        text = shark.read(self.path, *passes)
                        found = {int(n): float(ms) for n, ms in re.findall(r"id (\d+), ([\d.]+) ms", text)}
                        self.assertLessEqual(found.items(), (required | allowed).items())
                        if passes:
                            self.assertLessEqual(required.items(), found.items())

    @needs_plugin
    def test_the_plugin_reports_segments_from_before_its_first(self):
        connection = self.three_messages([2, 3, 0, 1, 4, 5])
        connection.handshake = []
        self.write(connection.frames())
        self.assertEqual(sorted(self.keys("-2")), ["k0", "k1", "k2"])
        with LuaWireshark(PLUGIN) as plugin:
            done = plugin.run("-n", "-2", "-r", plugin.readable(self.path))
        self.assertIn("packet 3: Records may be missing. A segment belongs before", done.stderr)

    def test_any_order_gives_each_record_once(self):
        rng, frames, expected = random.Random(1), [], []
        for number in range(120):
            keys = [f"{number}-{n}" for n in range(8)]
            values = [bytes(rng.choices(b"\0\0\0\1\7a\xff", k=rng.choice([0, 50, 900, 4000]))) for _ in keys]
            exchanges = [rng.choice([produce, fetch])(n, keys[n], values[n]) for n in range(8)]
            sizes = rng.choice([[1448], [300], [3, 10, 100, 1448]])
            first_seq = rng.choice([2**32 - 3000, rng.getrandbits(32)])
            connection = Connection(
                exchanges, lambda sizes=sizes: rng.choice(sizes), 50100 + number, 9092, first_seq, rng.choice([1, 4])
            )
            disorder(rng, connection)
            frames, expected = frames + connection.frames(), expected + keys
        # TCP tells late segments from retransmissions by their delay.
        for microseconds, options in (10, ()), (20000, ()), (10, REORDER), (10, NO_ANALYSIS), (10, NO_REASSEMBLY):
            with self.subTest(microseconds=microseconds, options=options):
                self.write(frames, microseconds)
                found = Counter(self.keys("-2", *options))
                self.assertEqual(set(found), set(expected))
                self.assertEqual([key for key, count in found.items() if count > 1], [])
                self.assertEqual(self.shark.read(self.path, "-2", "-Y", LOSSES, *options), "")
                self.assertEqual([key for key, count in Counter(self.keys(*options)).items() if count > 1], [])

    def test_one_pass_is_enough_and_gives_no_false_notice(self):
        for order in [1, 0, 2, 3, 4, 5], [0, 1, 4, 5, 2, 3], [5, 4, 3, 2, 1, 0], [0, 2, 1, 3, 3, 0, 5, 4]:
            for make, port in (produce, 9092), (fetch, 9092), (produce, 29092):
                self.write(self.three_messages(order, make, port=port).frames())
                self.assertEqual((sorted(self.keys()), self.notices()), (["k0", "k1", "k2"], []), order)

    def test_without_a_handshake(self):
        connection = self.three_messages([1, 0, 3, 2, 4, 5])
        connection.handshake = []
        self.write(connection.frames())
        self.assertEqual((self.keys("-2"), self.notices("-2")), (["k0", "k1", "k2"], []))

    def test_a_retransmission_after_a_late_start_is_no_gap(self):
        connection = Connection([produce(n, f"k{n}", b"v") for n in range(4)], lambda: 1448, port=29092)
        connection.handshake, connection.segments = [], [*connection.segments[1:], connection.segments[-1]]
        self.write(connection.frames())
        self.assertEqual((self.keys("-2"), self.notices("-2")), (["k1", "k2", "k3"], []))

    def test_a_response_before_its_request_is_paired(self):
        connection = Connection([fetch(n, f"k{n}", b"v") for n in range(3)], lambda: 1448)
        connection.segments[2:4] = connection.segments[3], connection.segments[2]
        self.write(connection.frames())
        self.assertEqual(self.shark.values(self.path, "kparse.request_in", "-2"), ["3", "6", "7"])
        self.assertEqual(self.shark.values(self.path, "kparse.topic", "-2"), ["orders"] * 3)
        self.assertEqual(self.notices("-2"), [])

    def test_a_response_before_its_request_still_gives_the_offset(self):
        connection = Connection([produce(n, f"k{n}", b"v") for n in range(3)], lambda: 1448)
        connection.segments[2:4] = connection.segments[3], connection.segments[2]
        self.write(connection.frames())
        self.assertEqual(self.shark.values(self.path, "kparse.list.place", "-2"), [f"orders-0@{n}" for n in range(3)])
        self.assertNotRegex(self.shark.read(self.path, "-V"), "\nData \\(|Lua Error")

    def test_a_response_before_its_request_counts_in_the_statistics(self):
        connection = Connection([fetch(n, f"k{n}", b"v") for n in range(3)], lambda: 1448)
        connection.segments[2:4] = connection.segments[3], connection.segments[2]
        self.write(connection.frames())
        self.assertEqual(len(self.keys("-2")), 3)
        self.assertNotIn("Lua Error", self.shark.read(self.path, "-V", "-z", "kparse_headers,tree"))
        self.assertRegex(self.shark.read(self.path, "-2", "-q", "-z", "kparse_headers,tree"), "\nRecords +3 ")

    def test_a_message_may_be_cut_at_any_byte(self):
        pcap = craft.Pcap(self.path)
        for number in range(len(produce(0, "k", b"v")[0])):
            for side, message in enumerate(produce(number, "k", b"v")):
                pcap.packet(side, message, cut=min(number, len(message)))
        pcap.close()
        self.assertIn("Produce", self.shark.values(self.path, "kparse.api", "-2"))
        self.assertNotIn("Lua Error", self.shark.read(self.path, "-V"))

    def test_a_late_response_that_another_dissector_takes_is_reported(self):
        """Only one direction is captured, and 5672 is the port of AMQP."""
        exchanges = [(b"", b"\xff" * 100)] * 200 + [fetch(7, "k", b"v")]
        connection = Connection(exchanges, lambda: 1448, client_port=5672, port=29092)
        connection.handshake, connection.segments = [], [one for one in connection.segments if one[0] == 1]
        self.write(connection.frames())
        self.assertRegex(self.notices()[0], "packet 201: .*may be missing")

    def test_a_read_filter_moves_no_record_to_another_packet(self):
        first = self.three_messages([0, 1, 3, 2, 4, 5]).frames()
        other = Connection([produce(n, f"other{n}", b"v") for n in range(3)], lambda: 1448, 50001).frames()
        self.write([frame for pair in zip(first, other, strict=True) for frame in pair])
        self.assertEqual(self.keys("-2", "-R", "tcp.port == 50001"), ["other0", "other1", "other2"])

    def test_a_new_connection_may_have_the_same_numbers(self):
        frames = []
        for name, first_seq in ("a", 90000), ("b", 90000), ("c", 1000):
            connection = Connection([produce(0, name, b"v")], lambda: 1448, first_seq=first_seq)
            connection.segments.append((0, len(connection.streams[0]), b"", len(connection.streams[1]), FIN | ACK))
            frames += connection.frames()
        self.write(frames)
        self.assertEqual((self.keys("-2"), self.notices("-2")), (["a", "b", "c"], []))

    def test_a_retransmission_behind_a_proxy_header(self):
        header = b"PROXY TCP4 10.1.1.1 10.0.0.2 1234 9092\r\n"
        connection = Connection([(header, b""), *(produce(n, f"k{n}", b"v") for n in range(3))], lambda: 1448)
        connection.segments.append(connection.segments[3])
        self.write(connection.frames())
        self.assertEqual(self.keys("-2"), ["k0", "k1", "k2"])

    def test_tunnels(self):
        for wrap in vxlan, gre, padded_vlan, ipv6_with_options:
            self.write(self.three_messages([0, 1, 3, 2, 5, 4]).frames(wrap))
            self.assertEqual((self.keys("-2"), self.notices("-2")), (["k0", "k1", "k2"], []), wrap)
            self.write(self.three_messages([0, 1, 4, 5]).frames(wrap))
            self.assertIn("segment is missing", self.notices()[0])

    def test_ip_fragments_are_decoded_in_order_with_a_notice(self):
        for fragmented in 4, 5:
            frames = []
            for index, (side, segment) in enumerate(self.three_messages(range(6)).tcp()):
                pieces = [(segment[:64], 0x2000), (segment[64:], 8)] if index == fragmented else [(segment, 0)]
                frames += [ipv4(side, piece, fragment=fragment) for piece, fragment in pieces]
            self.write(frames)
            self.assertEqual(self.keys("-2"), ["k0", "k1", "k2"])
            (notice,) = self.notices("-2")
            self.assertIn("fragmented", notice)

    def test_a_quoted_segment_is_no_segment(self):
        frames = self.three_messages([0, 1, 2, 3, 4, 5]).frames()
        frames.insert(4, ipv4(1, b"\3\4\0\0\0\0\5\0" + frames[6][2:70], 1))
        self.write(frames)
        self.assertEqual((self.keys("-2"), self.notices("-2")), (["k0", "k1", "k2"], []))

    def test_which_packets_warn(self):
        for order, options, keys, packets in [
            (range(6), (), 3, []),
            ([0, 1, 4, 5], (), 2, ["5"]),
            ([0, 1, 4, 5], REORDER, 2, ["5"]),
            ([0, 1, 4, 5], NO_ANALYSIS, 2, ["5"]),
            ([0, 1, 2, 4, 5], (), 2, ["5", "6"]),
            ([2, 3, 4, 5], (), 2, ["3"]),
            (range(5), (), 2, ["7"]),
            ([0, 1, 4, 5], NO_WARNINGS, 2, []),
            ([0, 1, 4, 5], ("-o", "kparse.give_way:TRUE"), 0, []),
        ]:
            with self.subTest(order=order, options=options):
                self.write(self.three_messages(order).frames())
                self.assertEqual(len(self.keys("-2", *options)), keys)
                warned = self.shark.values(self.path, "frame.number", "-2", "-Y", "kparse.bytesLost", *options)
                self.assertEqual((warned, bool(self.notices("-2", *options))), (packets, bool(packets)))

    def test_an_acknowledgement_reveals_a_missing_end(self):
        connection = Connection([produce(n, f"k{n}", b"v") for n in range(2)], lambda: 1448)
        del connection.segments[2]
        self.write(connection.frames())
        self.assertRegex(self.notices()[0], "packet 5: .*segment is missing")
        self.assertRegex(
            self.shark.read(self.path, "-q", "-z", "expert"), r"Kafka \(kparse\) +A TCP segment|KPARSE +A TCP"
        )

    def test_the_end_of_a_cut_message_begins_no_message(self):
        """A broker sends the records of a response in a segment of their own."""
        pcap = craft.Pcap(self.path)
        for number in range(4):
            request, response = fetch(number, "k", bytes(900))
            pcap.packet(0, request)
            pcap.packet(1, response[:60])
            pcap.packet(1, response[60:-3], cut=800)
            pcap.packet(1, response[-3:])
        pcap.close()
        self.assertEqual(self.shark.values(self.path, "kparse.request_in", "-2"), ["3", "7", "11", "15"])

    def test_tcp_still_reassembles(self):
        """Its reassembly is what makes the GUI export all packets of a message."""
        self.write(self.three_messages([1, 0, 2, 3, 4, 5]).frames())
        self.assertEqual(self.shark.values(self.path, "tcp.segment", "-2")[-4:], ["5", "6", "7", "8"])
        self.write(self.three_messages([0, 1, 2, 4, 5]).frames())
        self.assertEqual(self.shark.values(self.path, "tcp.segment", "-2"), ["3", "4", "6", "7"])

    def test_decoding_does_not_need_the_postdissector(self):
        self.write(self.three_messages(range(6)).frames())
        self.assertEqual(self.keys("--disable-protocol", "kparse_losses"), ["k0", "k1", "k2"])

    def test_tls_warns_of_a_missing_segment_and_of_a_missing_end(self):
        source = ROOT / "tests/data/captures/tls/tls13-kp-chacha20-poly1305-sha256"
        keys = ("-o", "tls.keylog_file:" + self.shark.readable(f"{source}.keylog.txt"))
        last = int(self.shark.values(f"{source}.pcap", "frame.number", *keys, "-Y", "kparse.request")[1])
        data, at, packets = Path(f"{source}.pcap").read_bytes(), 24, []
        while at < len(data):
            packets.append(data[at : at + 16 + struct.unpack_from("<I", data, at + 8)[0]])
            at += len(packets[-1])
        Path(self.path).write_bytes(data)
        self.assertEqual(self.notices("-2", *keys), [])
        Path(self.path).write_bytes(data[:24] + b"".join(packets[: last - 1] + packets[last:]))
        self.assertIn("tcp.reassemble_out_of_order", self.notices(*keys)[0])
        shorter = bytearray(packets[last - 1][:-10])
        length_at = shorter.index(b"\x08\0\x45", 16) + 4
        struct.pack_into("<II", shorter, 8, len(shorter) - 16, len(shorter) - 16)
        struct.pack_into(">H", shorter, length_at, struct.unpack_from(">H", shorter, length_at)[0] - 10)
        Path(self.path).write_bytes(data[:24] + b"".join(packets[: last - 1]) + shorter)
        self.assertIn("not captured whole", self.notices("-2", *keys)[0])


if __name__ == "__main__":
    main()
