# SPDX-License-Identifier: GPL-2.0-or-later
"""The Lua dissector keeps no guess that the connection contradicts: of a boundary, a pairing or the protocol."""

import random
import struct

import craft
from kit.encoding import sized
from lua_case import LuaCase, main
from lua_order_test import fetch, produce

LOST, FIN = "lost", 0x11


def with_client(request, client):
    return sized(request[4:12] + craft.text(client) + request[14 + len("craft") :])


def nested(count, client="inner"):
    return b"".join(with_client(produce(9000 + n, "nested", b"v")[0], client) for n in range(count))


def thrift(number):
    return sized(sized(b"Log") + struct.pack(">bibh", 4, number, 11, 1) + sized(b"a line") + b"\0")


class Guesses(LuaCase):
    def capture(self, *packets, handshake=True):
        """A packet is a side and its bytes, and may have a third member: LOST or its flags."""
        pcap = craft.Pcap(self.path)
        if not handshake:
            pcap.file.seek(24)
            pcap.file.truncate()
        for side, data, *rest in packets:
            if rest == [LOST]:
                pcap.seq[side] += len(data)
            else:
                pcap.packet(side, data, *rest)
        pcap.file.close()

    def keys(self, *options):
        return self.shark.values(self.path, "kparse.record.key.text", *options)

    def around(self, value, first, size=1000):
        """Two requests, one with this value that lacks its `first` bytes, and two more."""
        packets = []
        for number in range(5):
            request, response = produce(number, f"k{number}", value if number == 2 else b"v")
            if number == 2:
                packets, request = [*packets, (0, request[:first], LOST)], request[first:]
            packets += [(0, request[at : at + size]) for at in range(0, len(request), size)] + [(1, response)]
        return packets

    def test_requests_of_another_client_in_a_value(self):
        self.capture(*self.around(nested(50), 510))
        for passes in [], ["-2"]:
            self.assertEqual(self.keys(*passes), ["k0", "k1", "k3", "k4"])

    def test_requests_in_a_value_wherever_the_loss_ends(self):
        rng = random.Random(1)
        for client, began_earlier in ("inner", False), ("craft", False), ("inner", True):
            value = nested(30, client) + rng.choice([b"", b"the end of the value"])
            boundary = produce(2, "k2", value)[0].index(value)
            for first in boundary, rng.randrange(200, 2000), rng.randrange(200, 2000):
                with self.subTest(client=client, began_earlier=began_earlier, first=first):
                    packets = self.around(value, first)
                    self.capture(*packets[5 if began_earlier else 0 :], handshake=not began_earlier)
                    self.assertEqual(self.keys("-2"), ["k0", "k1", "k3", "k4"][2 if began_earlier else 0 :])

    def test_a_new_client_id_after_a_gap(self):
        packets = self.around(bytes(3000), 500)
        packets[-4:] = [(side, data if side else with_client(data, "other")) for side, data in packets[-4:]]
        self.capture(*packets)
        self.assertEqual(self.keys("-2"), ["k0", "k1", "k3", "k4"])

    def test_a_response_to_an_earlier_request_with_the_same_id(self):
        requests = [(0, produce(0, f"k{n}", b"v")[0]) for n in range(2)]
        responses = [(1, fetch(0, "old", b"v")[1])] * 2 + [(1, produce(0, "", b"")[1])] * 2
        self.capture(*requests, *responses, handshake=False)
        for passes in [], ["-2"]:
            packets = self.shark.packets(self.path, ["kparse.request_in"], *passes)
            self.assertEqual([packet.get("kparse.request_in") for packet in packets[2:]], [None, None, ["1"], ["2"]])

    def test_a_malformed_response_of_a_whole_connection_is_paired(self):
        request = (0, produce(0, "k", b"v")[0])
        self.capture(request, request, (1, craft.response(0, b"?")), (1, produce(0, "", b"")[1]))
        self.assertEqual(self.shark.values(self.path, "kparse.request_in", "-2"), ["3", "4"])

    def test_a_one_way_protocol_on_the_port(self):
        frames = [(0, thrift(n)) for n in range(5)]
        response = (1, craft.response(struct.unpack_from(">i", thrift(0), 8)[0], b"?"))
        for end, requests in ([], 0), ([(0, b"", FIN), (1, b"", FIN)], 0), ([(1, b"", FIN)], 5), ([response], 5):
            with self.subTest(end=end):
                self.capture(*frames, *end)
                self.assertEqual(len(self.shark.values(self.path, "kparse.request", "-2")), requests)


if __name__ == "__main__":
    main()
