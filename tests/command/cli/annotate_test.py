# SPDX-License-Identifier: MIT
"""dump --annotate and decode --annotate show the bytes that were sent, each beside its field."""

import gzip
import re
import unittest

from kit import wire
from kit.encoding import crc32c, sized, string, varint
from kit.kparse_case import SAMPLES, KparseCase
from kit.packets import read_pcap, segment_of
from kit.paths import ROOT
from kit.wire import numbers

ROW = re.compile(r"^(?:([0-9a-f]{4,}) |\+([0-9a-f]{4,})) (?:\.\.\. (\d+) (?:more )?bytes?|((?:[0-9a-f*]{2}(?: |$))+))")
XERIAL = b"\x82SNAPPY\0" + numbers("ii", 1, 1)


def spelled(view, decompressed=False):
    """A pattern for the hex digits that the rows stand for. Each row must begin where the one before it ended."""
    digits = ""
    for row in filter(None, map(ROW.match, view.splitlines())):
        if (offset := row[2 if decompressed else 1]) is not None:
            assert int(offset, 16) == len(digits) // 2, row.string
            digits += ".." * int(row[3]) if row[3] else row[4].replace(" ", "").replace("*", ".")
    return digits


def record(value, headers=()):
    body = b"\0\0\0" + varint(-1) + varint(len(value)) + value + varint(len(headers))
    body += b"".join(varint(len(k)) + k + varint(len(v)) + v for k, v in headers)
    return varint(len(body)) + body


def batch(payload, count=1, codec=0):
    checked = numbers("hiqqqhii", codec, count - 1, 5, 5, -1, -1, -1, count) + payload
    return numbers("q", 0) + sized(numbers("ibI", -1, 2, crc32c(checked)) + checked)


def snappy_literal(data):
    return bytes([len(data), (len(data) - 1) << 2]) + data


def fetch_response(records):
    partition = numbers("ihqqi", 0, 0, 9, 9, -1) + sized(records)
    return wire.response(7, numbers("i", 0) + wire.array([string("t") + wire.array([partition])]))


