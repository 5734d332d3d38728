#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Bytes and JSON written by Apache Kafka's own classes, against kparse decode and encode."""

import base64
import hashlib
import json
import re
import struct
from collections import Counter, defaultdict

from kit import conformance
from kit.conformance import brief
from kit.encoding import crc32c, varint


def batch(args, rows, *argv):
    """Feeds rows as ndjson to one kparse, gives as many rows back."""
    lines = "".join(json.dumps(row, ensure_ascii=False) + "\n" for row in rows)
    text = conformance.run(args, *argv, stdin=lines, statuses=(0, 1))  # The callers check each line's error.
    out = conformance.ndjson(text, " ".join(argv))
    if len(out) != len(rows):
        raise ValueError(f"{' '.join(argv)}: {len(rows)} lines in, {len(out)} out")
    return out


# ---- messages ------------------------------------------------------------------------------

SHOW = "--secrets", "show"  # Kafka's JSON hides nothing


def is_records(ours, theirs):
    return isinstance(ours, dict) and "sizeInBytes" in ours and isinstance(theirs, str)


def skip(path, ours, theirs):
    """records: Kafka's JSON here has the bytes; ours may be an object {"sizeInBytes":N,...}; null is null, of no
    bytes is without batches."""
    if path.endswith(".decoded"):
        return True
    if is_records(ours, theirs):
        n = len(base64.b64decode(theirs))
        return ours["sizeInBytes"] == n and (n or not ours.get("batches") and not ours.get("partial"))
    return False


def check_messages(args, tally, path, encode):
    # "layout":"old": previews wrote other bytes under the same version; which layout is meant can't be told from
    # the version.
    rows = [r for r in conformance.lines(path) if r.get("layout") != "old"]
    rows = [r for r in rows if conformance.wanted(args, r["message"])]
    if encode:
        rows = [r for r in rows if not r.get("unknownTags")]  # they aren't in Kafka's JSON: check_tags
    if not rows:
        return
    given = "json" if encode else "hex"
    out = batch(
        args,
        [{"message": r["message"], "version": r["version"], given: r[given]} for r in rows],
        *(["encode", "--batch"] if encode else ["decode", "--batch", "--no-unknown-tags", *SHOW]),
    )
    problems, total = defaultdict(list), Counter()
    for r, o in zip(rows, out, strict=False):
        key = r["message"], r["version"]
        total[key] += 1
        if "error" in o:
            found = [f"error {brief(o['error'])}"]
        elif encode:
            found = [] if o.get("hex") == r["hex"] else [f"hex: ours {brief(o.get('hex'))}, Kafka {brief(r['hex'])}"]
        elif "json" not in o:
            found = ["no json"]
        else:
            found = conformance.differences(o["json"], r["json"], "", skip)
        if found:
            given = brief(r["json" if encode else "hex"])
            problems[key].append(
                f"{r.get('mode', '')} ({r['source']}): " + "; ".join(found[: None if args.v else 2]) + f"  from {given}"
            )
    fold(tally, ("encode " if encode else "") + path.name, problems, total)


def fold(tally, what, problems, total):
    """A line for each message version with problems, one for the rest."""
    for key in sorted(problems):
        tally.add(f"{what}: {key[0]} v{key[1]}", problems[key], f"{len(problems[key])} of {total[key]} vectors")
    good = {k: n for k, n in total.items() if k not in problems}
    if good:
        tally.add(what, [], f"{sum(good.values())} vectors of {len(good)} message versions")
        tally.checked += len(good) - 1


def split_tags(j, path, tags):
    """J without its "$tags" members; these go to tags as (path of their struct, tag, hex)."""
    if isinstance(j, dict):
        tags += [(path, t["tag"], base64.b64decode(t["data"], validate=True).hex()) for t in j.get("$tags", [])]
        return {k: split_tags(v, f"{path}.{k}" if path else k, tags) for k, v in j.items() if k != "$tags"}
    if isinstance(j, list):
        return [split_tags(v, f"{path}[{i}]", tags) for i, v in enumerate(j)]
    return j


