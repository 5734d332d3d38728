# SPDX-License-Identifier: MIT
"""Real messages and batches, cut at many lengths, give the start of what the whole bytes give."""

import base64
import struct
import unittest
import zlib

from kit.encoding import sized, string
from kit.kparse_case import SAMPLES, KparseCase
from kit.packets import read_pcap, segment_of

FORMATS = ["kafka-0.8-message-sets.pcap", "kafka-0.10-logappendtime.pcap", "librdkafka-snappy-ipv6.pcap"]
XERIAL = b"\x82SNAPPY\0" + struct.pack(">ii", 1, 1) + sized(b"\x05\x10hello")


def leaves(value, path=()):
    if not isinstance(value, (dict, list)):
        return {path: value}
    items = value.items() if isinstance(value, dict) else enumerate(value)
    return {k: v for key, inner in items if key != "records" for k, v in leaves(inner, (*path, key)).items()}


class CutPaste(KparseCase):
    def messages(self, capture):
        """The largest message of each kind that fills one packet, with its size prefix."""
        link, packets = read_pcap(capture)
        found = {}
        for frame in sorted(self.lines("frames", "--format", "ndjson", capture), key=lambda f: f.get("size", 0)):
            packet = packets[frame["packet"] - 1]
            data = packet.data[segment_of(link, packet).payload :]
            if frame.get("api") and data == sized(data[4:]):
                found[frame["api"] + frame["kind"].title(), frame["version"]] = data
        return found

    def test_real_messages(self):
        for capture in FORMATS:
            for (name, version), data in self.messages(SAMPLES / capture).items():
                if not name.startswith(("Fetch", "Produce", "Metadata", "ApiVersions")):
                    continue
                options = ["decode", "--message", name, "--version", version]
                whole = leaves(self.lines(*options, data.hex())[0])
                for end in range(40, min(len(data), 160), 17):
                    for start in 0, 4:
                        with self.subTest(name=name, version=version, start=start, end=end):
                            cut = leaves(self.lines(*options, data[start:end].hex() + "...", status=1)[0])
                            self.assertLessEqual(cut.items(), whole.items())
                            self.assertNotIn("KP-FRAME", self.said)

    def test_more_elements_than_bytes(self):
        body = struct.pack(">ihi", 7, 0, 70) + struct.pack(">6h", 0, 3, 9, 1, 4, 12)
        options = ["decode", "--message", "ApiVersionsResponse", "--version", 0, body.hex() + "..."]
        (line,) = self.lines(*options, status=1)
        self.assertEqual(line["body"]["apiKeys"][1], {"apiKey": 1, "minVersion": 4, "maxVersion": 12})
        self.assertRegex(self.run_kparse(*options, "-x", status=1), "(?s)count = 70.*maxVersion = 12")

    def test_without_dots_or_version(self):
        data = struct.pack(">iii", 5, 0, 1) + string(b"tasks") + struct.pack(">iih", 1, 0, 0)
        for more in ["--version", 5, data.hex()], [data.hex() + "..."]:
            (line,) = self.lines("decode", "--message", "FetchResponse", *more, status=1)
            self.assertEqual(line["body"]["responses"][0]["topic"], "tasks")

    def test_real_batches(self):
        for capture in FORMATS:
            data = next(v for (name, _), v in self.messages(SAMPLES / capture).items() if name == "ProduceRequest")
            (line,) = self.lines("decode", "--raw-records", data.hex())
            batch = base64.b64decode(line["body"]["topicData"][0]["partitionData"][0]["records"])
            offset, length = struct.unpack_from(">qi", batch)
            for end in range(12, min(length + 12, 130), 5):
                (cut,) = self.lines("decode", "--records", batch[:end].hex())
                header = list(cut.get("cutBatch", {}).values()) if batch[16] == 2 else []
                self.assertEqual((header or [f.get("value") for f in cut["cutFields"]])[:2], [offset, length])
                self.assertIn(f" = {length}\n", self.run_kparse("decode", "--records", "-x", batch[:end].hex()))

    def test_key_and_value_of_old_formats(self):
        for magic in 0, 1:
            content = bytes([magic, 0]) + bytes(8 * magic) + sized(b"id") + sized(b"hello")
            text = (struct.pack(">q", 9) + sized(struct.pack(">I", zlib.crc32(content)) + content))[:-2].hex()
            self.assertEqual(
                self.lines("decode", "--records", text)[0]["cutFields"][-2:],
                [{"name": "key", "size": 2, "value": "id"}, {"name": "value", "size": 5, "start": "hel"}],
            )
            self.assertIn('value = "hel" (only 3 of 5', self.run_kparse("decode", "--records", "-x", text))

    def test_xerial_reads_the_same_texts(self):
        for text in XERIAL.hex(":"), repr(XERIAL), str(list(XERIAL)), base64.b64encode(XERIAL).decode():
            self.assertEqual(self.run_kparse("xerial", "decode", text), "hello")
            self.assertEqual(self.run_kparse("xerial", "decode", stdin=text.encode("utf-16")), "hello")
            self.run_kparse("decode", text, status=2)
            self.assertIn("kparse xerial decode", self.said)
        self.run_kparse("xerial", "decode", stdin=XERIAL[:8] + struct.pack("<ii", 1, 1) + XERIAL[16:-2], status=1)
        self.assertIn("little-endian", self.said)
        self.run_kparse("xerial", "decode", "0000000e0012000000000007000464656d6f", status=1)
        self.assertIn("kparse decode", self.said)

    def test_a_raw_block_of_printable_characters(self):
        self.assertEqual(self.run_kparse("xerial", "decode", stdin=b"\r0" + b"1" * 13), "1" * 13)


if __name__ == "__main__":
    unittest.main()
