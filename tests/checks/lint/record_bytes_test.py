# SPDX-License-Identifier: MIT
"""Reports and saved summaries have no bytes of records, and what lint quotes is never a credential."""

import base64
import json
import re
import struct
import subprocess
import textwrap
import unittest

from kit.encoding import crc32c, string, uvarint, varint
from kit.kparse_case import KparseCase
from kit.paths import TESTS

# Each is recognised by any four of its bytes.
DATA, SECRET = "QZ" * 12, "WK" * 12
TABLES = ("summary", "incidents", "events", "topics", "brokers", "apis", "errors", "timeline")
CONNECT_CONFIG = '{"properties":{"database.password":"' + SECRET + '"}}'


def forms_of(marker):
    """Four bytes as text, as hex digits with and without spaces, and in base64 at each alignment."""
    pieces = [marker[at : at + 4].encode() for at in (0, 1)]
    encoded = [base64.b64encode(marker[at : at + 6].encode()).decode() for at in (0, 1)]
    return [form for piece in pieces for form in (piece.decode(), piece.hex(), piece.hex(" "))] + encoded


def produce(topic, records, result=None, **batch):
    data = [{"name": topic, "partitionData": [{"records": [{"records": records, **batch}]}]}]
    answer = {"responses": [{"name": topic, "partitionResponses": [result or {}]}]}
    return {"request": "Produce", "version": 9, "body": {"acks": -1, "topicData": data}, "answer": answer}


def quoting_traffic(data):
    """A finding of each rule that quotes a record."""

    def record(*headers, **more):
        return [{"key": data, "value": data, "headers": list(headers), **more}]

    refusal = {"errorCode": 87, "errorMessage": f"Bad {data}", "recordErrors": [{"batchIndexErrorMessage": data + "!"}]}
    steps = [
        produce("traced", record(["traceparent", data])),
        produce("dead", record(["kafka_dlt-original-topic", data], ["kafka_dlt-exception-fqcn", data])),
        produce("dlq", record(*(["__connect.errors." + name, data] for name in ("connector.name", "stage", "topic")))),
        produce("refused", record(), refusal),
        produce("typed", [{"value": json.dumps({data: 1})}]),
        produce("shifted", record(wrong={"keyLength": 3})),
    ]
    metadata = {"request": "Metadata", "version": 4, "answer": {}}
    others = [[metadata, {"bytes": text.encode().hex()}] for text in (data, "GET /" + data)]
    return {"connections": [{"steps": own} for own in (steps, *others)]}


def batch_of(records, attributes=0, count=1):
    checked = struct.pack(">hiqqqhii", attributes, count - 1, 0, 0, -1, -1, -1, count) + records
    return struct.pack(">qiibI", 0, len(checked) + 9, -1, 2, crc32c(checked)) + checked


def record_of(key, value, headers, change=lambda fields: fields):
    fields = [varint(len(key)), key, varint(len(value)), value, varint(len(headers))]
    for name, text in headers:
        fields += [varint(len(name)), name, varint(len(text)), text]
    content = b"\0\0\0" + b"".join(change(fields))
    return varint(len(content)) + content


def produce_frame(client, batch, size_error=0, end=b"\0\0\0"):
    """Produce v9, which ends in three tag buffers."""
    body = b"\0" + struct.pack(">hi", -1, 1000) + b"\2\2t\2\0\0\0\0" + uvarint(len(batch) + 1 + size_error) + batch
    return struct.pack(">hhi", 0, 9, 1) + string(client) + b"\0" + body + end


