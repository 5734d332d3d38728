# SPDX-License-Identifier: GPL-2.0-or-later
"""Credentials reach no output of either dissector, and both recognise the same ones as the command."""

import base64
import json
import os
import random
import struct
import subprocess
from pathlib import Path

import craft
import traffic
from kit.encoding import varint
from lua_case import PLUGIN, LuaCase, batch, main
from lua_wireshark import LuaWireshark, field_types

SHOW = ("-o", "kparse.show_secrets:TRUE")
STATISTICS = ("kparse,transcript", "kparse_headers,tree", "kparse,srt")
PLUGIN_STATISTICS = ("kparse,sum", "kparse,tree", "follow,kparse,ascii,0", "flow,kparse,standard")
READABLE = ("acme-tenant", "db.example", "plain-value", "604800000", "orders-table", "is not specified")


def forms_of(secret):
    data = secret.encode()
    # Base64 depends on the position, so each of three alignments has its own digits.
    aligned = [base64.b64encode(data[skip:][: (len(data) - skip) // 3 * 3]).decode() for skip in range(3)]
    return [secret, data.hex(), data.hex(":"), *aligned]


def pem(body):
    return f"-----BEGIN PRIVATE KEY-----\n{body}\n-----END PRIVATE KEY-----"


def alter_configs(configs, error):
    resource = {"resourceType": 4, "resourceName": "1"}
    return {
        "request": "AlterConfigs",
        "version": 0,
        "body": {"resources": [{**resource, "configs": [{"name": n, "value": v} for n, v in configs]}]},
        "answer": {"responses": [{**resource, "errorCode": 40, "errorMessage": error}]},
    }


def envelope(name, value, error):
    resource = b"\4" + craft.text("1")
    body = struct.pack(">i", 1) + resource + struct.pack(">i", 1) + craft.text(name) + craft.text(value) + b"\0"
    result = struct.pack(">iih", 0, 1, 40) + craft.text(error) + resource
    return {
        "request": "Envelope",
        "version": 0,
        "body": {"requestData": {"hex": craft.request(33, 0, 1, body)[4:].hex()}},
        "answer": {"responseData": {"hex": craft.response(1, result)[4:].hex()}},
    }


def sized(data):
    return varint(len(data)) + data


def raw_record(header_value, declared_headers=1):
    header = sized(b"Authorization") + sized(header_value.encode())
    return sized(b"\0\0\0\1" + sized(b"v") + varint(declared_headers) + header)


class DissectorCase(LuaCase):
    def setUp(self):
        super().setUp()
        self.sharks = {"lua": self.shark, **({"plugin": self.enterContext(LuaWireshark(PLUGIN))} if PLUGIN else {})}


class Planted(DissectorCase):
    def setUp(self):
        super().setUp()
        self.secrets = {}

    def secret(self, place):
        return self.secrets.setdefault(place, "Z" + random.Random(place).randbytes(8).hex())

    def records(self, place):
        def secret(part):
            return self.secret(f"{part}, {place}")

        headers = [
            ["tenant", "acme-tenant"],
            ["Authorization", "Token " + secret("Authorization")],
            ["Cookie", "id=" + secret("Cookie")],
            ["source", f"https://ann:{secret('URL in a header')}@web.example/"],
        ]
        cookie = json.dumps(secret("Spring's embedded header")).encode()
        connector = {"properties": {"table": "orders-table", "database.password": secret("Connect config")}}
        return [
            {"key": "a", "value": "plain-value", "headers": headers},
            {"key": "b", "value": json.dumps({"url": f"postgres://ann:{secret('URL in a value')}@db.example/x"})},
            {"key": "connector-orders", "value": json.dumps(connector)},
            {"key": "c", "value": json.dumps({"specversion": "1.0", "authorization": secret("CloudEvent")})},
            {"key": "d", "value": {"hex": (b"\xff\1\6Cookie" + struct.pack(">i", len(cookie)) + cookie).hex()}},
            {"key": "e", "value": f'\0\0\0\0\1["amqp://ann:{secret("JSON behind a schema id")}@mq.example"]'},
            {"key": json.dumps(["jdbc", {"url": f"jdbc:pg://ann:{secret('URL in a key')}@db.example"}]), "value": "1"},
        ]

    def outputs(self, name, capture, *options):
        shark = self.sharks[name]
        fields = [word for field in field_types(shark, ("kparse.", "kafka.")) for word in ("-e", field)]
        statistics = [f"-z{one}" for one in (*STATISTICS, *(PLUGIN_STATISTICS if name == "plugin" else ()), "expert")]
        forms = {
            "tree": ["-O", "kparse"],
            "json": ["-T", "json", "-J", "kparse kafka"],
            "pdml": ["-T", "pdml", "-J", "kparse kafka"],
            "fields": ["-T", "fields", *fields, "-e", "json.value.string"],
            "Info and statistics": statistics,
        }
        found = {form: shark.read(capture, "-2", *words, *options) for form, words in forms.items()}
        if name == "plugin":
            folder = Path(shark.folder(f"objects{len(options)}"))
            shark.read(capture, "-q", "--export-objects", f"kparse,{folder}", *options)
            found["export"] = "".join(path.read_text(errors="replace") for path in folder.iterdir())
        return found

    def found_in(self, text):
        return [place for place, secret in self.secrets.items() if any(form in text for form in forms_of(secret))]

    def assert_hidden(self, capture, readable=()):
        for name, shark in self.sharks.items():
            outputs = self.outputs(name, capture)
            for form, text in outputs.items():
                with self.subTest(dissector=name, output=form):
                    self.assertNotRegex(text, "Lua Error|issector bug")
                    self.assertEqual(self.found_in(text), [])
            with self.subTest(dissector=name):
                self.assertEqual([word for word in readable if word not in outputs["tree"]], [])
                shown = shark.read(capture, "-2", "-T", "pdml", "-J", "kparse", *SHOW)
                self.assertEqual(self.found_in(shown), list(self.secrets))

    def test_whole_messages(self):
        word = self.secret("word of a JAAS line")
        configs = [
            ("ssl.key.password", self.secret("config by name")),
            ("sasl.jaas.config", f"a.PlainLoginModule required username=ann {word};"),
            ("retention.ms", "604800000"),
        ]
        by_form = [
            ("registry", f"https://ann:{self.secret('URL in a config')}@web.example"),
            ("signing", pem(self.secret("PEM in a config"))),
        ]
        inner, unasked = self.secret("Envelope"), self.secret("URL in an error message")
        refused = {"topics": [{"name": "t", "errorCode": 44, "errorMessage": f"No ldap://ann:{unasked}@dir.example"}]}
        old_records = [{part: f"amqp://ann:{self.secret(f'magic 1 {part}')}@mq.example"} for part in ("key", "value")]
        old = {"magic": 1, "records": old_records}
        capture = self.crafted(
            alter_configs(configs, f"A value is not specified for key '{word}'"),
            alter_configs(by_form, None),
            envelope("ssl.key.password", inner, f"Cannot use {inner}"),
            {"request": "CreateTopics", "version": 3, "answer": refused},
            traffic.produce([{"records": self.records("produced")}]),
            traffic.fetch([{"records": self.records("fetched")}, old]),
            *(traffic.produce([{"codec": codec, "records": self.records(codec)}]) for codec in ("snappy", "lz4")),
            mss=300,
        )
        self.assert_hidden(capture, READABLE)

    def test_urls_of_connect_workers(self):
        def url(place):
            return craft.text(f"http://ann:{self.secret(place)}@worker.example:8083/")

        protocol = {"name": "default", "metadata": {"hex": (bytes(2) + url("worker's URL") + bytes(8)).hex()}}
        assignment = {"hex": (bytes(4) + craft.text("m") + url("leader's URL") + bytes(12)).hex()}
        join = {"groupId": "g", "protocolType": "connect", "protocols": [protocol]}
        syncs = [{"request": "SyncGroup", "version": 3, "body": {"groupId": "g"}, "answer": {"assignment": assignment}}]
        # The first SyncGroup precedes any sign of the protocol type.
        steps = [*syncs, {"request": "JoinGroup", "version": 5, "body": join}, *syncs]
        self.assert_hidden(self.crafted(*steps, mss=70))

    def test_broken_and_partial_batches(self):
        broken = batch(0, raw_record(self.secret("malformed record"), declared_headers=2))
        partial = batch(0, raw_record(self.secret("partial batch") + "rest"))[:-4]
        self.assert_hidden(self.crafted(traffic.produce({"hex": broken.hex()}), traffic.fetch({"hex": partial.hex()})))

    def test_cut_messages(self):
        password, padding = self.secret("cut request"), "x" * 900
        capture = self.crafted(
            alter_configs([("ssl.key.password", password), ("a", padding)], f"Cannot use {password}"),
            traffic.produce([{"records": [*self.records("cut batch"), {"value": padding}]}]),
            snaplen=800,
        )
        self.assert_hidden(capture)

    def test_records_that_are_not_shown(self):
        capture = self.crafted(
            traffic.produce([{"codec": codec, "records": self.records(codec)} for codec in ("none", "lz4")])
        )
        for name, shark in self.sharks.items():
            for selection in "kparse.only_key:none", "kparse.only_header:Authorization=Token*":
                text = shark.read(capture, "-T", "pdml", "-J", "kparse", "-o", selection)
                self.assertEqual(self.found_in(text), [], (name, selection))
                self.assertEqual("plain-value" in text, "header" in selection, (name, selection))


NAMES = (
    *("authorization", "Cookie", "password", "PWD", "token", "Token", "secret", "api", "key", "Key", "page", "next"),
    *("x", "auth", "jaas", "config", "encoder", "file", "Url", "sig", "private", "user", "info", "id", "trace"),
    *("pass", "Pass", "delegation.token.expiry.time.ms", "spring_json_header_types"),
)
PIECES = (
    *("://", "https://ann:", "db://h:5432", "@", "@host", "/", "?", "#", "&", ";", ",", "[", "=", "=", ":", ": ", "->"),
    *(" ", " ", "\n", '"', '"', "'", '\\"', "\\", '":"', "${", "}", "é", "s3cret", "12", "a-long-word-without-digits"),
    *("Bearer ", "basic ", "Basic YW5uOnB3", "YWJj", "eyJhbGci", "eyJh.eyJz.c2ln", ".", "jdbc:oracle:thin:ann/"),
    *("-----BEGIN ", "RSA ", "PRIVATE KEY-----", "-----BEGIN PRIVATE KEY-----", "-----END"),
    *("Invalid value ", " for configuration ", "DEBUG"),
    *(":\\/\\/", "db:\\/\\/ann:", "\\/", "\\u0026", "\\u003d", "\\u0022", "|", ")", "]", "{", "}}", '["', "123456"),
    *("://h;pwd={", "://h/?token", "Cookie:", r"db:\\/\\/ann:", r":\\\/\\\/", r"\\/", r"\\u0026", r"\\u003d"),
)
KEYS = {"k": "", "connector-a": '{"properties":', "status-a": '{"trace":', "session-key": '{"algorithm":1,"key":'}
KEYS |= {"event": '{"specversion":"1.0","a":"', "wrapper": '{"headers":{"token":"', "schema": '\0\0\0\0\1{"a":"'}


class AsTheCommand(DissectorCase):
    def setUp(self):
        super().setUp()
        self.random = random.Random(1)

    def some_name(self):
        return self.random.choice(("", ".", "_", "-")).join(self.random.choices(NAMES, k=self.random.randint(1, 3)))

    def some_text(self):
        def piece():
            if self.random.random() < 0.75:
                return self.random.choice(PIECES)
            return self.random.choice(("{}", "{}=", '"{}":"', "?{}=", " {}: ")).format(self.some_name())

        return "".join(piece() for _ in range(self.random.randint(1, 9)))

    def command(self, *words):
        line = [os.environ["KPARSE"], *words, "--format", "ndjson", self.path]
        return [json.loads(row) for row in subprocess.run(line, capture_output=True, check=True).stdout.splitlines()]

    def assert_same(self, given, expected, read):
        changed = sum(a != b for a, b in zip(given, expected, strict=True))
        self.assertTrue(len(given) / 10 < changed < len(given) * 0.9, changed)
        for name, shark in self.sharks.items():
            rows = zip(given, expected, read(shark), strict=True)
            self.assertEqual([row for row in rows if row[1] != row[2]][:3], [], name)

    def test_headers_and_values(self):
        def content(record):
            def plain(data):
                return base64.b64decode(data["base64"]).decode() if isinstance(data, dict) else data

            return plain(record["value"]), [plain(value) for _, value in record["headers"]]

        records = [
            {"key": key, "value": KEYS[key] + self.some_text() + end, "headers": [[self.some_name(), self.some_text()]]}
            for key in self.random.choices(list(KEYS), k=2000)
            for end in ("", '"}')
        ]
        self.crafted(*(traffic.produce([{"records": records[at : at + 100]}]) for at in range(0, len(records), 100)))
        self.assert_same(
            [content(record) for record in records],
            [content(record) for record in self.command("records")],
            lambda shark: [content(json.loads(row)) for row in shark.values(self.path, "kparse.record.json")],
        )

    def test_keys(self):
        # The search for a form's signs takes different paths by the size of the text and the place in it.
        forms = ("://:X@", ":\\/\\/:X@", "jdbc:oracle:a/X@", "jdbc:h2:a;password=X", "-----BEGIN PRIVATE KEY-----X")
        placed = [" " * before + form + '"' * after for form in forms for before in range(70) for after in (0, 3, 40)]
        keys = placed + [self.some_text().replace("\n", " ") for _ in range(1000)]
        self.crafted(traffic.produce([{"records": [{"key": key, "value": "v"} for key in keys]}]))
        shown = [record["key"] for record in self.command("records")]
        self.assertEqual(shown[: len(placed)], [key.replace("X", "*") for key in placed])
        self.assert_same(
            keys, shown, lambda shark: [json.loads(row)["key"] for row in shark.values(self.path, "kparse.record.json")]
        )

    def assert_same_strings(self, given, expected, field):
        self.assert_same(given, expected, lambda shark: shark.values(self.path, f"kparse.AlterConfigs{field}"))

    def test_configs_and_error_messages(self):
        rows = [(self.some_name(), self.some_text(), self.some_text()) for _ in range(1500)]
        self.crafted(*(alter_configs([(name, value)], error) for name, value, error in rows))
        bodies = [line["body"] for line in self.command("dump") if "body" in line]
        values = [body["resources"][0]["configs"][0]["value"] for body in bodies if "resources" in body]
        errors = [body["responses"][0]["errorMessage"] for body in bodies if "responses" in body]
        self.assert_same_strings([row[1] for row in rows], values, "Request.resources.configs.value")
        self.assert_same_strings([row[2] for row in rows], errors, "Response.responses.errorMessage")


if __name__ == "__main__":
    main()
