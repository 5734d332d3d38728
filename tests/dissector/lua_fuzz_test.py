# SPDX-License-Identifier: GPL-2.0-or-later
"""Fuzzes the Lua dissector's codecs and its readers of records and their parts. KPARSE_FUZZ_SEED chooses other inputs.

A visible tree uses the codecs in Lua, and any other one Wireshark's own, so both are read.
"""

import base64
import gzip
import json
import os
import random
import re
import subprocess

import header_samples as samples
import traffic
from kit.encoding import uvarint
from lua_case import LuaCase, batch, main, produce, record_of, zstd_frame
from lua_wireshark import ROOT

VALUE = "kparse.record.value"
TEXT = (ROOT / "dissector/LICENSE").read_bytes()


def zstd(data, *options):
    return subprocess.run(["zstd", "-c", *options], input=data, capture_output=True, check=True).stdout


def is_json_container(value):
    try:
        return isinstance(json.loads(value.decode()), dict | list)
    except ValueError:
        return False


class Fuzz(LuaCase):
    def setUp(self):
        super().setUp()
        self.rng = random.Random(os.environ.get("KPARSE_FUZZ_SEED", "1"))

    def content(self, size):
        """Text, runs, and noise of few or many symbols, so that a compressor uses all its kinds of blocks."""
        rng, data = self.rng, b""
        kinds = [
            lambda count: TEXT[rng.randrange(len(TEXT)) :][:count],
            lambda count: rng.randbytes(rng.choice((1, 3))) * count,
            lambda count: bytes(rng.choices(range(6), (30, 9, 5, 2, 1, 1), k=count)),
            lambda count: b'{"id":%d,"state":"new"}' % count,
            rng.randbytes,
        ]
        chosen = rng.sample(kinds, rng.randint(1, 3))
        while len(data) < size:
            data += rng.choice(chosen)(int(size ** rng.random()))
        return data[:size]

    def mutated(self, data, alphabet=range(256)):
        data = bytearray(data)
        for _ in range(self.rng.choice((1, 1, 3))):
            at = self.rng.randrange(min(len(data), self.rng.choice((40, len(data)))) + 1)
            old, new = self.rng.choice([(1, 1)] * 5 + [(0, 1), (1, 0), (len(data), 0)])
            data[at : at + old] = self.rng.choices(alphabet, k=new)
        return bytes(data)

    def send_batches(self, batches):
        return self.send(*(produce(number, one) for number, one in enumerate(batches)))

    def test_zstd_gives_back_what_its_own_compressor_got(self):
        values = [self.content(size) for size in [20, 300, 3000, 20000] * 8 + [300000] * 3] + [bytes(700000)]
        payloads = []
        for record in map(record_of, values):
            level = self.rng.choice(("--fast=3", "-1", "-3", "-9", "-19"))
            payloads.append(zstd(record, level, self.rng.choice(("--no-check", f"--stream-size={len(record)}"))))
        first = record_of(values[0])
        payloads[0] = zstd(first[:9]) + b"\x50\x2a\x4d\x18\1\0\0\0x" + zstd(first[9:])
        found = self.shark.values(self.send_batches(batch(4, payload) for payload in payloads), VALUE)
        self.assertEqual(len(found), len(values))
        self.assertEqual([n for n, value in enumerate(values) if value.hex() != found[n]], [])

    def test_damaged_batches(self):
        records = [{"key": "k", "value": {"hex": self.content(200).hex()}, "headers": [["h", "v"]]} for _ in range(4)]
        steps = [
            traffic.produce([{"codec": codec, "records": records}])
            for codec in ("none", "gzip", "snappy", "lz4", "zstd")
        ]
        requests = self.shark.values(self.crafted(*steps), "tcp.payload", "-Y", "kparse.batch")
        # After the topic's name come three numbers and the batch's header.
        payloads = [bytes.fromhex(request).partition(b"orders")[2][12 + 61 :] for request in requests]
        damaged = [batch(codec, self.mutated(payload), 4) for codec, payload in enumerate(payloads) for _ in range(250)]
        capture = self.send_batches(damaged)
        options = ("-Y", f"kparse || {VALUE}", "-o", "kparse.max_uncompressed:2", "-z", "expert,error")
        verdicts = []
        for form in [], ["-P", "-O", "kparse"], ["-o", "kparse.only_header:h=v", "-z", "kparse_headers,tree"]:
            text = self.shark.read(capture, *options, *form)
            self.assertNotRegex(text, "Lua Error|issector bug")
            verdicts.append([line.endswith("]") for line in text.split("\n") if "Request (id" in line])
            self.assertEqual(len(verdicts[-1]), len(damaged))
        self.assertEqual([n for n, found in enumerate(zip(*verdicts, strict=True)) if len(set(found)) > 1], [])
        self.assertTrue(300 < sum(verdicts[0]) < 1200)

    def test_wiresharks_codecs_are_not_trusted(self):
        record, zeros = record_of(b"v"), gzip.compress(bytes(3 << 20))
        cases = [
            (batch(1, gzip.compress(record) * 2, 2), "2 records"),
            (batch(1, gzip.compress(record)[:-4] + b"\x09\0\0\0"), "[Malformed]"),
            (batch(1, zeros), "[Not fully decoded]"),
            (batch(1, zeros[:-4] + b"\x08\0\0\0"), "[Not fully decoded]"),
            (batch(1, gzip.compress(record_of(bytes(600000)))) * 2, "[Not fully decoded] · 1 record"),
            (batch(2, uvarint(2**32 - 1) + b"\0a"), "[Malformed]"),
            (batch(2, uvarint(1 + 64 * 20000) + b"\0a" + b"\xfe\1\0" * 20000), "[Not fully decoded]"),
            (batch(4, zstd(bytes(2 << 20))), "[Not fully decoded]"),
            (batch(4, zstd(bytes(99 << 20))), "[Not fully decoded]"),
            (batch(4, zstd_frame(record)[:-1]), "[Malformed]"),
            (batch(4, zstd_frame(b"")), "[Malformed]"),
        ]
        capture = self.send_batches(one for one, _ in cases)
        for form in [], ["-P", "-O", "kparse"]:
            text = self.shark.read(capture, "-o", "kparse.max_uncompressed:1", *form)
            found = [
                (mark + rest).strip(" ·") for mark, rest in re.findall(r"Request \(id \d+\)(.*) · t \[0\](.*)", text)
            ]
            self.assertEqual(found, [verdict for _, verdict in cases])

    def test_json_is_what_python_calls_so(self):
        seeds = [b'{"a": [0, -1.5e+3, true, null], "b\\n\\u00e9": {}}', '[[], "é", {"x":false}, 10]'.encode()]
        values = [self.mutated(self.rng.choice(seeds), b'{}[]:,"\\ \n01.eE-+u\xff\0') for _ in range(2000)]
        values = [value for value in values if value[:1] != b"\0"]  # That would be a schema's prefix.
        capture = self.send_batches(batch(0, record_of(value)) for value in values)
        found = [bytes.fromhex(value) for value in self.shark.values(capture, VALUE, "-Y", "json")]
        self.assertEqual(set(found), set(filter(is_json_container, values)))
        self.assertGreater(len(found), 100)

    def assert_records_as_plugin(self, records, *options):
        """Without a plugin, it only looks for errors of Lua."""
        steps = [traffic.produce([{"records": records[at : at + 50]}]) for at in range(0, len(records), 50)]
        capture, options = self.crafted(*steps, mss=32768), (*options, "-okparse.dissect_values:FALSE")
        self.assertEqual(len(self.shark.packets(capture, [], "-V", "-Y", "kparse.record", *options)), len(steps))
        self.assert_as_plugin(capture, *options)
        return capture

    def test_typed_headers(self):
        rng, records = self.rng, []
        for _ in range(1000):
            headers = rng.sample(rng.choice((samples.FRAMEWORK_HEADERS, samples.AMQP_HEADERS)), 3)
            records.append(
                samples.record([(name, rng.choice((self.mutated, bytes))(data)) for name, data, _ in headers])
            )
        for code, size in (0x72, 4), (0x73, 4), (0x80, 8), (0x81, 8), (0x82, 8), (0x83, 8), (0x94, 16):
            values = [rng.randbytes(rng.randint(1, size)).rjust(size, rng.choice((b"\0", b"\xff"))) for _ in range(200)]
            records += [samples.record([("x-opt-a", bytes([code]) + value)]) for value in values]
        types = ["string", "int", "uint-le", "float-le", "double", "digits", "bool", "timestamp", "uuid", "amqp"]
        for _ in range(100):
            value = rng.choice((rng.randbytes(rng.choice((0, 1, 4, 8, 16))), b"%d" % rng.randint(-(10**19), 10**19)))
            records.append(samples.record([(f"as-{name}", value) for name in types]))
        self.assert_records_as_plugin(records, "-okparse.header_types:" + ",".join(f"as-{n}={n}" for n in types))

    def test_conventions(self):
        def changed(data):
            return self.mutated(data, self.rng.choice((range(256), range(6), data)))

        records = [samples.record(value=changed(value)) for _, value in samples.VALUE_CONVENTIONS * 150]
        for _, ((name, data), *others) in samples.HEADER_CONVENTIONS * 100:
            records.append(samples.record([(name, changed(data)), *others]))
        capture = self.assert_records_as_plugin(records)
        self.assertTrue(500 < len(self.shark.values(capture, "kparse.record.convention")) < 2500)

    def test_subscriptions_and_assignments(self):
        def members():
            parts = {"memberMetadata": samples.SUBSCRIPTION, "memberAssignment": samples.ASSIGNMENT}
            return [
                {name: base64.b64encode(self.mutated(data, range(9))).decode() for name, data in parts.items()}
                for _ in range(20)
            ]

        for protocol_type in "consumer", "":
            groups = [{"protocolType": protocol_type, "members": members()} for _ in range(20)]
            steps = [{"request": "DescribeGroups", "version": 5, "answer": {"groups": [one]}} for one in groups]
            capture = self.crafted(*steps, mss=32768)
            self.assertEqual(len(self.shark.packets(capture, [], "-V", "-Y", "kparse.topic")), len(steps))
        # Only with a known protocol type do they show parts of broken ones, each in its own way.
        self.assert_as_plugin(capture, ignore=("kparse.remark", "kafka.pdu_length_mismatch"))


if __name__ == "__main__":
    main()