def with_records(ours, theirs):
    """Our JSON, Kafka's base64 where ours has a records object: that says too little to write it again."""
    if is_records(ours, theirs):
        return theirs
    if isinstance(ours, dict) and isinstance(theirs, dict):
        return {k: with_records(v, theirs.get(k)) for k, v in ours.items() if not k.endswith(".decoded")}
    if isinstance(ours, list) and isinstance(theirs, list) and len(ours) == len(theirs):
        return [with_records(a, b) for a, b in zip(ours, theirs, strict=False)]
    return ours


def check_tags(args, tally, path):
    """Vectors with unknown tagged fields: these must be in "$tags" at their places, and encode must give the bytes
    back."""
    rows = [
        r
        for r in conformance.lines(path)
        if r.get("unknownTags") and r.get("layout") != "old" and conformance.wanted(args, r["message"])
    ]
    if not rows:
        return
    ask = [{"message": r["message"], "version": r["version"]} for r in rows]
    out = batch(
        args,
        [dict(a, hex=r["hex"]) for a, r in zip(ask, rows, strict=False)],
        "decode",
        "--batch",
        *SHOW,
    )
    back = batch(
        args,
        [dict(a, json=with_records(o.get("json"), r["json"])) for a, o, r in zip(ask, out, rows, strict=False)],
        "encode",
        "--batch",
    )
    problems, total = defaultdict(list), Counter()
    for r, o, b in zip(rows, out, back, strict=False):
        key, tags = (r["message"], r["version"]), []
        total[key] += 1
        if "json" not in o:
            found = [f"error {brief(o.get('error'))}"]
        else:
            found = conformance.differences(split_tags(o["json"], "", tags), r["json"], "", skip)
            wanted = [(t["path"], t["tag"], t["hex"]) for t in r["unknownTags"]]
            found += [f"{p or 'top'}: tag {n}: missing" for p, n, _ in set(wanted) - set(tags)] + [
                f"{p or 'top'}: tag {n}: invented" for p, n, _ in set(tags) - set(wanted)
            ]
            if b.get("hex") != r["hex"]:
                found.append(f"encoded again: ours {brief(b.get('hex') or b.get('error'))}, Kafka {brief(r['hex'])}")
        if found:
            problems[key].append(f"{r.get('mode', '')} ({r['source']}): " + "; ".join(found[: None if args.v else 2]))
    fold(tally, "unknown tags " + path.name, problems, total)


SECRET_MESSAGES = {
    "SaslAuthenticate": ["authBytes"],
    "CreateDelegationToken": ["hmac"],
    "RenewDelegationToken": ["hmac"],
    "ExpireDelegationToken": ["hmac"],
    "DescribeDelegationToken": ["hmac"],
    "AlterUserScramCredentials": ["salt", "saltedPassword"],
}


def secrets_in(j, names):
    """[(name, value)] of a body."""
    if isinstance(j, dict):
        return [(k, v) for k, v in j.items() if k in names and v] + [
            x for v in j.values() for x in secrets_in(v, names)
        ]
    return [x for v in j for x in secrets_in(v, names)] if isinstance(j, list) else []


def check_secrets(args, tally, path):
    """Without --secrets show every secret is "(redacted)"; encode refuses that as a value."""
    rows = [
        (r, SECRET_MESSAGES.get(re.sub("(Request|Response)$", "", r["message"])))
        for r in conformance.lines(path)
        if r.get("layout") != "old" and conformance.wanted(args, r["message"])
    ]
    rows = [(r, names) for r, names in rows if names and secrets_in(r["json"], names)]
    if not rows:
        return
    problems, total = defaultdict(list), Counter()
    out = batch(
        args,
        [{"message": r["message"], "version": r["version"], "hex": r["hex"]} for r, _ in rows],
        "decode",
        "--batch",
    )
    back = batch(
        args,
        [
            {"message": r["message"], "version": r["version"], "json": o.get("json")}
            for (r, _), o in zip(rows, out, strict=False)
        ],
        "encode",
        "--batch",
    )
    for (r, names), o, b in zip(rows, out, back, strict=False):
        key = r["message"], r["version"]
        total[key] += 1
        found = (
            [f"{k} shown" for k, v in secrets_in(o.get("json"), names) if v != "(redacted)"]
            if "json" in o
            else [f"error {brief(o.get('error'))}"]
        )
        if not found and "error" not in b:
            found = ['encode takes "(redacted)" for a value']
        problems[key] += found
    fold(tally, "secrets " + path.name, {k: v for k, v in problems.items() if v}, total)


