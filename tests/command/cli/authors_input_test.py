# SPDX-License-Identifier: MIT
"""Bytes and names as the authors of clients have them. The messages are written out from Kafka's protocol guide."""

import json
import unittest
from pathlib import Path

from kit.kparse_case import KparseCase

FIELDS = [
    ("0000000e", "size: 14"),
    ("0012", "ApiVersions [18]"),
    ("0000", "add"),
    ("00000007", "the client's id; any"),
    ("0004", "4"),
    ("64656d6f", '"demo"'),
]
REQUEST = bytes.fromhex("".join(digits for digits, _ in FIELDS))
ORDERS = "0000000100066f726465727300\n"


def gdb(spec: str, unit: int = 1, symbol: str = "", order: str = "little") -> str:
    """What gdb 13 prints for x, with each value in this format."""
    step = 8 if unit == 1 else 16
    lines = []
    for at in range(0, len(REQUEST), step):
        units = [REQUEST[i : i + unit] for i in range(at, min(at + step, len(REQUEST)), unit)]
        numbers = [int((part[::-1] if order == "little" else part).hex(), 16) for part in units]
        label = f" <{symbol}+{at}>" if symbol else ""
        lines.append(f"{0x5555555592A0 + at:#x}{label}:" + "".join("\t" + spec.format(n) for n in numbers) + "\n")
    return "".join(lines)


