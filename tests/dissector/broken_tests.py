# SPDX-License-Identifier: GPL-2.0-or-later
"""Malformed records show their fields up to the mistake. The bytes follow Kafka's description of its record formats."""

import collections
import gzip
import random
import struct
import zlib

import coverage_tests
from craft import Pcap, request, text
from kit.encoding import crc32c, varint
from traffic import capture, contains, equal, fetch, produce, run, values


def sized(data):
    return varint(len(data)) + data


def int32_sized(data):
    return struct.pack(">i", len(data)) + data


def batch(records, count, codec):
    rest = struct.pack(">hiqqqhii", codec, count - 1, 0, 0, -1, -1, -1, count) + (
        gzip.compress(records) if codec else records
    )
    return bytes(8) + int32_sized(struct.pack(">ibI", 0, 2, crc32c(rest)) + rest)


def message(magic, attributes, content):
    rest = bytes([magic, attributes]) + (bytes(8) if magic else b"") + content
    return bytes(8) + int32_sized(struct.pack(">I", zlib.crc32(rest)) + rest)


def wrapper(magic, inner):
    return message(magic, 1, b"\xff" * 4 + int32_sized(gzip.compress(inner)))


def produced(c, sets):
    return capture(c, *(produce({"hex": one.hex()}, acks=0) for one in sets))


START = bytes(3) + sized(b"broken-key") + sized(b"value")
TENANT = sized(b"tenant") + sized(b"acme")
GOOD = sized(bytes(3) + sized(b"good") + varint(-1) + varint(0))
MISTAKES = {
    "the key length of header [1] is -2": varint(2) + TENANT + b"\x03abc\x01x",
    "the value length of header [1] is 50, but only 1 byte is left": varint(2)
    + TENANT
    + sized(b"a")
    + varint(50)
    + b"x",
    "the key length of header [1] is missing": varint(2) + TENANT,
    "the key length of header [1] is not a valid varint": varint(2) + TENANT + b"\xff" * 6,
    "12 bytes follow its last field": varint(1) + TENANT + TENANT,
    "the header count is -1": varint(-1),
    "the header count is missing": b"",
}
DRAFT = ("-o", "kparse.draft_headers:kip82-int32")


def test_broken_records(c):
    for codec in (0, 1):
        path = produced(c, [batch(GOOD + sized(START + rest) + GOOD, 3, codec) for rest in MISTAKES.values()])
        expected = [f"Record [1] is malformed: {what}. The rest of the batch is not read" for what in MISTAKES]
        shown = values(c, path, "_ws.expert.message", "-Y", "kparse.request")
        equal(len(shown), len(MISTAKES))
        expected = [symptom for symptom, text in zip(expected, shown, strict=True) if not text.startswith("Batch: ")]
        equal([text for text in shown if not text.startswith("Batch: ")], expected)
        contains(run(c, path, "-V").stdout, *MISTAKES)
        equal(values(c, path, "kparse.record.key.text"), ["good", "broken-key"] * len(MISTAKES))
        equal(values(c, path, "kparse.record.header"), ["tenant: acme"] * 5)
        equal(values(c, path, "kparse.record.header", "-o", "kparse.only_topic:orders"), ["tenant: acme"] * 5)
        equal(c.count(path, "kparse.record", "-o", "kparse.only_topic:other"), 0)
        contains(run(c, path, "-qz", "kparse,transcript").stdout, *expected)
        equal(run(c, path).stdout.count("[Malformed]"), len(MISTAKES))
        equal(coverage_tests.check(c, path, collections.Counter()), [])
        c.compare([path])
    contains(run(c, produced(c, [batch(GOOD, 2, 0)]), "-V").stdout, "count is 2, but 1 record follows")


def test_broken_messages(c):
    key, too_long = int32_sized(b"broken-key"), struct.pack(">i", 99) + b"abc"
    headers = int32_sized(struct.pack(">ii", 2, 7) + int32_sized(b"acme") + struct.pack(">i", 8) + too_long)
    messages = [
        message(0, 0, key + too_long),
        message(1, 0, key + too_long),
        message(2, 0x10, key + headers + bytes(4)),
    ]
    path = produced(c, messages + [wrapper(magic, one) for magic, one in enumerate(messages)])
    expected = [
        f"Record [0] is malformed: the value length{of} is 99, but only 3 bytes are left"
        for of in ("", "", " of header [1]")
    ]
    equal([text for text in values(c, path, "_ws.expert.message", *DRAFT) if "Record" in text], expected * 2)
    equal(values(c, path, "kparse.record.key.text", *DRAFT), ["broken-key"] * 6)
    equal(coverage_tests.check(c, path, collections.Counter(), *DRAFT), [])


def expert_items(c, path, *options):
    return values(c, path, "_ws.expert.message", "-2", "-Y", "kparse.response || kparse.mistake", *options)


def test_a_named_mistake_replaces_its_consequences(c):
    # Heartbeat v4 without the tag buffer of the response header: the error code is read from shifted bytes.
    heartbeat = {"request": "Heartbeat", "version": 4, "body": {"groupId": "g"}}
    response = {"frame": "00000000 00000000 0019 00", "from": "server"}
    path = capture(c, heartbeat, response)
    [item] = expert_items(c, path)
    contains(item, "tag buffer")
    equal([c.count(path, name) for name in ("kparse.malformed", "kparse.errorCode")], [1, 0])
    contains(run(c, path, "-V", "-Y", "_ws.malformed").stdout, item)
    with_lint = expert_items(c, path, "-o", "kparse.lint:TRUE")
    equal([text.split(":")[0] for text in with_lint], [item.split(":")[0], "KP-TAGBUF"])

    # A batchLength that is 4 too small also gives a wrong CRC, a broken record and an incomplete last batch.
    whole = batch(GOOD * 2, 2, 0)
    path = produced(c, [whole[:8] + struct.pack(">i", len(whole) - 16) + whole[12:]])
    [item] = expert_items(c, path)
    contains(item, "batchLength")
    equal(c.count(path, "kparse.batch.unreadable"), 1)


