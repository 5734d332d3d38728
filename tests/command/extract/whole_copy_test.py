#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""`extract --redact` without a selection, on planted data. Usage: whole_copy_test.py KPARSE TLS_CAPTURES"""

import json
import os
import pathlib
import random
import struct
import subprocess
import sys
import tempfile
import unittest

import packets

KPARSE, TLS = sys.argv.pop(1), pathlib.Path(sys.argv.pop(1))
CLIENT, BROKER = (bytes([172, 18, 0, 25]), 50000), (bytes([172, 18, 0, 3]), 9092)
FIN, SYN, RST, ACK = 1, 2, 4, 16
MAC = b"\x0aQMACQ"


def tcp(source, destination, seq, ack, flags, payload=b"", options=b"", trailer=b""):
    header = struct.pack(
        ">HHIIBBHHH", source[1], destination[1], seq, ack, 80 + len(options) * 4, flags, 500, 0x5155, 0
    )
    body = header + options + payload
    ip = struct.pack(">HHHHBBH", 0x4500, 20 + len(body), 0, 0x4000, 64, 6, 0) + source[0] + destination[0]
    return MAC + MAC + b"\x08\0" + ip + body + trailer


def connection(turns, client=CLIENT, broker=BROKER, size=400):
    """The Ethernet frames of (from the client, bytes) pairs."""
    numbers = {True: client[1] * 1000, False: client[1] * 7000}
    frames = [
        tcp(client, broker, numbers[True] - 1, 0, SYN),
        tcp(broker, client, numbers[False] - 1, numbers[True], SYN | ACK),
    ]
    for up, data in turns:
        for at in range(0, len(data), size):
            ends, part = (client, broker) if up else (broker, client), data[at : at + size]
            frames.append(tcp(*ends, numbers[up], numbers[not up], ACK, part))
            numbers[up] += len(part)
    return frames


def timed(frames):
    return [packets.Packet(1_700_000_000 * 10**9 + i * 100_000, f, len(f), 1) for i, f in enumerate(frames)]


def produce(codec, values, magic=2, **batch):
    records = [{"key": "PLANTED-key", "value": value} for value in values]
    data = [
        {
            "name": "orders",
            "partitionData": [{"records": [{"magic": magic, "codec": codec, "records": records, **batch}]}],
        }
    ]
    return {
        "request": "Produce",
        "version": 7 if magic == 2 else 2,
        "body": {"acks": 1, "topicData": data},
        "answer": {},
    }


def checksum_is_right(data):
    return sum(struct.unpack(f">{(len(data) + 1) // 2}H", data + bytes(len(data) % 2))) % 0xFFFF == 0


