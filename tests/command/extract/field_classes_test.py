#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Redaction keeps only names and protocol words, in every message version. Usage: field_classes_test.py KPARSE"""

import base64
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

import packets
from kit.schema import messages
from schema_messages import Encoder, steps

KPARSE = sys.argv.pop(1)
MESSAGES = messages()
BY_NAME = {message.name: message for message in reversed(MESSAGES)}
ON_THE_WIRE = [(m, version) for m in MESSAGES if m.kind in ("request", "response") for version in m.versions]
WAYS = {"a whole capture": [], "a selection": ["--from", "+0s"]}
MARKER = rb"QZ\d{6}"


def all_fields(fields):
    for field in fields:
        yield field
        yield from all_fields(field.fields)


def payload(name, version, content):
    """A version after the last has one more field."""
    later = b"a new field" if version not in BY_NAME[name].versions else b""
    return version.to_bytes(2, "big") + Encoder(BY_NAME[name], version, content).body() + later


class Markers:
    """Gives each field a marker of its own, and remembers what it is."""

    def __init__(self):
        self.kept, self.places, self.where = set(), {}, ""

    def new(self, what, kept=False):
        marker = b"QZ%06d" % len(self.places)
        self.places[marker] = f"{self.where} {what}"
        if kept:
            self.kept.add(marker)
        return marker

    def of_field(self, field):
        return self.new(field.name, field.field_class in ("name", "word")) if field else self.new("unknown tag")

    def inside_data(self, field):
        return self.new(field.name if field else "unknown tag")

    def describe(self, markers):
        return sorted(self.places[marker] for marker in markers)[:20]


