# SPDX-License-Identifier: GPL-2.0-or-later
"""Headers as fields, and records as units."""

import base64
import json
import re
import subprocess

from traffic import capture, contains, equal, fetch, produce, run, values

TRACE = "java.lang.IllegalStateException\r\n\tat Shop.pay"
RECORDS = [
    {"key": "a1", "value": '{"id":1}', "headers": [["tenant", "acme"], ["tag", "x"], ["trace", TRACE]]},
    {"key": None, "value": "two\nlines", "headers": [["tenant", "null"], ["a b", "blank"], ["a_b", "line"]]},
    {"key": "b3", "value": None, "headers": [["tenant", None], ["größe.", {"hex": "00ff"}]]},
]


def three_records(c):
    return capture(c, produce([{"timestamp": 5000, "records": RECORDS}], offset=70))


def test_header_fields(c):
    path = three_records(c)
    names = ("tenant", " tenant ", "tag", "trace", "a b", "a_b", "größe.", "..", "-")
    table = [f'-ouat:kparse_header_fields:"{name}",""' for name in names]
    for field, expected in (("tag_", "x"), ("trace", TRACE), ("a_b", "line"), ("a_b_", "blank"), ("gr____e_", "00ff")):
        equal(values(c, path, f"kparse.header.{field}", *table), [expected])
    equal(
        c.fields(path, "kparse.header.tenant", options=table, filter='kparse.header.tenant == "acme"'), [["acme,null,"]]
    )
    contains(run(c, path, *table, "-o", 'gui.column.format:"T","%Cus:kparse.header.tenant"').stdout, "acme,null")
    equal(values(c, path, "kparse.record.header.null"), ["tenant"])
    equal(values(c, path, "kparse.record.value.text"), ['{"id":1}', "two\nlines"])
    tree = run(c, path, "-V").stdout
    contains(tree, r'tenant="null", a b=blank, a_b=line · value two\nlines', "b3 · tenant=null, ")


def test_records_as_json(c):
    path = three_records(c)
    expected = [
        {"topic": "orders", "partition": 0, "offset": 70 + n, "timestamp": 5000, "fate": "stored", **one}
        for n, one in enumerate(RECORDS)
    ]
    expected[2]["headers"] = [["tenant", None], ["größe.", {"base64": "AP8="}]]
    equal([json.loads(text) for text in values(c, path, "kparse.record.json", "-2")], expected)
    equal([json.loads(text)["offset"] for text in values(c, path, "kparse.record.json")], [None] * 3)

    topics = "kparse.ProduceRequest.topicData"
    in_body = (
        f"kparse.ProduceRequest {topics}_tree kparse.element {topics}.partitionData_tree "
        f"kparse.element {topics}.partitionData.records_tree kparse.batch"
    )
    for parents, options in ("kparse.list", ()), (in_body, ("-o", "kparse.max_listed_records:0")):
        node = json.loads(run(c, path, "-Y", "kparse.request", "-T", "json", "--no-duplicate-keys", *options).stdout)[0]
        for member in f"_source layers kparse {parents} kparse.record".split():
            node = node[member]
        equal([record["kparse.record.offset"] for record in node], ["0", "1", "2"])


def test_record_preferences(c):
    path = capture(
        c,
        fetch([{"records": RECORDS}]),
        fetch([{"baseOffset": 10, "codec": "gzip", "records": RECORDS}], topic="audit"),
    )
    for selection, offsets in (
        ({"topic": "x,aud*"}, [10, 11, 12]),
        ({"key": "null"}, [1, 11]),
        ({"key": "0x6233", "topic": "orders"}, [2]),
        ({"header": "tenant=ac?e"}, [0, 10]),
        ({"header": "tag", "key": "b3"}, []),
    ):
        options = [f"-okparse.only_{name}:{value}" for name, value in selection.items()]
        equal(list(map(int, values(c, path, "kparse.record.offset", *options))), offsets)
        command = [c.kparse, "records", "-f", "%o ", *(f"--{name}={value}" for name, value in selection.items()), path]
        equal(list(map(int, subprocess.run(command, capture_output=True).stdout.split())), offsets)
    equal(values(c, path, "kparse.record.offset", "-o", "kparse.only_header:größe.: 00ff"), ["2", "12"])
    done = run(c, path, "-PV", "-o", "kparse.only_header:tenant: acme")
    contains(
        done.stdout,
        "3 records (2 hidden by kparse.only_header)",
        'Records hidden by kparse.only_header "tenant: acme": 2',
    )
    contains(done.stderr, "kparse.only_header")


def test_json_without_content_type(c):
    texts = [
        '{"a":1}',
        ' [{"b":2}]\n',
        "{name=1}",
        "[10.0.0.1]",
        "[[1]",
        '{"c":1}}',
        "[1,]",
        json.dumps({"x" * 2000: [1]}),
        json.dumps({"f": ["[" * 20 + 'é"', -1.5e-9, True, None, {}]}),
        "[INFO] done [ok]",
        "[" * 5000 + "]" * 5000,
        '{"d":' * 16 + "1" + "}" * 16,
    ]
    plain = {"value": '{"e":1}', "headers": {"content-type": "text/plain"}}
    path = capture(c, produce([{"records": [*({"value": text} for text in texts), plain]}]))
    equal(set(values(c, path, "json.key")), {"a", "b", "d", "f"})
    equal(c.count(path, "_ws.malformed || data-text-lines"), 0)


