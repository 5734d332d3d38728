#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""avro.py KPARSE: how many 200-byte Avro records a second kparse and fastavro decode on one core.

kparse does the whole job: it reads a capture twice, checks the batches, decodes and writes ndjson. fastavro only turns
values that are already in memory into Python objects.
"""

import datetime
import decimal
import io
import json
import os
import random
import subprocess
import sys
import tempfile
import time
from pathlib import Path

os.environ["KPARSE"] = KPARSE = os.path.abspath(sys.argv[1])
from kit.serde_case import import_fastavro, prefixed, produce, response

fastavro = import_fastavro()
RECORDS, BATCH, FILES, RUNS = 20_000, 80, 15, 5
LINE = {"sku": "string", "count": "int", "price": "double"}
FIELDS = {
    "number": "long",
    "customer": "string",
    "note": ["null", "string"],
    "state": {"type": "enum", "name": "State", "symbols": ["NEW", "PAID", "SENT"]},
    "placed": {"type": "long", "logicalType": "timestamp-millis"},
    "total": {"type": "bytes", "logicalType": "decimal", "precision": 12, "scale": 2},
    "gift": "boolean",
    "tags": {"type": "map", "values": "string"},
}


def record_schema(name, fields):
    return {"type": "record", "name": name, "fields": [{"name": n, "type": t} for n, t in fields.items()]}


def order(rng):
    def word(size):
        return rng.randbytes(size // 2).hex()

    return {
        "number": rng.getrandbits(40),
        "customer": word(24),
        "note": word(52),
        "state": "PAID",
        "placed": datetime.datetime.fromtimestamp(rng.randrange(2**31), datetime.UTC),
        "total": decimal.Decimal(rng.randrange(10**6)).scaleb(-2),
        "gift": False,
        "tags": {"channel": word(8), "region": word(8)},
        "lines": [{"sku": word(12), "count": rng.randrange(9), "price": rng.randrange(9999) / 100} for _ in range(3)],
    }


def seconds(job):
    start = time.perf_counter()
    job()
    return time.perf_counter() - start


def main(folder):
    os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})
    schema = record_schema("Order", FIELDS | {"lines": {"type": "array", "items": record_schema("Line", LINE)}})
    (folder / "1.json").write_text(response(schema))
    parsed, rng, values = fastavro.parse_schema(schema), random.Random(1), []
    for _ in range(RECORDS):
        out = io.BytesIO()
        fastavro.schemaless_writer(out, parsed, order(rng))
        values.append(out.getvalue())
    steps = [produce(prefixed(1, value) for value in values[i : i + BATCH]) for i in range(0, RECORDS, BATCH)]
    captures = [folder / f"{i}.pcapng" for i in range(FILES)]
    for i, capture in enumerate(captures):
        script = {"seed": i, "client": f"10.0.1.{i + 1}:50000", "steps": steps}
        subprocess.run([KPARSE, "craft", "-", capture], input=json.dumps(script).encode(), check=True)
    command = [KPARSE, "records", "--threads", "1", "--format", "ndjson", "--schemas", folder, *captures]
    assert subprocess.check_output(command).count(b'"valueDecoded"') == RECORDS * FILES

    def with_fastavro():
        for value in values:
            fastavro.schemaless_reader(io.BytesIO(value), parsed)

    def with_kparse():
        subprocess.run(command, stdout=subprocess.DEVNULL, check=True)

    times = [(seconds(with_kparse) / FILES, seconds(with_fastavro)) for _ in range(RUNS)]
    ours, theirs = (RECORDS / min(column) for column in zip(*times, strict=True))
    print(f"{sum(map(len, values)) / RECORDS:.0f} bytes a value; records a second, best of {RUNS}:")
    print(f"kparse {ours:,.0f}, fastavro {theirs:,.0f}, ratio {ours / theirs:.1f}")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as temporary:
        main(Path(temporary))