class WholeCopy(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.copy = self.folder / "copy"

    def kparse(self, *words, status=0, **more):
        done = subprocess.run([KPARSE, *map(str, words)], capture_output=True, check=False, **more)
        self.assertEqual(done.returncode, status, done.stderr)
        return done

    def rows(self, *words):
        return [json.loads(line) for line in self.kparse(*words, "--format", "ndjson").stdout.splitlines()]

    def turns(self, *steps):
        (self.folder / "script").write_text(json.dumps({"clientId": "the-client", "steps": steps}))
        self.kparse("craft", self.folder / "script", "-o", self.folder / "crafted")
        segments = map(packets.segment, packets.read(self.folder / "crafted"))
        return [(s.destination[1] == 9092, s.payload) for s in segments if s.payload]

    def planted(self):
        login = [
            {
                "request": "SaslHandshake",
                "version": 1,
                "body": {"mechanism": "PLAIN"},
                "answer": {"mechanisms": ["PLAIN"]},
            },
            {
                "request": "SaslAuthenticate",
                "version": 1,
                "body": {"authBytes": {"text": "\0u\0PLANTED"}},
                "answer": {},
            },
        ]
        return self.turns(*login, *(produce("none", ["PLANTED-value " * 90]) for _ in range(6)))

    def redact(self, original, option="--redact", more_blocks=b""):
        self.kparse("extract", option, packets.write(self.folder / "original", original, more_blocks), "-o", self.copy)
        for word in (b"PLAN", b"NTED", b"-val"):
            self.assertNotIn(word, self.copy.read_bytes())
        return packets.read(self.copy)

    def test_damaged_streams_keep_their_packets_and_no_data(self):
        frames = connection(self.planted())
        for seed in range(25):
            chance, damaged = random.Random(seed), []
            for packet in timed(frames)[chance.choice([0, 0, 7, 8]) :]:
                s, kind = packets.segment(packet), chance.randrange(12)
                seq, ack = struct.unpack_from(">II", s.header, 4)
                if kind != 0:
                    cut = packet._replace(data=packet.data[: chance.randrange(54, 200)]) if kind == 1 else packet
                    damaged.insert(len(damaged) - (kind == 2), cut)
                if kind in (3, 4) and s.payload:
                    again = tcp(s.source, s.destination, seq + 3, ack, ACK, s.payload[3:] if kind == 3 else b"PLANTED")
                    damaged.append(packet._replace(data=again, length=len(again)))
            with self.subTest(seed=seed):
                self.assertEqual(list(map(packets.outline, self.redact(damaged))), list(map(packets.outline, damaged)))

    def test_messages_without_a_header_to_go_by_are_found(self):
        def kinds(capture):
            return [(r["kind"], r.get("correlationId"), r.get("size")) for r in self.rows("frames", capture)]

        lone_response = connection(self.planted()[-1:])[2:]
        bare_token = connection([(True, b"\0\0\0\x10\0PLANTED\0PLANTED")])
        for frames, kind in ((lone_response, "response"), (bare_token, "sasl")):
            self.redact(timed(frames))
            self.assertEqual(kinds(self.copy), kinds(self.folder / "original"))
            self.assertEqual(kinds(self.copy)[0][0], kind)

    def test_an_incomplete_first_response_is_found(self):
        def sizes(capture):
            return [r["size"] for r in self.rows("frames", capture) if r["kind"] == "response"]

        def is_found(response, length):
            original = timed(connection([(False, response[:length])])[2:])
            if not sizes(packets.write(self.folder / "original", original)):
                return False
            self.redact(original)
            self.assertEqual(sizes(self.copy), [len(response) - 4], length)
            self.assertEqual(self.rows("records", "--unmatched", "--unverified", self.copy), [], length)
            return True

        partition = {"records": [{"records": [{"value": "PLANTED-value " * 400}]}]}
        for version, topic in ((4, {"topic": "orders"}), (12, {"topic": "orders"}), (18, {})):
            answer = {"responses": [{**topic, "partitions": [partition]}]}
            turns = self.turns({"request": "Fetch", "version": version, "body": {}, "answer": answer})
            response = b"".join(data for is_request, data in turns if not is_request)
            # A reader finds it if it ends just before its records, or after the header of a batch.
            records_at = next(length for length in range(40, 100) if is_found(response, length))
            for length in (records_at + 61, *range(200, 5600, 600)):
                self.assertTrue(is_found(response, length), (version, length))

    def test_a_stream_that_begins_with_a_gap(self):
        def requests(capture):
            return [(r["packet"], r["correlationId"]) for r in self.rows("frames", capture) if r["kind"] == "request"]

        frames = connection(self.planted(), size=9000)
        self.redact(timed([tcp(CLIENT, BROKER, CLIENT[1] * 1000, CLIENT[1] * 7000, ACK), *frames[3:]]))
        self.assertEqual(len(requests(self.copy)), 7)
        self.assertEqual(requests(self.copy), requests(self.folder / "original"))

    def test_retransmissions_carry_the_same_bytes(self):
        frames = connection(self.planted())
        copied = [packets.segment(p).payload for p in self.redact(timed(frames + frames[2:]))]
        self.assertEqual(copied[2 : len(frames)], copied[len(frames) :])
        self.assertIn(b"orders", b"".join(copied))

    def test_only_kafka_connections_stay(self):
        refused, silent = (BROKER[0], 9093), (bytes([172, 18, 0, 4]), 9092)
        kafka = connection(self.planted()) + [
            tcp((CLIENT[0], 50001), refused, 5, 0, SYN),
            tcp(refused, (CLIENT[0], 50001), 0, 6, RST | ACK, b"PLANTED reason"),
            tcp((CLIENT[0], 50002), silent, 900_000, 0, SYN),
        ]
        web = connection([(True, b"GET /PLANTED HTTP/1.1\r\n\r\n")], (CLIENT[0], 50003), (BROKER[0], 80))
        original = timed(kafka + web + [MAC + MAC + b"\x08\x06" + b"PLANTED" * 6])
        self.assertEqual(
            list(map(packets.outline, self.redact(original))), list(map(packets.outline, original[: len(kafka)]))
        )

    def test_other_traffic_leaves_the_duration(self):
        other = timed([MAC + MAC + b"\x08\x06" + b"PLANTED" * 6])[0]
        times = [other.time - 60 * 10**9, other.time + 60 * 10**9]
        copied = self.redact(
            [other._replace(time=times[0]), *timed(connection(self.planted())), other._replace(time=times[1])]
        )
        self.assertEqual([copied[0].time, copied[-1].time], times)

    def test_nothing_around_the_payload_leaks(self):
        frames = connection(self.planted())
        signature = b"\1\1\x13\x12PLANTED-PLANTED-"
        frames[0] = tcp(CLIENT, BROKER, CLIENT[1] * 1000 - 1, 0, SYN, options=signature, trailer=b"PLANTED")
        original = timed(frames)
        fault = b"kparse fault: delay: Produce v7, correlation id 2 from 172.18.0.25:50000: delayed by 5 ms"
        original[4] = original[4]._replace(comment=fault + b"\nPLANTED")
        names = packets.block(4, struct.pack("<HH", 1, 12) + BROKER[0] + b"PLANTED\0" + bytes(4))
        secrets = packets.block(10, struct.pack("<II", 0x544C534B, 10) + b"# PLANTED\n")
        copied = self.redact(original, more_blocks=names + secrets)
        self.assertEqual([len(p.data) for p in copied], [len(p.data) for p in original])
        self.assertEqual(copied[4].comment, fault)
        for s in map(packets.segment, copied):
            tcp_length = struct.pack(">HH", 6, len(s.header + s.payload))
            self.assertTrue(
                checksum_is_right(s.ip) and checksum_is_right(s.ip[12:] + tcp_length + s.header + s.payload)
            )
        self.assertEqual(
            self.redact(original, "--redact-names")[4].comment,
            b"kparse fault: redacted, correlation id 2: delayed by 5 ms",
        )

    def test_a_tunnel_is_removed(self):
        outer = MAC + MAC + b"\x08\0"
        frames = [
            outer + struct.pack(">HHHHBBH", 0x4500, 6 + len(f), 0, 0, 64, 4, 0) + b"PLANNTED" + f[14:]
            for f in connection(self.planted())
        ]
        self.assertEqual([len(p.data) for p in self.redact(timed(frames))], list(map(len, frames)))
        self.assertEqual(len(self.rows("records", self.copy)), 6)

    def test_replaced_addresses_match_the_advertised_hosts(self):
        brokers = [{"nodeId": 1, "host": "172.18.0.3", "port": 9092}]
        turns = self.turns({"request": "Metadata", "version": 1, "body": {}, "answer": {"brokers": brokers}})
        binary = b"\r\n\r\n\0\r\nQUIT\n\x21\x11\0\x16" + CLIENT[0] + BROKER[0] + b"\xc3\x50\x23\x84\x02\0\x07PLANTED"
        for header in (b"PROXY TCP4 172.18.0.25 172.18.0.3 50000 9092\r\n", binary):
            copied = self.redact(timed(connection([(True, header), *turns], size=20)), "--redact-names")
            for word in (b"172.18", CLIENT[0], BROKER[0], MAC, b"the-client"):
                self.assertNotIn(word, self.copy.read_bytes())
            response = self.rows("dump", self.copy)[-1]
            self.assertEqual(response["server"], response["body"]["brokers"][0]["host"] + ":9092")
            sent = b"".join(packets.segment(p).payload for p in copied)
            client = packets.segment(copied[0]).source[0]
            self.assertIn(client if header == binary else ".".join(map(str, client)).encode(), sent)

    def test_compressed_batches_keep_their_length_and_records(self):
        chance = random.Random(1)
        for codec, magic in [
            (c, m) for c in ("gzip", "snappy", "lz4", "zstd") for m in (0, 1, 2) if c != "zstd" or m == 2
        ]:
            sizes = [
                [chance.randrange(30, most) for _ in range(chance.randrange(1, 9))] for most in [60, 300, 30_000] * 4
            ]
            steps = [produce(codec, [{"hex": chance.randbytes(n).hex()} for n in batch], magic) for batch in sizes]
            with self.subTest(codec=codec, magic=magic):
                self.redact(timed(connection(self.turns(*steps), size=9000)))
                records = self.rows("records", self.copy)
                self.assertEqual([r["valueSize"] for r in records], [n for batch in sizes for n in batch])
                self.assertEqual({c for r in records for c in r["value"][6:]}, {"x"})
                self.assertEqual({r["codec"] for r in records}, {codec})

    def test_a_batch_that_does_not_fit_becomes_marked_filler(self):
        step = produce("zstd", ["y"])
        step["body"]["topicData"][0]["partitionData"][0]["records"][0]["records"] = [
            {"key": "a" * 40, "value": "a" * 40}
        ]
        self.redact(timed(connection(self.turns(produce("none", ["first"]), step))))
        self.assertIn(b"REDACTED", self.copy.read_bytes())
        self.assertEqual(self.kparse("dump", "--format", "ndjson", self.copy).stdout.count(b'"crcValid":false'), 0)

    def test_the_tail_after_a_wrong_batch_length_is_not_kept(self):
        turns = self.turns(produce("none", ["first"]), produce("none", ["ahead\0\0PLANTED-12"]))
        request = bytearray(turns[2][1])
        length_at = request.index(b"orders") + 6 + 12 + 8
        struct.pack_into(">i", request, length_at, struct.unpack_from(">i", request, length_at)[0] - 13)
        self.redact(timed(connection([*turns[:2], (True, bytes(request)), *turns[3:]])))

    def test_the_marker_of_filler_counts_only_in_a_copy(self):
        step = produce("zstd", ["y"])
        step["body"]["topicData"][0]["partitionData"][0]["records"][0]["records"] = [
            {"key": "a" * 40, "value": "a" * 40}
        ]
        unmarked = self.redact(timed(connection(self.turns(produce("none", ["first"]), step))))
        self.assertNotIn("KP-CODEC-MISMATCH", [f["rule"] for f in self.rows("lint", self.copy)])
        found = self.rows("lint", packets.write(self.folder / "unmarked", unmarked, b""))
        self.assertIn("KP-CODEC-MISMATCH", [f["rule"] for f in found])

    def test_checksums_tell_a_retry_from_another_batch(self):
        def checksums(*values):
            self.redact(timed(connection(self.turns(*(produce("none", [value]) for value in values)))))
            requests = [row for row in self.rows("dump", self.copy) if row["kind"] == "request"]
            return [r["body"]["topicData"][0]["partitionData"][0]["records"]["batches"][0]["crc"] for r in requests]

        first, other, retry = checksums("yes", "no!", "yes")
        self.assertEqual(first, retry)
        self.assertNotEqual(first, other)
        self.assertEqual(checksums("abc", "def", "abc"), [first, other, retry])

    def test_encrypted_traffic_keeps_its_record_headers(self):
        original = TLS / "tls13-kp-chacha20-poly1305-sha256.pcap"
        port = packets.segment(packets.read(original)[0]).destination[1]
        self.kparse("extract", "--redact", "--port", port, original, "-o", self.copy)
        pairs = list(zip(packets.read(original), packets.read(self.copy), strict=True))
        raw = self.copy.read_bytes()
        for before, after in pairs:
            self.assertEqual(packets.outline(before), packets.outline(after))
            payload = packets.segment(before).payload
            if payload.startswith((b"\x16\3", b"\x17\3\3")):
                self.assertEqual(payload[:5], packets.segment(after).payload[:5])
                self.assertNotIn(payload[11:23], raw)

    def test_decrypted_traffic_becomes_a_selection(self):
        original = TLS / "tls12-kp-ecdhe-rsa-aes128-gcm-sha256-dsb.pcapng"
        self.assertIn(b"TLS was decrypted", self.kparse("extract", "--redact", original, "-o", self.copy).stderr)
        self.assertIn(b"kparse extract 1: selected", self.copy.read_bytes())
        self.assertNotIn(b"CLIENT_RANDOM", self.copy.read_bytes())
        before, after = (self.rows("records", capture) for capture in (original, self.copy))
        self.assertEqual([r["valueSize"] for r in before], [r["valueSize"] for r in after])
        self.assertEqual({c for r in after for c in r["value"] or ""}, {"x"})

    def test_pipes_and_split_files_give_the_same_copy(self):
        original = timed(connection(self.planted()))
        self.redact(original)
        halves = [packets.write(self.folder / "b", original[9:]), packets.write(self.folder / "a", original[:9])]
        self.assertEqual(self.kparse("extract", "--redact", *halves, "-o", "-").stdout, self.copy.read_bytes())
        piped = self.kparse("extract", "--redact", "-", "-o", "-", input=(self.folder / "original").read_bytes())
        self.assertEqual(piped.stdout, self.copy.read_bytes())

    def test_the_copy_says_what_it_is(self):
        self.redact(timed(connection(self.planted())))
        self.assertIn(b"kparse extract 1: redacted content", self.copy.read_bytes())
        self.assertNotIn(b"kparse extract 1: selected", self.copy.read_bytes())
        selection = self.kparse("extract", "--from", "+0s", self.copy, "-o", "-").stdout
        self.assertIn(b"kparse extract 1: redacted content", selection)
        self.assertIn(b"kparse extract 1: selected", selection)

    def test_failures_write_nothing(self):
        web = packets.write(
            self.folder / "web", timed(connection([(True, b"GET / HTTP/1.1\r\n")], broker=(BROKER[0], 80)))
        )
        self.assertIn(b"no Kafka connection", self.kparse("extract", "--redact", web, "-o", self.copy, status=1).stderr)
        without_folder = {**os.environ, "TMPDIR": str(self.folder / "missing")}
        self.assertIn(
            b"TMPDIR", self.kparse("extract", "--redact", web, "-o", self.copy, status=3, env=without_folder).stderr
        )
        self.assertFalse(self.copy.exists())


if __name__ == "__main__":
    unittest.main()
