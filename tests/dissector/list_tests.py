# SPDX-License-Identifier: GPL-2.0-or-later
"""The list of records, and which rows are visible. Each test runs on the plugin and on the Lua file."""

import copy
import functools
import json
import os
import re
import subprocess

import pdml
from lua_wireshark import install
from traffic import TOPIC_ID, capture, contains, equal, fetch, produce, run, values
from wireshark import Wireshark

JSON_VALUE = '{"id":1,"note":"' + "n" * 300 + '"}'
RECORDS = [
    {"key": "a1", "value": JSON_VALUE, "headers": [["tenant", "acme"], ["a b", "blank"], ["bin", {"hex": "00ff"}]]},
    {"key": None, "value": None, "headers": [["tenant", None]]},
]
NAMES = {"request": "Metadata", "version": 12, "answer": {"topics": [{"name": "orders", "topicId": TOPIC_ID}]}}


def in_both(test):
    """The Lua file needs the names of the headers that are to be fields. The plugin gets no such help."""

    @functools.wraps(test)
    def both(c):
        c.is_lua = False
        test(c)
        with Wireshark(None, root=c.shark.root) as shark:
            install(shark)
            with open(shark.folder("home/.config/wireshark") + "/kparse_header_fields", "w") as file:
                file.write("tenant\nbin\nid\n")
            lua = copy.copy(c)
            lua.shark, lua.is_lua = shark, True
            test(lua)

    return both


def trees(c, path, *options):
    with c.shark.start("-2", "-n", "-r", c.shark.readable(path), "-T", "pdml", "-J", "kparse", *options) as process:
        return [top for packet in pdml.packets(process.stdout, skip=()) for top in packet.frames]


def shown(node):
    return [child for child in node.children if not child.hidden]


def parts(record):
    """The rows of a listed record's key, headers and value."""
    return [row for row in shown(record) if not row.name.startswith(("kparse.list.place", "kparse.record."))]


def all_shown(node):
    for child in shown(node):
        yield child
        yield from all_shown(child)


def numbered(count):
    return [{"key": f"key-{n}", "value": "v", "headers": [["id", f"id-{n}"]]} for n in range(count)]


@in_both
def test_records_are_listed_first(c):
    for codec in "none", "gzip":
        batch = {"baseOffset": 70, "codec": codec, "records": RECORDS}
        request, response = trees(c, capture(c, fetch([batch], partition=3)))
        equal(request.find("kparse.list"), [])
        root = shown(response)[0]
        equal((root.name, root.label), ("kparse.list", "Records: 2"))
        first, second = shown(root)
        contains(first.label, "orders-3@70 · key a1 · tenant=acme, a b=blank, bin=2 bytes · value " + JSON_VALUE[:30])
        equal(second.label, "Record [1] orders-3@71 · tenant=null · value null")
        rows = [
            (re.sub(r"kparse\.(list\.)?", "", row.name), row.show, bytes.fromhex(row.value)) for row in parts(first)
        ]
        expected = [
            ("key", "a1", b"a1"),
            ("value", JSON_VALUE, JSON_VALUE.encode()),
            ("header.tenant", "acme", b"\x0ctenant\x08acme"),
            ("header", "a b: blank", b"\x06a b\x0ablank"),
            ("header.bin", "00ff", b"\x06bin\x04\0\xff"),
        ]
        equal(rows, expected)
        equal(response.find("kparse.record"), [first, second])
        equal([row.label for row in parts(second)], ["Value: null", "Header tenant: null"])


@in_both
def test_list_agrees_with_the_body(c):
    checked = 0
    for path in c.samples():
        names = "kparse.list.record", "kparse.record", "kparse.list.header", "kparse.record.header"
        packets = json.loads(run(c, path, "-2", "-T", "json", *(f"-e{name}" for name in names)).stdout)
        for layers in (packet["_source"]["layers"] for packet in packets):
            found = [[text.partition(": ")[0] for text in layers.get(name, [])] for name in names]
            equal((path, len(found[0]), found[2]), (path, len(found[1]), found[3]))
            checked += len(found[0])
    assert checked > 500


