# SPDX-License-Identifier: GPL-2.0-or-later
"""Links between Produce and Fetch, and between topic ids and their names."""

import os

from traffic import TOPIC_ID, capture, contains, equal, fetch, produce, run, values


def batch(offset=0, **changes):
    return [{"baseOffset": offset, "timestamp": 5000, "records": [{"value": "a"}, {"value": "b"}], **changes}]


def links(c, *steps):
    """The pairs of steps that are linked, once for each record. Both directions must agree."""
    return links_in(c, capture(c, *steps))


def links_in(c, path):
    names = ("frame.number", "kparse.record.fetchedIn", "kparse.record.producedIn")
    rows = c.fields(path, *names, options=("-2",), filter="kparse.record")
    step = {row[0]: n for n, row in enumerate(rows)}
    forward = sorted((step[row[0]], step[to]) for row in rows for to in row[1].split(",") if to)
    equal(sorted((step[to], step[row[0]]) for row in rows for to in row[2].split(",") if to), forward)
    return forward


def test_record_links(c):
    same = [
        batch(70),
        batch(70, codec="lz4"),
        batch(70, timestampType="LogAppendTime", timestamp=6000),
        batch(70, magic=1),
        batch(70, magic=1, codec="gzip"),
    ]
    steps = [*map(fetch, same), fetch(batch(70), topic=TOPIC_ID)]
    equal(links(c, produce(batch(), 70), *steps), sorted([(0, n) for n in range(1, 7)] * 2))
    others = [fetch(batch(72)), fetch(batch(70), "audit"), fetch(batch(70), partition=1), fetch(batch(70, timestamp=9))]
    equal(links(c, produce(batch(), 70), *others), [])
    equal(links(c, produce(batch(), -1, error=6), produce(batch(), 70), fetch(batch(70))), [(1, 2)] * 2)
    equal(links(c, produce(batch(), acks=0), fetch(batch(70))), [(0, 1)] * 2)
    equal(links(c, produce(batch(), acks=0), fetch(batch(70)), fetch(batch(72))), [])
    equal(links(c, produce(batch(magic=0), 70), fetch(batch(70))), [(0, 1)] * 2)
    equal(links(c, produce(batch(), acks=0), produce(batch(), 70), fetch(batch(70))), [(1, 2)] * 2)
    equal(links(c, produce(batch(), 70), produce(batch(), 70, "audit"), fetch(batch(70), TOPIC_ID)), [])
    compacted = batch(70, timestamp=5001, records=[{"offset": 71, "value": "b"}])
    equal(links(c, produce(batch(), 70), fetch(compacted)), [(0, 1)])
    # After a truncation, the broker gives the same offset to another record.
    attempts = [produce(batch(), 70, append_time=time) for time in (5500, 6000)]
    equal(links(c, *attempts, fetch(same[2])), [(1, 2)] * 2)


def test_links_of_two_clusters(c):
    """Another address may be another cluster. Only an equal timestamp shows that it has the same record."""
    other = {"records": [{"value": "c"}, {"value": "d"}], "timestamp": 9000}
    appended = {"timestampType": "LogAppendTime", "timestamp": 6000}
    cases = [
        (produce(batch(magic=1), 70), batch(70, magic=1, **other), False),
        (produce(batch(magic=1, codec="gzip"), 70), batch(70, magic=1, codec="gzip", **other), False),
        (produce(batch(), 70), batch(70, magic=0, **other), False),
        (produce(batch(magic=0), 70), batch(70, magic=0), False),
        (produce(batch(), 70), batch(70, **other | appended), False),
        (produce(batch(magic=1), 70), batch(70, magic=1), True),
        (produce(batch(), 70), batch(70, codec="lz4"), True),
        (produce(batch(), 70, append_time=6000), batch(70, **appended), True),
    ]
    connections = []
    for n, (write, read, _) in enumerate(cases):
        write["body"]["topicData"][0]["partitionData"][0]["index"] = n
        write["answer"]["responses"][0]["partitionResponses"][0]["index"] = n
        connections.append({"server": "10.0.1.1:9092", "begin": f"{2 * n}s", "steps": [write]})
        connections.append({"server": "10.0.1.2:9092", "begin": f"{2 * n + 1}s", "steps": [fetch(read, partition=n)]})
    expected = [(2 * n, 2 * n + 1) for n, case in enumerate(cases) if case[2]]
    equal(links_in(c, c.craft("clusters.pcapng", {"connections": connections})), sorted(expected * 2))


