#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Keys and values behind a Schema Registry prefix decode to what the serializers' own deserializers gave.

Each record is checked as produced and as fetched, with --schemas and with --decode-values. The latter has only the
registry's HTTP traffic in the capture, so schemas with references are left out there. --only and --skip take topics.
"""

import math

from kit import conformance


def equal(a, b):
    if isinstance(a, dict) and isinstance(b, dict):
        return a.keys() == b.keys() and all(equal(a[k], b[k]) for k in a)
    if isinstance(a, list) and isinstance(b, list):
        return len(a) == len(b) and all(map(equal, a, b, strict=True))
    if {type(a), type(b)} in ({float}, {int, float}):
        return math.isclose(a, b, rel_tol=1e-6)
    return type(a) is type(b) and a == b


def has_references(schemas, schema):
    name = f"guids/{schema['guid']}" if "guid" in schema else schema["id"]
    return bool(conformance.load(schemas / f"{name}.json").get("references"))


def fault(want, got):
    if "valueError" in want:  # a value without any prefix may simply stay undecoded
        prefixed = want["valueBase64"].startswith("AAAA") and len(want["valueBase64"]) > 4
        if "valueDecoded" in got:
            return "a broken value is decoded"
        return "no valueError" if prefixed and not got.get("valueError") else None
    for part in ("key", "value"):
        schema = want.get(part + "Schema")
        if schema and (part + "Decoded" not in got or not equal(want[part], got[part + "Decoded"])):
            return (
                f"{part}Decoded is {conformance.brief(got.get(part + 'Decoded'))}, not {conformance.brief(want[part])}"
            )
        if schema and any((got.get(part + "Schema") or {}).get(k) != v for k, v in schema.items()):
            return f"{part}Schema is {got.get(part + 'Schema')}, not {schema}"
        if not schema and part + "Decoded" in got:
            return f"{part} has no schema but is decoded"


def check(args, tally, folder, expected, *options):
    text = conformance.run(args, "records", "--format", "ndjson", *options, folder / "capture.pcap")
    found = {(r["via"], r["topic"], r["partition"], r["offset"]): r for r in conformance.ndjson(text, "records")}
    for record in expected:
        for via in ("produce", "fetch"):
            place = (via, record["topic"], record["partition"], record["offset"])
            problem = fault(record, found[place]) if place in found else "is missing"
            tally.add(f"{options[0]} {place}", [problem] if problem else [])


def main():
    args = conformance.parser(__doc__).parse_args()
    tally = conformance.Tally(args)
    for path in conformance.files(args, "expected.jsonl"):
        schemas = path.with_name("schemas")
        records = [record for record in conformance.lines(path) if conformance.wanted(args, record["topic"])]
        check(args, tally, path.parent, records, "--schemas", schemas)
        standalone = [
            record
            for record in records
            if not any(has_references(schemas, record[part]) for part in ("keySchema", "valueSchema") if part in record)
        ]
        check(args, tally, path.parent, standalone, "--decode-values")
    tally.end()


if __name__ == "__main__":
    main()
