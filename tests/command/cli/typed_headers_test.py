# SPDX-License-Identifier: MIT
"""Whole and typed headers, and the ids of one trace."""

import json
import random
import struct
import unittest
import uuid

from kit.kparse_case import KparseCase
from search_test import produce
from terminal_test import in_terminal

# Written by the encoder of azure-eventhub 5.15.1, from the values on the right.
AMQP_ENCODED = {
    "40": None,
    "5601": True,
    "542a": 42,
    "54f9": -7,
    "71fffeee90": -70000,
    "61fffe": -2,
    "43": 0,
    "80ffffffffffffffff": 2**64 - 1,
    "723dcccccd": 0.1,
    "824035800000000000": 21.5,
    "94b03a0000000000000000000000003039": "-12.345",
    "830000019b76daa87b": 1767225600123,
    "98123e4567e89b42d3a456426614174000": "123e4567-e89b-42d3-a456-426614174000",
    "a10770756d702d3137": "pump-17",
    "a1076772c3b6c39f65": "größe",
    "a100": "",
    "a30373796d": "sym",
}
# From the AMQP 1.0 specification, and Azure's description of DateTimeOffset.
AMQP_SPECIFIED = {
    "41": True,
    "73000020ac": "€",
    "b1000000026869": "hi",
    "00a31d" + b"com.microsoft:datetime-offset".hex() + "81" + f"{621355968000000000 + 10**7:016x}": 1000,
}
PUMP = {"hex": "a10770756d702d3137"}
TRACE = "6955b900000000008448eb211c80319c"


def packed(layout, value):
    return {"hex": struct.pack(layout, value).hex()}


def traceparent(trace):
    return f"00-{trace}-00f067aa0ba902b7-01"


