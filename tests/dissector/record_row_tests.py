# SPDX-License-Identifier: GPL-2.0-or-later
"""The rows of a record, and their text. Each test runs on the plugin and on the Lua file."""

import json
import re

import broken_tests
from list_tests import all_shown, in_both, numbered, parts, shown, trees
from traffic import capture, contains, equal, fetch, produce, run, values

ENCODING = "-o", "kparse.show_lengths:TRUE"


def records_in(c, path, *options):
    return [record for top in trees(c, path, *options) for record in top.find("kparse.record")]


@in_both
def test_each_record_appears_once(c):
    path = capture(c, fetch([{"records": numbered(3)}, {"baseOffset": 3, "codec": "gzip", "records": numbered(5)[3:]}]))
    found = []
    for most in 1000, 2, 0:
        [message] = trees(c, path, "-Y", "kparse.response", "-o", f"kparse.max_listed_records:{most}")
        equal(sum(len(batch.find("kparse.record")) for batch in message.find("kparse.batch")), max(5 - most, 0))
        labels = [row.label or row.show for row in all_shown(message)]
        for n in range(5):
            # Beside the summary in the record's own label.
            equal([label for label in labels if f"key-{n}" in label][1:], [f"Key: key-{n}"])
            equal([label for label in labels if f"id-{n}" in label][1:], [f"Header id: id-{n}"])
        found.append([(row.name, row.label) for record in message.find("kparse.record") for row in record.walk()])
    equal(found[1:], found[:1] * 2)
    for field in "kparse.key", "kparse.list.key", "kparse.record.key.text":
        equal(values(c, path, field), [f"key-{n}" for n in range(5)])
    # The high watermark, and then each batch before its records.
    equal(values(c, path, "kafka.offset")[1:], list("0012334"))


@in_both
def test_rows_cover_their_bytes(c):
    record = {"key": "k", "value": "v" * 70, "headers": [["tenant", "acme"], ["none", None]]}
    for batch in {}, {"codec": "snappy", "xerialBlock": 50}:
        path = capture(c, produce([{**batch, "records": [record] * 2}]))
        last = records_in(c, path)[-1]
        equal(
            [bytes.fromhex(row.value) for row in parts(last)], [b"k", b"v" * 70, b"\x0ctenant\x08acme", b"\x08none\1"]
        )
        equal([shown(row) for row in parts(last)], [[]] * 4)
        # A varint of 64 or more takes two bytes.
        rows = [(row.label or row.show, row.size) for row in all_shown(records_in(c, path, *ENCODING)[-1])]
        equal(
            [row for row in rows if re.match(r"(\w+ )?(Length|Count|Delta):", row[0])],
            [
                ("Length: 96", 2),
                ("Timestamp Delta: 0", 1),
                ("Offset Delta: 1", 1),
                ("Key Length: 1", 1),
                ("Value Length: 70", 2),
                ("Header Count: 2", 1),
                ("Key Length: 6", 1),
                ("Value Length: 4", 1),
                ("Key Length: 4", 1),
                ("Value Length: -1", 1),
            ],
        )


@in_both
def test_json_members_have_one_row(c):
    text = '{ "a" : {"b\\u00e9": [1, {"c": "x\\"\\u20ac\\ud83c\\udf81"} ] },\n"d":null , "e":[]}'
    path = capture(c, produce([{"records": [{"value": text}, {"value": "[true]"}]}]))
    [value] = parts(records_in(c, path)[0])
    rows = [row for row in all_shown(value) if row.name == "kparse.record.value.field"]
    equal(
        [(row.label, bytes.fromhex(row.value)) for row in rows],
        [("[0]: 1", b"1"), ('c: x"€🎁', b'"x\\"\\u20ac\\ud83c\\udf81"'), ("d: null", b"null")],
    )
    equal(len(list(all_shown(value))), 7)
    equal(values(c, path, "kparse.record.value.field"), ["a.bé: 1", 'a.bé.c: x"€🎁', "d: null", "value: true"])
    for condition in 'json.key == "d"', 'kparse.record.value.field == "d: null"':
        equal(len(run(c, path, "-Y", condition).stdout.splitlines()), 1)


