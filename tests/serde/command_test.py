# SPDX-License-Identifier: MIT
"""Decoded keys and values in each command. The expected values are those that samples/values/orders.yaml describes."""

import csv
import io
import json
import unittest

from kit.serde_case import VALUES, SerdeCase, prefixed, produce, response

ORDERS, SCHEMAS = VALUES / "orders.pcapng", VALUES / "schemas"
ANN = {"number": 1041, "customer": {"name": "Ann"}, "total": "19.99", "placed": "2026-01-02T03:04:05.000000Z"}
PAYMENT = {"order": "1041", "method": "CARD"}


def members_named(value, name):
    if isinstance(value, list):
        return [found for item in value for found in members_named(item, name)]
    if isinstance(value, dict):
        return [value[name]] if name in value else members_named(list(value.values()), name)
    return []


class Commands(SerdeCase):
    def test_records(self):
        plain, decoded = self.records(ORDERS), self.records("--decode-values", ORDERS)
        self.assertEqual(len(self.said.splitlines()), 1, self.said)
        self.assertEqual(decoded[0]["valueDecoded"], ANN)
        self.assertEqual(decoded[0]["valueSchema"], {"type": "AVRO", "id": 1, "name": "shop.Order"})
        self.assertIn("the data ends in customer.name", decoded[2]["valueError"])
        self.assertEqual(decoded[3]["valueDecoded"], PAYMENT)
        self.assertEqual(decoded[3]["valueSchema"], {"type": "PROTOBUF", "id": 2, "message": "shop.Payment"})
        for before, after in zip(plain, decoded, strict=True):
            self.assertNotIn("valueSchema", before)
            self.assertEqual(before, {name: after[name] for name in before})

    def test_every_source_and_setting_gives_the_same(self):
        wanted = members_named(self.records("--decode-values", ORDERS), "valueDecoded")
        for options in (
            ["--decode-values", "--port", "9092"],
            ["--decode-values", "--threads", "4"],
            ["--schemas", SCHEMAS, "--filter", "port 9092"],
            ["--filter", "port 9092", "--value-schema", f"o*={SCHEMAS}/1.avsc", "--value-schema", SCHEMAS / "2.proto"],
        ):
            self.assertEqual(members_named(self.records(*options, ORDERS), "valueDecoded"), wanted, options)

    def test_a_file_is_read_twice_and_a_pipe_once(self):
        body = response('"int"')
        reply = f"HTTP/1.1 200 OK\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode()
        http = [{"bytes": b"GET /schemas/ids/1 HTTP/1.1\r\n\r\n".hex()}, {"bytes": reply.hex(), "from": "server"}]
        step = produce([prefixed(1, b"\x02")])
        connections = [{"steps": [step, {**step, "at": "2s"}]}, {"server": "10.0.0.8:80", "begin": "1s", "steps": http}]
        capture = self.craft("late.pcapng", {"connections": connections})
        self.assertEqual([r.get("valueDecoded") for r in self.records("--decode-values", capture)], [1, 1])
        piped = self.records("--decode-values", "-", stdin=capture.read_bytes())
        self.assertEqual([r.get("valueDecoded") for r in piped], [None, 1])

    def test_filters_and_templates(self):
        def shown(*options):
            return self.run_kparse("records", "--schemas", SCHEMAS, "--key-schema", "payments=int64", *options, ORDERS)

        self.assertEqual(shown("--value", '"total":"19.99"', "-f", "%k;"), "order-1041;")
        self.assertEqual(json.loads(shown("--key", "1041", "-f", "%s")), PAYMENT)
        self.assertEqual(shown("--key", "1041", "--bytes", "hex", "-f", "%k %S"), "0000000000000411 11")
        self.assertIn('1041 = {"order":"1041","method":"CARD"}', shown())

    def test_null_finds_only_tombstones(self):
        self.file("schemas/1.json", response({"type": "array", "items": "null"}))
        capture = self.capture(prefixed(1, b"\x02\0"))
        self.assertEqual(len(self.records("--schemas", "schemas", "--value", "[null]", capture)), 1)
        self.assertEqual(self.records("--schemas", "schemas", "--value", "null", capture), [])

    def test_a_mistyped_topic_is_reported(self):
        self.run_kparse("records", "--key-schema", "paymnets=int64", ORDERS)
        self.assertIn("the format for the topic 'paymnets' was not used", self.said)

    def test_csv_has_the_members_of_ndjson(self):
        text = self.run_kparse("records", "--format", "csv", "--decode-values", ORDERS)
        for row, record in zip(csv.DictReader(io.StringIO(text)), self.records("--decode-values", ORDERS), strict=True):
            for name in ("keyDecoded", "valueDecoded", "valueSchema"):
                self.assertEqual(json.loads(row[name] or "null"), record.get(name))
            self.assertEqual(row["valueError"], record.get("valueError", ""))

    def test_bytes_none_shows_no_content(self):
        for command in ("records", "dump"):
            for form in ("text", "ndjson"):
                text = self.run_kparse(command, "--decode-values", "--bytes", "none", "--format", form, ORDERS)
                self.assertNotIn("Ann", text)

    def test_dump_and_decode(self):
        frames = self.lines("dump", "--format", "ndjson", "--decode-values", ORDERS)
        self.assertEqual(members_named(frames, "valueDecoded")[::2], [ANN, PAYMENT])
        self.assertIn("Ann", self.run_kparse("dump", "--decode-values", ORDERS))
        data = self.capture(prefixed(2, bytes.fromhex("00 089108 1001"))).read_bytes()
        start = data.index(b"\0\5craft") - 12  # The size, API key, version and correlation id precede the client id.
        frame = data[start : start + 4 + int.from_bytes(data[start : start + 4], "big")]
        decoded = self.run_kparse("decode", "--format", "json", "--schemas", SCHEMAS, "-", stdin=frame.hex().encode())
        self.assertEqual(members_named(json.loads(decoded), "valueDecoded"), [PAYMENT])

    def test_trace_by_decoded_key(self):
        text = self.run_kparse("trace", "--key-schema", "payments=int64", "--key", "1041", "--format", "json", ORDERS)
        self.assertEqual([(row["mark"], row["topic"]) for row in json.loads(text)["trace"]], [("1041", "payments")])

    def test_report_and_lint(self):
        report = json.loads(self.run_kparse("report", "--format", "json", "--decode-values", ORDERS))
        names = ("topic", "id", "name", "via", "clientId", "records", "undecoded")
        self.assertEqual(
            [tuple(row[name] for name in names) for row in report["schemas"]],
            [
                ("orders", 1, "shop.Order", "produce", "checkout", 3, 1),
                ("payments", 2, "shop.Payment", "produce", "billing", 1, 0),
            ],
        )
        for form in ("text", "html"):
            self.assertIn("AVRO shop.Order", self.run_kparse("report", "--format", form, "--decode-values", ORDERS))
        self.run_kparse("lint", "--fail-on", "error", ORDERS)
        self.run_kparse("lint", "--select", "KP-SR-MISMATCH", ORDERS)
        self.assertIn("checks nothing without", self.said)
        (finding,) = self.lines("lint", "--select", "KP-SR-MISMATCH", "--format", "ndjson", "--decode-values", ORDERS)
        self.assertEqual((finding["clientId"], finding["topic"], finding["count"]), ("checkout", "orders", 1))

    def test_a_producer_has_the_same_host_as_in_the_topics(self):
        capture = self.craft(
            "six.pcapng",
            {"client": "[2001:db8::1]:50000", "server": "[2001:db8::9]:9092", "steps": [produce([prefixed(1, b"")])]},
        )
        report = json.loads(self.run_kparse("report", "--format", "json", "--decode-values", capture))
        self.assertEqual([row["host"] for row in report["schemas"]], ["2001:db8::1"])
        self.assertEqual(report["topics"][0]["producers"][0]["addresses"], ["2001:db8::1"])

    def test_redaction_removes_the_values(self):
        self.run_kparse("extract", "--api", "Produce", "--redact", "-o", "shared.pcapng", ORDERS)
        records = self.records("--schemas", SCHEMAS, "shared.pcapng")
        self.assertEqual(len(records), 4)
        self.assertEqual(members_named(records, "valueDecoded"), [])
        self.assertNotIn(b"Ann", (self.folder / "shared.pcapng").read_bytes())

    def test_text_stays_text(self):
        escape = "\x1b[2J\x9b\u202e"
        schema = {"type": "record", "name": escape, "fields": [{"name": escape, "type": "string"}]}
        self.file("schemas/1.json", response(schema))
        text = escape.encode()
        capture = self.capture(prefixed(1, bytes([2 * len(text)]) + text), prefixed(1, b"\x7e"))
        for command in (["records"], ["records", "--format", "ndjson"], ["dump"], ["report"], ["lint"]):
            printed = self.run_kparse(*command, "--schemas", "schemas", capture) + self.said
            self.assertEqual([c for c in "\x1b\x9b\u202e" if c in printed], [], command)

    def test_wrong_options(self):
        broken = self.file("broken.avsc", "{")
        for options, status, text in [
            (["--schemas", "gone"], 3, "gone: No such file"),
            (["--value-schema", f"t={broken}"], 3, "broken.avsc: the JSON ends early"),
            (["--key-schema", "t=int63"], 2, "neither a file nor int16"),
            (["--value-schema", "t="], 2, "TOPIC=FILE"),
            (["--registry-token", "x"], 2, "--registry"),
        ]:
            self.assertEqual(self.run_kparse("records", *options, ORDERS, status=status), "")
            self.assertIn(text, self.said)


if __name__ == "__main__":
    unittest.main()