def with_mistakes(key, value, headers):
    """A connection for each wrong way to write a length in or around the record."""
    record = record_of(key, value, headers)
    records = []
    for at in (0, 2, 4, *range(5, 5 + 4 * len(headers), 2)):
        right = len(headers) if at == 4 else len([key, value, b"", *sum(headers, ())][(at + 1) // 2])
        wrong = [varint(right + error) for error in (-9, -4, -2, -1, 1, 2, 5, 12, 30, 300)]
        wrong += [b"", uvarint(right), struct.pack(">h", right), struct.pack(">i", right), struct.pack("<i", right)]
        for length in (*wrong, b"\xff" * 5, b"\xff\xff\xff\xff\x7f"):
            records.append(record_of(key, value, headers, lambda f, at=at, new=length: [*f[:at], new, *f[at + 1 :]]))
    batch = batch_of(record)
    requests = [{"batch": batch_of(wrong)} for wrong in (*records, record + b"\0", record[:-3])]
    requests += [{"batch": batch, "size_error": error} for error in (-30, -20, -9, -5, -1, 1, 2)]
    requests += [{"batch": batch, "end": end} for end in (b"", b"\0", b"\0\0", b"\0\0\0\0")]
    steps = [{"frame": produce_frame(f"c{n}", **request).hex()} for n, request in enumerate(requests)]
    for error in (5, 9, 20):
        frame = produce_frame(f"short{error}", batch)
        steps.append({"frame": frame.hex(), "size": len(frame) - error})
    return [{"steps": [step]} for step in steps]


def unpacked(saved):
    """The sections of a saved summary: a size, a checksum, and "z" before a zstd frame or "r" before raw bytes."""
    at, sections = saved.index(b"\n") + 1, []
    while at < len(saved):
        (size,) = struct.unpack_from(">Q", saved, at)
        block = saved[at + 13 : at + 12 + size]
        sections.append(subprocess.check_output(["zstd", "-dc"], input=block) if saved[at + 12] == ord("z") else block)
        at += 12 + size
    return b"".join(sections).decode("latin-1")


class RecordBytes(KparseCase):
    def output(self, *args):
        return self.run_kparse(*args, status=(0, 1, 3))

    def assert_lacks(self, marker, text, where):
        for form in forms_of(marker):
            if (at := text.find(form)) >= 0:
                self.fail(f"{where}: {text[max(0, at - 300) : at + 100]}")

    def saved(self, *args):
        (self.folder / "saved.kps").unlink(missing_ok=True)
        report = self.output("report", "--format", "json", "--save", "saved.kps", *args)
        return report + unpacked((self.folder / "saved.kps").read_bytes())

    def assert_no_report_has(self, marker, capture, *options):
        for how in (["--details"], ["--brief", "--lint"], ["--shard", "0/1"], ["--topic", "*"]):
            self.assert_lacks(marker, self.saved(*how, *options, capture), how)
            self.assert_lacks(marker, self.output("merge", "--format", "json", "saved.kps"), how)
        runs = [["report", "--all", "--details", "--format", form, *options] for form in ("text", "json", "html")]
        runs += [["report", "--table", table, *options] for table in TABLES]
        runs += [["report", "--separate", "--format", "json", *options], ["top", "--plain"], ["diff", capture]]
        runs += [["headers", "--all", "--format", form] for form in ("text", "json", "csv")]
        for run in runs:
            self.assert_lacks(marker, self.output(*run, capture), run)
        self.output("lint", "--write-baseline", "baseline.json", *options, capture)
        self.assert_lacks(marker, (self.folder / "baseline.json").read_text(), "baseline")

    def schema_option(self):
        self.file("typed.json", json.dumps({"type": "object", "additionalProperties": False}))
        return ["--value-schema", "typed=typed.json"]

    def test_only_lint_quotes_records(self):
        capture = self.craft("quoting.pcapng", quoting_traffic(DATA))
        found = self.lines("lint", "--format", "ndjson", *self.schema_option(), capture, status=(0, 1))
        quoting = {finding["rule"] for finding in found if any(form in json.dumps(finding) for form in forms_of(DATA))}
        rules = {"KP-HDR-TRACE-BAD", "KP-HDR-DLT", "KP-HDR-CONNECT", "KP-ERR-REFUSED", "KP-SR-MISMATCH"}
        self.assertLessEqual(rules | {"KP-FRAME-DESYNC", "KP-FRAME-HTTP"}, quoting)
        self.assert_no_report_has(DATA, capture, *self.schema_option())
        [report] = self.lines("report", "--format", "json", *self.schema_option(), capture)
        messages = {finding["rule"]: finding["message"] for finding in report["findings"]}
        self.assertLessEqual(quoting, messages.keys())
        self.assertRegex(messages["KP-HDR-TRACE-BAD"], r"writes a malformed traceparent to traced \(too short\)\.$")
        self.assertEqual(messages["KP-HDR-DLT"], "dead contains dead letters.")

    def test_a_summary_of_an_earlier_release(self):
        """Release 0.7.0 saved it with `report --brief --lint`, from the capture of test_only_lint_quotes_records."""
        saved = TESTS / "checks/lint/quoting-0.7.0.kps"
        self.assertIn(DATA, unpacked(saved.read_bytes()))
        report = self.output("merge", "--format", "json", saved)
        self.assertIn("KP-HDR-TRACE-BAD", report)
        self.assert_lacks(DATA, report, "merge")

    def test_the_fixture_of_each_rule(self):
        filled = 0
        for fixture in sorted((TESTS / "checks/lint/fixtures").glob("*.yaml")):
            hit = textwrap.dedent(
                re.search(r"^hit:(.*\n(?:[ #].*\n|\n)*)", fixture.read_text() + "\n", re.MULTILINE)[1]
            )
            script = re.sub(r"(\{key: |\{value: |, value: )(?=[a-z]\w*[,}])(?!null)", r"\g<1>" + DATA, hit)
            script = re.sub(r"((?:headers: \[|\], )\[[\w.-]+, )(?=\w)(?!null)", r"\g<1>" + DATA, script)
            if "records:" not in hit or script == hit:
                continue
            filled += 1
            self.run_kparse("craft", "-", "fixture.pcapng", stdin=script.encode())
            self.assert_lacks(DATA, self.saved("--details", "fixture.pcapng"), fixture.name)
        self.assertGreater(filled, 40)

    def test_encoder_mistakes(self):
        data = DATA.encode()
        capture = self.craft("wrong.pcapng", {"connections": with_mistakes(data, data, [(b"h", data), (b"i", data)])})
        self.assertIn(DATA[:8].encode().hex(" "), self.output("lint", "--all", capture))
        self.assert_no_report_has(DATA, capture)

    def assert_no_finding_has_the_secret(self, capture, *options):
        self.assertRegex(self.output("lint", "--all", *options, capture), r"\*\* \*\*|\(redacted\)")
        for form in ("text", "json", "sarif"):
            self.assert_lacks(SECRET, self.output("lint", "--all", "--format", form, *options, capture), form)
        lines = self.lines("dump", "--format", "ndjson", capture, status=(0, 1, 3))
        self.assert_lacks(SECRET, json.dumps([line.get("diagnoses") for line in lines]), "dump")

    def test_a_credential_beside_a_mistake(self):
        secret = SECRET.encode()
        for key, value, headers in (
            (b"k", b"v", [(b"Authorization", b"Bearer " + secret)]),
            (b"k", b"v", [(b"x-api-key", secret), (b"h", b"plain")]),
            (b"k", b"v", [(b"Cookie", secret * 20)]),
            (b"connector-db", CONNECT_CONFIG.encode(), []),
            (b"k", b"postgres://app:" + secret + b"@db", []),
        ):
            with self.subTest(value=value, headers=headers):
                capture = self.craft("wrong.pcapng", {"connections": with_mistakes(key, value, headers)})
                self.assert_no_finding_has_the_secret(capture)

    def test_a_credential_whose_name_is_compressed_away(self):
        """A raw snappy block: its size, a literal, a copy of the first header's name, and another literal."""
        first, second = (record_of(b"", b"", [(b"x-api-key", text)]) for text in (b"1", SECRET.encode()))
        before, after = second.split(b"x-api-key")
        start = first + before
        copy = bytes([(9 - 1) << 2 | 2]) + struct.pack("<H", len(start) - first.index(b"x-api-key"))
        block = uvarint(len(first + second)) + bytes([len(start) - 1 << 2]) + start + copy
        block += bytes([len(after) - 1 << 2]) + after
        frame = produce_frame("c", batch_of(block, attributes=2, count=2), end=b"\0\0")
        self.assert_no_finding_has_the_secret(self.craft("packed.pcapng", {"steps": [{"frame": frame.hex()}]}))

    def test_a_credential_that_a_rule_would_quote(self):
        capture = self.craft("quoting.pcapng", quoting_traffic(f"db://app:{SECRET}@h"))
        self.assert_no_finding_has_the_secret(capture, "--ignore", "KP-FRAME-HTTP", *self.schema_option())
        keys = self.output("trace", "--by", "key", "--list", capture)
        self.assertIn("db://app:(redacted)@h", keys)
        self.assert_lacks(SECRET, keys, "trace")

    def test_the_free_text_of_a_group(self):
        text = f"cannot reach db://app:{SECRET}@h"
        join = {"groupId": "g", "protocolType": "consumer", "reason": text}
        steps = [{"request": "JoinGroup", "version": 8, "body": join, "answer": {"generationId": 1, "memberId": "m"}}]
        answer = {"errorCode": 42, "errorMessage": text}
        steps += [{"request": "ConsumerGroupHeartbeat", "version": 0, "body": {"groupId": "h"}, "answer": answer}]
        capture = self.craft("group.pcapng", {"steps": steps})
        groups = self.output("groups", "--all", "--format", "json", capture)
        self.assertEqual(groups.count("db://app:(redacted)@h"), 3)
        self.assert_lacks(SECRET, groups + self.saved("--details", capture) + self.saved(capture), "groups")


if __name__ == "__main__":
    unittest.main()