def check_bad(args, tally, path):
    """Damaged bodies: what Kafka's reader refuses needs an error; what it accepts must read the same, unless we
    refuse it."""
    rows = [r for r in conformance.lines(path) if conformance.wanted(args, r["message"])]
    if not rows:
        return
    out = batch(
        args,
        [{"message": r["message"], "version": r["version"], "hex": r["hex"]} for r in rows],
        "decode",
        "--batch",
        "--no-unknown-tags",
        *SHOW,
    )
    good = Counter()
    for r, o in zip(rows, out, strict=False):
        if r["outcome"] == "refused":
            found = [] if "error" in o else [f"no error, Kafka: {brief(r['exception'])}"]
        elif "error" in o or "surrogate" in r["note"]:
            found = []  # Kafka takes any negative length for null, and ignores the size of a tag
        else:
            found = conformance.differences(o.get("json"), r["json"], "", skip)
        if found:
            tally.add(f"{path.name}: {r['message']} v{r['version']}: {r['note']}", found, brief(r["hex"]))
        else:
            good[r["outcome"]] += 1
    for g, n in good.items():
        tally.add(f"{path.name}: {g}", [], f"{n} vectors")
        tally.checked += n - 1


# ---- record batches ------------------------------------------------------------------------


def compare_batch(ours, truth):
    """A batch that Kafka could read."""
    out = []

    def want(name, *values):
        if name not in ours:
            out.append(f"{name}: missing, Kafka {values[0]}")
        elif not any(conformance.same(ours[name], v) for v in values):
            out.append(f"{name}: ours {brief(ours[name])}, Kafka {brief(values[0])}")

    want("magic", truth["magic"])
    # A compressed old message set has the last offset in its first field.
    want("baseOffset", truth.get("baseOffset"), truth["baseOffsetField"])
    for name in ("batchLength", "crc", "crcValid", "codec", "timestampType"):
        want(name, truth[name])
    if truth["magic"] == 2:
        for name in (
            "partitionLeaderEpoch",
            "transactional",
            "control",
            "lastOffsetDelta",
            "producerId",
            "producerEpoch",
            "baseSequence",
            "count",
        ):
            want(name, truth[name])
        want("maxTimestamp", truth["maxTimestampField"])
        want("baseTimestamp", truth["baseTimestampField"], truth["baseTimestamp"])
        horizon = truth["deleteHorizonMs"]
        want("deleteHorizon", *([horizon, True] if horizon is not None else [None, False]))
    return out


def summed(ours, truth):
    """Long values are in the truth as length and hash: ours in the same form."""
    if isinstance(truth, dict) and isinstance(ours, str):
        b = base64.b64decode(ours)
        return dict(truth, len=len(b), sha256=hashlib.sha256(b).hexdigest())
    return ours


def broken(name):
    """How many U+FFFD stand for bytes that aren't UTF-8 differs between decoders."""
    return re.sub("\ufffd+", "\ufffd", name)


