#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Compares real captures with the broker's request log and the applications' own records.

Every logged request must be in `dump` with the same bodies and a plausible latency, with secrets redacted. Frames and
gaps must cover each stream. Every logged record must be in `records`, and none may be invented. TLS connections must
be reported as such. tests/data/README.md explains the manifest's flags.
"""

import base64
import hashlib
import os
import re
import tempfile
from collections import Counter, defaultdict
from datetime import datetime

from kit import conformance
from kit.conformance import address

REDACTED = "(redacted)"
# The fields that are redacted unless --secrets show is given, (API key, name), and the values of configs with such
# names. Nothing else may be.
SECRETS = {
    (36, "authBytes"),
    (38, "hmac"),
    (39, "hmac"),
    (40, "hmac"),
    (41, "hmac"),
    (51, "salt"),
    (51, "saltedPassword"),
}
CONFIGS = {19, 32, 33, 44}  # CreateTopics, DescribeConfigs, AlterConfigs, IncrementalAlterConfigs
SENSITIVE = re.compile(
    r"password|secret|jaas|credential|token|private|keystore\.key|truststore\.certificates"
    r"|user\.info|account\.key|connection\.string"
)
# Kafka's own configs with such names whose type is not PASSWORD.
HARMLESS = re.compile(r"password\.encoder\.(?!secret|old\.secret)|delegation\.token\..*\.ms$")


def is_sensitive(config):
    return SENSITIVE.search(config) and not HARMLESS.match(config)


def is_secret(key, struct, name):
    return (
        (key, name) in SECRETS
        or key in CONFIGS
        and name == "value"
        and bool(struct.get("isSensitive") or is_sensitive(struct.get("name") or ""))
    )


def nanoseconds(t):
    """RFC 3339, UTC, nine decimals."""
    return int(datetime.fromisoformat(t[:19] + "+00:00").timestamp()) * 10**9 + int(t[20:29])


def client_of(d):
    if d.get("wireClient"):  # the broker's client is a TLS terminator; this is who spoke to that
        return address(d["wireClient"])
    if not d.get("client"):  # only in the log's "connection": server-client-number[-processor]
        d["client"] = d["raw"]["connection"].split("-")[1]
    return address(d["client"])


def frame_key(d):
    return client_of(d), d["apiKey"], d["version"], d["correlationId"], d["clientId"] or ""


# ---- bodies: ours against the request log --------------------------------------------------

# Fields that a later release renamed (the bytes are the same): the log has the name of its own release. (API key,
# name) or (API key, name of the array around it, name) -> one name.
RENAMED = {
    (1, "partitionResponses"): "partitions",  # Fetch response, to 2.8
    (1, "partition"): "partitionIndex",
    (1, "recordSetSizeInBytes"): "recordsSizeInBytes",
    (4, "zkVersion"): "partitionEpoch",  # LeaderAndIsr request, to 3.1
    (6, "zkVersion"): "partitionEpoch",  # UpdateMetadata request, to 3.1
    (24, None, "transactionalId"): "v3AndBelowTransactionalId",  # AddPartitionsToTxn v0-3, to 3.4
    (24, None, "producerId"): "v3AndBelowProducerId",
    (24, None, "producerEpoch"): "v3AndBelowProducerEpoch",
    (24, None, "topics"): "v3AndBelowTopics",
    (24, None, "results"): "resultsByTopicV3AndBelow",
    (24, "resultsByTopicV3AndBelow", "results"): "resultsByPartition",
    (24, "resultsByPartition", "errorCode"): "partitionErrorCode",
    (28, "generationId"): "generationIdOrMemberEpoch",  # TxnOffsetCommit request, to 4.3
    (8, "generationId"): "generationIdOrMemberEpoch",  # OffsetCommit request, to 3.4
    (35, "topics", "partitionIndex"): "partitions",  # DescribeLogDirs request, to 2.8
    (43, "topicPartitions", "partitionId"): "partitions",  # ElectLeaders request, to 2.8
    (52, "candidateEpoch"): "replicaEpoch",  # Vote request, to 3.9
    (52, "candidateId"): "replicaId",
    (56, "name"): "topicName",  # AlterPartition, when it was AlterIsr
    (56, "currentIsrVersion"): "partitionEpoch",
    (88, "acceptableRecoveryLagLegacy"): "acceptableRecoveryLag",  # StreamsGroupHeartbeat response v0, since 4.4
}


def skip(path, ours, theirs):
    if path.endswith(".decoded") or theirs is ANY:
        return True
    # "[hidden]" is Kafka's, for sensitive values in AlterConfigs and IncrementalAlterConfigs.
    return isinstance(theirs, Secret) and (
        ours == REDACTED or conformance.same(ours, theirs.value) or theirs.value == "[hidden]"
    )


class Secret(str):
    """A value of the log's that ours may hide."""

    def __new__(cls, value):
        s = super().__new__(cls, value or "")
        s.value = value
        return s


