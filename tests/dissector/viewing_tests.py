# SPDX-License-Identifier: GPL-2.0-or-later
"""One result, however a capture is viewed: in any order, at any time, in one pass or two, with or without lint."""

import json
import os
import random
import subprocess
from collections import Counter
from contextlib import contextmanager

import pdml
from growth import Sharkd
from traffic import capture, contains, equal, fetch, produce, run, values

FILTERS = (
    "kparse.topic",
    "kparse.record",
    "kparse.record.fetchedIn || kparse.record.producedIn",
    "kparse.response_in",
    "kparse.responseMissing",
    "kparse.FetchResponse.responses.partitions.highWatermark > 0",
    "kparse.lost || kparse.skipped",
)


@contextmanager
def sharkd(c, path, *settings):
    command, c.shark.command = c.shark.command, ["sharkd"]
    with c.shark.start("-", stdin=True) as process:
        c.shark.command = command
        session = Sharkd(process)
        for name, value in settings:
            session.call("setconf", name=name, value=value)
        session.call("load", file=c.shark.readable(path))
        yield session


def labels(node):
    yield node.get("l", "")
    for child in node.get("n", ()):
        yield from labels(child)


def visible_labels(node):
    if not node.hidden:
        yield node.label or node.show or ""
        for child in node.children:
            yield from visible_labels(child)


def tree_of(session, packet):
    tops = session.call("frame", frame=packet, proto=True)["result"]["tree"]
    return [label for top in tops if top.get("l", "").startswith("Kafka (kparse)") for label in labels(top)]


def packets_matching(session, text):
    return [row["num"] for row in session.call("frames", filter=text, column0="0")["result"]]


def view(c, path, seed, *settings):
    """Each packet's tree and each filter's packets, asked for twice in a random order."""
    with sharkd(c, path, *settings) as session:
        questions = [*range(1, session.call("status")["result"]["frames"] + 1), *FILTERS] * 2
        random.Random(seed).shuffle(questions)
        answers = {}
        for turn, question in enumerate(questions):
            if isinstance(question, int):
                answer = tree_of(session, question)
            else:
                # sharkd remembers the result of each filter text.
                answer = packets_matching(session, f"({question}) && frame.number != {10**8 + turn}")
            assert answers.setdefault(question, answer) == answer, f"{path}: {question} has changed"
        return answers


def two_passes(c, path):
    with c.shark.start("-2", "-n", "-r", c.shark.readable(path), "-T", "pdml", "-J", "kparse") as process:
        answers = {
            packet.number: [label for top in packet.frames for label in visible_labels(top)]
            for packet in pdml.packets(process.stdout, skip=())
        }
    for text in FILTERS:
        answers[text] = [int(number) for number in values(c, path, "frame.number", "-2", "-Y", text)]
    return answers


def secrets_come_first(path):
    """Whether a pcapng file has TLS secrets before its first interface, which editcap 4.0 cannot copy."""
    with open(path, "rb") as file:
        kind, length = file.read(4), int.from_bytes(file.read(4), "little")
        if kind != b"\n\r\r\n":
            return False
        file.seek(length)
        return file.read(4) == b"\n\0\0\0"


def edited(c, path, *arguments, keep=()):
    """A copy by editcap: `arguments` are its options, and `keep` are ranges of packets."""
    copy = c.scratch("edited-" + os.path.basename(path))
    if secrets_come_first(path):
        rewritten = c.scratch("rewritten.pcapng")
        subprocess.run(["tshark", "-Qn", "-r", path, "-w", rewritten], capture_output=True, check=True)
        path = rewritten
    subprocess.run(["editcap", *arguments, "-r" if keep else "-Fpcapng", path, copy, *keep], check=True)
    os.chmod(copy, 0o644)
    return copy


def packet_count(path):
    return int(subprocess.run(["capinfos", "-Tcr", "-M", path], capture_output=True, check=True).stdout.split()[-1])