class Annotate(KparseCase):
    def fetched(self, records, topic="t", **script):
        answer = {"responses": [{"topic": topic, "partitions": [{"records": {"hex": records.hex()}}]}]}
        step = {"request": "Fetch", "version": 4, "body": {}, "answer": answer}
        return self.craft("fetch.pcap", {"steps": [step], **script})

    def response_view(self, capture, *options):
        return self.run_kparse("dump", "--annotate", *options, capture, status=(0, 3)).split("Fetch response")[1]

    def test_real_messages_are_spelled_out(self):
        compared = 0
        for capture in sorted(SAMPLES.glob("*.pcap")):
            link, packets = read_pcap(capture)
            view = self.run_kparse("dump", "-x", "--secrets", "show", capture, status=(0, 3))
            for number, size, rows in re.findall(r"(?ms)^packet (\d+) [^\n]* #\d+  (\d+) bytes[^\n]*\n(.*?)\n\n", view):
                packet = packets[int(number) - 1]
                segment = segment_of(link, packet)
                data = packet.data[segment.payload : segment.end]
                if len(data) == int(size) and data == sized(data[4:]):
                    compared += 1
                    self.assertTrue(re.fullmatch(spelled(rows), data.hex()), (capture, number))
        self.assertGreater(compared, 200)

    def test_dump_and_decode_agree(self):
        capture = SAMPLES / "librdkafka-snappy-ipv6.pcap"
        link, packets = read_pcap(capture)
        frame = self.lines("frames", "--format", "ndjson", "--api", "Produce", capture)[0]
        packet = packets[frame["packet"] - 1]
        decoded = self.run_kparse("decode", "-x", packet.data[segment_of(link, packet).payload :].hex())
        dumped = self.run_kparse("dump", "-x", "--packet", frame["packet"], capture)
        self.assertEqual(dumped.strip().splitlines()[1:], decoded.splitlines()[1:])

    def test_response_headers(self):
        steps = [
            {"request": "ApiVersions", "version": 3, "body": {}, "answer": {"apiKeys": []}},
            {"request": "Heartbeat", "version": 4, "body": {}, "answer": {}},
        ]
        view = self.run_kparse("dump", "-x", self.craft("c.pcap", {"steps": steps}))
        # KIP-511: only this response has no tagged fields in its header.
        self.assertRegex(view, r"ResponseHeader v0\n0004 .*correlationId = \d+\n +ApiVersionsResponse v3\n0008 ")
        self.assertRegex(view, r"ResponseHeader v1\n0004 .*\n0008  00 +no tagged fields\n +HeartbeatResponse v4\n")
        self.assertRegex(view, r"01 +count = 0 \(varint of count \+ 1\)")

    def test_xerial_blocks(self):
        plain = record(b"hello", [(b"id", b"7")]) + record(b"world")
        blocks = [snappy_literal(plain[:10]), snappy_literal(plain[10:])]
        view = self.response_view(self.fetched(batch(XERIAL + b"".join(map(sized, blocks)), 2, codec=2)))
        self.assertEqual(spelled(view, decompressed=True), plain.hex())
        self.assertEqual(re.findall(r"blockLength = (\d+)", view), [str(len(block)) for block in blocks])
        self.assertEqual(re.findall(r"the block starts at \+(\w+)", view), ["0000", "000a"])
        self.assertRegex(view, r"82 53 4e 41 50 50 59 00 +magic number\n.*version = 1\n.*compatibleVersion = 1")
        self.assertRegex(view, r"\+000c 04 +header key length = 2 \(zigzag varint\)\n\+000d 69 64 +header key = \"id\"")

    def test_a_broken_block_keeps_the_records_before_it(self):
        payload = XERIAL + sized(snappy_literal(record(b"hello"))) + sized(b"\x05\xff")
        view = self.response_view(self.fetched(batch(payload, 2, codec=2)))
        self.assertRegex(view, r'(?s)only the first 12 bytes.*value = "hello".*the batch is broken')

    def test_a_corrupt_snappy_block_is_shown_unless_it_may_be_secret(self):
        def view(content, topic="t", damage=0):
            records = bytearray(batch(XERIAL + sized(b"\x7f" + content + b"\xf4\xff\xffQZJXKVQZ"), codec=2))
            records[17] ^= damage
            return spelled(self.response_view(self.fetched(bytes(records), topic)))

        self.assertIn(b"QZJXKVQZ".hex(), view(b"\x10hello"))
        # The copy completes the name of a secret header.
        for hidden in (
            view(b"\x1cwordpass\x01\x08"),
            view(b"\x14Cookie"),
            view(b"\x10hello", "__consumer_offsets"),
            view(b"\x10hello", damage=1),
        ):
            self.assertNotIn(b"JXK".hex(), hidden)

    def test_the_partial_last_batch_is_shown_unless_it_may_be_secret(self):
        def packed(plain):
            block = snappy_literal(plain)
            return (0, plain), (1, gzip.compress(plain, 0)[:-8]), (2, block), (2, XERIAL + sized(block))

        whole = batch(record(b"first"))
        for codec, payload in packed(record(b"hello world")):
            records = whole + batch(payload, codec=codec)[:-3]
            view = self.response_view(self.fetched(records))
            self.assertIn(records.hex(), spelled(view))
            self.assertRegex(view, r"batch \(cut.*\n.*baseOffset = 0\n.*batchLength = ")
            self.assertNotIn(b"hello".hex(), spelled(self.response_view(self.fetched(records, "__consumer_offsets"))))
        for codec, payload in packed(record(b"v", [(b"Cookie", b"QZJXKVQZ")])):
            view = self.response_view(self.fetched(whole + batch(payload, codec=codec)[:-2]))
            self.assertNotIn(b"JXK".hex(), spelled(view))

    def test_a_wrong_batch_length_does_not_reveal_the_next_batch(self):
        secret = gzip.compress(record(b"v" * 99, [(b"Cookie", b"QZJXKVQZ")]))
        plain = record(b"hello")
        for codec, payload in (1, gzip.compress(plain)), (2, snappy_literal(plain)), (2, XERIAL + sized(b"\1\0a")):
            first = batch(payload, codec=codec)
            view = self.response_view(self.fetched(first[:8] + numbers("i", 999) + first[12:] + batch(secret, codec=1)))
            self.assertNotIn(secret[10:16].hex(), spelled(view))

    def test_gzip(self):
        view = self.response_view(self.fetched(batch(gzip.compress(record(b"hello")), codec=1)))
        self.assertEqual(spelled(view, decompressed=True), record(b"hello").hex())

    def test_an_assignment(self):
        assignment = numbers("h", 0) + wire.array([string("t") + wire.array([numbers("i", 3)])]) + numbers("i", -1)
        answer = {"protocolType": "consumer", "assignment": {"hex": assignment.hex()}}
        step = {"request": "SyncGroup", "version": 5, "body": {}, "answer": answer}
        view = self.run_kparse("dump", "-x", self.craft("c.pcap", {"steps": [step]}))
        self.assertRegex(view, r'(?s)assignment = 21 bytes.*version = 0.*topic = "t".*\[0\] = 3.*userData = null')

    def test_only_captured_bytes_are_shown(self):
        records = batch(b"".join(record(bytes([65 + n]) * 40) for n in range(6)), 6)
        whole = spelled(self.response_view(self.fetched(records)))
        for snaplen in range(120, 420, 23):
            view = self.response_view(self.fetched(records, snaplen=snaplen))
            shown = spelled(view)
            self.assertEqual(shown, whole[: len(shown)])
            self.assertIn(f"has cut the message here; its last {(len(whole) - len(shown)) // 2} bytes", view)
            self.assertNotIn("decoding failed", view)

    def test_what_does_not_decode_follows_what_does(self):
        data = wire.request(wire.HEARTBEAT, 1, 1, string("group") + numbers("ih", 1, 900) + b"ab" * 200)
        view = self.run_kparse("decode", "-x", data.hex(), status=1)
        self.assertRegex(view, r"generationId = 1\n>>>>  decoding failed here.*\n.*03 84 61 62 .* not decoded")
        self.assertEqual(spelled(view), data.hex())

    def test_a_wrong_length_or_size_reveals_no_secret(self):
        good = record(b"v", [(b"Cookie", b"QZJXKVQZ")])
        inputs = [
            fetch_response(batch(good[:at] + bytes([byte]) + good[at + 1 :]))
            for at in (0, 4, 5, 7, 8, 15)
            for byte in (0, 2, 12, 22, 30, 34, 36, 40)
        ]
        options = ["decode", "-x", "--message", "FetchResponse", "--version", 4]
        views = [self.run_kparse(*options, data.hex(), status=(0, 1)) for data in inputs]
        handshake = wire.request(wire.SASL_HANDSHAKE, 0, 1, string("PLAIN"))
        views.append(
            self.run_kparse("decode", "-x", sized(handshake[4:] + sized(b"\0u\0QZJXKVQZ")).hex(), status=(0, 1))
        )
        for view in views:
            self.assertIn("size = ", view)
            self.assertNotIn(b"JXK".hex(), spelled(view), view)

    def test_bytes_that_the_reader_skips_reveal_no_secret(self):
        plain, secret = record(b"v"), record(b"v", [(b"Cookie", b"QZJXKVQZ")])

        def lz4(data):
            return bytes.fromhex("04224d18604082") + (len(data) | 1 << 31).to_bytes(4, "little") + data + bytes(4)

        zstd = bytes.fromhex("28b52ffd20") + bytes([len(plain)]) + (len(plain) << 3 | 1).to_bytes(3, "little") + plain
        skippable = bytes.fromhex("502a4d18") + len(secret).to_bytes(4, "little") + secret
        for data in (
            batch(snappy_literal(plain + secret), count=0, codec=2),
            batch(lz4(plain + secret), count=0, codec=3),
            batch(lz4(plain) + secret, codec=3),
            batch(lz4(plain) + lz4(secret), codec=3),
            batch(gzip.compress(plain) + secret, codec=1),
            batch(zstd + skippable, codec=4),
        ):
            capture = self.fetched(data)
            self.assertIn(b"JXK".hex(), spelled(self.response_view(capture, "--secrets", "show")))
            self.assertNotIn(b"JXK".hex(), spelled(self.response_view(capture)), data.hex())

    def test_options(self):
        capture = self.fetched(batch(record(b"hello", [(b"id", b"value")])))
        for options in ("--bytes", "none"), ("--records", "batches"), ("--records", "none"):
            view = self.response_view(capture, *options)
            self.assertEqual(len(spelled(view)), len(spelled(self.response_view(capture))))
            self.assertNotRegex(view, "hello|68 65 6c|76 61 6c")
        self.assertEqual(self.run_kparse("dump", "-x", "--api", "Metadata", capture), "")
        for words in ("dump", "--format", "ndjson", capture), ("decode", "--format", "json", "00"):
            self.run_kparse(*words, "-x", status=2)
            self.assertIn("--annotate prints only text", self.said)

    def test_tls(self):
        def rows(*words):
            view = self.run_kparse("dump", "-x", *words, status=(0, 3))
            return sorted(line for line in view.splitlines() if ROW.match(line))

        name = ROOT / "tests/data/captures/tls/edge-tls12-cbc-ck"
        decrypted = rows("--keylog", f"{name}.keylog.txt", f"{name}.pcap")
        self.assertGreater(len(decrypted), 100)
        self.assertEqual(decrypted, rows(f"{name}.plain.pcap"))

    def test_threads(self):
        views = [self.run_kparse("dump", "-x", "--threads", n, SAMPLES / "kraft-two-nodes.pcapng") for n in (1, 3)]
        self.assertIn("ResponseHeader", views[0])
        self.assertEqual(views[0], views[1])


if __name__ == "__main__":
    unittest.main()