def with_secrets(body, key):
    if isinstance(body, dict):
        return {
            k: Secret(v)
            if (v is None or isinstance(v, str)) and (is_secret(key, body, k) or v == "[hidden]")
            else with_secrets(v, key)
            for k, v in body.items()
        }
    return [with_secrets(v, key) for v in body] if isinstance(body, list) else body


def leaks(dump):
    """Secrets that the dump shows without being asked to."""
    out = []

    def walk(d, j):
        if isinstance(j, dict):
            for k, v in j.items():
                if is_secret(d["apiKey"], j, k) and v not in (None, "", REDACTED):
                    out.append(
                        f"secret shown: packet {d['packet']}: {d['api']} {d['kind']}: "
                        f"{k} of {j.get('name') or 'its struct'}"
                    )
                walk(d, v)
        elif isinstance(j, list):
            for v in j:
                walk(d, v)

    for d in dump:
        if d["kind"] == "sasl" and d["token"] != REDACTED:
            out.append(f"secret shown: packet {d['packet']}: SASL token")
        elif d.get("body"):
            walk(d, d["body"])
    return out


def plain(body, key, around=None):
    """A body in one shape for both sides: a records object {"sizeInBytes":N} becomes NAMESizeInBytes, one name for
    each field."""
    if isinstance(body, dict):
        out = {}
        for k, v in body.items():
            new = RENAMED.get((key, around, k)) or RENAMED.get((key, k), k)
            k = k if new in body else new
            if isinstance(v, dict) and "sizeInBytes" in v:
                out[k + "SizeInBytes"] = v["sizeInBytes"]
            else:
                out[k] = plain(v, key, k)
        return out
    if isinstance(body, list):
        return [plain(v, key, around) for v in body]
    return body


def logged(entry, part):
    """The log's body; None where it says nothing about the bytes."""
    body = entry["raw"].get(part)
    if body is None:
        return None
    # A broker reads an ApiVersions request of a version that it doesn't know as version 0: an empty body.
    if part == "request" and entry["apiKey"] == 18 and (entry["raw"].get("response") or {}).get("errorCode") == 35:
        return None
    # An acks=0 Produce is logged with a response that never goes out.
    if part == "response" and entry["apiKey"] == 0 and entry["raw"]["request"].get("acks") == 0:
        return None
    body = with_secrets(plain(body, entry["apiKey"]), entry["apiKey"])
    # ShareFetch and FetchSnapshot are logged with serializeRecords on, which prints "" whatever the records: no
    # size to compare.
    if part == "response" and entry["apiKey"] in (59, 78):
        for t in body.get("responses" if entry["apiKey"] == 78 else "topics", []):
            for p in t.get("partitions", []):
                for name in ("records", "unalignedRecords"):
                    if p.get(name) == "":
                        del p[name]
                        p[name + "SizeInBytes"] = ANY
    return body


ANY = object()


def compare_bodies(entry, req, resp, complete):
    out = []
    for part, frame in (("request", req), ("response", resp)):
        theirs = logged(entry, part)
        if theirs is None or frame is None:
            continue
        if part == "response" and entry.get("answered") is False:
            continue  # began, but the client closed before it was all sent
        if frame.get("error"):
            if not complete or frame.get("cut"):
                continue  # by the capture, or the connection ended in it
            out.append(f"{part}: packet {frame['packet']}: not decoded: {frame['error']}")
            continue
        out += [
            f"{part}: packet {frame['packet']}: {d}"
            for d in conformance.differences(plain(frame["body"], frame["apiKey"]), theirs, "", skip)
        ]
    return out