@in_both
def test_list_says_what_it_leaves_out(c):
    path = capture(c, fetch([{"records": numbered(1500)}]))
    root = shown(trees(c, path)[-1])[0]
    equal((root.label, len(shown(root))), ("Records: 1000 of 1500", 1001))
    contains(shown(root)[-1].label, "Records not listed: 500", "kparse.max_listed_records")
    # A filter or a column that was made of a row finds the records without one too.
    for output in (), ("-V",), ("-V", "-o", "kparse.max_listed_records:0"):
        for condition in 'header.id == "id-1499"', 'header == "id: id-1499"', 'key == "key-1499"':
            contains(run(c, path, *output, "-Y", f"kparse.list.{condition}").stdout, "Fetch v11 Response")
    equal(values(c, path, "kparse.list.header.id"), [f"id-{n}" for n in range(1500)])
    equal(run(c, path, "-V", "-o", "kparse.max_listed_records:0").stdout.count("] orders-0@"), 1500)

    broken = {"records": [{"value": "x", "wrong": {"valueLength": 99}}]}
    root = shown(trees(c, capture(c, fetch([{"records": numbered(2)}, broken])))[-1])[0]
    contains(root.label + shown(root)[-1].label, "and perhaps more", "Batches that cannot be read to their end: 1")
    broken = {"records": [{"key": "k", "headers": [["id", "7"]], "wrong": {"headerCount": 2}}]}
    equal(c.count(capture(c, produce([broken])), 'kparse.list.key == "k" && kparse.list.header.id == "7"'), 1)
    root = shown(trees(c, capture(c, fetch({"batches": [{"records": numbered(2)}], "truncate": 5})))[-1])[0]
    equal(root.label, "Records: 0, and perhaps more")
    cut = capture(c, fetch([{"records": numbered(2)}, {"records": numbered(99)}]), snaplen=300)
    contains(shown(shown(trees(c, cut)[1])[0])[-1].label, "was not captured")
    if not c.is_lua:
        root = shown(trees(c, capture(c, fetch([{"records": numbered(9)}])), "-o", "kparse.only_key:key-7")[-1])[0]
        equal(root.label, "Records: 1 of 9")
        contains(shown(root)[-1].label, "Records not listed: 8", "kparse.only_key")


@in_both
def test_list_fields_cover_a_large_message(c):
    records = [{"key": f"k{n}", "headers": [["id", "1"], ["a", "2"], ["b", "3"]]} for n in range(11000)]
    rows = c.fields(
        capture(c, fetch([{"records": records}])), "kparse.list.key", "_ws.expert.message", filter="kparse.list"
    )
    equal(rows, [[",".join(record["key"] for record in records), ""]])


def test_listed_header_needs_no_setting(c):
    path = capture(c, produce([{"records": RECORDS}], offset=70))
    contains(run(c, path, "-2", "-V").stdout, "] orders-0@70 · key a1")
    contains(run(c, path, "-V").stdout, "] orders-0@? (fate unknown) · key a1")
    equal(
        c.fields(path, "kparse.list.header.tenant", "kparse.list.header.bin", filter="kparse.list"), [["acme,", "00ff"]]
    )
    # A column that the GUI has saved is there again at the next start.
    folder = c.shark.folder("home/.config/wireshark/profiles/Mine")
    with open(os.path.join(folder, "preferences"), "w") as file:
        file.write('gui.column.format: "A", "%Cus:kparse.list.header.tenant:0:R", "B", "%Cus:kparse.list.header.bin"\n')
    equal(run(c, path, "-C", "Mine", "-Y", "kparse.list").stdout.split(), ["acme,", "00ff"])
    # So is a field in a colouring rule, in the file of Wireshark 5.0.
    with open(os.path.join(folder, "coloring_rules.jsonc"), "w") as file:
        file.write('[{"name": "Late", "filter": "kparse.list.header.deadline"}]')
    contains(c.shark.run("-G", "fields").stdout, "\tkparse.list.header.deadline\t")

    names = [f"h{n}" for n in range(1100)] + ["", ".", "-x", "a..b", "größe", "x" * 300, "\0", "%s%n"]
    path = capture(c, produce([{"records": [{"headers": [[name, "v"] for name in names]}]}]))
    fields = [row.name for row in parts(shown(shown(trees(c, path)[0])[0])[0])][1:]
    equal(len(fields), len(names))
    equal(set(fields[1000:]), {"kparse.list.header"})
    assert all(field == f"kparse.list.header.{name}" for field, name in zip(fields[:990], names, strict=False))


