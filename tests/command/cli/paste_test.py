# SPDX-License-Identifier: MIT
"""kparse decode on bytes as other programs print them. The messages are written out from Kafka's protocol guide."""

import base64
import json
import random
import shutil
import struct
import subprocess
import unittest

from kit.encoding import sized, string
from kit.kparse_case import KparseCase


def heartbeat(group=b"billing", generation=-200):
    return (
        struct.pack(">hhi", 12, 1, 101) + string(b"demo") + string(group) + struct.pack(">i", generation) + string(b"m")
    )


REQUEST = heartbeat()
RESPONSE = struct.pack(">iih", 101, 0, 27)
TOOLS = [
    "xxd", "xxd -p", "xxd -i", "xxd -g1", "xxd -g4 -c32", "xxd -u", "xxd -e", "hexdump", "hexdump -C", "od",
    "od -x", "od -b",
    "od -Ax -tx1z", "od -Ad -tx1", "od -An -v -tx1", "od -An -v -tu1", "base64",
]  # fmt: skip


def rows(data):
    return [(at, data[at : at + 16]) for at in range(0, len(data), 16)]


def shown(data):
    return "".join(chr(b) if 32 <= b < 127 else "." for b in data)


def wireshark(data):
    return "".join(f"{at:04x}   {row.hex(' '):<47}   {shown(row)}\n" for at, row in rows(data))


def follow(data, indent="", start=0):
    return "".join(
        f"{indent}{start + at:08X}  {row[:8].hex(' '):<23}  {row[8:].hex(' '):<23}   "
        f"{shown(row[:8])} {shown(row[8:])}\n"
        for at, row in rows(data)
    )


def forms(data):
    signed = [b - 256 if b > 127 else b for b in data]
    return {
        "hex": data.hex(),
        "upper case with dashes": data.hex("-").upper(),
        "no-break spaces": data.hex(" ").replace(" ", "\u00a0"),
        "label": "Request: " + data.hex(),
        "code fence": f"```\n{data.hex(':')}\n```\n",
        "wrapped inside a byte": data.hex()[:21] + "\n" + data.hex()[21:],
        "python": repr(data),
        "bytearray": repr(bytearray(data)),
        "fromhex": f'bytes.fromhex("{data.hex()}")',
        "java": str(signed),
        "java in a log": f"[2026-11-30 03:07:23,893] DEBUG sent {signed} (kafka.network)",
        "java source": "new byte[] {" + ", ".join(f"(byte) 0x{b:x}" for b in data) + "}",
        "go": "[" + " ".join(map(str, data)) + "]",
        "go source": "[]byte{" + ", ".join(f"{b:#x}" for b in data) + "}",
        "c": f"static const unsigned char pkt4[{len(data)}] = {{ /* Packet 4 */\n"
        + ", ".join(f"{b:#04x}" for b in data)
        + " };",
        "node": f"<Buffer {data.hex(' ')}>",
        "node json": json.dumps({"type": "Buffer", "data": list(data)}),
        "strace": 'sendto(3, "' + "".join(f"\\{b:o}" for b in data) + f'", {len(data)}, 0, NULL, 0) = {len(data)}',
        "url base64": base64.urlsafe_b64encode(data).decode().rstrip("="),
        "wireshark": wireshark(data),
        "collapsed spaces": "\n".join(" ".join(line.split()) for line in wireshark(data).splitlines()),
        "follow": follow(data),
        "table in a log": "[tester] Idx  | Hex | ASCII\n[tester] -----+-----+------\n"
        + "".join(f"[tester] {at:04x} | {row.hex(' '):<47} | {shown(row)}\n" for at, row in rows(data)),
        "netty": "+--------+----+\n"
        + "".join(f"|{at:08x}| {row.hex(' '):<47} |{shown(row):<16}|\n" for at, row in rows(data)),
    }


def go_dump(data):
    return "".join(
        f"{at:08x}  {row[:8].hex(' '):<23}  {row[8:].hex(' '):<23}  |{shown(row)}|\n" for at, row in rows(data)
    )


def tables(data):
    """Every form that has offsets."""
    found = {name: forms(data)[name] for name in ("wireshark", "follow", "table in a log", "netty")}
    found["go"] = go_dump(data)
    found["without text"] = "".join(f"{at:04x}   {row.hex(' ')}\n" for at, row in rows(data))
    found["tcpdump"] = "".join(f"\t0x{at:04x}:  {row.hex(' ', -2)}\n" for at, row in rows(data))
    for tool in ("xxd", "xxd -g1", "xxd -e", "hexdump", "hexdump -C", "od", "od -x", "od -Ax -tx1z", "od -Ad -tx1"):
        if shutil.which(tool.split()[0]):
            found[tool] = subprocess.run(tool.split(), input=data, capture_output=True, check=True).stdout.decode()
    return found