def check_requests(entry, log, dump):
    """log: the broker's lines, dump: our frames; returns problems and how many were compared."""
    problems = leaks(dump)
    places = Counter(
        (d["kind"], d["conversation"], d["offset"], d["packet"]) for d in dump if d["kind"] in ("request", "response")
    )
    problems += [
        f"given {n} times: {k} at offset {o} of conversation {c}, packet {p}"
        for (k, c, o, p), n in places.items()
        if n > 1
    ]
    responses = {}
    for d in dump:
        if d["kind"] == "response" and d["api"] is not None:
            responses.setdefault((d["conversation"], d["correlationId"], d["requestPacket"]), []).append(d)
    ours = defaultdict(list)
    for d in dump:
        if d["kind"] == "request":
            answers = responses.get((d["conversation"], d["correlationId"], d["packet"]), [])
            ours[frame_key(d)].append((d, answers.pop(0) if answers else None))
    compared, times = 0, []
    for e in log:
        if e.get("unparsed"):  # a text line of an old broker that nobody could take apart
            continue
        raw = e.get("raw") or {}
        if raw.get("isForwarded"):  # came inside an Envelope, isn't a frame of its own
            continue
        found = ours.get(frame_key(e))
        if not found and e["clientId"] is None:  # text logs don't tell it for some requests
            found = next((f for k, f in ours.items() if k[:4] == frame_key(e)[:4]), None)
        what = f"{e['apiName']} v{e['version']} #{e['correlationId']} from {e['client']} ({e['clientId']})"
        if not found:
            if entry.get("complete") is not False:
                problems.append(f"missing: {what}")
            continue
        compared, only = compared + 1, len(found) == 1
        # The same client may use a correlation id twice: take the frame that fits best.
        tries = [
            (compare_bodies(e, *f, entry.get("complete") is not False) if raw else [], i) for i, f in enumerate(found)
        ]
        diffs, i = min(tries, key=lambda t: len(t[0]))
        req, resp = found.pop(i)
        if only and resp and e.get("totalTimeMs") is not None and e.get("answered") is not False:
            times.append((e, req, resp))
        if diffs:
            problems.append(
                f"{what}: "
                + ("\n           " if conformance.FULL else "; ").join(diffs if conformance.FULL else diffs[:2])
                + (f" (+{len(diffs) - 2})" if len(diffs) > 2 and not conformance.FULL else "")
            )
        elif (
            raw
            and logged(e, "response") is not None
            and resp is None
            and e.get("answered") is not False
            and entry.get("complete") is not False
        ):
            problems.append(f"{what}: its response is missing")
    problems += check_times(times, dump)
    if entry.get("complete") is not False:
        problems += check_tiles(dump)
    if entry.get("complete") is True:
        logged_clients = {client_of(e) for e in log if not e.get("unparsed")}
        extra = [d for v in ours.values() for d, answer in v if must_be_logged(d, answer, dump, logged_clients)]
        problems += [
            f"extra: packet {d['packet']}: {d['api']} v{d['version']} #{d['correlationId']} "
            f"from {d['client']} is not in the log"
            for d in extra
        ]
    return problems, compared


def must_be_logged(d, answer, dump, logged_clients):
    """authentication, and what the broker refuses by closing the connection, isn't in its request log."""
    if d.get("error") or answer is None and not (d["apiKey"] == 0 and (d.get("body") or {}).get("acks") == 0):
        return False
    if d["apiKey"] == 18:  # before a SaslHandshake, or where none ever came
        return client_of(d) in logged_clients and not any(
            x["kind"] == "request"
            and x["apiKey"] == 17
            and x["conversation"] == d["conversation"]
            and x["offset"] > d["offset"]
            for x in dump
        )
    return d["apiKey"] not in (17, 36)


