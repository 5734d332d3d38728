#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Known payloads inside bytes fields and internal topics, against what Kafka's own classes wrote."""

import json
from collections import defaultdict

from golden import batch
from kit import conformance


def ordered(v):
    """Lists sorted: the bytes come from Java's hash maps."""
    if isinstance(v, dict):
        return {k: ordered(x) for k, x in v.items()}
    if isinstance(v, list):
        return sorted((ordered(x) for x in v), key=lambda x: json.dumps(x, sort_keys=True))
    return v


def main():
    args = conformance.parser(__doc__).parse_args()
    tally = conformance.Tally(args)
    rows = [
        r
        for path in conformance.files(args, "embedded.jsonl*")
        for r in conformance.lines(path)
        if conformance.wanted(args, r["kind"])
    ]
    # A coordinator value has the type of its key, which is passed as "apiKey".
    ask = [
        {
            "kind": r["kind"],
            "version": r["version"],
            "hex": r["hex"],
            **({"apiKey": r["json"]["apiKey"]} if r["kind"] == "coordinator-value" else {}),
        }
        for r in rows
    ]
    problems, total = defaultdict(list), defaultdict(int)
    for r, o in zip(rows, batch(args, ask, "decode", "--payload", "--batch", "--secrets", "show"), strict=False):
        key = r["kind"], r["version"]
        total[key] += 1
        loose = ordered if "without order" in (r.get("note") or "") else lambda v: v
        found = (
            [f"error {o['error']}"] if "error" in o else conformance.differences(loose(o.get("json")), loose(r["json"]))
        )
        if found:
            problems[key].append("; ".join(found[: None if args.v else 2]) + f"  from {conformance.brief(r['hex'])}")
    for key in sorted(total):
        tally.add(f"{key[0]} {key[1]}", problems[key], f"{total[key]} payloads")
    tally.end()


if __name__ == "__main__":
    main()