def test_offsets_and_delays(c):
    # With acks=all, a follower fetches the records before the producer has its response.
    producer = {"steps": [{**produce(batch() + batch(codec="gzip"), 70, acks=-1), "at": "1s", "took": "2s"}]}
    follower = {"clientId": "follower", "steps": [{**fetch(batch(70)), "at": "1s", "took": "250ms"}]}
    path = c.craft("replicated.pcapng", {"connections": [producer, follower]})
    equal(values(c, path, "kparse.record.assignedOffset", "-2"), ["70", "71", "72", "73"])
    equal([round(float(delay), 3) for delay in values(c, path, "kparse.record.delay", "-2")], [0.25] * 4)
    equal(len(values(c, path, "kparse.record.producedIn")), 2)
    contains(run(c, path, "-2V").stdout, "Record [1] orders-0@71 · value b", "(follower)]")
    limited = run(c, path, "-2V", "-Y", "kparse.request", "-o", "kparse.max_linked_batches:1")
    equal(limited.stdout.count("[Place: "), 2)
    contains(limited.stderr, "kparse.max_linked_batches")


def test_topic_id_names(c):
    topic = {"name": "orders", "topicId": TOPIC_ID, "partitions": [{"partitionIndex": n} for n in range(300)]}
    metadata = {"request": "Metadata", "version": 12, "answer": {"topics": [topic]}}
    consumer = {"begin": "1s", "steps": [fetch(batch(), TOPIC_ID)]}
    path, saved = c.craft("ids.pcapng", {"connections": [{"steps": [metadata]}, consumer]}), c.scratch("saved.pcapng")
    run(c, path, "-2", "-Y", "kparse.record", "-w", c.shark.inside(saved))
    equal(values(c, saved, "kparse.topic", "-2", "-Y", "kparse.record"), ["orders"])

    path = capture(c, fetch(batch(), TOPIC_ID))
    for typed in (TOPIC_ID, f" {TOPIC_ID}== ", "00010203-0405-0607-0809-0A0B0C0D0E0F"):
        equal(values(c, path, "kparse.topic", "-o", f'uat:kparse_topic_ids:"{typed}","named"'), ["named"])
    contains(
        c.shark.run("-r", c.shark.readable(path), "-o", 'uat:kparse_topic_ids:"orders","x"').stderr, "not a topic id"
    )


def test_stored_tables(c):
    """Version 1 of both files, with Windows line ends."""
    for name, row in (("topic_ids", f'"{TOPIC_ID}","named"'), ("header_fields", '"tenant","Owner"')):
        with open(os.path.join(c.shark.folder("home/.config/wireshark"), f"kparse_{name}"), "w") as file:
            file.write(f"# A comment.\r\n{row}\r\n")
    path = capture(c, fetch([{"records": [{"headers": {"tenant": "acme"}}]}], TOPIC_ID))
    equal(c.fields(path, "kparse.topic", "kparse.header.tenant", filter="kparse.record"), [["named", "acme"]])


def test_tls_on_a_kafka_port(c):
    path = os.path.join(c.source, "samples", "tls", "tls13.pcap")
    keys = ("-o", "tls.keylog_file:" + c.shark.readable(path.replace(".pcap", ".keylog.txt")), "-o", "kparse.lint:TRUE")
    ports = ",".join(set(values(c, path, "tcp.dstport", "-Y", "tcp.flags == 2")))
    names = ("frame.number", "kparse.correlation_id", "kparse.lint.rule")
    for passes in ((), ("-2",)):
        expected = c.fields(path, *names, options=(*keys, *passes), filter="kparse.api || kparse.lint.rule")
        assert len(expected) > 10
        equal(
            c.fields(
                path,
                *names,
                options=(*keys, *passes, "-o", f"kparse.tcp.port:{ports}"),
                filter="kparse.api || kparse.lint.rule",
            ),
            expected,
        )
