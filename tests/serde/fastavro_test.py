# SPDX-License-Identifier: MIT
"""Random schemas and data, written and read by fastavro, decode to the same values. The seed is fixed."""

import base64
import datetime
import decimal
import io
import json
import math
import random
import struct
import unittest
import uuid

from kit.serde_case import SerdeCase, import_fastavro, prefixed, response

fastavro = import_fastavro()
SCHEMAS, VALUES_EACH = 400, 8
DAY_MICROS = 86_400_000_000
FIRST_DAY, LAST_DAY = -719_162, 2_932_896  # Python's years 1 to 9999
TIMES = {
    "date": ("int", FIRST_DAY, LAST_DAY),
    "time-millis": ("int", 0, DAY_MICROS // 1000 - 1),
    "time-micros": ("long", 0, DAY_MICROS - 1),
} | {
    f"{zone}timestamp-{unit}": ("long", FIRST_DAY * DAY_MICROS // micros, LAST_DAY * DAY_MICROS // micros)
    for zone in ("", "local-")
    for unit, micros in (("millis", 1000), ("micros", 1))
}


class Generator:
    def __init__(self, rng):
        self.rng = rng
        self.named = {}
        self.open = []  # Records that may only be used again inside a union, so that values end.

    def define(self, kind, space, **more):
        name = f"N{len(self.named)}"
        own = self.rng.choice([None, None, "a", "a.b"])
        schema = {"type": kind, "name": name, **more}
        if own:
            schema.update(self.rng.choice([{"namespace": own}, {"name": f"{own}.{name}"}]))
        schema["full"] = f"{own or space}.{name}"
        self.named[schema["full"]] = schema
        return schema

    def record(self, space, depth):
        schema = self.define("record", space, fields=[])
        self.open.append(schema["full"])
        inner = schema["full"].rpartition(".")[0]
        schema["fields"] = [{"name": f"f{i}", "type": self.schema(inner, depth)} for i in range(self.rng.randrange(6))]
        self.open.pop()
        return schema

    def union(self, space, depth):
        branches = {"null": "null"}
        for _ in range(self.rng.randrange(4)):
            defined = dict(self.named)
            recursive = self.open and self.rng.random() < 0.2
            branch = self.rng.choice(self.open) if recursive else self.schema(space, depth, in_union=True)
            if branches.setdefault(self.branch_name(branch), branch) is not branch:
                self.named = defined
        return list(branches.values())

    def branch_name(self, schema):
        return schema if isinstance(schema, str) else schema.get("full", schema["type"])

    def schema(self, space, depth, in_union=False):
        rng = self.rng
        kinds = ["primitive"] * 3 + ["time", "decimal", "uuid", "enum", "fixed", "again"]
        if depth > 0:
            kinds += ["record", "record", "array", "map"] + ([] if in_union else ["union"] * 3)
        match rng.choice(kinds):
            case "record":
                return self.record(space, depth - 1)
            case "union":
                return self.union(space, depth - 1)
            case "array":
                return {"type": "array", "items": self.schema(space, depth - 1)}
            case "map":
                return {"type": "map", "values": self.schema(space, depth - 1)}
            case "enum":
                return self.define("enum", space, symbols=[f"S{i}" for i in range(rng.choice([1, 3, 100]))])
            case "fixed":
                return self.define("fixed", space, size=rng.randrange(1, 20))  # fastavro refuses 0.
            case "time":
                name = rng.choice(list(TIMES))
                return {"type": TIMES[name][0], "logicalType": name}
            case "uuid":
                return {"type": "string", "logicalType": "uuid"}
            case "decimal":
                precision = rng.randint(1, 76)
                logical = {"logicalType": "decimal", "precision": precision, "scale": rng.randint(0, precision)}
                if rng.random() < 0.5:
                    return {"type": "bytes", **logical}
                return self.define("fixed", space, size=precision // 2 + 1, **logical)
            case "again" if complete := [name for name in self.named if name not in self.open]:
                return rng.choice(complete)
        return rng.choice(["null", "boolean", "int", "long", "float", "double", "bytes", "string"])

    def text(self):
        return "".join(self.rng.choices('ab ":,{[\\\n\0\x7f\x85é\u202e€😀', k=self.rng.choice([0, 1, 5, 40])))

    def between(self, low, high):
        near_zero = self.rng.randint(max(low, -200), min(high, 200))
        return self.rng.choice([low, high, near_zero, self.rng.randint(low, high), self.rng.randint(low, high)])

    def datum(self, schema, depth=0):
        """A value of the underlying types, so that fastavro converts logical types only when it reads."""
        rng = self.rng
        if isinstance(schema, list):
            branch = rng.choice(schema) if depth < 6 else "null"
            return self.branch_name(branch), self.datum(branch, depth + 1)
        schema = self.named.get(schema, {"type": schema}) if isinstance(schema, str) else schema
        logical = schema.get("logicalType")
        if logical in TIMES:
            return self.between(*TIMES[logical][1:])
        if logical == "uuid":
            return str(uuid.UUID(int=rng.getrandbits(128)))
        if logical == "decimal":
            unscaled = self.between(1 - 10 ** schema["precision"], 10 ** schema["precision"] - 1)
            return unscaled.to_bytes(schema.get("size", unscaled.bit_length() // 8 + 1), "big", signed=True)
        count = rng.randrange(4) if depth < 6 else 0
        special = [0.0, -0.0, 0.1, math.inf, -math.inf, math.nan]
        return {
            "null": lambda: None,
            "boolean": lambda: rng.random() < 0.5,
            "int": lambda: self.between(-(2**31), 2**31 - 1),
            "long": lambda: self.between(-(2**63), 2**63 - 1),
            "float": lambda: rng.choice([rng.choice(special), struct.unpack("f", rng.randbytes(4))[0]]),
            "double": lambda: rng.choice([rng.choice(special), struct.unpack("d", rng.randbytes(8))[0]]),
            "bytes": lambda: rng.randbytes(rng.randrange(9)),
            "string": self.text,
            "fixed": lambda: rng.randbytes(schema["size"]),
            "enum": lambda: rng.choice(schema["symbols"]),
            "array": lambda: [self.datum(schema["items"], depth + 1) for _ in range(count)],
            "map": lambda: {self.text(): self.datum(schema["values"], depth + 1) for _ in range(count)},
            "record": lambda: {field["name"]: self.datum(field["type"], depth + 1) for field in schema["fields"]},
        }[schema["type"]]()


def without(schema, member):
    if isinstance(schema, list):
        return [without(item, member) for item in schema]
    if isinstance(schema, dict):
        return {name: without(value, member) for name, value in schema.items() if name != member}
    return schema


def as_json(value):
    """The mapping of docs/record-values.md, from Python's types alone."""
    match value:
        case dict():
            return {name: as_json(item) for name, item in value.items()}
        case list():
            return [as_json(item) for item in value]
        case bytes():
            return base64.b64encode(value).decode()
        case float() if not math.isfinite(value):
            return json.dumps(value)
        case decimal.Decimal():
            return format(value, "f")
        case datetime.datetime() | datetime.time():
            return value.isoformat(timespec="microseconds").replace("+00:00", "Z")
        case datetime.date() | uuid.UUID():
            return str(value)
    return value


class AgainstFastavro(SerdeCase):
    def test_random_values_and_their_truncations(self):
        rng = random.Random(20)
        values, expected, cut = [], [], []
        for schema_id in range(1, SCHEMAS + 1):
            generator = Generator(rng)
            annotated = generator.record("root", 3)
            annotated["name"] = annotated["full"]
            schema = without(annotated, "full")
            self.file(f"schemas/{schema_id}.json", response(schema))
            writer, reader = fastavro.parse_schema(without(schema, "logicalType")), fastavro.parse_schema(schema)
            for _ in range(VALUES_EACH):
                out = io.BytesIO()
                fastavro.schemaless_writer(out, writer, generator.datum(annotated))
                values.append(prefixed(schema_id, out.getvalue()))
                expected.append(as_json(fastavro.schemaless_reader(io.BytesIO(out.getvalue()), reader)))
                if out.tell():
                    cut.append(values[-1][: 5 + rng.randrange(out.tell())])

        records = self.records("--schemas", "schemas", self.capture(*values))
        self.assertEqual(self.said, "")
        for value, record, wanted in zip(values, records, expected, strict=True):
            self.assertEqual(record["valueDecoded"], wanted, value.hex())
        self.assertGreater(len(cut), SCHEMAS * VALUES_EACH / 2)
        for value, record in zip(cut, self.records("--schemas", "schemas", self.capture(*cut)), strict=True):
            self.assertNotIn("valueDecoded", record, value.hex())
            self.assertIn("the data ends", record["valueError"])


if __name__ == "__main__":
    unittest.main()