class AuthorsInput(KparseCase):
    def expect_request(self, text: str) -> None:
        with self.subTest(text):
            (found,) = self.lines("decode", stdin=text.encode())
            self.assertEqual(
                found["header"], {"requestApiKey": 18, "requestApiVersion": 0, "correlationId": 7, "clientId": "demo"}
            )
            self.assertEqual(self.said, "")

    def test_gdb(self) -> None:
        for symbol in ("", "buffer", "Client<int>::send()::buffer"):
            for spec in ("{:#04x}", "{}", "0{:o}", "{:08b}", "{} ' '"):
                self.expect_request("(gdb) x/18b buffer\n" + gdb(spec, symbol=symbol) + "(gdb) ")
            for spec in ("{:#04x}", "{}"):
                self.expect_request(gdb(spec, symbol=symbol).expandtabs())
            for order in ("little", "big"):
                self.expect_request(gdb("{:#06x}", 2, symbol, order))

    def test_gdb_words(self) -> None:
        for text in ("0x4020 <b>:\t0x726f0600\t0x73726564", "0x4020:\t0x73726564726f0600"):
            (found,) = self.lines("decode", "--message", "FindCoordinatorRequest", "--version", "0", text)
            self.assertEqual(found, {"key": "orders"})
            self.assertEqual(self.said, "")

    def test_gdb_repeats(self) -> None:
        self.expect_request(
            "$1 = {0x0 <repeats 3 times>, 0xe, 0x0, 0x12, 0x0 <repeats 5 times>, 7, 0, 4, 100, 101, 109, 111}"
        )
        self.expect_request(r"""$2 = "\000\000\000\016\000\022", '\000' <repeats 5 times>, "\a\000\004demo" """)

    def test_gdb_refused(self) -> None:
        for spec, cause in (("{:#04x}", "line 2"), ("{}", "x/COUNTxb")):
            first, _, last = gdb(spec).splitlines(keepends=True)
            self.run_kparse("decode", stdin=(first + last).encode(), status=3)
            self.assertIn(cause, self.said)
        self.run_kparse("decode", "0x4020 <buffer>:\t0\t0\t0\t14", status=3)
        self.assertIn("x/COUNTxb", self.said)

    def test_a_pointer_in_a_log_is_no_dump_of_gdb(self) -> None:
        for data in " ".join(map(str, REQUEST)), ", ".join(f"{byte:#04x}" for byte in REQUEST), "0x" + REQUEST.hex():
            self.expect_request(f"buf 0x7ffd1234: {data}")
        self.expect_request("\n".join(f"{at:#06x}:\t" + REQUEST[at : at + 8].hex("\t") for at in (0, 8, 16)))

    def test_comments(self) -> None:
        self.expect_request("\n".join(f"{digits} ; {len(digits)}" for digits, _ in FIELDS))
        for style in ("  # {}", "#{}", " // {}", " /* {} */", " ; {}", " -- {}"):
            for separator in ("", " "):
                lines = [bytes.fromhex(d).hex(" ").replace(" ", separator) + style.format(c) for d, c in FIELDS]
                self.expect_request("\n".join([style.format("A request"), *lines]))
        self.expect_request("".join(f'"{digits}" + // {comment}\n' for digits, comment in FIELDS))
        self.expect_request("".join(f"{bytes.fromhex(digits)!r}  # {comment}\n" for digits, comment in FIELDS))
        self.expect_request('bytes.fromhex("""\n' + "".join(f"{digits} # a field\n" for digits, _ in FIELDS) + '""")')
        self.expect_request(REQUEST.hex(" ").replace(" ", "; "))

    def encode(self, body: str, status: int = 0) -> str:
        return self.run_kparse("encode", "--message", "MetadataRequest", "--version", "4", body, status=status)

    def test_field_spellings(self) -> None:
        self.assertEqual(self.encode('{"Topics":[{"Name":"orders"}],"AllowAutoTopicCreation":false}'), ORDERS)
        self.assertEqual(self.encode('{"topics":[{"name":"orders"}],"allow_auto_topic_creation":false}'), ORDERS)
        self.assertEqual(self.said, "")
        self.assertEqual(self.encode('{"Topics":[{"name":"a","Name":"b"}]}', status=1), "")
        self.assertIn("topics[0].name: is given twice, as name and as Name", self.said)
        header = {"request_api_key": 18, "CorrelationId": 7, "client_id": "demo"}
        options = ("--message", "ApiVersionsRequest", "--version", "0", "--frame", "--defaults")
        encoded = self.run_kparse("encode", *options, json.dumps({"header": header, "body": {}}))
        self.assertEqual(encoded, REQUEST.hex() + "\n")

    def capture_of(self, *values: object) -> Path:
        records = [{"key": value, "value": value, "headers": [["h", value]]} for value in values]
        body = {"acks": 0, "topicData": [{"name": "t", "partitionData": [{"records": [{"records": records}]}]}]}
        return self.craft("records.pcapng", {"steps": [{"request": "Produce", "version": 9, "body": body}]})

    def test_java_types(self) -> None:
        capture = self.capture_of({"hex": "fffffffffffffffe"}, {"hex": "00000102"}, {"hex": "0003"})
        for names, row, expected in (
            (("long", "Long", "java.lang.Long", "LongSerializer"), 0, "-2"),
            (("integer", "org.apache.kafka.common.serialization.IntegerDeserializer"), 1, "258"),
            (("short",), 2, "3"),
        ):
            for name in names:
                rows = self.run_kparse("records", "--header-type", f"h={name}", capture).splitlines()
                self.assertEqual(rows[1 + row].split()[-1], f"h={expected}")

    def test_null_is_not_text(self) -> None:
        capture = self.capture_of(None, "", "null", '"null"')
        shown = ["null", '""', '"null"', '""null""']
        rows = self.run_kparse("records", capture).splitlines()[1:]
        self.assertEqual([row.split()[-4:] for row in rows], [[text, "=", text, f"h={text}"] for text in shown])
        words = [line.split() for line in self.run_kparse("dump", "--format", "text", capture).splitlines()]
        self.assertEqual([line[1] for line in words if line[:1] == ["value"]], shown)

    def test_only_minus_one_is_null(self) -> None:
        options = ("decode", "--annotate", "--message", "ProduceRequest", "--version", "3")
        rest = "0001" + "00000000" * 2
        self.assertIn("transactionalId = null", self.run_kparse(*options, "ffff" + rest))
        self.assertIn("transactionalId = invalid length -3", self.run_kparse(*options, "fffd" + rest, status=(0, 1)))
        record = "14" + "000000" + "01" + "03" + "02" + "05" + "616263"
        batch = "00" * 8 + "0000003c" + "ffffffff02" + "00" * 40 + "00000001" + record
        text = self.run_kparse(
            *options, "ffff000100000000000000010001740000000100000000" + "00000048" + batch, status=(0, 1)
        )
        for line in ("key = null", "value = invalid length -2", "header key = invalid length -3"):
            self.assertIn(line, text)
        self.assertNotIn("header value", text)


if __name__ == "__main__":
    unittest.main()
