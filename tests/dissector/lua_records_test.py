# SPDX-License-Identifier: GPL-2.0-or-later
"""What the Lua dissector does with records: transactions, cut batches, selection, JSON, framing and statistics."""

import gzip
import random
import re
import struct

import craft
import traffic
from lua_case import PLUGIN, SAMPLES, LuaCase, batch, main, produce, record_of
from lua_compare import statistics
from lua_wireshark import LuaWireshark

KEYS = "kparse.record.key.text"
CODECS = ("none", "gzip", "snappy", "lz4", "zstd")


class Records(LuaCase):
    def test_aborted_records_are_marked(self):
        capture = self.crafted(traffic.fetch_with_aborted())
        text = self.shark.read(capture, "-P", "-O", "kparse")
        self.assertEqual(re.findall(r"\(aborted\) · key (\S+)", text), ["dropped-1", "dropped-2", "dropped-3"])
        self.assertIn("7 records (3 aborted)", text)
        self.assert_as_plugin(capture)

    def test_whole_records_of_a_cut_batch(self):
        rng = random.Random(1)
        records = [{"key": str(n), "value": rng.randbytes(20).hex() * 25} for n in range(400)]
        batches = [{"codec": codec, "records": records[: 20 if codec == "none" else 400]} for codec in CODECS]
        capture = self.crafted(*(traffic.produce([one], acks=0) for one in batches), mss=32768, snaplen=9000)
        packets = self.shark.packets(capture, [KEYS], "-Y", "kparse.batch.cut")
        self.assertEqual(len(packets), len(CODECS))
        self.assertEqual(len(packets[0][KEYS]), 8)
        for packet in packets:
            self.assertEqual(packet[KEYS], [str(n) for n in range(len(packet[KEYS]))])
        self.assertNotIn("Malformed", self.shark.read(capture))
        self.assertEqual(self.shark.read(capture, "-O", "kparse").count("Record [0] orders-0@? (unverified)"), 5)

    def test_a_response_time_is_right_or_absent(self):
        steps = [traffic.produce([{"records": [{"value": "x" * size}]}]) for size in (500, 5000)]
        steps += [traffic.fetch([{"records": [{"value": "x" * size}]}]) for size in (500, 5000)]
        whole = self.shark.values(self.crafted(*steps), "kparse.response_time")
        self.assertEqual(len(whole), 4)
        capture = self.crafted(*steps, snaplen=256)
        self.assertEqual(self.shark.values(capture, "kparse.response_time"), whole[::2])
        if PLUGIN:
            with LuaWireshark(PLUGIN) as plugin:
                for passes in (), ("-2",):
                    self.assertEqual(plugin.values(capture, "kparse.response_time", *passes), whole)

    def test_a_batch_that_the_broker_cut_has_no_records(self):
        cut = batch(0, record_of(b"v") * 3, 3)[:-2]
        capture = self.crafted(traffic.fetch({"hex": (batch(0, record_of(b"whole")) + cut).hex()}))
        self.assertEqual(self.shark.values(capture, "kparse.record.value.text"), ["whole"])
        self.assertEqual(self.shark.values(capture, "kafka.truncated_content"), [cut.hex()])

    def test_secrets_stay_out_of_blocks_and_cut_batches(self):
        record = b"\1\4\0\4\x021\x11ssl.key.password\x0a" + craft.SECRET.encode() + b"\0"
        records = [{"value": {"hex": record.hex()}}, {"value": random.Random(1).randbytes(200).hex()}]
        steps = [traffic.fetch([{"codec": codec, "records": records}], "__cluster_metadata") for codec in CODECS]
        for settings in {}, {"snaplen": 300}:
            capture = self.crafted(*steps, **settings)
            self.assert_redacted(capture)
            # Without a visible tree, Wireshark's own codecs are used.
            names = (
                "kparse.record.value kparse.list.value kparse.batch.data kafka.message_value kafka.truncated_content"
            )
            text = " || ".join(f'{name} contains "{craft.SECRET}"' for name in names.split())
            self.assertEqual(self.shark.read(capture, "-Y", text), "")
            self.assertIn("Fetch", self.shark.read(capture, "-Y", text, "-o", "kparse.show_secrets:TRUE"))

    def test_drafts_are_named(self):
        for capture in SAMPLES.glob("drafts/*.pcap"):
            done = self.shark.run("-r", self.shark.readable(capture))
            self.assertRegex(done.stdout, "Produce.*KIP-82 draft", capture)
            self.assertNotIn("Malformed", done.stdout, capture)
            self.assertRegex(done.stderr, "KIP-82 draft.*plugin", capture)

    def test_selection(self):
        records = [
            {"key": "a.1", "value": "1", "headers": [["tenant", "acme"], ["n", {"hex": "002a"}]]},
            {"key": "ab1", "value": "2", "headers": [["tenant", "50%=[x]"]]},
            {"key": {"hex": "00ff"}, "value": "3", "headers": [["tenant", None]]},
            {"key": None, "value": "4"},
        ]
        by_id = traffic.fetch([{"records": [{"key": "a" * 5000, "value": "5"}]}], topic=traffic.TOPIC_ID)
        capture = self.crafted(traffic.produce([{"codec": "gzip", "records": records}]), by_id)
        for number, (typed, expected) in enumerate(
            [
                (["key:a?1", "header:tenant=a*"], "1"),
                (["topic:x, ord*"], "1234"),
                (["key: a.1 "], "1"),
                (["key:0x00FF"], "3"),
                (["key:null"], "4"),
                (["key:" + "*a" * 20 + "*b"], ""),
                (["header:ten*"], "123"),
                (["header:tenant=50%=[x]"], "2"),
                (["header:tenant=null"], "3"),
                (["header:tenant: acme"], "1"),
                (["header:n: 002a"], "1"),
                (["topic:" + traffic.TOPIC_ID + "=="], "5"),
                (["topic:00010203-0405-0607-0809-0a0b0c0d0e0f"], "5"),
            ]
        ):
            options = [word for one in typed for word in ("-o", "kparse.only_" + one)]
            self.assertEqual("".join(self.shark.values(capture, "kparse.record.value.text", *options)), expected, typed)
            if number < 2:
                self.assert_as_plugin(capture, *options)
        done = self.shark.run("-r", self.shark.readable(capture), "-o", "kparse.only_header:n=42", "-Y", "kparse")
        self.assertIn("4 records (4 hidden by kparse.only_header)", done.stdout)
        self.assertRegex(done.stderr, 'match kparse.only_header "n=42".*\n.*binary')

    def test_json_values(self):
        def typed(value, media_type):
            return {"value": value, "headers": [["Content-Type", media_type]]}

        records = [
            {"value": ' {"plain": [1, null]}'},
            {"value": {"hex": (b'\0\0\0\0\7{"prefixed":1}').hex()}},
            typed('{"line":1}\n{"line":2}', "Application/X-NDJSON; charset=utf-8"),
            typed('{"text":1}', "text/plain"),
            {"value": "{java=1}"},
            {"value": '{"%s":{"far":1}}' % ("k" * 1100)},
            {"value": '{"deep":' * 17 + "1" + "}" * 17},
        ]
        capture = self.crafted(traffic.produce([{"codec": "lz4", "records": records}]))
        self.assertEqual(self.shark.values(capture, "json.key"), ["plain", "prefixed", "line", "line"])
        self.assertRegex(self.shark.read(capture, "-Y", "json"), r"^.* Kafka \d+ Produce v7 .* 7 records\n$")
        self.assertEqual(self.shark.values(capture, "json.key", "-o", "kparse.dissect_values:FALSE"), [])
        self.assert_as_plugin(capture)
        capture = self.crafted(traffic.produce([{"records": [typed("[" * 9000, "application/json"), records[0]]}]))
        self.assertEqual(self.shark.values(capture, "json.key", "-Y", "kparse.limit && !_ws.malformed"), ["plain"])

    def test_more_json_values_than_layers_or_items(self):
        values = [b"[%s0]" % (b"0," * 120000), *(b'{"n":%d}' % n for n in range(1200))]
        capture = self.send(produce(1, batch(0, b"".join(map(record_of, values)), len(values))) * 2)
        found = self.shark.values(capture, "json.value.number", "-2", "-Y", "kparse.limit")
        self.assertEqual(found, [str(n) for n in range(1200)] * 2)

    def test_large_json_values_in_two_calls_for_one_packet(self):
        """TCP passes on a reassembled message, and then the rest of the segment."""
        value = b"{%s}" % b",".join([b'"a":1'] * 1000)
        plain, packed = batch(0, record_of(value) * 95, 95), batch(1, gzip.compress(record_of(value) * 95), 95)
        capture = self.send(produce(1, plain) + produce(2, packed))
        self.assertEqual(
            len(self.shark.values(capture, "kparse.record.offset", "-V", "-Y", "json && kparse.limit")), 190
        )
        self.assertNotIn("issector bug", self.shark.read(capture, "-O", "frame", "-z", "expert"))

    def test_xerial_framing(self):
        record = record_of(b"value")
        blocks = [bytes([len(part), 4 * len(part) - 4]) + part for part in (record[:5], record[5:])]
        payload = b"\x82SNAPPY\0\0\0\0\1\0\0\0\1" + b"".join(struct.pack(">i", len(one)) + one for one in blocks)
        expected = {
            "kparse.batch.framing": ["xerial"],
            "kparse.xerial.version": ["1"],
            "kparse.xerial.block.length": ["7", "9"],
            "kparse.batch.data": [one.hex() for one in blocks],
            "kparse.record.value.text": ["value"],
            "_ws.expert.message": ["The batch's CRC is wrong"],  # batch() leaves it at 0.
        }
        self.assertEqual(
            self.shark.packets(self.send(produce(1, batch(2, payload))), expected, "-Y", "kparse"), [expected]
        )

    def test_a_later_xerial_header_needs_version_1(self):
        record = record_of(b"value")
        block = bytes([len(record), 4 * len(record) - 4]) + record
        for versions, is_read in ((0, 1), True), ((1, 0), False):
            payload = b"".join(b"\x82SNAPPY\0" + struct.pack(">iii", v, 1, len(block)) + block for v in versions)
            values = self.shark.values(self.send(produce(1, batch(2, payload, 2))), "kparse.record.value.text")
            self.assertEqual(values == ["value"] * 2, is_read, versions)

    def test_statistics(self):
        batches = [{"records": [{"headers": [["a", "1"], ["a", "2"], ["\x1b[2J\n", ""]]}, {}]}]
        capture = self.crafted(traffic.produce(batches), traffic.fetch(batches * 2))
        for passes in [], ["-2"]:
            found = statistics(self.shark.read(capture, "-q", "-z", "kparse_headers,tree", "-z", "kparse,srt", *passes))
            self.assertEqual(found["Records",], 6)
            for name in "a", "(no headers)", r"␛[2J\n":
                self.assertEqual([found["Records", name, "orders", way] for way in ("produced", "fetched")], [1, 2])
            self.assertEqual(found["0", "Produce"][0], "1")
        self.assertEqual(
            statistics(self.shark.read(capture, "-qz", "kparse_headers,tree,kparse.request"))["Records",], 2
        )
        done = self.shark.run("-r", self.shark.readable(capture), "-qz", "kparse,srt,nonsense")
        self.assertEqual((done.returncode, "nonsense" in done.stderr), (1, True))


if __name__ == "__main__":
    main()
