# SPDX-License-Identifier: GPL-2.0-or-later
"""Headers, values and group data as their frameworks write them, each with what it means."""

import struct
import uuid
import zlib

import craft

UUID = uuid.UUID("123e4567-e89b-42d3-a456-426614174000")
TRACE, SPAN = "0af7651916cd43dd8448eb211c80319c", "b7ad6b7169203331"


def amqp_string(text):
    return b"\xa1" + bytes([len(text)]) + text.encode()


def amqp_decimal(sign, coefficient, exponent):
    return b"\x94" + (sign << 127 | (exponent + 6176) << 113 | coefficient).to_bytes(16, "big")


# The name, the bytes and the label.
FRAMEWORK_HEADERS = [
    ("kafka_dlt-original-offset", struct.pack(">q", 2**63 - 1), "9223372036854775807"),
    ("KAFKA_DLT-ORIGINAL-PARTITION", struct.pack(">i", -2), "-2"),
    ("kafka_correlationId", UUID.bytes, str(UUID)),
    ("retry_topic-attempts", b"A", "65"),
    ("retry_topic-backoff-timestamp", (1790000000123).to_bytes(6, "big"), "1790000000123"),
    ("__dlq.errors.offset", b"007", "7"),
    ("x-original-partition", b"1234", "1234"),
    ("x-original-offset", b"\0\1", "0x0001 (binary)"),
    ("other", b"US", "US"),
]
AMQP_HEADERS = [
    ("device", amqp_string("pump-17"), "pump-17"),
    ("flag", b"A", "true"),
    ("subject", b"A", "A"),
    ("nothing", b"@", '"null"'),
    ("large", b"\x80" + bytes([255] * 8), "18446744073709551615"),
    ("small", b"\x54\xfe", "-2"),
    ("time", b"\x83" + struct.pack(">q", 951782400001), "2000-02-29T00:00:00.001Z"),
    ("early", b"\x83" + struct.pack(">q", -1), "1969-12-31T23:59:59.999Z"),
    ("ticks", b"\0\xa3\x1dcom.microsoft:datetime-offset\x81" + struct.pack(">q", 0), "0001-01-01T00:00:00.000Z"),
    ("float", b"\x72" + struct.pack(">f", 0.1), "0.1"),
    ("double", b"\x82" + struct.pack(">d", -1.5e-9), "-1.5e-09"),
    ("price", amqp_decimal(1, 1995, -2), "-19.95"),
    ("letter", b"\x73" + "€".encode("utf-32-be"), "€"),
    ("id", b"\x98" + UUID.bytes, str(UUID)),
    ("raw", b"\xa0\2\0\xff", "0x00ff (binary)"),
]

# A convention, and the headers or the value of a record that follows it.
HEADER_CONVENTIONS = [
    ("traceparent", [("traceparent", f"00-{TRACE}-{SPAN}-01".encode())]),
    ("traceparent", [("TraceParent", amqp_string(f"01-{TRACE}-{SPAN}-01-more"))]),
    ("b3", [("b3", f"{TRACE}-{SPAN}-1-{SPAN}".encode())]),
    ("b3", [("X-B3-TraceId", SPAN.encode())]),
    ("jaeger", [("uber-trace-id", f"{TRACE}%3A{SPAN}%3A0%3A1".encode())]),
    ("skywalking", [("sw8", b"1-YQ==-Yg==-3-Yw==-ZA==-ZQ==-Zg==")]),
    ("datadog", [("x-datadog-trace-id", b"9532127138774266268")]),
    ("elastic", [("elasticapmtraceparent", bytes.fromhex(f"0000{TRACE}01{SPAN}0201"))]),
    ("xray", [("X-Amzn-Trace-Id", b"Root=1-5759e988-bd862e3fe1be46a994272793")]),
    ("cloudevents", [(f"ce_{name}", b"1") for name in ("specversion", "id", "source", "type")]),
    ("spring", [("__TypeId__", b"Order")]),
    ("dead-letter", [("kafka_dlt-original-topic", b"orders")]),
    ("schema-registry", [("__value_schema_id", b"\1" + UUID.bytes + b"\4\2\0")]),
    ("large-message", [("_lm", b"\1" + UUID.bytes + struct.pack(">iii", 1, 2, 99))]),
    ("string-map", [("context", b'{"a": "1", "b": null}')]),
]
LINKEDIN = b"\xc0\xcc\xcd\xce\xcf\xcb\xda\xc4\1"
CHECKSUM = sum(struct.unpack(">QQ", UUID.bytes)) % 2**32
VALUE_CONVENTIONS = [
    ("confluent", b"\0\0\0\0\x2a\2a\2b\0"),
    ("confluent-guid", b"\1" + UUID.bytes + b'{"a":1}'),
    ("glue", b"\3\5" + UUID.bytes + zlib.compress(b"a")),
    ("apicurio", b"\0" + struct.pack(">q", 7) + b"[1]"),
    ("cloudevents-structured", b'{"id":"1","specversion":"1.0","source":"/a","type":"t","data":[1.5e3,{}]}'),
    ("connect-json", b'{"schema":{"type":"int32"},"payload":1}'),
    ("spring-embedded", b'\xff\2\1a\0\0\0\3"b"\1n\0\0\0\x0212payload'),
    ("linkedin", LINKEDIN + b"\0\0\0\7\1a\0\0\0\1bpayload"),
    ("linkedin", LINKEDIN + struct.pack(">iii", 9, 5, 1) + b"bpayload"),
    ("linkedin-segment", b"\0" + struct.pack(">I", CHECKSUM) + UUID.bytes + struct.pack(">iii", 0, 2, 9) + b"part"),
    ("string-map", b'{"headers":{"a":"\\u00e9"},"body":true}'),
    ("string-map", b"a=1&b=%20"),
    ("string-map", b"\4\2a\2b\2c\2d\1\x08\2e\2f\0"),
]

PARTITIONS = struct.pack(">i", 1) + craft.text("payments") + struct.pack(">iii", 2, 3, 5)
ASSIGNMENT = b"\0\1" + PARTITIONS + struct.pack(">i", -1)
SUBSCRIPTION = b"\0\3\0\0\0\1" + craft.text("stock") + bytes(4) + PARTITIONS + b"\0\0\0\7" + craft.text("rack-a")


def record(headers=(), value=b"v"):
    """For `kparse craft`."""
    pairs = [[name, None if data is None else {"hex": data.hex()}] for name, data, *_ in headers]
    return {"value": {"hex": value.hex()}, "headers": pairs}
