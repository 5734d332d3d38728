# SPDX-License-Identifier: GPL-2.0-or-later
"""Typed headers, conventions, group assignments and the transcript in the Lua dissector."""

import base64
import re
from pathlib import Path

import craft
import traffic
from header_samples import (
    AMQP_HEADERS,
    ASSIGNMENT,
    FRAMEWORK_HEADERS,
    HEADER_CONVENTIONS,
    SUBSCRIPTION,
    VALUE_CONVENTIONS,
    record,
)
from lua_case import PLUGIN, SAMPLES, LuaCase, main, needs_plugin
from lua_compare import Comparison
from lua_wireshark import LuaWireshark

CONVENTION = "kparse.record.convention"


def group_step(api, version, body=None, answer=None):
    return {"request": api, "version": version, "body": {"groupId": "g", **(body or {})}, "answer": answer or {}}


def join(protocol_type, metadata=SUBSCRIPTION):
    protocols = [{"name": "range", "metadata": base64.b64encode(metadata).decode()}]
    return group_step("JoinGroup", 6, {"protocolType": protocol_type, "protocols": protocols})


def sync(assignment=ASSIGNMENT):
    return group_step("SyncGroup", 3, answer={"assignment": base64.b64encode(assignment).decode()})


class Headers(LuaCase):
    def produced(self, *records):
        return self.crafted(traffic.produce([{"records": records}], offset=70))

    def transcript(self, capture, selection=",0", *options):
        return self.shark.read(capture, "-2", "-q", "-z", f"kparse,transcript{selection}", *options)

    def assert_labels(self, headers, *options):
        capture = self.produced(record(headers))
        text = self.shark.read(capture, "-O", "kparse", *options) + self.transcript(capture, ",0", *options)
        for prefix in "Header", "header":
            found = re.findall(rf"(?m)^ +{prefix} (\S+): (.*)", text)
            self.assertEqual(found, [(name, label) for name, _, label in headers], prefix)
        self.assert_as_plugin(capture, *options)

    def test_headers_read_the_same_in_every_view(self):
        self.assert_labels([*FRAMEWORK_HEADERS, ("absent", None, "null"), ("blank", b"", "(empty)")])
        self.assert_labels(AMQP_HEADERS)

    def test_text_stays_text_beside_other_headers_than_amqps(self):
        self.assert_labels([AMQP_HEADERS[0], ("flag", b"A", "A"), ("tenant", b"acme", "acme")])

    def test_the_user_gives_types(self):
        headers = [("tries", b"\3\0", "3"), ("t.at", b"\1", "1970-01-01T00:00:00.001Z"), ("on", b"\2", "0x02 (binary)")]
        option = "-okparse.header_types:tries=int-le, t.*=timestamp ,on=bool"
        self.assert_labels(headers, option)
        self.assertEqual(self.shark.values(self.path, "kparse.record.header.value.notOfType", option), ["bool"])
        done = self.shark.run("-r", self.shark.readable(self.path), "-okparse.header_types:a=long")
        self.assertEqual(done.stderr.count("invalid header type 'a=long'"), 1)

    def test_filters_and_preferences_match_the_decoded_value(self):
        offsets = [record([("x-original-offset", number.to_bytes(8, "big"))], b"%d" % number) for number in (4711, 12)]
        capture = self.produced(*offsets, record(AMQP_HEADERS, b"amqp"))
        Path(self.shark.folder("home/.config/wireshark"), "kparse_header_fields").write_text('"x-original-offset",""\n')
        for text in (
            'kparse.list.header == "x-original-offset: 4711"',
            'kparse.list.header.x-original-offset == "4711"',
            'kparse.header.x-original-offset == "4711" && kparse.header.x-original-offset == "0000000000001267"',
            'kparse.record.header == "x-original-offset: 0000000000001267"',
            'kparse.record.header.decoded == "device: pump-17"',
            "kparse.record.header.value.number == 4711",
        ):
            self.assertEqual(len(self.shark.read(capture, "-Y", text).splitlines()), 1, text)
        for preference, expected in (
            ("only_header:x-original-offset=47*", ["4711"]),
            ("only_header:time=951782400001", ["amqp"]),
            ("without_header:x-original-offset: 12", ["4711", "amqp"]),
        ):
            option = "-okparse." + preference
            self.assertEqual(self.shark.values(capture, "kparse.record.value.text", option), expected)
            self.assertEqual(re.findall("value: (.*)", self.transcript(capture, ",0", option)), expected)

    def test_conventions_are_named(self):
        records = [record(headers) for _, headers in HEADER_CONVENTIONS]
        records += [record(value=value) for _, value in VALUE_CONVENTIONS]
        capture = self.produced(*records)
        self.assertEqual(
            self.shark.values(capture, CONVENTION), [name for name, _ in HEADER_CONVENTIONS + VALUE_CONVENTIONS]
        )
        text = self.shark.read(capture, "-2", "-O", "kparse")
        rows = re.findall(r"@\S+ · headers in the value \((\S+)\) · value", text)
        self.assertEqual(rows, ["spring-embedded", *["linkedin"] * 2, *["string-map"] * 3])
        self.assert_as_plugin(capture)

    def test_what_only_resembles_a_convention_is_not_named(self):
        values = [
            (42 << 24).to_bytes(8, "big"),
            b"\0\0\0\0\3abc",
            b"\xff\1\1a\0\0\0\1b...",
            b'{"schema":1,"payload":1}',
        ]
        headers = [("traceparent", b"00-0-0-01"), ("ce_id", b"1"), ("content-type", b"text/plain")]
        capture = self.crafted(
            traffic.produce([{"records": [record(headers), *(record(value=value) for value in values)]}]),
            traffic.fetch([{"records": [record(value=VALUE_CONVENTIONS[0][1])]}], topic="__consumer_offsets"),
        )
        self.assertEqual(self.shark.values(capture, CONVENTION), [])

    def test_subscriptions_and_assignments(self):
        capture = self.crafted(join("consumer"), sync(), sync(b"\0\x09" + ASSIGNMENT[2:] + b"later"))
        self.assertEqual(self.shark.values(capture, "kparse.topic"), ["stock", *["payments"] * 3])
        self.assertEqual(self.shark.values(capture, "kparse.partition", "-2"), ["3", "5"] * 3)
        self.assertEqual(self.shark.values(capture, "kparse.ConsumerProtocolSubscription.rackId"), ["rack-a"])
        self.assertIn("assigned payments [3,5]", self.shark.read(capture, "-Y", "kparse.topic"))
        # The plugin remarks on the fields of the later version.
        self.assert_as_plugin(capture, ignore=("kparse.remark", "kafka.pdu_length_mismatch"))

    def test_only_consumers_have_assignments(self):
        for steps, expected in (
            ([sync()], ["payments"]),
            ([sync(ASSIGNMENT + b"more")], []),
            ([join("consumer", b""), sync(ASSIGNMENT + b"more")], ["payments"]),
            ([join("connect"), sync()], []),
            ([sync(), join("other"), sync()], ["payments"]),
        ):
            capture = self.crafted(*steps)
            for passes in (), ("-2",):
                self.assertEqual(self.shark.values(capture, "kparse.topic", *passes), expected, steps)
        self.assert_as_plugin(capture)

    def test_a_broken_assignment_says_so(self):
        text = self.shark.read(self.crafted(join("consumer"), sync(ASSIGNMENT[:-6])), "-O", "kparse")
        self.assertRegex(text, r"ConsumerProtocolAssignment, version 1 \[Malformed: .*\n(.*\n)+ +Topic: payments")

    def test_transcript(self):
        first = {"key": "a1", "value": "two\r\nlines", "headers": [["a\x1b[2Jb", {"hex": "1b5b324a"}]]}
        steps = [traffic.produce([{"codec": "gzip", "records": [first]}], offset=70), traffic.fetch_with_aborted()]
        other = [{**traffic.produce([{"records": [{"value": "else"}]}]), "pause": "1s"}]
        capture = self.crafted(connections=[{"steps": steps}, {"steps": other}])
        text = self.transcript(capture)
        self.assertRegex(text, r"^packet \d+  0\.\d{9} s  stream 0  ->  Produce v7 Request \(id \d+\) · orders")
        self.assertIn(
            "\n    orders-0@70\n      key: a1\n      header a?[2Jb: 0x1b5b324a (binary)\n"
            "      value: two\\r\n        | lines\npacket ",
            text,
        )
        self.assertIn("    orders-0@1 [aborted]\n", text)
        self.assertIn("    orders-0@5 ABORT\n", text)
        self.assertNotIn("else", text)
        for selection in ",1", ",tcp.stream > 0 || udp":
            self.assertEqual(re.findall(r"stream (\S+  \S+)", self.transcript(capture, selection)), ["1  ->", "1  <-"])
        self.assertEqual(self.transcript(capture, ""), text + self.transcript(capture, ",1"))
        self.assertIn("No Kafka messages were decoded", self.transcript(capture, ",7"))
        if PLUGIN:
            with LuaWireshark(PLUGIN) as plugin:
                self.assertEqual(list(Comparison(self.shark, plugin).transcript_differences(capture, ())), [])

    def test_the_transcript_says_what_it_lacks(self):
        broken = traffic.produce([{"records": [{"value": "a"}, {"value": "b", "wrong": {"headerCount": 1}}]}])
        self.assertRegex(self.transcript(self.crafted(broken)), "value: a\n    orders-0: unreadable batch: Record 1: ")
        capture = self.send(craft.request(18, 0, 1, b"") + b"\xff" * 40 + craft.request(18, 0, 2, b""))
        self.assertRegex(self.transcript(capture), r"\(id 1\)\n.*\[40 bytes skipped\]\n.*\(id 2\)\n")

    def test_the_transcript_keeps_secrets(self):
        config = b"\1\4\0\4\x021\x11ssl.key.password\x0a" + craft.SECRET.encode() + b"\0"
        token = base64.b64encode(b"\0ann\0" + craft.SECRET.encode()).decode()
        capture = self.crafted(
            {"request": "SaslAuthenticate", "version": 1, "body": {"authBytes": token}, "answer": {}},
            traffic.fetch([{"records": [record(value=config)]}], topic="__cluster_metadata"),
        )
        for shown in False, True:
            text = self.transcript(capture, ",0", f"-okparse.show_secrets:{shown}")
            self.assertEqual(craft.SECRET in text or craft.SECRET.encode().hex() in text, shown)
            self.assertEqual("value: (redacted)" in text, not shown)

    @needs_plugin
    def test_real_captures(self):
        for name in "otel-traceparent.pcap", "group-rebalance.pcap.gz":
            self.assert_as_plugin(SAMPLES / name)
        self.assertLessEqual({CONVENTION, "kparse.ConsumerProtocolAssignment", "the label"}, self.comparison.seen)


if __name__ == "__main__":
    main()
