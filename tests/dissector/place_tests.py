# SPDX-License-Identifier: GPL-2.0-or-later
"""The places of records and of errors: their topics, partitions and offsets."""

from list_tests import NAMES, numbered, shown, trees
from traffic import TOPIC_ID, capture, contains, equal, fetch, produce, run, values

NOT_LEADER, UNKNOWN_TOPIC = "NOT_LEADER_OR_FOLLOWER", "UNKNOWN_TOPIC_OR_PARTITION"


def batch(count, offset=0):
    return [{"baseOffset": offset, "timestamp": 5000, "records": numbered(count)}]


def places(c, *steps, **settings):
    return values(c, capture(c, *steps, **settings), "kparse.list.place", "-2")


def test_record_places(c):
    both = produce(batch(2), 702, partition=1), fetch(batch(2, 702), partition=1)
    equal(places(c, *both), ["orders-1@702", "orders-1@703"] * 2)
    path = capture(c, *both, fetch(batch(2, 702), partition=0), fetch(batch(1, 702), partition=1))
    found = c.fields(path, "kparse.api", options=("-2",), filter='kparse.list.place == "orders-1@703"')
    equal(found, [["Produce"], ["Fetch"]])
    equal(places(c, produce(batch(1), acks=0), produce(batch(1), -1, error=6)), [])
    equal(places(c, fetch(batch(1, 5), TOPIC_ID)), [f"{TOPIC_ID}-0@5"])
    equal(places(c, NAMES, fetch(batch(1, 5), TOPIC_ID)), ["orders-0@5"])
    equal(places(c, fetch(batch(1), "t" * 249)), ["t" * 249 + "-0@0"])


def test_links_in_the_list(c):
    path = capture(c, produce(batch(2), 70), fetch(batch(2, 70)), fetch(batch(2, 70)))
    rows = [shown(shown(shown(top)[0])[1]) for top in trees(c, path, "-Y", "kparse.list")]
    names = [[item.name.rpartition(".")[2] for item in row] for row in rows]
    content = ["timestamp", "key", "value", "id"]
    equal(names[0], ["place", "fate", *["fetchedIn", "delay"] * 2, *content])
    equal(names[1:], [["place", "fate", "producedIn", "delay", *content]] * 2)
    equal({row[0].show for row in rows}, {"orders-0@71"})

    path = capture(c, produce(batch(1), 70), *[fetch(batch(1, 70))] * 33)
    contains(run(c, path, "-2V", "-Y", "kparse.request").stdout, "Only the first 32 links of this record")


def test_places_and_links_of_unlisted_records(c):
    path = capture(c, produce(batch(1500), 70), fetch(batch(1500, 70)))
    for listed, in_body in ("produced_in", "producedIn"), ("fetched_in", "fetchedIn"), ("delay", "delay"):
        found = values(c, path, f"kparse.list.{listed}", "-2")
        assert len(found) >= 1500
        equal(found, values(c, path, f"kparse.record.{in_body}", "-2"))
    for output in (), ("-V",), ("-V", "-o", "kparse.max_listed_records:0"):
        text = run(c, path, "-2", *output, "-Y", 'kparse.list.place == "orders-0@1569"').stdout
        contains(text, "Produce v7 Request", "Fetch v11 Response")
        equal(text.count("Place: orders-0@1569"), 2 if output else 0)


def errors(c, request, version, answer, **settings):
    """What Info says after the message's title, and the values of the field."""
    path = capture(c, {"request": request, "version": version, "answer": answer}, **settings)
    [[info]] = c.fields(path, "_ws.col.Info", options=("-2",), filter="kparse.response")
    return info.partition(" · ")[2], values(c, path, "kparse.partition_error", "-2")


def test_errors_stay_with_their_partitions(c):
    def produced(**topics):
        results = {name: [{"index": i, "errorCode": code} for i, code in enumerate(to)] for name, to in topics.items()}
        responses = [{"name": name, "partitionResponses": partitions} for name, partitions in results.items()]
        return errors(c, "Produce", 9, {"responses": responses})

    equal(produced(orders=[0, 0], payments=[0, 6]), (f"{NOT_LEADER} (payments-1)", [f"payments-1: {NOT_LEADER}"]))
    equal(produced(orders=[0, 0]), ("orders [0@0,1@0]", []))
    equal(produced(orders=[999]), ("error 999 (orders-0)", ["orders-0: error 999"]))
    equal(produced(**{"a\x1b[2J\nb": [0]})[0], "a␛[2J\\nb [0@0]")
    info, found = produced(payments=[6], stock=[6, 6, 6, 6])
    equal((info, len(found)), (f"{NOT_LEADER} (payments-0, stock-0 and 3 more)", 5))

    # In Metadata, each code precedes the name or the number that it belongs to.
    partitions = [{"partitionIndex": 4}, {"errorCode": 6, "partitionIndex": 7}]
    topics = [{"name": "orders", "partitions": partitions}, {"errorCode": 3, "name": "payments"}]
    expected = [f"orders-7: {NOT_LEADER}", f"payments: {UNKNOWN_TOPIC}"]
    equal(
        errors(c, "Metadata", 12, {"topics": topics}),
        (f"{NOT_LEADER} (orders-7), {UNKNOWN_TOPIC} (payments)", expected),
    )
    unnamed = {"topics": [{"errorCode": 100, "name": None, "topicId": TOPIC_ID}]}
    equal(errors(c, "Metadata", 12, unnamed)[1], [f"{TOPIC_ID}: UNKNOWN_TOPIC_ID"])

    flat = {"partitionErrors": [{"topicName": "orders", "partitionIndex": 2, "errorCode": 6}]}
    equal(errors(c, "StopReplica", 1, flat)[1], [f"orders-2: {NOT_LEADER}"])
    twice = [{"topicId": TOPIC_ID, "partitions": [{"partitionIndex": 1, "errorCode": 6, "acknowledgeErrorCode": 6}]}]
    contains(errors(c, "ShareFetch", 1, {"responses": twice})[0], f"{NOT_LEADER} ({TOPIC_ID}-1)")
    # This code follows the topics, but belongs to the group.
    of_group = {"topics": [{"name": "orders", "partitions": [{"partitionIndex": 0}]}], "errorCode": 16}
    equal(errors(c, "OffsetFetch", 5, of_group), ("NOT_COORDINATOR · orders [0@0]", []))


def test_error_of_a_cut_partition_has_no_place(c):
    answer = {"topics": [{"name": "t" * 100, "partitions": [{"errorCode": 6, "partitionIndex": 7}]}]}
    path = capture(c, {"request": "Metadata", "version": 1, "answer": answer})
    [[length]] = c.fields(path, "frame.len", filter="kparse.response")
    # The partition's number, its leader and two empty arrays follow the code.
    equal(errors(c, "Metadata", 1, answer, snaplen=int(length) - 16)[1], [])
    equal(errors(c, "Metadata", 1, answer, snaplen=int(length) - 12)[1], [f"{'t' * 100}-7: {NOT_LEADER}"])