def compare_record(ours, truth, magic):
    out = []

    def size(v):
        return -1 if v is None else v["len"] if isinstance(v, dict) else len(base64.b64decode(v))

    ours = dict(
        ours,
        key=summed(ours.get("key"), truth["key"]),
        value=summed(ours.get("value"), truth["value"]),
        headers=[
            [broken(h[0]), summed(h[1], t[1])] for h, t in zip(ours.get("headers", []), truth["headers"], strict=False)
        ]
        + ours.get("headers", [])[len(truth["headers"]) :],
    )
    expected = {
        "offset": truth["offset"],
        "timestamp": truth["timestamp"],
        "key": truth["key"],
        "value": truth["value"],
        "headers": [[broken(n), v] for n, v in truth["headers"]],
        "keySize": size(truth["key"]),
        "valueSize": size(truth["value"]),
    }
    if magic == 2:
        expected["sequence"] = truth["sequence"]
    for name, v in expected.items():
        if name not in ours or not conformance.same(ours[name], v):
            out.append(f"{name}: ours {brief(ours.get(name))}, Kafka {brief(v)}")
    return out


def check_record_set(row, json_):
    """Problems with one vector of records.jsonl."""
    ours, truth, out = json_.get("batches", []), row["batches"], []
    complaint = any("error" in b for b in ours) or "error" in json_
    if row["outcome"] == "refused" or row["outcome"] == "records refused":
        if row["group"] == "edge":
            return out  # limits of Kafka's own reader (linked lz4 blocks and the like): reading more is fine
        # Kafka throws; where exactly is its own affair, but a decoder must not take such bytes for sound ones.
        if not complaint and "partial" not in json_ and not any(b.get("crcValid") is False for b in ours):
            thrown = row.get("exception") or [b["recordsException"] for b in truth if "recordsException" in b]
            out.append(f"no error, Kafka: {brief(thrown)}")
        return out
    if complaint and (row["group"] == "bad" or re.search("(checksum|content size) wrong", row["note"])):
        return out  # Kafka reads it all the same: both are right
    if "inner CRC" in row["note"]:
        ours = [dict(b, crcValid=True) for b in ours]  # Kafka looks at the outer one only, more is fine
    if len(ours) != len(truth):
        out.append(f"{len(ours)} batches, Kafka {len(truth)}")
    for i, (a, b) in enumerate(zip(ours, truth, strict=False)):
        found = compare_batch(a, b)
        if "error" in a:
            found.append(f"error {brief(a['error'])}")
        recs = a.get("records", [])
        if len(recs) != len(b["records"]):
            found.append(f"{len(recs)} records, Kafka {len(b['records'])}")
        for j, (x, y) in enumerate(zip(recs, b["records"], strict=False)):
            found += [f"records[{j}].{p}" for p in compare_record(x, y, b["magic"])]
        out += [f"batches[{i}].{p}" for p in found]
    if row["bytesAfterLastBatch"] and (json_.get("partial") or {}).get("bytes") != row["bytesAfterLastBatch"]:
        out.append(f"partial: ours {brief(json_.get('partial'))}, Kafka leaves {row['bytesAfterLastBatch']} bytes")
    if not row["bytesAfterLastBatch"] and json_.get("partial"):
        out.append(f"partial: invented, {brief(json_['partial'])}")
    return out


def check_records(args, tally, path):
    rows = [r for r in conformance.lines(path) if conformance.wanted(args, f"records {r['id']} {r['note']}")]
    if not rows:
        return
    out = batch(args, [{"hex": r["hex"]} for r in rows], "decode", "--records", "--batch", "--bytes", "base64")
    groups = Counter()
    for r, o in zip(rows, out, strict=False):
        if "json" not in o:
            found = [f"no json: {brief(o)}"]
        else:
            found = check_record_set(r, o["json"])
        if found:
            tally.add(f"records {r['id']}: {r['note']} ({r['group']})", found)
        else:
            groups[r["group"]] += 1
    for g, n in groups.items():
        tally.add(f"{path.name}, {g}", [], f"{n} record sets")
        tally.checked += n - 1


# ---- varints -------------------------------------------------------------------------------


BASE_OFFSET, BASE_TIME = 1 << 40, 0


def record(delta_time=b"\0", delta_offset=b"\0"):
    body = b"\0" + delta_time + delta_offset + b"\x01\x01\0"
    return varint(len(body)) + body