def test_a_repeated_mistake_is_named_alike_in_every_pass(c):
    def wrong(number):
        start = bytes(3) + sized(b"key") + sized(b"order %d" % number)
        return batch(sized(start + (struct.pack(">i", 1) if number % 2 else b"\1") + TENANT), 1, 0)

    path = produced(c, [wrong(number) for number in range(140)])
    for options in ([], ["-2"], ["-2", "-R", "kparse.mistake"]):
        items = values(c, path, "_ws.expert.message", "-Y", "kparse.mistake", *options)
        named = [("is an unsigned varint" in item, "is an int32" in item) for item in items]
        equal(named, [(True, False), (False, True)] * 70)


def test_a_fetch_response_without_progress(c):
    """KIP-74: since Fetch v3, only the first batch of a response is sure to be whole."""
    whole = batch(GOOD, 1, 0)
    cut = {"hex": whole[:-3].hex()}
    later = [{"topic": "other", "partitions": [{"partitionIndex": 0, "records": cut}]}]
    [item] = expert_items(c, capture(c, fetch(cut)))
    contains(item, "cannot make progress")
    for step in (
        fetch({"hex": (whole + whole[:-3]).hex()}),
        fetch({"hex": whole.hex()}, later=later),
        {**fetch(cut), "version": 2},
    ):
        equal(expert_items(c, capture(c, step)), ["The last batch is cut off: normal in a Fetch response"])


def test_mutated_records(c):
    rng = random.Random(82)

    def mutated(data):
        at = rng.randrange(len(data))
        return data[:at] + bytes([rng.choice((0, 1, 3, 0x7E, 0x80, 0xFF))] * rng.randrange(3)) + data[at + 1 :]

    records = GOOD + sized(START + varint(2) + TENANT * 2) + GOOD
    content = int32_sized(b"key") + int32_sized(b"value")
    sets = [batch(mutated(records), 3, n % 2) for n in range(300)]
    sets += [message(n % 2, 0, mutated(content)) for n in range(50)]
    sets += [wrapper(n % 2, mutated(message(n % 2, 0, content) * 2)) for n in range(100)]
    path = produced(c, sets)
    equal(coverage_tests.check(c, path, collections.Counter()), [])
    c.compare([path])


def test_info_marks_malformed_messages(c):
    whole = batch(GOOD, 1, 1)
    short_body, long_client_id = (
        {"frame": "0003 0001 00000009 ffff 00000005"},
        {"frame": "0003 0001 0000000a 0050 6162"},
    )
    sets = (whole, whole[:-3], message(1, 2, b"\xff" * 4 + int32_sized(b"\x7fnot snappy")))
    path = capture(c, *(produce({"hex": one.hex()}) for one in sets), short_body, long_client_id)
    equal(
        ["[Malformed]" in line for line in run(c, path, "-Y", "kparse && tcp.dstport == 9092").stdout.splitlines()],
        [False] + [True] * 4,
    )
    cut = capture(c, produce([{"records": [{"value": "x" * 500}]}]), snaplen=300)
    assert "Malformed" not in run(c, cut, "-2").stdout


def test_whole_records_of_a_cut_batch(c):
    records = [{"value": f"{n:0100}", "headers": [["id", f"r-{n}"]]} for n in range(20)]
    path = capture(c, produce([{"records": records}]), snaplen=800)
    equal(values(c, path, "kparse.record.header", "-2"), [f"id: r-{n}" for n in range(5)])
    equal({'"unverified":true' in line for line in values(c, path, "kparse.record.json", "-2")}, {True})
    tree = run(c, path, "-2", "-V").stdout
    contains(tree, "20 records, cut, unverified", "(unverified) ", "no CRC verifies its whole records (5 of 20)")
    assert "Malformed" not in tree
    c.compare([path], two_pass=True)

    path = capture(c, produce([{"records": records, "codec": "lz4"}]), snaplen=260)
    contains(run(c, path, "-2", "-V").stdout, "no whole record can be decompressed")
    path = capture(c, produce([{"records": records}], topic="__cluster_metadata"), snaplen=800)
    equal(values(c, path, "kparse.record.value", "-2"), [])


def test_draft_produce(c):
    headers = int32_sized(struct.pack(">ii", 1, 1) + int32_sized(b"cli-7"))
    records = message(2, 0x10, int32_sized(b"key") + headers + int32_sized(b"value"))
    body = struct.pack(">hii", 1, 1000, 1) + text("orders") + struct.pack(">ii", 1, 0) + int32_sized(records)
    path = c.scratch("draft.pcap")
    for port in (29092, 9092):
        pcap = Pcap(path, port)
        for number, transactional_id in enumerate((b"", b"\xff\xff", text("payments"))):
            pcap.send(0, request(0, 3, number, transactional_id + body))
        pcap.close()
        options = (*DRAFT, "-o", 'uat:kparse_header_fields:"client.id",""')
        equal(
            c.fields(path, "kparse.version", "kparse.header.client.id", options=options, filter="kparse"),
            [["3", "cli-7"]] * 3,
        )
    contains(run(c, path, "-V", *DRAFT).stdout, "key key · 1=cli-7 · value value")
    equal(c.count(path, "kparse.malformed"), 1)