def check_times(pairs, dump):
    """latencyNs against our own times, and against the broker's clock. The broker's total begins when it reads the
    request, which it does after it has answered the one before on that connection, and ends some time after the
    response is on the wire (sendTimeMs)."""
    out, late, before, last = [], [], {}, {}
    requests = defaultdict(list)
    for d in dump:
        if d["kind"] == "request":
            requests[d["conversation"], d["correlationId"], d["packet"]].append(nanoseconds(d["time"]))
        elif d["kind"] == "response":
            end = nanoseconds(d["time"])
            before[d["conversation"], d["offset"]] = last.get(d["conversation"], 0)
            last[d["conversation"]] = end
            unfinished = d["latencyNs"] is None and d.get("error", {}).get("code") in ("cut", "lost")
            if (
                d["api"] is not None
                and not unfinished
                and d["latencyNs"]
                not in [end - t for t in requests[d["conversation"], d["correlationId"], d["requestPacket"]]]
            ):
                out.append(
                    f"packet {d['packet']}: {d['api']} response #{d['correlationId']}: "
                    f"latencyNs {d['latencyNs']} is not the time between request and response"
                )
    for e, req, resp in pairs:
        if resp["latencyNs"] is None:
            continue
        what = (
            f"packet {req['packet']}: {req['api']} #{req['correlationId']}: {resp['latencyNs'] / 1e6:.3f} ms, "
            f"in the log {e['totalTimeMs']} ms"
        )
        sent = re.search(r"sendTime:([\d.]+)", e.get("rawText") or "")
        sent = e["raw"].get("sendTimeMs") if e.get("raw") else float(sent[1]) if sent else None
        if sent is not None and resp["latencyNs"] / 1e6 < e["totalTimeMs"] - sent - 2:
            out.append(f"latency too small: {what}, {sent} of them for sending")
        started = max(nanoseconds(req["time"]), before[resp["conversation"], resp["offset"]])
        if (nanoseconds(resp["time"]) - started) / 1e6 > e["totalTimeMs"] + 100:
            late.append(f"latency too large: {what}")
    return out + (late if len(late) > 2 + len(pairs) / 50 else [])  # a busy machine or a lost segment delays a few


def check_tiles(dump):
    """The frames of each direction lie end to end; where the capture lacks bytes between them there are gap lines
    for all of these."""
    out, frames, gaps = [], defaultdict(list), defaultdict(list)
    for d in dump:
        side = d["conversation"], {"request": "client", "response": "server"}.get(d["kind"]) or d["from"]
        if d["kind"] == "gap":
            gaps[side].append((d["offset"], d["offset"] + d["bytes"]))
        elif d["kind"] != "other":
            frames[side].append((d["offset"], d["offset"] + 4 + d["size"], d["packet"]))
    for side, found in frames.items():
        found.sort()
        for (_, end, _), (start, _, packet) in zip(found, found[1:], strict=False):
            what = f"conversation {side[0]}, from {side[1]}: packet {packet}: "
            if start < end:
                out.append(f"{what}frame at {start}, the one before ends at {end}")
            elif start - end != sum(max(0, min(b, start) - max(a, end)) for a, b in gaps[side]):
                out.append(f"{what}nothing for bytes {end} to {start}")
    return out


# ---- records -------------------------------------------------------------------------------


def identity(r, partition=True):
    return (
        r["topic"],
        r["partition"] if partition else None,
        r["key"],
        r["value"],
        tuple((n, v) for n, v in r["headers"]),
    )


def known_of(t, entry):
    """Which of a consumed record's place and times the client logged reliably."""
    known = [m for m in ("offset", "timestamp", "timestampType") if t[m] is not None and t[m] != ""]
    if entry.get("appendTimeWrong") and t["timestampType"] == "LogAppendTime":
        known.remove("timestamp")  # its client adds the producer's deltas where the batch's max timestamp counts
    return known


def describe(r):
    at = "" if r.get("offset") is None else f" offset {r['offset']}"
    return (
        f"{r['topic']}-{r['partition']}{at} key {conformance.brief(r['key'])} "
        f"value {conformance.brief(r['value'])} headers {conformance.brief(r['headers'])}"
    )


BIG = 1 << 18  # above this the truth has length and hash in place of the value


def hashed(r):
    v = r.get("value")
    if v is None and r.get("valueSha256"):
        return dict(r, value="sha256:" + r["valueSha256"])
    if v is not None and len(v) > BIG * 4 // 3:
        b = base64.b64decode(v)
        if len(b) > BIG:
            return dict(r, value="sha256:" + hashlib.sha256(b).hexdigest())
    return r


def without_nulls(r):
    return dict(r, key=r["key"] or "", value=r["value"] or "", headers=[[n, v or ""] for n, v in r["headers"]])


