#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Compares `kparse records` on a broker's partition folders with what kafka-dump-log printed for their segments."""

import json
import re
from pathlib import Path

from kit import conformance

RECORD = re.compile(
    r"\| offset: (\d+) (\w+): (\d+) keySize: (-?\d+) valueSize: (-?\d+) sequence: (-?\d+) headerKeys: \[(.*?)\]"
    r"(?: key: (.*?))?(?: payload: (.*)| endTxnMarker: (\w+) .*| (\w+): .*)?"
)


def printed_records(path):
    for line in path.read_text(encoding="utf-8").splitlines():
        if line.startswith("Dumping "):
            file = Path(line).name
        elif line.startswith("baseOffset: "):
            batch = dict(re.findall(r"(\w+): (\S+)", line))
        elif line.startswith("| "):
            offset, time_type, time, key_size, value_size, sequence, headers, key, value, marker, control = (
                RECORD.fullmatch(line).groups()
            )
            yield {
                "capture": file,
                "offset": int(offset),
                "timestampType": time_type,
                "timestamp": int(time),
                "keySize": int(key_size),
                "valueSize": int(value_size),
                "sequence": int(sequence),
                "headers": headers,
                "control": marker or control,
                "codec": batch["compresscodec"],
                "transactional": batch["isTransactional"] == "true",
                **{name: int(batch[name]) for name in ("baseOffset", "producerId", "producerEpoch", "magic")},
                **({} if marker or control else {"key": key, "value": value}),
            }


def printed_batches(path):
    same = ("count", "size", "position", "magic", "crc", "producerId", "producerEpoch", "partitionLeaderEpoch")
    for line in path.read_text(encoding="utf-8").splitlines():
        if line.startswith("Dumping "):
            file = Path(line).name
        elif line.startswith("baseOffset: "):
            batch = dict(re.findall(r"(\w+): (\S+)", line))
            time_type = "CreateTime" if "CreateTime" in batch else "LogAppendTime"
            yield {
                "capture": file,
                "offset": int(batch["baseOffset"]),
                "nextOffset": int(batch["lastOffset"]) + 1,
                "codec": batch["compresscodec"],
                "crcValid": batch["isvalid"] == "true",
                "transactional": batch["isTransactional"] == "true",
                "control": batch["isControl"] == "true",
                "timestampType": time_type,
                "maxTimestamp": int(batch[time_type]),
                **{name: int(batch[name]) for name in (*same, "baseSequence", "lastSequence")},
            }


def check_batches(args, printed):
    folder = printed.with_suffix("")
    text = conformance.run(args, "records", "--batches", "--format", "ndjson", folder)
    listed, expected = conformance.ndjson(text, folder.name), list(printed_batches(printed))
    problems = [] if len(listed) == len(expected) else [f"{len(listed)} batches, truth {len(expected)}"]
    for ours, theirs in zip(listed, expected, strict=False):
        ours.update(capture=Path(ours["capture"]).name, control=ours["control"] is not None)
        found = conformance.differences({name: ours[name] for name in theirs}, theirs)
        problems += [f"batch {theirs['offset']}: {problem}" for problem in found]
    return problems


def only_ours(_path, ours, theirs):
    """kafka-dump-log leaves out tagged fields at their default."""
    return theirs is None and ours is not None


def differences_of_decoded(ours, theirs):
    """kafka-dump-log also decodes what the members of a classic group exchange, in a layout of its own."""

    def skip(path, mine, printed):
        return only_ours(path, mine, printed) or re.search(r"\.(subscription|assignment)\b", path)

    found = []
    for part in ("key", "value"):
        if text := theirs.pop(part, None):
            found += conformance.differences(ours[f"{part}Decoded"]["json"], json.loads(text)["data"], part, skip)
    return found


def check(args, printed):
    folder = printed.with_suffix("")
    topic, _, partition = folder.name.rpartition("-")
    topic_id = (folder / "partition.metadata").read_text().split()[-1]
    text = conformance.run(args, "records", "--format", "ndjson", "--secrets", "show", folder)
    listed, expected = conformance.ndjson(text, folder.name), list(printed_records(printed))
    problems = [] if len(listed) == len(expected) else [f"{len(listed)} records, truth {len(expected)}"]
    for ours, theirs in zip(listed, expected, strict=False):
        ours.update(capture=Path(ours["capture"]).name, headers=",".join(name for name, *_ in ours["headers"]))
        theirs.update(topic=topic, partition=int(partition), topicId=topic_id)
        found = differences_of_decoded(ours, theirs) if topic.startswith("__") else []
        found += conformance.differences({name: ours[name] for name in theirs}, theirs)
        problems += [f"offset {theirs['offset']}: {problem}" for problem in found]
    return problems


def main():
    args = conformance.parser(__doc__).parse_args()
    tally = conformance.Tally(args)
    for printed in conformance.files(args, "*.txt"):
        if conformance.wanted(args, printed.stem):
            with tally.guard(printed.stem):
                tally.add(printed.stem, check(args, printed) + check_batches(args, printed))
    tally.end()


if __name__ == "__main__":
    main()