def test_builtin_protocol_name(c):
    path = three_records(c)
    for options in (("-O", "kafka"), ("-lOtcp,kafka", "-Y", "kparse"), ("-O", "kafka,kparse")):
        equal(run(c, path, *options).stdout.count("Header tenant: acme"), 1)
    done = run(c, path, "-T", "json", "-J", "tcp kafka")
    contains(done.stdout, '"kafka.header_key": "tenant"')
    contains(done.stderr, "kparse.give_way")


def test_protocol_hierarchy(c):
    path = three_records(c)
    for options in (), ("-2", "-Y", "kafka"):
        equal(
            re.findall(r"^ *(kafka|kparse) +frames:(\d+)", run(c, path, *options, "-qzio,phs").stdout, re.M),
            [("kparse", "2")],
        )
    layers = json.loads(run(c, path, "-T", "json", "-Y", "kafka").stdout)[0]["_source"]["layers"]
    assert {"kafka", "kparse"} <= layers.keys()


def test_transcript(c):
    path = three_records(c)
    text = run(c, path, "-2", "-q", "-z", "kparse,transcript,0").stdout
    contains(
        text,
        "->  Produce v7 Request",
        "<-  Produce v7 Response",
        "header größe.: 0x00ff (binary)",
        "value: two\n        | lines",
    )
    contains(text, "orders-0@70\n      key: a1\n      header tenant: acme\n")
    contains(run(c, path, "-q", "-z", "kparse,transcript,tcp.port==1").stdout, "No Kafka messages")
    hostile = "\x1b[2J\x9b"
    path = capture(c, produce([{"records": [{"key": hostile, "headers": [[hostile, hostile]]}]}], topic=hostile))
    assert not {"\x1b", "\x9b"} & set(run(c, path, "-q", "-z", "kparse,transcript").stdout)


def test_typed_headers(c):
    # The AMQP string was written by azure-eventhub 5.15.1.
    headers = [
        ["kafka_dlt-original-offset", {"hex": f"{404269:016x}"}],
        ["device", {"hex": "a10770756d702d3137"}],
        ["tries", {"hex": "0300"}],
        ["size", {"hex": "01"}],
    ]
    path = capture(c, produce([{"records": [{"value": "v", "headers": headers}, {"value": "other"}]}]))
    types = "-okparse.header_types:tri*=int-le, size=int32"
    equal(values(c, path, "kparse.record.header.value.decoded", types), ["404269", "pump-17", "3"])
    equal(values(c, path, "kparse.record.header.value.number", types), ["404269", "3"])
    equal(values(c, path, "kparse.record.header.value.notOfType", types), ["int32"])
    equal(values(c, path, "kparse.record.value.text", types, "-okparse.only_header:tries: 3"), ["v"])
    contains(run(c, path, "-V").stdout, "Header device: pump-17", "· kafka_dlt-original-offset=404269, ")
    for test in ('.decoded == "device: pump-17"', ' == "device: a10770756d702d3137"', ".value.number > 400000"):
        equal(c.count(path, f"kparse.record.header{test}"), 1)


def test_headers_read_the_same_in_every_view(c):
    labels = {
        "kafka_dlt-original-offset": ({"hex": f"{4711:016x}"}, "4711"),
        "tries": ({"hex": "0300"}, "3"),
        "binary": ({"hex": "00ff"}, "0x00ff (binary)"),
        "absent": (None, "null"),
        "word": ("null", '"null"'),
        "blank": ("", "(empty)"),
        "tenant": ("acme", "acme"),
    }
    record = {"value": "v", "headers": [[name, value] for name, (value, _) in labels.items()]}
    options = "-2", "-okparse.header_types:tries=int-le"

    def shows(prefix, text):
        contains(text, *(f" {prefix} {name}: {label}\n" for name, (_, label) in labels.items()))

    path = capture(c, produce([{"records": [record]}]))
    for view in "kparse,transcript,0", "follow,kparse,ascii,0":
        shows("header", run(c, path, *options, "-q", "-z", view).stdout)
    for changes in {}, {"wrong": {"headerCount": len(labels) + 1}}:
        tree = run(c, capture(c, produce([{"records": [{**record, **changes}]}])), *options, "-V").stdout
        shows("Header", tree)


def test_follow_stream(c):
    def follow(path, *formats):
        return run(c, path, "-2", "-q", *(f"-zfollow,kparse,{name},0" for name in formats)).stdout

    path = three_records(c)
    contains(follow(path, "ascii"), "->  Produce v7 Request", "orders-0@70\n      key: a1\n      header tenant: acme\n")
    messages = values(c, path, "tcp.payload")
    for formats in ("raw",), ("raw", "ascii"):
        contains(follow(path, *formats), *(message.replace(":", "") for message in messages))
    assert "Produce" not in follow(path, "hex")

    token = base64.b64encode(b"\0ann\0hunter2").decode()
    login = {"request": "SaslAuthenticate", "version": 1, "body": {"authBytes": token}, "answer": {}}
    text = follow(capture(c, login), "ascii")
    assert "SaslAuthenticate" in text and "hunter2" not in text

    # A few compressed bytes can stand for any amount of text.
    large = produce([{"codec": "gzip", "records": [{"value": "v" * 100_000}] * 30}])
    text = follow(capture(c, *[large] * 5), "ascii")
    equal((text.count("Only the first 8 MiB are shown"), len(text) >> 20), (1, 8))


def test_datadog_trace_id(c):
    headers = [["x-datadog-trace-id", "9532127138774266268"], ["x-datadog-tags", "_dd.p.tid=6955b90000000000"]]
    path = capture(c, produce([{"records": [{"value": "v", "headers": headers}]}]))
    equal(values(c, path, "kparse.record.traceId"), ["6955b900000000008448eb211c80319c", "9532127138774266268"])