def check_records(entry, truth, ours):
    problems = []
    truth, ours = [hashed(r) for r in truth], [hashed(r) for r in ours]
    if entry.get("nullIsEmpty"):  # its client can't tell null from empty
        truth, ours = [without_nulls(r) for r in truth], [without_nulls(r) for r in ours]
    ours = [r for r in ours if not r["control"]]
    same = Counter(
        (r["conversation"], r["packet"], r["via"], r["topic"], r["topicId"], r["partition"], r["offset"])
        for r in ours
        if r["offset"] is not None
    )
    problems += [
        f"given {n} times: packet {k[1]}, {k[2]}: {k[3]}-{k[5]} offset {k[6]}" for k, n in same.items() if n > 1
    ]
    by_via = {"produced": defaultdict(list), "consumed": defaultdict(list)}
    for r in ours:
        side = by_via["produced" if r["via"] == "produce" else "consumed"]
        side[identity(r)].append(r)
        side[identity(r, False)].append(r)
    complete = entry.get("complete") is not False
    used = Counter()
    for t in truth:
        k = identity(t, t["partition"] is not None and t["partition"] >= 0)
        found = by_via[t["dir"]].get(k, [])
        if t["dir"] == "consumed":
            fits = [r for r in found if all(r[m] == t[m] for m in known_of(t, entry))]
            k += (t["offset"],)
        else:
            # Our offset for a produced record is the broker's response, if there was one. The time isn't compared:
            # not all clients tell what they put on the wire (aiokafka and @platformatic/kafka are some ms, or much
            # more, off).
            fits = [r for r in found if t["offset"] is None or r["offset"] is None or r["offset"] == t["offset"]]
            k += (t["offset"],)
        used[t["dir"], k] += 1
        if not found and (not complete or t["dir"] == "produced" and (t["partition"] or 0) < 0):
            continue  # partition -1: the client gave up before it sent anything
        if not found:
            problems.append(f"missing {t['dir']} record: {describe(t)}")
        elif not fits:
            problems.append(
                f"{t['dir']} record differs: {describe(t)}: "
                + ", ".join(f"{m} ours {found[0][m]}, truth {t[m]}" for m in known_of(t, entry) if found[0][m] != t[m])
            )
        elif complete and t["dir"] == "produced" and used[t["dir"], k] > len(fits):
            problems.append(f"{t['dir']} {used[t['dir'], k]} times, ours has it {len(fits)} times: {describe(t)}")
    # Inventions can be detected only in topics of which every writer kept a log; a consumer may stop before it saw
    # all that it fetched.
    topics = {t["topic"] for t in truth if t["dir"] == "produced" and not entry.get("unloggedWriters")}
    known = {identity(t) for t in truth} | {
        identity(t, False) for t in truth if t["partition"] is None or t["partition"] < 0
    }
    places = defaultdict(set)  # what is known to be at an offset
    for t in truth:
        if t["offset"] is not None and t["partition"] is not None:
            places[t["topic"], t["partition"], t["offset"]].add(identity(t))
    for r in ours:
        if r["topic"] in topics and identity(r) not in known and identity(r, False) not in known:
            problems.append(f"invented: packet {r['packet']}, {r['via']}: {describe(r)}")
        elif r["via"] != "produce" and places.get((r["topic"], r["partition"], r["offset"]), {identity(r)}).isdisjoint(
            {identity(r)}
        ):
            problems.append(
                f"wrong place: packet {r['packet']}, {r['via']}: {describe(r)}: another record was at this offset"
            )
    return problems


# ---- TLS -----------------------------------------------------------------------------------


def check_tls_reported(dump, plain, with_keys):
    """A TLS capture: each connection is named as such, once; plain: what NAME.plaintext.json says of its
    connections."""
    named = defaultdict(list)
    for d in dump:
        if d["kind"] == "other" and d["what"] == "TLS":
            named[d["conversation"], address(d["client"])].append(d)
    out = [] if named else ["no conversation is named as TLS"]
    out += [f"conversation {n} is named as TLS {len(v)} times" for (n, _), v in named.items() if len(v) > 1]
    for c in plain:
        mine = [v[0] for (_, client), v in named.items() if client == address(c["client"])]
        if not mine:
            out.append(f"{c['client']}: not named as TLS")
        elif with_keys and mine[0].get("decrypted") is not bool(c["clientBytes"] or c["serverBytes"]):
            out.append(
                f"{c['client']}: decrypted is {mine[0].get('decrypted')}, "
                f"{c['clientBytes']} and {c['serverBytes']} bytes can be decrypted"
            )
    return out


