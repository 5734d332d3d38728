# SPDX-License-Identifier: GPL-2.0-or-later
"""The fields of the Lua dissector, beside those of the plugin and of Wireshark's own dissector."""

import os
import random
import struct
from pathlib import Path

import craft
import traffic
from lua_case import PLUGIN, SAMPLES, LuaCase, batch, main, needs_plugin, produce
from lua_wireshark import LuaWireshark, field_types
from wireshark import Wireshark

LUA_ONLY = {"kparse.unknown", "kparse.segmentSkipped"}
REWORDED = {"kparse.builtin", "kparse.batch.draftHint"}
# The built-in dissector leaves the first empty, and reads the milliseconds of the others as seconds.
NOT_AS_BUILT_IN = {"kafka.header", "kafka.batch_first_timestamp", "kafka.batch_last_timestamp"}


class Fields(LuaCase):
    @needs_plugin
    def test_fields_are_the_plugins(self):
        with LuaWireshark(PLUGIN) as native:
            theirs = field_types(native)
        ours = field_types(self.shark)
        self.assertGreater(len(ours), 2000)
        self.assertEqual({name for name in ours if ours[name] != theirs.get(name)} - REWORDED, LUA_ONLY)
        missing_groups = {name.split(".")[1] for name in theirs.keys() - ours.keys()}
        self.assertEqual({name for name in missing_groups if name.endswith(("Request", "Response"))}, set())

    @needs_plugin
    def test_values_are_the_plugins(self):
        """With both installed, the Lua file stands aside without a word."""
        for name in (
            "kafka-0.10-logappendtime",
            "java-4.3-headers-lz4",
            "librdkafka-snappy-ipv6",
            "librdkafka-sasl-scram",
        ):
            self.assert_as_plugin(SAMPLES / f"{name}.pcap")
        self.assertGreater(len(self.comparison.seen), 400)
        self.assertTrue(self.comparison.sharks[1].values(SAMPLES / f"{name}.pcap", "kparse.stream_offset"))

    @needs_plugin
    def test_several_groups_in_one_request(self):
        body = {"coordinatorKeys": ["a", "b"]}
        capture = self.crafted(
            *({"request": "FindCoordinator", "version": 4, "body": body | {"keyType": n}, "answer": {}} for n in (0, 1))
        )
        self.assert_as_plugin(capture)
        for shark in self.comparison.sharks:
            self.assertEqual(len(shark.read(capture, "-Y", 'kparse.group == "b"').splitlines()), 1)

    def test_every_built_in_field_is_there_with_its_names(self):
        with Wireshark(None, root=self.shark.root) as stock:
            types, values = field_types(stock, "kafka."), stock.run("-G", "values").stdout
        # A name that two protocols have is listed only for the first, so ask Lua.
        script = Path(self.shark.folder("home/.local/lib/wireshark/plugins"), "kparse.lua")
        script.write_text(script.read_text() + 'for _, field in ipairs(require("fields").all) do print(field) end')
        own = self.shark.read(self.send(), "-q")
        self.assertGreater(len(types), 160)
        self.assertEqual([name for name, (_, kind) in types.items() if f" {name} ftypes.{kind[3:]} " not in own], [])
        rows = [line.split("\t") for line in values.splitlines() if line.startswith("V\tkafka.")]
        named = [f'{row[1]} == "{row[3]}"' for row in rows if not (row[1] == "kafka.error" and 88 < int(row[2]) < 999)]
        self.shark.read(self.path, "-Y", " || ".join(named))

    def test_filters_of_the_built_in_dissector(self):
        batches = [{"records": [{"key": "k", "value": "v", "headers": [["tenant", "acme"]]}] * 2}]
        groups = [{"request": "FindCoordinator", "version": version, "body": {"key": "g"}} for version in (0, 1)]
        groups += [{"request": "Heartbeat", "version": 1, "body": {"groupId": "g", "memberId": "m"}}]
        capture = self.crafted(traffic.produce(batches, 7, error=6, partition=3), traffic.fetch(batches), *groups)
        names = field_types(self.shark, "kafka.").keys() - NOT_AS_BUILT_IN
        ours, theirs = (self.shark.counts(capture, names, "-2", "-o", f"kparse.give_way:{on}") for on in (False, True))
        self.assertEqual(theirs - ours, {})
        # The built-in dissector links only some requests to their responses.
        self.assertLessEqual({name for name, _ in ours - theirs}, {"kafka.response_frame"})
        for text in (
            'kafka.header_key == "tenant" && kafka.api_key == "Produce" && kafka.response_frame',
            'kafka.error == "Not Leader For Partition" && kafka.partition_id == 3 && kafka.topic_name == "orders"',
            'kafka.message_value contains "v" && kafka.request_frame',
            "kafka.offset == 1 && kafka.request_key == 0",
            'kafka.coordinator_key == "g"',
        ):
            self.assertEqual(len(self.shark.read(capture, "-2", "-Y", text).splitlines()), 1, text)

    def test_mistakes_set_the_built_in_flags(self):
        cases = [
            ("bad_array_length", craft.request(3, 1, 1, struct.pack(">i", 9))),
            ("bad_string_length", craft.request(18, 3, 2, b"\0\xff\xff\x03")),
            ("bad_varint", craft.request(3, 9, 3, b"\0" + b"\xff" * 6)),
            ("pdu_length_mismatch", craft.request(18, 0, 4, b"x")),
            ("unsupported_api_version", craft.request(3, 99, 5, b"")),
            ("unknown_api_key", craft.request(999, 0, 6, b"")),
            ("bad_record_length", produce(7, batch(0, b"\1"))),
            ("ei_kafka_bad_message_set_length", produce(8, batch(0, b"\x20"))),
            ("bad_bytes_length", produce(9, bytes(30))),
            ("unknown_message_magic", produce(10, batch(0, b"").replace(b"\2", b"\7"))),
        ]
        capture = self.send(*(request for _, request in cases))
        packets = self.shark.packets(capture, ["kafka." + name for name, _ in cases], "-Y", "kparse")
        self.assertEqual(
            [one.keys() - {"_ws.expert.message"} for one in packets], [{"kafka." + name} for name, _ in cases]
        )

    def test_a_filter_on_one_field_finds_what_the_full_tree_has(self):
        """KPARSE_ALL_FIELDS checks every field that occurs, instead of a sample."""
        record = {"key": "k", "value": '{"a":1}', "headers": [["h", "v"], ["n", None]]}
        batches = [{"codec": codec, "records": [record] * 2} for codec in ("none", "gzip", "snappy", "lz4", "zstd")]
        old = [{"magic": 1, "codec": codec, "records": [{"value": "v"}] * 2} for codec in ("none", "gzip")]
        topic = {"name": "orders", "topicId": traffic.TOPIC_ID}
        capture = self.crafted(
            {"request": "Metadata", "version": 12, "answer": {"topics": [topic]}},
            {"request": "JoinGroup", "version": 0, "body": {"groupId": "g", "protocols": [{"name": "range"}]}},
            {"request": "ApiVersions", "version": 3, "answer": {"finalizedFeaturesEpoch": 7}},
            traffic.produce(batches, error=6),
            traffic.fetch(batches + old, topic=traffic.TOPIC_ID),
            traffic.fetch_with_aborted(),
        )
        names = [*field_types(self.shark, ("kparse.", "kafka.")), "json.key"]
        packets = self.shark.packets(capture, names, "-2", "-V")
        found = sorted({name for packet in packets for name in packet} & set(names))
        self.assertGreater(len(found), 200)
        for name in found if os.environ.get("KPARSE_ALL_FIELDS") else random.Random(1).sample(found, 12):
            counts = [(number, len(one[name])) for number, one in enumerate(packets, 1) if name in one]
            text = " || ".join(f"(frame.number == {number} && count({name}) == {count})" for number, count in counts)
            with self.subTest(name):
                self.assertEqual(len(self.shark.read(capture, "-2", "-Y", text).splitlines()), len(counts))


if __name__ == "__main__":
    main()
