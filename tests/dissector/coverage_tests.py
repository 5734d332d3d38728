# SPDX-License-Identifier: GPL-2.0-or-later
"""Every byte of a message has an item, in wire order, and each item stands on the bytes that hold its value."""

import collections
import glob
import itertools
import os
import re
from xml.etree import ElementTree

VARINTS = {
    "kparse.record." + name
    for name in "size timestampDelta offsetDelta keyLength valueLength headerCount "
    "header.keyLength header.valueLength".split()
}
# These are shown as one value. What is below them need not cover them.
VALUES = {"kparse.record.headerMap", "kparse.undecoded"}


def span(item):
    # PDML adds the parent's position to that of an item which starts before it, as decompressed records may.
    begin = int((parts(item)[0] if label(item).startswith("Record [") else item).get("pos"))
    return begin, begin + int(item.get("size"))


def parts(item):
    """The visible children that stand on bytes. Those of other dissectors are their own business."""
    return [
        child
        for child in item
        if child.get("hide") != "yes"
        and int(child.get("size", 0)) > 0
        and (child.get("name") in ("", "kafka.error") or child.get("name").startswith("kparse."))
        and child.get("name") not in ("kparse.rule", "kparse.mistake.kind")
    ]


def label(item):
    return item.get("showname") or item.get("show")


def holes(items, begin, end):
    """Items may repeat the bytes of the one before, as the rows of a bit field do."""
    previous = (begin, begin)
    for item in items:
        if span(item) != previous and span(item)[0] != previous[1]:
            yield f"'{label(item)}' starts at {span(item)[0]}, not at {previous[1]}"
        previous = span(item)
    if end is not None and previous[1] != end:
        yield f"the items end at {previous[1]}, not at {end}"


def zigzag(data):
    number = sum((byte & 0x7F) << 7 * i for i, byte in enumerate(data))
    return number >> 1 ^ -(number & 1)


def problems(item, seen, varints=False):
    name, children = item.get("name"), parts(item)
    seen[name] += 1
    if varints and name in VARINTS and zigzag(bytes.fromhex(item.get("value"))) != int(item.get("show")):
        yield f"'{label(item)}' stands on {item.get('value')}"
    if name in ("kparse.batch", "kparse.record") and not children:
        yield f"'{label(item)}' has no items"
    if not children or name in VALUES:
        return
    names = [child.get("name") for child in children]
    varints = varints or "kparse.record.timestampDelta" in names
    on_wire, decompressed = children, []
    if "kparse.batch.framing" in names:
        first = next((i for i, child in enumerate(children) if label(child).startswith("Record [")), len(children))
        on_wire, decompressed = children[:first], children[first:]
    yield from (f"{label(item)}: {hole}" for hole in holes(on_wire, *span(item)))
    for before, child in itertools.pairwise(decompressed):
        if child.get("name") == "kparse.undecoded":
            child.set("pos", str(span(before)[1]))  # See span(). Its size is still checked.
    if decompressed:
        size = item.find("field[@name='kparse.batch.uncompressedSize']")
        begin = span(decompressed[0])[0]  # The batches of a packet share one buffer.
        end = None if size is None else begin + int(size.get("show"))
        yield from (f"{label(item)}, decompressed: {hole}" for hole in holes(decompressed, begin, end))
    for child in children:
        yield from problems(child, seen, varints)


def check(c, path, seen, *options):
    # Redacted items stand on no bytes, because some outputs would print them.
    options = ("-o", "kparse.show_secrets:TRUE", "-o", "kparse.dissect_values:FALSE", *options)
    options += ("-o", "kparse.show_lengths:TRUE", "-o", "kparse.max_listed_records:0")
    done = c.shark.run("-n", "-2", "-r", c.shark.readable(path), "-T", "pdml", "-J", "kparse", *options)
    found = []
    for packet in ElementTree.fromstring(re.sub("[\ufffe\uffff]", "?", done.stdout)):
        number = packet.find("proto/field[@name='num']").get("show")
        for message in packet.findall("proto[@name='kparse']"):
            found += [f"{os.path.basename(path)}, packet {number}: {p}" for p in problems(message, seen)]
    return found


def all_formats(c):
    """A capture with each codec in each record format that has it."""
    records = [{"key": "k", "value": "first"}, {"value": None}, {"key": "", "value": "x" * 200}]
    codecs = [{"codec": codec} for codec in ("none", "gzip", "snappy", "lz4")]
    codecs += [{"codec": "snappy", "xerial": False}, {"codec": "snappy", "xerialBlock": 50}]
    batches = [{"magic": magic, **codec} for magic in (0, 1, 2) for codec in codecs] + [{"codec": "zstd"}]
    partitions = [{"records": [{**batch, "records": records}]} for batch in batches]
    body = {"acks": 0, "topicData": [{"name": "t", "partitionData": partitions}]}
    return c.craft("formats.pcapng", {"steps": [{"request": "Produce", "version": 7, "body": body}]})


def test_every_byte_has_an_item(c):
    seen, found = collections.Counter(), []
    formats = collections.Counter()
    found += check(c, all_formats(c), formats)
    for path in glob.glob(os.path.join(c.source, "samples", "captures", "*", "kip82-*.pcap*")):
        profile = os.path.basename(path).split(".")[0]
        found += check(c, path, formats, "-o", f"kparse.draft_headers:{profile}")
        found += check(c, path, seen)
    assert formats["kparse.undecoded"] == 0, "intact messages are decoded whole"
    for path in c.samples():
        found += check(c, path, seen)
    found += check(c, c.samples()[2], seen, "-o", "kparse.max_records:1")
    assert not found, "\n".join(found[:20])
    for name in (
        "xerial.magic xerial.version xerial.compat xerial.block.length snappy.size lz4.block zstd.block gzip.crc "
        "record.timestampDelta record.headersLength record.headersPresent record.header.range record.headerMap "
        "record.magic batch.valueLength"
    ).split():
        assert formats["kparse." + name], f"no capture has {name}"
    for name in "count tag_count tag_number tag_size field_length record.header.keyLength".split():
        assert seen["kparse." + name], f"no sample has {name}"


def test_every_byte_of_odd_messages_has_an_item(c):
    found = []
    for path in c.need_shared("cases", "probe"):
        if os.path.getsize(path) < 100_000:
            found += check(c, path, collections.Counter())
    assert not found, "\n".join(found[:20])