def check_tls_streams(args, plain, dump, secrets, capture):
    """The bytes inside: DIR/N-client.bin and N-server.bin by connection number."""
    numbers, out = {address(d["client"]): d["conversation"] for d in dump}, []
    with tempfile.TemporaryDirectory() as folder:
        conformance.run(args, "decrypt", "--streams", folder, *secrets, capture)
        for c in plain:
            for side in ("client", "server"):
                path = os.path.join(folder, f"{numbers.get(address(c['client']))}-{side}.bin")
                data = open(path, "rb").read() if os.path.exists(path) else b""
                if hashlib.sha256(data).hexdigest() != c[side + "Sha256"]:
                    out.append(
                        f"{c['client']}: decrypted {side} stream: {len(data)} bytes, truth {c[side + 'Bytes']}"
                        + " of other content" * (len(data) == c[side + "Bytes"])
                    )
    return out


def check_tls_frames(plain, dump):
    """A TLS capture read with its secrets: the frames of NAME.plaintext.json, by place in the decrypted stream."""
    problems, ours = [], defaultdict(dict)
    for d in dump:
        if d["kind"] in ("request", "response"):
            ours[address(d["client"])][d["kind"], d["offset"]] = d
    for c in plain:
        frames = ours.pop(address(c["client"]), {})
        for kind, wanted in (("request", c["requests"]), ("response", c["responses"])):
            for t in wanted:
                d = frames.pop((kind, t["offset"]), None)
                what = f"{c['client']}: {kind} at {t['offset']}, #{t['correlationId']}"
                if not t["whole"]:
                    if d:
                        d["cut"] = True
                    continue
                if d is None:
                    problems.append(f"{what}: missing")
                    continue
                for ours_name, theirs_name in (("size", "length"), ("correlationId", "correlationId")) + (
                    (("apiKey", "apiKey"), ("version", "apiVersion")) if kind == "request" else ()
                ):
                    if d[ours_name] != t[theirs_name]:
                        problems.append(f"{what}: {ours_name} ours {d[ours_name]}, truth {t[theirs_name]}")
        problems += [f"{c['client']}: {kind} at {offset}: invented" for kind, offset in frames]
    return problems


def check(args, e):
    """(problems, what was compared) of one manifest entry."""
    capture, summary = conformance.capture(e), []
    secrets = ["--keylog", e["folder"] / e["keylog"]] if args.tls and e.get("keylog") else []

    def ask(*argv):
        text = conformance.run(args, *argv, "--format", "ndjson", "--names", "all", *secrets, capture)
        return conformance.ndjson(text, argv[0])

    problems, dump = [], ask("dump", "--records", "none")
    if e.get("keylog") or e.get("tls"):
        plain = conformance.load(e["folder"] / e["plaintext"]) if e.get("plaintext") else []
        problems += check_tls_reported(dump, plain, args.tls)
        if not args.tls or not plain:
            return problems, "TLS"
        problems += check_tls_frames(plain, dump) + check_tls_streams(args, plain, dump, secrets, capture)
        summary.append(f"{len(plain)} TLS conversations")
        if not all(c["clientBytes"] and c["serverBytes"] for c in plain):
            e = dict(e, complete=False)  # the secrets of some are lacking
    if (log := conformance.log(e, "requests")) is not None:
        found, compared = check_requests(e, log, dump)
        problems += found
        summary.append(f"{compared} of {len(log)} requests")
    if (truth := conformance.log(e, "records")) is not None:
        problems += check_records(e, truth, ask("records", "--bytes", "base64", "--secrets", "show"))
        summary.append(f"{len(truth)} records")
    return problems, ", ".join(summary)


def main():
    parser = conformance.parser(__doc__)
    parser.add_argument("--tls", action="store_true", help="decrypt TLS captures and compare their content")
    args = parser.parse_args()
    tally = conformance.Tally(args)
    for entry in conformance.manifest(args):
        with tally.guard(entry["name"]):
            tally.add(entry["name"], *check(args, entry))
    tally.end()


if __name__ == "__main__":
    main()
