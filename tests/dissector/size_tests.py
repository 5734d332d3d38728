# SPDX-License-Identifier: GPL-2.0-or-later
"""Messages that approach Wireshark's limit on the items of a tree."""

import re

from traffic import capture, contains, equal, fetch, run, values

FAILED_TOPIC = {"topic": "payments", "partitions": [{"partitionIndex": 7, "errorCode": 6}]}


def records(count):
    headers = [["tenant", "acme"], ["source", "shop"]]
    return [
        {"key": f"key-{n}", "value": f'{{"n":{n}}}', "headers": [*headers, ["id", f"id-{n}"]]} for n in range(count)
    ]


def test_ordinary_fetch_is_whole(c):
    path = capture(c, fetch([{"records": records(5400)}]))
    done = run(c, path, "-V", "-Y", 'kafka.message_key == "key-5399"')
    equal(done.stdout.count("[Timestamp: "), 5400)
    assert "kparse:" not in done.stderr, done.stderr
    equal(values(c, path, "kparse.record.key.text"), [f"key-{n}" for n in range(5400)])


def test_detail_goes_before_records(c):
    bad_crc = {"crcValid": False, "records": [{"value": "x"}]}
    for batches in ([{"records": records(1000)}], [{"codec": "lz4", "records": [one]} for one in records(1000)]):
        path = capture(c, fetch([*batches, bad_crc], later=[FAILED_TOPIC]))
        for limit in (20000, 5000, 1000):
            done = run(c, path, "-O", "kparse", "-o", f"gui.max_tree_items:{limit}")
            contains(done.stdout, "[1] payments", "Partition 7", "Error Code: NOT_LEADER_OR_FOLLOWER", "The CRC is")
            contains(done.stderr, "gui.max_tree_items")
            missing = sum(map(int, re.findall(r"\[Records left out: (\d+)", done.stdout)))
            equal(done.stdout.count("Record [") + missing, 1001)
            equal(missing > 0, limit == 1000)
            equal(done.stdout.count("  Header id: ") == 1000, limit == 20000)
        for condition, limit in (('kafka.header_value == "id-999"', 7000), ("json.value.number == 999", 30000)):
            contains(run(c, path, "-V", "-Y", condition, "-o", f"gui.max_tree_items:{limit}").stdout, "key-999")
        equal(c.count(path, 'kafka.message_key == "key-999" && !_ws.malformed', "-o", "gui.max_tree_items:5000"), 1)
        selected = run(c, path, "-V", "-o", "gui.max_tree_items:1000", "-o", "kparse.only_key:key-999")
        contains(selected.stdout, "Header id: id-999", "[Timestamp: ")


def test_wide_message_keeps_its_partitions(c):
    wide = {"topic": "wide", "partitions": [{"partitionIndex": n} for n in range(1000)]}
    path = capture(c, fetch([{"records": records(10)}], later=[wide, FAILED_TOPIC]))
    text = run(c, path, "-O", "kparse", "-o", "gui.max_tree_items:6000").stdout
    equal(text.count("] Partition "), 1002)
    contains(text, "key-9", "Error Code: NOT_LEADER_OR_FOLLOWER", "without some of their fields")


def test_batches_share_a_byte_tab(c):
    path = capture(c, fetch([{"codec": "snappy", "records": [one]} for one in records(50)]))
    equal(run(c, path, "-V", "-x").stdout.count("Decompressed records ("), 1)
