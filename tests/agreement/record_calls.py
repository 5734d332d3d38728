#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The library's for_each_record functions against kparse decode and records, on vectors and on captures."""

import base64
import json
import re
import struct
import subprocess
import tempfile
from datetime import datetime
from itertools import zip_longest
from pathlib import Path

from kit import conformance

MESSAGES = {0: "ProduceRequest", 1: "FetchResponse", 78: "ShareFetchResponse"}
RECORD_SET = -1


def run(*command, text=None):
    return subprocess.run(command, input=text, capture_output=True, encoding="utf-8")


def call(*words, text=None):
    done = run(args.program, *words, text=text)
    assert done.returncode == 0, done.stderr
    return done.stdout.splitlines()


def name_word(text):
    return "x" + (base64.b64decode(text["base64"]) if isinstance(text, dict) else (text or "").encode()).hex()


def bytes_word(digits):
    return name_word(digits) if digits == "(redacted)" else None if digits is None else "x" + digits


def line_of(topic, partition, offset, record):
    words = [
        name_word(topic),
        partition,
        offset,
        record["timestamp"],
        *map(bytes_word, (record["key"], record["value"])),
    ]
    words += [word for name, value in record.get("headers", []) for word in (name_word(name), bytes_word(value))]
    return " ".join(map(str, words))


def with_names_as_text(line):
    """JSON has no bytes for the name of a header, so decode replaces invalid UTF-8."""
    words = line.split()
    words[6::2] = [
        re.sub("\ufffd+", "\ufffd", bytes.fromhex(word[1:]).decode(errors="replace")) for word in words[6::2]
    ]
    return words


def differences(found, expected):
    return [f"{a!s:.300}, not {b!s:.300}" for a, b in zip_longest(found, expected) if a != b][:3]


def record_sets(api, body):
    if api == RECORD_SET:
        yield "", -1, body
    for topic in body.get("topicData") or body.get("responses") or []:
        name = topic.get("name") or topic.get("topic") or topic.get("topicId")
        for partition in topic.get("partitionData") or topic.get("partitions") or []:
            yield name, partition.get("index", partition.get("partitionIndex")), partition.get("records") or {}


def check_bytes(inputs):
    """Each input is an API, a version, the bytes before the body, and the body in hex."""
    if not inputs:
        return []
    rows = "".join(
        json.dumps({"message": MESSAGES.get(api), "version": v, "hex": body}) + "\n" for api, v, _, body in inputs
    )
    options = ["--bytes", "hex", "--secrets", "show", *["--records"] * (inputs[0][0] == RECORD_SET)]
    decoded = run(args.kparse, "decode", "--batch", *options, text=rows).stdout.split("\n")[:-1]
    lines = iter(call("bytes", text="".join(f"{api} {v} x{start.hex()}{body}\n" for api, v, start, body in inputs)))
    problems = []
    for (api, *_), row in zip(inputs, map(json.loads, decoded), strict=True):
        found, expected, is_broken, is_partial = [], [], "error" in row, False
        while not (line := next(lines)).startswith("!"):
            found.append(line)
        for topic, partition, records in record_sets(api, row.get("json") or {}):
            is_partial = is_partial or bool(records.get("partial"))
            for batch in records.get("batches", []):
                is_broken = is_broken or "error" in batch or batch.get("crcValid") is False
                expected += [
                    line_of(topic, partition, one["offset"] if api else None, one) for one in batch.get("records", [])
                ]
        problems += differences(map(with_names_as_text, found), map(with_names_as_text, expected))
        # Whether a fetched partition may end in a batch depends on its place, which the unit tests cover.
        if (line != "! ") != (is_broken or is_partial) and (is_broken or not is_partial or api <= 0):
            problems.append(f"the error is '{line[2:]}' for {row['json']!s:.600}")
    return problems


def framed(api, version, header, body):
    return api, version, struct.pack(">i", len(header) + len(body) // 2) + header, body


def check_vectors(path):
    if path.name.startswith("records"):
        return check_bytes([(RECORD_SET, 0, b"", row["hex"]) for row in conformance.lines(path)])
    inputs, keys = [], {name: key for key, name in MESSAGES.items()}
    for row in conformance.lines(path):
        if (api := keys.get(row["message"])) is not None:
            header = bytes(4) if api else struct.pack(">hhih", api, row["version"], 0, -1)
            inputs.append(framed(api, row["version"], header + b"\0" * row["flexible"], row["hex"]))
    return check_bytes(inputs)


def check_capture(path):
    done, expected = run(args.kparse, "records", "--format", "ndjson", "--bytes", "hex", "--secrets", "show", path), []
    for row in map(json.loads, done.stdout.split("\n")[:-1]):
        time_ns = int(datetime.fromisoformat(row["time"][:19] + "Z").timestamp()) * 10**9 + int(row["time"][20:29])
        place = [name_word(row["capture"]), row["packet"], time_ns, row["client"], row["server"]]
        place += [name_word(row["clientId"]), row["via"], row["fate"], int(row.get("follower", False))]
        record = line_of(row["topic"] or row.get("topicId"), row["partition"], row["offset"], row)
        expected.append(" ".join(map(str, [*place, record])))
    expected += ["! " + line.removeprefix("kparse: ").replace("warning: ", "", 1) for line in done.stderr.splitlines()]
    inputs = [
        framed(int(api), int(version), bytes.fromhex(digits[: 2 * int(size)]), digits[2 * int(size) :])
        for api, version, size, digits in map(str.split, call("frames", path))
    ]
    return differences(call("captures", path), expected) + check_bytes(inputs)


def check_hidden_records():
    """Where the frame call finds fault with a message, the capture call must not be silent."""
    batches = [{"records": [{"value": "v" * 50}]}]
    partitions = [{"partitionIndex": 0x7A7A7A7A, "records": batches}]
    fetch = {
        "request": "Fetch",
        "version": 11,
        "answer": {"responses": [{"topic": "fetched", "partitions": partitions}]},
    }
    body = {"acks": 0, "topicData": [{"name": "produced", "partitionData": [{"records": batches}]}]}
    script = json.dumps({"steps": [fetch, {"request": "Produce", "version": 7, "body": body}] * 3})
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "test.pcap")
        run(args.kparse, "craft", "-", "-o", path, text=script).check_returncode()
        clean = path.read_bytes()
        batch_length = clean.index(b"\xff\xff\xff\xff\2", clean.rindex(b"zzzz")) - 2
        # Two counts of topics become 0, and a batch grows by 256 bytes.
        for at in clean.rindex(b"produced") - 3, clean.rindex(b"fetched") - 3, batch_length:
            path.write_bytes(clean[:at] + bytes([clean[at] ^ 1]) + clean[at + 1 :])
            lines = call("captures", path)
            if [line[0] for line in lines] != list("xxxxx!"):
                yield f"with a change at byte {at}, the last of {len(lines)} lines is {lines[-1]}"


parser = conformance.parser(__doc__)
parser.add_argument("program", help="the path of record_calls")
args = parser.parse_args()
tally = conformance.Tally(args)
for pattern, check in (
    ("messages-*-clients.jsonl.gz", check_vectors),
    ("records.jsonl.gz", check_vectors),
    ("**/*.pcap*", check_capture),
):
    for file in conformance.files(args, pattern):
        if conformance.wanted(args, file.name):
            with tally.guard(file.name):
                tally.add(file.name, check(file))
tally.add("hidden records", list(check_hidden_records()))
tally.end()
