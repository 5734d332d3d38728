#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Damaged captures with a known result: every intact frame is found, none invented, the loss is counted.

NAME.truth.json lists the frames of the undamaged streams, and whether the capture still holds each of them.
"""

import json
from collections import Counter, defaultdict

from kit import conformance
from kit.conformance import address


def by_conversation(dump):
    """(client, server) -> [{'request': frames, 'response': frames}, ...] in order of connection number."""
    convs = {}
    for d in dump:
        ends = address(d["client"]), address(d["server"])
        c = convs.setdefault(d["conversation"], {"ends": ends, "request": [], "response": []})
        if c["ends"] != ends:
            raise ValueError(f"conversation {d['conversation']} has other ends in packet {d['packet']}")
        if d["kind"] in ("request", "response"):
            c[d["kind"]].append(d)
        elif d["kind"] == "sasl":
            c["request" if d["from"] == "client" else "response"].append(d)
    out = defaultdict(list)
    for n in sorted(convs):
        out[convs[n]["ends"]].append(convs[n])
    return out


def shift(ours, truth):
    """What to add to our offsets where the capture lacks the start of the connection: the most common difference of
    frames that look the same."""
    places = defaultdict(list)
    for t in truth:
        places[t["length"], t["correlationId"]].append(t["offset"])
    votes = Counter(p - d["offset"] for d in ours for p in places[d["size"], d.get("correlationId")])
    return votes.most_common(1)[0][0] if votes else None


def describe(t, kind):
    api = f" api {t['apiKey']} v{t['apiVersion']}" if kind == "request" else ""
    return f"{kind} at {t['offset']}, {t['length']} bytes, #{t['correlationId']}{api}"


def excused(t, kind, conv):
    """A response that is intact, but nothing tells what it is: its request is lost and so are the bytes before it,
    or there is hardly anything else in its connection."""
    if kind != "response" or t["requestIntact"]:
        return False
    return (
        not t["contiguous"]
        or not conv["synSeen"]
        or not any(r["intact"] for r in conv["requests"])
        and sum(r["intact"] for r in conv["responses"]) < 3
    )


def with_header(frames, kind, conv):
    """Frames that are damaged, but stand at a known place (all headers before them are there, from the start of the
    connection) with their own header: size, correlation id, for requests API and version. "head": bytes of it that
    the capture has before the first that it lacks."""
    out, known = set(), conv["synSeen"]
    for t in frames:
        if (
            known
            and not t["intact"]
            and not t.get("conflict")
            and t["correlationId"] is not None
            and t.get("head", 0) >= (12 if kind == "request" else 8)
        ):
            out.add(id(t))
        known = known and (t["intact"] or t.get("head", 0) >= 4)
    return out


def check_direction(ours, conv, kind, who):
    problems = []
    truth, requests = conv[kind + "s"], conv["requests"]
    headed = with_header(truth, kind, conv)
    reused = Counter(r["correlationId"] for r in requests)
    delta = 0 if conv["synSeen"] else shift(ours, truth)
    at = defaultdict(list)
    for d in ours:
        at[d["offset"] + (delta or 0)].append(d)
    for t in truth:
        found = at.pop(t["offset"], [])
        if len(found) > 1:
            problems.append(f"{who}: {describe(t, kind)}: given {len(found)} times")
        if not found:
            if t["intact"] and not excused(t, kind, conv):
                problems.append(f"{who}: missing {describe(t, kind)}")
            elif id(t) in headed:
                problems.append(f"{who}: missing {describe(t, kind)}: bytes of it are lost, but its header is there")
            continue
        d = found[0]
        if t.get("conflict"):
            continue  # which of two versions is true nobody knows
        if d["size"] != t["length"]:
            problems.append(f"{who}: {describe(t, kind)}: size {d['size']}")
        if not t["intact"]:
            if d["kind"] != "sasl" and "error" not in d and not t.get("incompleteInSource"):
                problems.append(f"{who}: {describe(t, kind)}: given as whole, but bytes are missing")
            elif d["kind"] != "sasl" and "error" in d and d["error"]["code"] not in ("lost", "cut"):
                problems.append(f"{who}: {describe(t, kind)}: error code {d['error']['code']}, but bytes are missing")
            elif id(t) in headed and d["kind"] != "sasl" and d["correlationId"] != t["correlationId"]:
                problems.append(f"{who}: {describe(t, kind)}: correlation id {d['correlationId']}")
            elif (
                id(t) in headed
                and kind == "request"
                and d["kind"] != "sasl"
                and (d["apiKey"], d["version"]) != (t["apiKey"], t["apiVersion"])
            ):
                problems.append(f"{who}: {describe(t, kind)}: api {d['apiKey']} v{d['version']}")
            continue
        if d["kind"] == "sasl":
            if t["apiKey"] is not None and kind == "request":
                problems.append(f"{who}: {describe(t, kind)}: taken for a SASL token")
            continue
        if d["correlationId"] != t["correlationId"]:
            problems.append(f"{who}: {describe(t, kind)}: correlation id {d['correlationId']}")
        r = t if kind == "request" else requests[t["request"]] if t["requestIntact"] else None
        if kind == "response" and reused[t["correlationId"]] > 1 and not all(q["intact"] for q in requests):
            r = None  # a client that uses the same id for all, and some are lost: which is which can't be known
        if r and (d["apiKey"], d["version"]) != (r["apiKey"], r["apiVersion"]):
            problems.append(
                f"{who}: {describe(t, kind)}: api {d['apiKey']} v{d['version']}, truth {r['apiKey']} v{r['apiVersion']}"
            )
    for frames in at.values():
        for d in frames:
            problems.append(
                f"{who}: invented {kind}: packet {d['packet']}, offset {d['offset']}, "
                f"{d['size']} bytes, #{d.get('correlationId')} {d.get('api')}"
            )
    return problems


def tail(frames):
    """Bytes of the frames at the end of a direction that left no trace: neither a later byte nor an ACK need tell
    of them."""
    n = 0
    for t in reversed(frames):
        if t["intact"]:
            break
        n += 4 + t["length"]
        if t["anyPacket"] is not None:
            break
    return n


# What a capture can't show: bytes before its start, after its end, or of a direction that isn't in it.
UNSEEN = {"one-way", "midstream", "head", "file:cut"}


def check(truth, dump, report):
    problems = []
    ours, taken, lost, unseen = by_conversation(dump), Counter(), 0, 0
    for t in truth["conversations"]:
        ends = address(t["client"]), address(t["server"])
        who = f"{t['client']} > {t['server']}"
        mine = ours.get(ends, [])
        n = taken[ends]
        taken[ends] += 1
        if n < len(mine):
            c = mine[n]
        elif ours.get(ends[::-1]) and any(c["request"] or c["response"] for c in ours[ends[::-1]]):
            problems.append(f"{who}: client and server are swapped")
            continue
        else:
            c = {"request": [], "response": []}
        if not t["kafka"]:
            if c["request"] or c["response"]:
                problems.append(f"{who}: isn't Kafka, ours has {len(c['request']) + len(c['response'])} frames")
            continue
        problems += check_direction(c["request"], t, "request", who)
        problems += check_direction(c["response"], t, "response", who)
        if c["request"] or c["response"] or not all(excused(r, "response", t) for r in t["responses"] if r["intact"]):
            lost += sum(t["lostBytes"].values())
            unseen += tail(t["requests"]) + tail(t["responses"])
    for ends, mine in ours.items():
        for c in mine[taken[ends] :]:
            if (c["request"] or c["response"]) and not taken[ends[::-1]]:
                problems.append(
                    f"invented conversation {ends[0]} > {ends[1]} with {len(c['request']) + len(c['response'])} frames"
                )
    done = {o[0].lstrip("-") for o in truth["transforms"]}
    if not done & UNSEEN:
        seen = report["seen"]["lostBytes"]
        if not lost - unseen <= seen <= lost:
            problems.append(
                f"lostBytes: ours {seen}, truth {lost}"
                + (f" of which {unseen} at the ends of streams may show nowhere" if unseen else "")
            )
    return problems


def main():
    args = conformance.parser(__doc__).parse_args()
    tally = conformance.Tally(args)
    for path in conformance.files(args, "*.truth.json"):
        name = path.name.removesuffix(".truth.json")
        if not conformance.wanted(args, name):
            continue
        truth = conformance.load(path)
        files = [path.parent / file for file in truth["files"]]
        with tally.guard(name):
            dump = conformance.ndjson(
                conformance.run(args, "dump", "--format", "ndjson", "--records", "none", *files), "dump"
            )
            report = json.loads(conformance.run(args, "report", "--format", "json", *files))
            tally.add(name, check(truth, dump, report))
    tally.end()


if __name__ == "__main__":
    main()