def batch_of(rec):
    body = struct.pack(">hiqqqhii", 0, 0, BASE_TIME, BASE_TIME, -1, -1, -1, 1) + rec
    return struct.pack(">qiibI", BASE_OFFSET, len(body) + 9, 0, 2, crc32c(body)) + body


def check_varints(args, tally, path):
    """Kafka's varints, each put where it is a record's offset delta (varint), timestamp delta (varlong) or an
    unknown tag (uvarint)."""
    rows = [r for r in conformance.lines(path) if conformance.wanted(args, "varints " + r["kind"])]
    in_records, in_tags = [], []
    for r in rows:
        b = bytes.fromhex(r["hex"])
        if "consumed" in r:
            b = b[: r["consumed"]]
        if r["kind"] == "varint":
            in_records.append((r, batch_of(record(delta_offset=b))))
        elif r["kind"] == "varlong":
            in_records.append((r, batch_of(record(delta_time=b))))
        elif r["kind"] == "record":
            in_records.append((r, batch_of(bytes.fromhex(r["hex"]))))
        elif r["kind"] == "uvarint":
            # HeartbeatResponse v4: throttle time, error code, one tagged field of no size.
            in_tags.append((r, bytes(6) + b"\x01" + b + b"\0"))
    good = Counter()
    if in_records:
        out = batch(
            args, [{"hex": b.hex()} for _, b in in_records], "decode", "--records", "--batch", "--bytes", "base64"
        )
        for (r, _), o in zip(in_records, out, strict=False):
            x = (o.get("json") or {}).get("batches") or [{}]
            recs, error = x[0].get("records") or [], x[0].get("error")
            found = []
            if "exception" in r:
                if not error:
                    found = [f"no error for a {r['kind']} that Kafka refuses: {r['exception']}"]
            elif error or not recs:
                found = [f"error {brief(error or o)}"]
            elif r["kind"] == "record":
                want = {
                    "offset": BASE_OFFSET + r["offsetDelta"],
                    "timestamp": BASE_TIME + r["timestampDelta"],
                    "key": r["key"],
                    "value": r["value"],
                    "headers": r["headers"],
                }
                found = [
                    f"{k}: ours {brief(recs[0].get(k))}, Kafka {brief(v)}"
                    for k, v in want.items()
                    if not conformance.same(recs[0].get(k), v)
                ]
            else:
                got = recs[0]["offset"] - BASE_OFFSET if r["kind"] == "varint" else recs[0]["timestamp"] - BASE_TIME
                if got != r["value"]:
                    found = [f"ours {got}, Kafka {r['value']}"]
            if found:
                tally.add(f"varints: {r['kind']} {r['hex']}", found)
            else:
                good[r["kind"]] += 1
    if in_tags:
        out = batch(
            args,
            [{"message": "HeartbeatResponse", "version": 4, "hex": b.hex()} for _, b in in_tags],
            "decode",
            "--batch",
        )
        for (r, _), o in zip(in_tags, out, strict=False):
            if ("exception" in r) != ("error" in o):
                tally.add(
                    f"varints: uvarint {r['hex']}",
                    [f"ours {brief(o.get('error') or 'no error')}, Kafka {r.get('exception') or r['value']}"],
                )
            else:
                good["uvarint"] += 1
    for kind, n in good.items():
        tally.add(f"{path.name}: {kind}", [], f"{n} vectors")
        tally.checked += n - 1


def main():
    args = conformance.parser(__doc__).parse_args()
    tally = conformance.Tally(args)
    for path in conformance.files(args, "messages-*.jsonl*"):
        with tally.guard(path.name):
            check_messages(args, tally, path, encode=False)
            check_messages(args, tally, path, encode=True)
            check_secrets(args, tally, path)
            check_tags(args, tally, path)
    for name, check in (("badmessages", check_bad), ("records", check_records), ("varints", check_varints)):
        for path in conformance.files(args, f"{name}.jsonl*"):
            with tally.guard(path.name):
                check(args, tally, path)
    tally.end()


if __name__ == "__main__":
    main()