def variants(c, path, chance):
    """The capture whole, from the middle to the middle, and that with a tenth of its packets dropped."""
    count = packet_count(path)
    first, last = chance.randrange(count // 8, count // 2) + 1, count - chance.randrange(count // 8 + 1)
    yield path
    yield edited(c, path, keep=[f"{first}-{last}"])
    dropped = sorted(chance.sample(range(first, last), min(400, (last - first) // 10)))
    starts = [first, *(number + 1 for number in dropped)]
    ends = [*(number - 1 for number in dropped), last]
    yield edited(c, path, keep=[f"{a}-{b}" for a, b in zip(starts, ends, strict=True) if a <= b])


def test_order_of_visits(c):
    chance = random.Random(1)
    busy = os.path.join(c.source, "samples", "incidents", "broker-stall.pcap.zst")
    names = ("java-4.3-headers-lz4.pcap", "librdkafka-share-group.pcap", "lost-packets.pcap")
    window = c.scratch("window.pcap")
    os.rename(edited(c, busy, keep=["9000-9700"]), window)
    for source in (window, *map(c.sample, names)):
        for path in variants(c, source, chance):
            expected = two_passes(c, path)
            assert expected["kparse.topic"], path
            for seed in (1, 2):
                for question, answer in view(c, path, seed).items():
                    different = [pair for pair in zip(answer, expected[question], strict=False) if pair[0] != pair[1]]
                    assert answer == expected[question], f"{path}: {question}: {different[:2] or answer}"
            with_lint = view(c, path, 3, ("kparse.lint", "TRUE"))
            equal([with_lint[text] for text in FILTERS], [expected[text] for text in FILTERS])


def messages_in_one_pass(c, path, *options):
    """Each message's two ports, correlation id and size."""
    names = ("tcp.srcport", "tcp.dstport", "kafka.correlation_id", "kafka.len")
    done = c.shark.run(
        "-n", "-r", c.shark.readable(path), "-Y", "kafka.len", "-Tjson", *options, *[f"-e{n}" for n in names]
    )
    found = Counter()
    for packet in json.loads(done.stdout):
        fields = packet["_source"]["layers"]
        ports = frozenset(int(fields[name][-1]) for name in names[:2])
        found.update(
            (ports, int(number), int(size))
            for number, size in zip(*(fields.get(n, ()) for n in names[2:]), strict=False)
        )
    return found


def check_one_pass(c, path):
    """Returns the number of messages that were compared."""
    listing = subprocess.run([c.kparse, "frames", "--format", "ndjson", path], capture_output=True, check=True)
    whole, brokers, with_hole = Counter(), set(), set()
    for line in map(json.loads, listing.stdout.splitlines()):
        if line["kind"] == "gap":
            with_hole.add(line["conversation"])
        if line["kind"] in ("request", "response") and "error" not in line and line["conversation"] not in with_hole:
            client, server = (int(line[end].rsplit(":", 1)[1]) for end in ("client", "server"))
            whole[frozenset((client, server)), line["correlationId"], line["size"]] += 1
            brokers.add(server)
    ports = ("-o", "kparse.tcp.port:" + ",".join(map(str, brokers | {9092})))
    expected = whole & messages_in_one_pass(c, path, *ports, "-o", "kparse.give_way:TRUE")
    missing = expected - messages_in_one_pass(c, path, *ports)
    assert not missing, f"{path}: one pass lacks {missing.total()} messages, such as {list(missing)[:3]}"
    return expected.total()


def check_one_pass_of(c, paths):
    chance, compared = random.Random(1), 0
    for source in paths:
        count = packet_count(source)
        compared += check_one_pass(c, source)
        compared += check_one_pass(c, edited(c, source, keep=[f"{chance.randint(count // 8, count // 2) + 1}-{count}"]))
    assert compared > 20 * len(paths), compared


def test_one_pass(c):
    check_one_pass_of(c, c.samples())


def test_one_pass_of_real_captures(c):
    check_one_pass_of(c, c.need_shared("real"))


def metadata(at):
    return {"request": "Metadata", "version": 12, "body": {"topics": []}, "answer": {}, "at": at}


def test_quiet_connections(c):
    """Each message is shown although few packets follow it."""
    for client_id in ("app", None):
        path = capture(c, metadata("1s"), metadata("31s"), handshake=False, close="open", clientId=client_id)
        equal(c.fields(path, "kparse.api", filter="kafka"), [["Metadata"]] * 4)
    path = capture(c, metadata("1s"), {"gap": 50}, metadata("31s"), metadata("61s"), close="open")
    equal(values(c, path, "kparse.api"), ["Metadata"] * 6)


def test_the_port_names_the_client(c):
    """The capture begins within a response. The request would also fit as a response, and the reverse."""
    body = {"groupId": "grp", "generationId": 1, "memberId": "mem"}
    heartbeat = {"request": "Heartbeat", "version": 1, "body": body, "answer": {}, "correlationId": 7, "at": "1s"}
    for start in ("41414141", "00100000"):
        tail = {"bytes": start + "78" * 40, "from": "server"}
        path = capture(c, tail, heartbeat, handshake=False, close="open", clientId="cli")
        equal(values(c, path, "kparse.api"), ["Heartbeat"] * 2)
        listing = subprocess.run([c.kparse, "frames", "--format", "ndjson", path], capture_output=True, check=True)
        equal(
            [line["api"] for line in map(json.loads, listing.stdout.splitlines()) if "api" in line], ["Heartbeat"] * 2
        )


def test_cut_message(c):
    """The date of a capture makes no difference."""
    batches = [{"records": [{"value": "whole"}]}, {"records": [{"value": "x" * 3000}]}]
    for start in ("2020-01-01T00:00:00Z", "2037-01-01T00:00:00Z"):
        whole = capture(c, fetch(batches), start=start, mss=1000, acks=False, close="open")
        path = edited(c, whole, keep=[f"1-{packet_count(whole) - 2}"])
        equal(values(c, path, "kparse.record.value.text", "-2"), ["whole"])
        contains(run(c, path, "-2").stdout, "Response (id 0) [incomplete] · orders [0] · 1 record")


def test_preferences_take_effect_at_once(c):
    path = capture(c, produce([{"records": [{"key": "a"}, {"key": "b"}, {"key": "c"}]}]))
    with sharkd(c, path) as session:
        packet = packets_matching(session, "kparse.record")[0]
        for name, value, records, info in (
            ("kparse.only_key", "b", 1, "3 records (2 hidden by kparse.only_key)"),
            ("kparse.only_key", "*", 3, "3 records"),
            ("kparse.max_records", "2", 2, "3 records (1 hidden by kparse.max_records)"),
        ):
            session.call("setconf", name=name, value=value)
            equal(sum(label.startswith("Record [") for label in tree_of(session, packet)), records)
            shown = session.call("frame", frame=packet, columns=True)["result"]["col"][-1]
            assert shown.endswith(info), shown


def test_a_question_mark_is_one_character(c):
    keys = ["Müller", "Miller", "Mueller", "M日ller", "日", "[a]", {"hex": "4dff6c6c6572"}, {"hex": "01c3bc02"}]
    path = capture(c, produce([{"records": [{"key": key, "value": str(i)} for i, key in enumerate(keys)]}]))
    for pattern, expected in (("M?ller", "0136"), ("M??ller", "2"), ("?", "4"), ("*??", "0123567"), ("[a]", "5")):
        equal(values(c, path, "kparse.record.value.text", "-o", f"kparse.only_key:{pattern}"), list(expected))
        command = [c.kparse, "records", "--key", pattern, "-f", "%s", path]
        equal(subprocess.run(command, capture_output=True, check=True, text=True).stdout, expected)


def test_aborted_records(c):
    """As in Kafka's consumer, a transaction is aborted from its listed first offset to its producer's marker."""

    def batch(offset, producer, marker=None):
        record = {"control": marker} if marker else {"value": f"v{offset}"}
        flags = {"transactional": True, "control": marker is not None}
        return {"baseOffset": offset, "producerId": producer, "producerEpoch": 0, "records": [record], **flags}

    log = [batch(0, 7), batch(1, 7, "COMMIT"), batch(2, 7), batch(3, 8), batch(4, 7), batch(5, 7, "ABORT")]
    log += [batch(6, 7), batch(7, 8, "COMMIT"), {"baseOffset": 8, "records": [{"value": "v8"}]}]
    step = fetch(log, later=[{"topic": "other", "partitions": [{"records": log}]}])
    step["answer"]["responses"][0]["partitions"][0]["abortedTransactions"] = [{"producerId": 7, "firstOffset": 2}]
    path = capture(c, step)
    listing = subprocess.run([c.kparse, "records", "--format", "ndjson", path], capture_output=True, check=True).stdout
    for lines in (values(c, path, "kparse.record.json"), listing.splitlines()):
        records = map(json.loads, lines)
        equal([(r["topic"], r["offset"]) for r in records if r["fate"] == "aborted"], [("orders", 2), ("orders", 4)])
    equal(values(c, path, "kparse.record.fate").count("aborted"), 2)
    contains(run(c, path, "-PV").stdout, "(2 aborted)", "orders-0@4 (aborted) · value v4")