class TypedHeaders(KparseCase):
    def capture(self, *header_lists):
        records = [{"key": "k", "value": "v", "headers": headers} for headers in header_lists]
        return self.craft("a.pcapng", {"steps": [produce(0, records)]})

    def fields(self, capture, kind, *args):
        lines = self.run_kparse("records", "--format", "ndjson", *args, capture).splitlines()
        return [{c["kind"]: c["fields"] for c in json.loads(line)["carrier"] or []}.get(kind) for line in lines]

    def found(self, capture, header, *args):
        return self.run_kparse("records", "-f", "%o ", "--header", header, *args, capture).split()

    def test_random_uuids_are_found_by_their_spelling(self):
        generator = random.Random(7)
        ids = [uuid.UUID(int=generator.getrandbits(128), version=4) for _ in range(2000)]
        capture = self.capture(*([["kafka_correlationId", {"hex": i.hex}]] for i in ids))
        listing = self.run_kparse("records", "--full", capture)
        self.assertEqual([i for i in ids if str(i) not in listing], [])
        without_controls = [at for at, i in enumerate(ids) if all(b >= 0x20 and b != 0x7F for b in i.bytes)]
        self.assertGreater(len(without_controls), 100)
        for at in without_controls[:25]:
            self.assertEqual(len(self.found(capture, f"kafka_correlationId={ids[at]}")), 1, ids[at])

    def test_each_header_is_found_by_its_printed_value(self):
        generator = random.Random(11)
        letters = "aZ09 _-=:,*?\\\"'\t\n\u00e4\u65e5\u200f\U0001f381"
        values = [None, b"", b"null", b"0x00", b"(empty)"]
        values += [generator.randbytes(generator.choice([1, 2, 4, 8, 16, 30])) for _ in range(60)]
        values += ["".join(generator.choices(letters, k=generator.randrange(1, 9))).encode() for _ in range(60)]
        names = [
            "h",
            "kafka_correlationId",
            "kafka_replyPartition",
            "kafka_dlt-original-offset",
            "retry_topic-attempts",
        ]
        headers = [[generator.choice(names), None if v is None else {"hex": v.hex()}] for v in values]
        capture = self.capture(*([header, ["last", "x"]] for header in headers))
        lines = self.run_kparse("records", "--full", capture).split("\n")[1:]
        missed = []
        for at, (name, _) in enumerate(headers):
            printed = lines[at][lines[at].index(f"  {name}=") + 2 : -len("  last=x")]
            if values[at] in (b"", b"null"):
                printed = printed.replace('"', "")  # As the shell does.
            if f" {lines[at].split('  ', 2)[2]}\n" not in self.run_kparse(
                "records", "--full", "--header", printed, capture
            ):
                missed.append((printed, values[at]))
        self.assertEqual(missed, [])

    def test_a_number_whose_bytes_are_not_utf8(self):
        capture = self.capture([["kafka_replyPartition", packed(">i", -1)]])
        self.assertEqual(len(self.found(capture, "kafka_replyPartition=-1")), 1)

    def test_cuts(self):
        capture = self.capture([["a", "x" * 3000 + "end"], ["b", "y" * 70000 + "end"]])
        piped = self.run_kparse("records", capture)
        self.assertIn("xend", piped)
        self.assertTrue(piped.endswith("y…\n"))
        self.assertIn("yend", self.run_kparse("records", "--full", capture))
        self.assertEqual(in_terminal("records", capture).count("…"), 2)
        self.assertNotIn("…", in_terminal("records", "--full", capture))

    def test_a_terminal_shows_a_whole_traceparent(self):
        self.assertIn(traceparent(TRACE), in_terminal("records", self.capture([["traceparent", traceparent(TRACE)]])))

    def test_repeated_numbers(self):
        capture = self.capture([["retry_topic-attempts", packed(">i", n)] for n in (2, 3)])
        text = self.run_kparse("records", "--recognise", capture)
        self.assertIn("retry_topic-attempts=2  retry_topic-attempts=3  [retry retry_topic-attempts=3]", text)
        for value in ("2", "3", "0x00000002"):
            self.assertEqual(self.found(capture, f"retry_topic-attempts={value}"), ["0"])

    def test_text_under_a_name_of_spring(self):
        headers = {"kafka_dlt-original-partition": "1234", "kafka_dlt-exception-message": "a\nb"}
        self.assertEqual(self.fields(self.capture(list(headers.items())), "dead-letter", "--recognise"), [headers])

    def test_share_group(self):
        # The names and the encoding are those of Kafka's ShareGroupDLQRecordHelper.
        sent = {"topic": "orders", "partition": 2, "offset": 41, "group": "7", "delivery.count": 5}
        capture = self.capture([[f"__dlq.errors.{name}", str(value)] for name, value in sent.items()])
        expected = {f"__dlq.errors.{name}": value for name, value in sent.items()}
        self.assertEqual(self.fields(capture, "dead-letter", "--recognise"), [expected])

    def test_amqp(self):
        values = AMQP_ENCODED | AMQP_SPECIFIED
        capture = self.capture([["content-type", "text/plain"], *([code, {"hex": code}] for code in values)])
        self.assertEqual(self.fields(capture, "amqp", "--recognise"), [values])
        for value in ("pump-*", "-70000", "1767225600123", "2026-01-01T00:00:00.123Z"):
            self.assertEqual(self.found(capture, f"*={value}"), ["0"], value)

    def test_what_is_not_amqp(self):
        capture = self.capture(
            [["country", "US"], ["grade", "A"], ["short", {"hex": "5401"}]],
            [["device", PUMP], ["country", "US"], ["tenant", "acme"]],
            [["cut", {"hex": "a1ff41"}], ["long", {"hex": "b1ffffffff41"}], ["more", {"hex": "a1014142"}]],
        )
        self.assertEqual(self.fields(capture, "amqp", "--recognise"), [None, {"device": "pump-17"}, None])

    def test_escapes_stay_text(self):
        capture = self.capture([["device", PUMP], ["evil", {"hex": "a1031b5b6d"}]])
        self.assertNotIn("\x1b", self.run_kparse("records", "--recognise", "--header-type", "e*=amqp", capture))

    def test_types_of_the_user(self):
        cases = {
            "int16": (packed(">h", -2), -2),
            "uint": (packed(">H", 65534), 65534),
            "int-le": (packed("<i", 7), 7),
            "double-le": (packed("<d", 2.5), 2.5),
            "float": (packed(">f", float("inf")), "Infinity"),
            "bool": ({"hex": "01"}, True),
            "digits": ("-12", -12),
            "int64": ({"hex": "01"}, None),
        }
        capture = self.capture([[name, sent] for name, (sent, _) in cases.items()])
        types = [f"--header-type={name}={name}" for name in cases]
        self.assertEqual(self.fields(capture, "typed", *types), [{name: case[1] for name, case in cases.items()}])
        self.assertIn("int64=0x01 (not int64)", self.run_kparse("records", *types, capture))
        self.assertEqual(self.found(capture, "int-le=7", *types), ["0"])
        self.run_kparse("records", "--header-type", "a=int33", capture, status=2)
        self.run_kparse("records", "--header-type", "a=int32,b=float", capture, status=2)

    def test_one_trace(self):
        low = ["x-datadog-trace-id", str(int(TRACE[16:], 16))]
        capture = self.capture(
            [["traceparent", traceparent("1" * 32)], ["traceparent", traceparent(TRACE)]],
            [["traceparent", {"hex": "a137" + traceparent(TRACE).encode().hex()}]],
            [low, ["x-datadog-tags", f"_dd.p.dm=-1,_dd.p.tid={TRACE[:16]}"]],
            [low],
            [low, ["x-datadog-tags", f"_dd.p.tid={'2' * 16}"]],
        )
        for typed, count in ((TRACE, 4), (TRACE.upper(), 4), (traceparent(TRACE), 4), (low[1], 5), ("1" * 32, 0)):
            text = self.run_kparse("trace", "--format", "json", "--trace-id", typed, capture)
            self.assertEqual(len(json.loads(text)["trace"]), count, typed)


if __name__ == "__main__":
    unittest.main()