# {0} is the number of the line.
LINES = [
    "remote: [step 2] [out] {1}   ",
    "2026-11-30T03:07:{0:02}.{0:07}Z {1}",
    "Nov 30 03:07:{0:02} host app[4096]: {1}",
    "17986248{0:02} {1}",
    "kafka-0000  | {1}",
    "[pod/cafe-7d9f8c6b5d-0000/app] I1130 03:07:{0:02}.000000 1 dump.go:1000] {1}",
    "{0:04} dead beef 0000: {1}",
    "> > {1}",
    "| {1}",
    "03:07:23.1000{0:02} a0 {1}",
    "00000000 17986248{0:02} {0:07} {1}",
    "#12 0.{0:03} {1}",
    "log.txt:{0}:{1}",
    "\x1b[36mapp_1 |\x1b[0m \x1b[0K\x1b[1;32m{1}\x1b(B\x1b[m",
    'level=debug id=00000000 msg="{1}"',
]


def in_log(table, pattern):
    lines = ["sending 2 requests to 1001", *table.splitlines(), "pid 1234: 12 bytes left"]
    return "".join(pattern.format(number, line) + "\n" for number, line in enumerate(lines))


class Paste(KparseCase):
    def expect_request(self, text, group="billing", generation=-200):
        (found,) = self.lines("decode", stdin=text if isinstance(text, bytes) else text.encode())
        self.assertEqual((found["message"], found["version"]), ("HeartbeatRequest", 1))
        self.assertEqual(found["body"], {"groupId": group, "generationId": generation, "memberId": "m"})
        self.assertEqual(self.said, "")

    def test_every_form(self):
        for tool in {tool.split()[0] for tool in TOOLS}:
            if not shutil.which(tool):
                print(f"skipped: {tool} is not installed")
        chance = random.Random(7)
        for length in (0, 1, 5, 8, 13, 70):
            group = "".join(chance.choices("abcdef01 |[]'\"\\.", k=length)) if length < 70 else "a" * length
            generation = chance.randrange(-(2**31), 2**31)
            data = heartbeat(group.encode(), generation)
            data = sized(data) if length % 2 else data
            texts = forms(data)
            for tool in TOOLS:
                if shutil.which(tool.split()[0]):
                    texts[tool] = subprocess.run(tool.split(), input=data, capture_output=True, check=True).stdout
            for name, text in texts.items():
                with self.subTest(name, text=text):
                    self.expect_request(text, group, generation)

    def test_tables_with_prefixes(self):
        # Repeated lines become "*", and an odd size pads the last word.
        for group in ("", "0000 ab |" + "a" * 61):
            for name, table in tables(sized(heartbeat(group.encode()))).items():
                texts = [in_log(table, pattern) for pattern in LINES]
                texts.append("2026/11/30 03:07:23 request: " + table)
                if "\t" not in table:
                    texts.append(json.dumps({"time": 1798624893, "msg": table}))
                for text in texts:
                    with self.subTest(name, text=text):
                        self.expect_request(text, group)

    def test_a_prefixed_response_follows_its_request(self):
        request, response = sized(REQUEST), sized(RESPONSE)
        texts = [tables(request)[name] + table for name, table in tables(response).items()]
        texts.append(follow(request) + follow(response, "    "))
        for text in texts:
            found = self.lines("decode", stdin=in_log(text, LINES[3]).encode())
            self.assertEqual([m["message"] for m in found], ["HeartbeatRequest", "HeartbeatResponse"], text)

    def test_a_prefixed_table_with_a_gap(self):
        for name, table in tables(sized(heartbeat(bytes(range(48, 118))))).items():
            lines = table.splitlines(keepends=True)
            for text in ("".join(lines[:-4] + lines[-3:]), "".join(line + line for line in lines)):
                with self.subTest(name, text=text):
                    self.run_kparse("decode", stdin=in_log(text, LINES[0]).encode(), status=3)
                    self.assertIn("does not follow", self.said)

    def test_every_size_of_the_last_line(self):
        for length in range(16):
            data = sized(struct.pack(">hhi", 18, 0, 1) + string(b"c" * length))
            for name, table in tables(data).items():
                with self.subTest(name, text=table):
                    (found,) = self.lines("decode", stdin=table.encode())
                    self.assertEqual((found["header"]["clientId"], self.said), ("c" * length, ""))

    def test_a_dump_inside_a_message_is_data(self):
        group = wireshark(b"0123456789" * 2)
        self.expect_request(repr(heartbeat(group.encode())), group)

    def test_digits_with_a_prefix(self):
        digits = sized(REQUEST).hex()
        for prefix in ("remote: [step 2] [out] ", "> ", "app-1  | "):
            self.expect_request(f"{prefix}{digits[:40]}\n{prefix}{digits[40:]}\n")
        # A field of zeros is no offset.
        self.expect_request("sent: 000c 0001 00000065 0004 64656d6f 0000 00000000 0001 6d", "", 0)

    def test_encodings(self):
        for encoding in ("utf-8-sig", "utf-16"):
            self.expect_request((REQUEST.hex(" ") + "\r\n").encode(encoding))
        self.expect_request(sized(REQUEST))

    def test_arguments(self):
        for args in ([str(list(REQUEST))], REQUEST.hex(" ").split(), [repr(REQUEST).replace("'", "")]):
            self.assertEqual(self.lines("decode", *args)[0]["body"]["groupId"], "billing")

    def test_a_response_follows_its_request(self):
        both = sized(REQUEST) + sized(RESPONSE)
        for args in (
            [both.hex()],
            [REQUEST.hex(), RESPONSE.hex()],
            [follow(sized(REQUEST)) + follow(sized(RESPONSE), "    ")],
        ):
            found = self.lines("decode", *args)
            self.assertEqual([m["message"] for m in found], ["HeartbeatRequest", "HeartbeatResponse"])
            self.assertEqual(found[1]["body"]["errorCode"], 27)

    def test_a_response_alone(self):
        self.run_kparse("decode", sized(RESPONSE).hex(), status=2)
        self.assertIn("--message", self.said)
        for data in (RESPONSE, sized(RESPONSE)):
            (found,) = self.lines("decode", "--message", "heartbeat", data.hex())
            self.assertEqual(found["body"]["errorCode"], 27)
            self.assertIn("versions 1, 2, 3", self.said)

    def test_text_is_not_bytes(self):
        dump = wireshark(heartbeat(b"x" * 40)).splitlines(keepends=True)
        for text, cause in {
            "hello, this is no message": "text",
            REQUEST.hex()[:-1]: "odd",
            "<Buffer 00 0c 00 01 ... 00 01>": "abbreviated",
            "[0, 12, 300, 1]": "not a byte",
            "b'\\x00\\x0c": "closing quote",
            dump[0] + dump[2]: "line 2",
        }.items():
            self.assertEqual(
                self.run_kparse(
                    "decode", "--message", "HeartbeatRequest", "--version", "1", stdin=text.encode(), status=3
                ),
                "",
            )
            self.assertIn(cause, self.said)

    def test_ambiguous_text(self):
        named = ("decode", "--message", "HeartbeatResponse", "--version", "1")
        for text in ("00000000  001b", "0000 00 00\n001b", "12:00:01 00000000001b", "[000, 000, 000, 000, 000, 027]"):
            self.assertEqual(self.lines(*named, text)[0]["errorCode"], 27, text)
        self.run_kparse(*named, "[00, 00, 00, 00, 00, 27]")
        self.assertIn("also decodes as decimal", self.said)
        self.assertEqual(self.lines(*named[:3], "0000000600000009001b")[0]["header"]["correlationId"], 9)

    def test_nothing_is_dropped_silently(self):
        self.assertEqual(len(self.lines("decode", stdin=f"{REQUEST.hex()}\n{RESPONSE.hex()}\n".encode())), 2)
        other = heartbeat(b"other").hex()
        for text in (f"request={other} next={REQUEST.hex()}", wireshark(REQUEST) + other):
            self.run_kparse("decode", stdin=text.encode())
            self.assertIn("were ignored", self.said)
        self.run_kparse("decode", str(list(REQUEST)) + str(list(REQUEST))[:-1], status=3)

    def test_a_cut_message(self):
        view = self.run_kparse("decode", "-x", sized(REQUEST)[:-8].hex(), status=1)
        self.assertRegex(view, r"0004  00 0c +requestApiKey = 12 \(Heartbeat\)")
        self.assertIn("decoding failed here: groupId is truncated", view)
        self.assertIn("size field says", self.said)

    def test_the_view_hides_secrets(self):
        token = sized(struct.pack(">hhi", 36, 0, 1) + string(b"demo") + sized(b"\0user\0hunter2"))
        for data, status in ((token, 0), (token[:-1], 1), (token[4:18] + bytes(4) + b"hunter2", 0)):
            self.assertNotIn("68 75", self.run_kparse("decode", "-x", data.hex(), status=status))
        self.assertIn("68 75", self.run_kparse("decode", "-x", "--secrets", "show", token.hex()))


if __name__ == "__main__":
    unittest.main()