@in_both
def test_short_names_of_records(c):
    records = [
        {"key": "k", "value": None, "headers": [["tenant", "acme"], ["x-original-offset", {"hex": f"{7:016x}"}]]},
        {"key": None, "value": {"hex": "00ff"}},
    ]
    old = {"baseOffset": 900, "magic": 1, "codec": "gzip", "records": [{"key": "old", "value": ""}]}
    path = capture(c, produce([{"records": records}], 700), fetch([{"baseOffset": 700, "records": records}, old]))
    equal(values(c, path, "kparse.key"), ["k", "k", "old"])
    equal(values(c, path, "kparse.value"), ["00ff", "00ff", ""])
    equal(values(c, path, "kparse.header"), ["tenant: acme", "x-original-offset: 7"] * 2)
    for condition, packets in (
        ("kparse.offset == 701", ["Produce", "Fetch"]),
        ("kparse.offset == 900", ["Fetch"]),
        ("kparse.offset == 1", []),  # What the producer sent is no offset in the partition.
        ('kparse.key == "k" && kparse.value == "00ff" && kparse.header == "tenant: acme"', ["Produce", "Fetch"]),
    ):
        equal(re.findall(r"(\w+) v\d+ Re", run(c, path, "-2", "-Y", condition).stdout), packets)


@in_both
def test_counts_do_not_look_like_values(c):
    topics = [{"name": "orders", "partitions": [{"replicaNodes": [7], "isrNodes": [7, 8]}]}]
    text = run(c, capture(c, {"request": "Metadata", "version": 9, "answer": {"topics": topics}}), "-V").stdout
    contains(text, "Partitions: 1 item\n", "Replica Nodes: 1 item\n", "ISR Nodes: 2 items\n", "Replica Nodes: 7\n")


@in_both
def test_wrong_crc_is_never_intact(c):
    def damaged(data):
        return data.replace(b"good", b"gold")

    # Each remainder of the 16 bytes that Lua reads at a time.
    right = [broken_tests.message(1, 0, broken_tests.int32_sized(b"good" + b"\xfe" * n) + bytes(4)) for n in range(16)]
    right.append(broken_tests.batch(broken_tests.GOOD, 1, 0))
    wrong = [*map(damaged, right), broken_tests.wrapper(1, damaged(right[0]))]
    path = broken_tests.produced(c, right + wrong)
    for condition, count in (
        ("kparse.batch.crcBad", len(wrong)),
        ('_ws.expert.message contains "CRC"', len(wrong)),
        ('kparse.batch.crc.status == "Bad"', len(wrong) - 1),
        ('kparse.record.fate == "damaged"', len(wrong)),
    ):
        equal(len(run(c, path, "-Y", condition).stdout.splitlines()), count)
    text = run(c, path, "-O", "kparse").stdout
    equal(
        [text.count(word) for word in ("[correct]", "[incorrect]", "(damaged)")], [len(wrong), len(right), len(wrong)]
    )


@in_both
def test_text_stays_text(c):
    bad = "a\x1b[2J\x9b\x07\x7f\nFORGED\rb"
    record = {"key": bad, "value": json.dumps({bad: bad}), "headers": [[bad, bad], ["baggage", "k=%1b[2J"]]}
    join = {"groupId": bad, "memberId": bad, "protocolType": bad, "protocols": [{"name": bad}]}
    steps = (
        produce([{"records": [record]}], topic=bad, error=6),
        fetch([{"records": [record]}], topic=bad),
        {"request": "JoinGroup", "version": 5, "body": join, "answer": {"leader": bad}},
    )
    path = capture(c, *steps, clientId=bad)
    names = "client_id", "topic", "group", "header", "record.header.name", "record.value.field", "partition_error"
    columns = ",".join(f'"{name}","%Cus:kparse.{name}"' for name in names)
    statistics = ["expert", "kparse_headers,tree", "kparse,srt", "kparse,transcript"]
    statistics += [] if c.is_lua else ["kparse,tree", "kparse,sum", "flow,kparse,network", "follow,kparse,ascii,0"]
    for options in (
        ("-PV",),
        ("-V", *ENCODING),
        ("-o", f"gui.column.format:{columns}"),
        ("-T", "fields", *(f"-ekparse.{name}" for name in names)),
        ("-q", *(f"-z{name}" for name in statistics)),
    ):
        text = run(c, path, "-2", *options).stdout
        contains(text, "FORGED")
        equal(re.findall(r".*(?:[\x00-\x08\x0b-\x1f\x7f-\x9f]|\nFORGED).*", text)[:3], [])
    equal(values(c, path, "kparse.record.header.name")[0], "a␛[2J\ufffd␇␡\nFORGED\rb")