class Redaction(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.original, self.copy = pathlib.Path(folder.name, "in.pcapng"), pathlib.Path(folder.name, "out.pcapng")

    def kparse(self, *words, stdin=b""):
        done = subprocess.run([KPARSE, *words], input=stdin, capture_output=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr[-2000:])
        return done

    def craft(self, connections, **settings):
        hello = {"request": "ApiVersions", "version": 0, "answer": {}, "clientId": None}
        script = {"mss": 32768, "connections": [{"steps": [hello, *some]} for some in connections], **settings}
        self.kparse("craft", "-", "-o", self.original, stdin=json.dumps(script).encode())

    def redact(self, *options):
        self.copy.unlink(missing_ok=True)
        return self.kparse("extract", *options, self.original, "-o", self.copy)

    def records(self, capture):
        done = self.kparse("records", "--format", "ndjson", "--bytes", "base64", "--secrets", "show", capture)
        return [json.loads(line) for line in done.stdout.splitlines()]

    def markers_in(self, capture):
        """Also those in compressed batches."""
        found = [capture.read_bytes()]
        for record in self.records(capture):
            values = [record["key"], record["value"], *(header[1] for header in record["headers"] or [])]
            found += [base64.b64decode(value) for value in values if value]
            found += [header[0].encode() for header in record["headers"] or []]
        return set(re.findall(MARKER, b" ".join(found)))

    def check(self, markers):
        self.assertEqual(markers.describe(markers.places.keys() - self.markers_in(self.original)), [])
        for way, options in WAYS.items():
            with self.subTest(way):
                self.redact("--redact", *options)
                found = self.markers_in(self.copy)
                self.assertEqual(markers.describe(found - markers.kept), [], "leaked")
                self.assertEqual(markers.describe(markers.kept - found), [], "lost")
                self.redact("--redact-names", *options)
                self.assertEqual(markers.describe(self.markers_in(self.copy)), [], "leaked with --redact-names")

    def test_classes_agree_with_kafkas_names(self):
        for field in (field for message in MESSAGES for field in all_fields(message.fields)):
            if field.type.removeprefix("[]") not in ("string", "bytes"):
                continue
            if re.search("(message|reason|detail|documentation)$", field.name.lower()):
                self.assertEqual(field.field_class, "text", field)
            if re.search("(value|data|password|salt|hmac)$", field.name.lower()) and field.name != "protocolData":
                self.assertIn(field.field_class, ("data", "secret"), field)
            if "entity" in field.attributes or {"@topic", "@group", "@member", "@host"} & set(field.attributes):
                self.assertEqual(field.field_class, "name", field)

    def test_every_field_of_every_version(self):
        markers, connections = Markers(), []
        for message, version in ON_THE_WIRE:
            markers.where = f"{message.name} v{version}"
            has_id = (message.api_key, version) != (7, 0)
            body = Encoder(message, version, markers.of_field).body()
            connections.append(steps(message, version, body, markers.new("clientId", True) if has_id else b""))
        self.assertGreater(len(connections), 700)
        self.craft(connections)
        self.check(markers)

    def test_subscriptions_and_assignments(self):
        markers, connections = Markers(), []
        for name, version in ("JoinGroupRequest", 9), ("JoinGroupResponse", 9), ("SyncGroupRequest", 5):
            for protocol_type in b"consumer", b"connect":
                for inner in range(5):

                    def content(field, protocol_type=protocol_type, inner=inner):
                        if field and field.name == "protocolType":
                            return protocol_type
                        if field is None or field.type != "bytes":
                            return markers.of_field(field)
                        kind = "Subscription" if "@metadata" in field.attributes else "Assignment"
                        decoded = markers.of_field if protocol_type == b"consumer" else markers.inside_data
                        return payload("ConsumerProtocol" + kind, inner, decoded)

                    markers.where = f"{name} with {protocol_type} v{inner}"
                    connections.append(steps(BY_NAME[name], version, Encoder(BY_NAME[name], version, content).body()))
        self.craft(connections)
        self.check(markers)

    def test_records_of_every_structure_and_codec(self):
        markers, connections = Markers(), []
        structures = [m for m in MESSAGES if m.kind not in ("request", "response", "header")]
        formats = [(magic, codec) for magic in (0, 1, 2) for codec in ("none", "gzip", "snappy", "lz4")]
        for magic, codec in [*formats, (2, "zstd")]:
            records = []
            for message, version in ((m, version) for m in structures for version in m.versions):
                markers.where = f"{message.name} v{version}, magic {magic}, {codec}"
                value = Encoder(message, version, markers.inside_data).body()
                records.append({"key": markers.new("key").decode(), "value": {"hex": value.hex()}})
                if magic == 2:
                    name, value = markers.new("header name", True), markers.new("header value")
                    records[-1]["headers"] = [[name.decode(), value.decode()]]
            topic = {
                "name": "t",
                "partitionData": [{"records": [{"magic": magic, "codec": codec, "records": records}]}],
            }
            connections.append([{"request": "Produce", "version": 7, "body": {"acks": 0, "topicData": [topic]}}])
        self.craft(connections)
        self.check(markers)

    def test_a_name_is_replaced_whatever_it_spells(self):
        for name in b"default", b"stream", b"PLAIN", b"consumer", b"localhost", b"127.0.0.1", b"aaaaaaa", b"10.9.8.7":

            def content(field, name=name):
                is_name = field and field.field_class == "name" and not re.search("host(name)?$", field.name.lower())
                return name if is_name else b"" if field else None

            self.craft(steps(m, version, Encoder(m, version, content).body(), name) for m, version in ON_THE_WIRE)
            self.redact("--redact-names")
            replacements = set()
            for before, after in zip(packets.read(self.original), packets.read(self.copy), strict=True):
                old, new = packets.segment(before).payload, packets.segment(after).payload
                replacements |= {new[slice(*found.span())] for found in re.finditer(re.escape(name), old)}
            self.assertEqual(len(replacements), 1, name)
            self.assertNotIn(replacements.pop(), (name, b"x" * len(name)))

    def topics_after_replacing(self, names):
        data = [{"name": name, "partitionData": [{"records": [{"records": [{"value": "v"}]}]}]} for name in names]
        self.craft([[{"request": "Produce", "version": 7, "clientId": None, "body": {"acks": 0, "topicData": data}}]])
        said = self.redact("--redact-names").stderr
        return [record["topic"] for record in self.records(self.copy)], said

    def test_short_names_stay_apart(self):
        names = [
            f"{letter}{number:x}"
            for letter in "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
            for number in range(16)
        ]
        topics, said = self.topics_after_replacing(names)
        self.assertEqual(len(set(topics)), len(names))
        self.assertFalse(any(old == new for old, new in zip(names, topics, strict=True)))
        self.assertNotIn(b"warning", said)

    def test_it_says_when_replacements_run_out(self):
        topics, said = self.topics_after_replacing([chr(code) for code in range(33, 127)])
        self.assertEqual(topics[-1], "x")
        self.assertIn(b"no replacement", said)

    def test_a_wrong_length_in_a_cut_message(self):
        def content(field):
            return b"QZ000000" * 99 if field.type == "records" else b"orders"

        def length(field, size):
            return 120 if field.name == "name" else size

        message = BY_NAME["ProduceRequest"]
        self.craft([steps(message, 2, Encoder(message, 2, content, 1, length).body())], snaplen=400)
        self.redact("--redact")
        self.assertEqual([b"QZ000000" in file.read_bytes() for file in (self.original, self.copy)], [True, False])

    def test_filler_is_not_quoted_as_a_reason(self):
        leave = {"groupId": "g", "members": [{"memberId": "m", "reason": "the consumer is being closed"}]}
        self.craft([[{"request": "LeaveGroup", "version": 5, "body": leave, "answer": {}}]])
        self.redact("--redact")
        self.assertIn(b"being closed", self.kparse("groups", "--format", "json", self.original).stdout)
        self.assertNotIn(b"xxx", self.kparse("groups", "--format", "json", self.copy).stdout)

    def test_a_wrong_length_moves_no_data_into_names_or_numbers(self):
        data = b"QZJXKV" * 20
        record = {"records": [{"records": [{"key": data.decode(), "value": data.decode()}]}]}
        body = {"acks": 0, "topicData": [{"name": "t", "partitionData": [record]}]}
        self.craft([[{"request": "Produce", "version": 3, "body": body}]])
        request = max((packets.segment(packet).payload for packet in packets.read(self.original)), key=len)
        batch = request[request.index(b"\0\1t") + 15 :]

        def content(field):
            if field is None:
                return None
            return batch if field.type == "records" else b"orders" if field.field_class in ("name", "word") else data

        connections = []
        for message, version in ON_THE_WIRE:
            fields = [field for field in all_fields(message.fields) if field.field_class and field.has(version)]
            ends = (message.versions[-1], message.flexible[0] - 1 if message.flexible else None)
            if version not in ends or all(field.field_class in ("name", "word") for field in fields):
                continue
            for wrong, change in ((field, change) for field in fields for change in (-500, -70, -9, 9, 40, 100)):
                changes = [change]

                def length(field, size, wrong=wrong, changes=changes):
                    return max(size + changes.pop(), 0) if field is wrong and changes else size

                connections.append(steps(message, version, Encoder(message, version, content, 2, length).body()))
        self.craft(connections)
        self.redact("--redact")
        # A message that still decodes to its last byte is another message.
        rows = map(json.loads, self.kparse("dump", "--format", "ndjson", self.original).stdout.splitlines())
        broken = [r for r in rows if r.get("error") or any(n["rule"] != "nullNotAllowed" for n in r.get("notes", []))]
        ports = {int(row["client"].rpartition(":")[2]) for row in broken}
        self.assertGreater(len(ports), 2000)
        segments = [s for s in map(packets.segment, packets.read(self.copy)) if {s.source[1], s.destination[1]} & ports]
        pieces = b"|".join(data[at : at + 7] for at in range(6))
        self.assertEqual([s.payload[:60] for s in segments if re.search(pieces, s.payload)], [])


if __name__ == "__main__":
    unittest.main()