@in_both
def test_visible_rows_serve_every_api(c):
    """No row that says a topic, partition, group or error is a field of one API, and no text is shown as bytes."""
    general = {
        "kparse.topic",
        "kparse.topic_id",
        "kparse.partition",
        "kparse.group",
        "kparse.error_code",
        "kafka.error",
    }
    general |= {"kparse.key", "kparse.value", "kparse.list.header"}
    own = r"Re(quest|sponse)\.(.*\.)?(topic|topicName|topicId|partition|partitionIndex|groupId|errorCode|topics\.name)$"
    seen = set()
    for path in c.samples():
        for row in (row for top in trees(c, path) for row in all_shown(top)):
            seen.add(row.name)
            if re.search(own, row.name):
                assert row.label.endswith((" Details", ": null")), (path, row)
    assert not seen & {"kparse.record.key", "kparse.record.value"}
    equal(general - seen, {"kparse.error_code"} if c.is_lua else set())


@in_both
def test_lengths_are_shown_when_wrong_or_wanted(c):
    lengths = ["Length", "Record Count", "Offset Delta", "Key Length", "Value Length", "Header Count"]
    lengths += [] if c.is_lua else ["Count", "Tagged Fields"]

    def lengths_in(batch, *options):
        step = {**produce([batch]), "version": 9}
        labels = {row.label.partition(":")[0] for row in all_shown(trees(c, capture(c, step), *options)[0])}
        return [label for label in lengths if label in labels]

    equal(lengths_in({"records": RECORDS}), [])
    equal(lengths_in({"records": RECORDS}, "-o", "kparse.show_lengths:TRUE"), lengths)
    equal(lengths_in({"records": [{**RECORDS[0], "wrong": {"headerCount": 4}}]}), lengths)


@in_both
def test_old_topic_name_for_an_id(c):
    request = {"request": "Produce", "version": 13, "body": {"acks": 0, "topicData": [{"topicId": TOPIC_ID}]}}
    path = capture(c, NAMES, request, fetch([{"records": RECORDS}], topic=TOPIC_ID))
    rows = c.fields(path, "kparse.api", "kafka.topic_name", "kparse.topic_id", filter='kafka.topic_name == "orders"')
    equal(rows, [[api, "orders", TOPIC_ID] for api in ("Metadata", "Produce", "Fetch")])
    equal(c.count(capture(c, request), "kafka.topic_name"), 0)


@in_both
def test_header_statistics_keep_followers_apart(c):
    read = fetch([{"records": RECORDS[:1]}])
    path = capture(c, *({**read, "body": {"replicaId": replica}} for replica in (-1, 2, 3)))
    text = run(c, path, "-q", "-z", "kparse_headers,tree").stdout
    assert re.search(r"^  orders +3 .*\n   replicated +2 .*\n   fetched +1 ", text, re.M), text


def test_header_statistics_by_direction(c):
    path = capture(c, produce([{"records": RECORDS}]), *[fetch([{"records": RECORDS[:1]}])] * 3)
    text = run(c, path, "-q", "-z", "kparse_headers,tree").stdout
    assert re.search(r"^Records +5 .*\n tenant +5 .*\n  orders +5 .*\n   fetched +3 .*\n   produced +2 ", text, re.M), (
        text
    )
    listed = subprocess.run([c.kparse, "records", "--header", "tenant", path], capture_output=True, check=True).stdout
    equal((listed.count(b" produce "), listed.count(b" fetch ")), (2, 3))


def test_drafts_in_the_list(c):
    def draft(profile, *options):
        path = os.path.join(c.source, "samples/captures/drafts", f"{profile}.pcap")
        return run(c, path, "-O", "kparse", *options).stdout

    contains(draft("kip82-int32", "-okparse.draft_headers:kip82-int32"), "Header 1 (client.id): cli-7")
    contains(draft("kip82-map", "-okparse.draft_headers:kip82-map"), "Header app: shop 1")
    for options in (), ("-okparse.draft_headers:kip82-map",):
        # The first message has headers with integer keys. One without headers fits a profile with a map too.
        hint = re.search(r"set the preference kparse.draft_headers to ([^\]]*)", draft("kip82-int32", *options))[1]
        assert "kip82-int32" in hint and "kip82-map" not in hint, hint
