#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Recomputes the report's numbers from `dump` and `records`, and compares them with the logs beside each capture.

Counts must be exact. Latencies may be 2 % off, because the report takes them from a histogram.
"""

import base64
import json
import math
import re
from collections import Counter, defaultdict

from kit import conformance
from kit.conformance import address

MEMBERS = "schemaVersion kparse inputs seen apis topics clients brokers groups headers slowest errors".split()
METADATA_ID = "AAAAAAAAAAAAAAAAAAAAAQ"  # of __cluster_metadata, always


def walk(j):
    """All structs of a body, without what was decoded from inside its fields."""
    if isinstance(j, dict):
        yield j
        for k, v in j.items():
            if not k.endswith(".decoded"):
                yield from walk(v)
    elif isinstance(j, list):
        for v in j:
            yield from walk(v)


def error_codes(body):
    return [v for s in walk(body) for k, v in s.items() if re.search("[eE]rrorCode$", k) and isinstance(v, int) and v]


def percentile(values, p):
    """Nearest rank."""
    return sorted(values)[max(0, math.ceil(p / 100 * len(values)) - 1)]


def near(ours, truth):
    return ours is not None and abs(ours - truth) <= abs(truth) / 50 + 0.001


def counts(v):
    """{"name": n}, also written as [{"name", "count" or "records"}]."""
    return v if isinstance(v, dict) else {x["name"]: x.get("count", x.get("records")) for x in v}


def versions(v):
    return {int(x) for x in v}  # {"13":40} or [13]


class Problems(list):
    def want(self, what, ours, *allowed):
        if not any(conformance.same(ours, a) for a in allowed):
            self.append(f"{what}: ours {conformance.brief(ours)}, truth {conformance.brief(allowed[0])}")


def answered(dump):
    """Places of requests that have a response."""
    return Counter(
        (d["conversation"], d["requestPacket"], d["correlationId"])
        for d in dump
        if d["kind"] == "response" and d["api"] is not None
    )


def check_seen(p, seen, inputs, dump, records, batches):
    frames = [d for d in dump if d["kind"] in ("request", "response")]
    requests = [d for d in frames if d["kind"] == "request"]
    matched = sum(d["kind"] == "response" and d["api"] is not None for d in frames)
    got, silent = answered(dump), 0
    for d in requests:
        k = d["conversation"], d["packet"], d["correlationId"]
        if got[k]:
            got[k] -= 1
        elif not (d["apiKey"] == 0 and (d.get("body") or {}).get("acks") == 0):
            silent += 1
    produced = sum(r["via"] == "produce" for r in records)
    snapshot = sum(r["via"] == "snapshot" for r in records)
    kafka = {d["conversation"] for d in dump if d["kind"] in ("request", "response", "sasl")}
    p.want("seen.packets", seen["packets"], sum(i["packets"] for i in inputs))
    p.want("seen.kafkaConversations", seen["kafkaConversations"], len(kafka))
    p.want(
        "seen.tlsConversations",
        seen["tlsConversations"],
        sum(d["kind"] == "other" and d["what"] == "TLS" for d in dump),
    )
    if seen["conversations"] <= max((d["conversation"] for d in dump), default=-1):
        p.append(
            f"seen.conversations: ours {seen['conversations']}, dump has number {max(d['conversation'] for d in dump)}"
        )
    for name, n in (
        ("requests", len(requests)),
        ("responses", len(frames) - len(requests)),
        ("matched", matched),
        ("orphanResponses", len(frames) - len(requests) - matched),
        ("unanswered", silent),
        ("undecoded", sum("error" in d for d in frames)),
        ("unknown", sum((d.get("error") or {}).get("code") in ("unknownApi", "unknownVersion") for d in requests)),
        ("lostBytes", sum(d["bytes"] for d in dump if d["kind"] == "gap" and d["conversation"] in kafka)),
        ("records", len(records)),
        ("recordsProduced", produced),
        ("headers", sum(len(r["headers"]) for r in records)),
        ("keyBytes", sum(max(0, r["keySize"]) for r in records)),
        ("valueBytes", sum(max(0, r["valueSize"]) for r in records)),
    ):
        p.want("seen." + name, seen[name], n)
    p.want("seen.recordsFetched", seen["recordsFetched"], len(records) - produced, len(records) - produced - snapshot)
    if not any("\ufffd" in name for r in records for name, _ in r["headers"]):
        p.want(
            "seen.headerBytes",
            seen["headerBytes"],
            sum(len(name.encode()) + len(base64.b64decode(v or "")) for r in records for name, v in r["headers"]),
        )
    if not snapshot:  # a snapshot comes in pieces that may be cut anywhere
        p.want("seen.batches", seen["batches"], len(batches), sum("error" not in b for _, _, b in batches))
        p.want("seen.crcBad", seen["crcBad"], sum(b.get("crcValid") is False for _, _, b in batches))


def check_apis(p, report, dump, names):
    apis = defaultdict(
        lambda: dict(
            requests=0,
            responses=0,
            requestBytes=0,
            responseBytes=0,
            versions=Counter(),
            errors=Counter(),
            ms=[],
            sound=True,
        )
    )
    for d in dump:
        if d["kind"] in ("request", "response") and d["api"] is not None:
            a = apis[d["api"]]
            a[d["kind"] + "s"] += 1
            a[d["kind"] + "Bytes"] += d["size"] + 4
            if d["kind"] == "request":
                a["versions"][str(d["version"])] += 1
            else:
                if d["latencyNs"] is not None:
                    a["ms"].append(d["latencyNs"] / 1e6)
                a["errors"].update(error_codes(d.get("body")))
                a["sound"] = a["sound"] and "error" not in d
    ours = {a["api"]: a for a in report["apis"] if a["api"] is not None}
    total = Counter()
    for e in report["errors"]:
        total[e["api"], e["code"]] += e["count"]
    for api in sorted(set(apis) | set(ours)):
        if api not in apis or api not in ours:
            p.append(f"apis: {api}: " + ("invented" if api in ours else "missing"))
            continue
        a, o = apis[api], ours[api]
        for name in ("requests", "responses", "requestBytes", "responseBytes"):
            p.want(f"apis: {api}: {name}", o[name], a[name])
        p.want(f"apis: {api}: versions", {str(k): v for k, v in o["versions"].items()}, dict(a["versions"]))
        if a["sound"]:  # a truncated body may hide errors
            p.want(f"apis: {api}: errors", o["errors"], {names.get(c, str(c)): n for c, n in a["errors"].items()})
            for c, n in a["errors"].items():
                p.want(f"errors: {api}: {names.get(c, c)}: sum of count", total[api, c], n)
        if not a["ms"]:
            if any(v is not None for v in (o["latencyMs"] or {}).values()):
                p.append(f"apis: {api}: latencyMs without an answer: {o['latencyMs']}")
            continue
        for name, v in [(f"p{n}", percentile(a["ms"], n)) for n in (50, 90, 99)] + [
            ("max", max(a["ms"])),
            ("mean", sum(a["ms"]) / len(a["ms"])),
        ]:
            if not near(o["latencyMs"][name], v):
                p.append(f"apis: {api}: latencyMs.{name}: ours {o['latencyMs'][name]}, truth {v:.3f} of {len(a['ms'])}")


def topic_names(dump):
    ids = {METADATA_ID: "__cluster_metadata"}
    for d in dump:
        for s in walk(d.get("body")):
            name = s.get("name") or s.get("topicName") or s.get("topic")
            if isinstance(s.get("topicId"), str) and s["topicId"].strip("A") and isinstance(name, str):
                ids.setdefault(s["topicId"], name)
    return ids


def all_batches(dump, ids):
    """(topic, 'produced' or 'fetched', batch) of every records field."""
    out = []
    for d in dump:
        if d["kind"] in ("request", "response") and d["apiKey"] in (0, 1, 78) and d.get("body"):
            for t in d["body"].get("topicData" if d["apiKey"] == 0 else "responses") or []:
                for s in walk(t):
                    r = s.get("records")
                    if isinstance(r, dict):
                        topic = t.get("name") or t.get("topic") or ids.get(t.get("topicId")) or t.get("topicId")
                        out += [(topic, "fetched" if d["apiKey"] else "produced", b) for b in r.get("batches", [])]
    return out


def header_counts(records):
    """Name -> how often, name -> in how many records."""
    times = Counter(name for r in records for name, _ in r["headers"])
    return times, Counter(name for r in records for name in {n for n, _ in r["headers"]})


def check_headers(p, what, ours, records):
    times, holders = header_counts(records)
    for name in sorted(set(times) | set(ours)):
        p.want(f"{what}: {name}", ours.get(name, 0), holders[name], times[name])


def check_topics(p, report, records, batches, ids):
    ours = defaultdict(list)
    for t in report["topics"]:
        ours[t["topic"] if t["topic"] is not None else ids.get(t["topicId"], t["topicId"])].append(t)
    truth = defaultdict(list)
    for r in records:
        if r["via"] != "snapshot":
            truth[r["topic"] if r["topic"] is not None else ids.get(r["topicId"], r["topicId"])].append(r)
    for topic in sorted(set(truth) | {t for t, _, _ in batches}, key=str):
        rows = ours.get(topic)
        if not rows:
            p.append(f"topics: {topic}: missing")
            continue
        for way in ("produced", "fetched"):
            mine = [r for r in truth[topic] if (r["via"] == "produce") == (way == "produced")]
            own = [b for t, w, b in batches if (t, w) == (topic, way)]
            # Control records are records of `records`; a report may leave them out.
            p.want(
                f"topics: {topic}: {way}.records",
                sum(t[way]["records"] for t in rows),
                len(mine),
                sum(r["control"] is None for r in mine),
            )
            if not any(r["via"] == "snapshot" and r["topic"] == topic for r in records):
                p.want(
                    f"topics: {topic}: {way}.batches",
                    sum(t[way]["batches"] for t in rows),
                    len(own),
                    sum("error" not in b for b in own),
                )
        p.want(
            f"topics: {topic}: codecs",
            sorted({c for t in rows for c in t["codecs"]}),
            sorted({b["codec"] for t, _, b in batches if t == topic}),
        )
        together = Counter()
        for t in rows:
            together.update(counts(t["headers"]))
        check_headers(p, f"topics: {topic}: headers", together, truth[topic])
    for topic, rows in ours.items():
        if not truth.get(topic) and any(t[w]["records"] for t in rows for w in ("produced", "fetched")):
            p.append(f"topics: {topic}: has records, `records` none of it")
    check_headers(
        p,
        "headers",
        {h["name"]: h["records"] for h in report["headers"]},
        [r for r in records if r["via"] != "snapshot"],
    )


def host(a):
    return address(a if a.count(":") == 1 or a.startswith("[") else f"[{a}]:0")[0]


def by_client(report):
    out = defaultdict(list)
    for c in report["clients"]:
        out[c["clientId"] or ""].append(c)
    return out


def check_clients(p, report, dump):
    ours = by_client(report)
    truth = defaultdict(lambda: dict(apis=defaultdict(set), conversations=set(), hosts=set(), software=set()))
    software_by_connection = defaultdict(set)
    for d in dump:
        if d["kind"] == "request":
            c = truth[d["clientId"] or ""]
            c["apis"][d["api"]].add(d["version"])
            c["conversations"].add(d["conversation"])
            c["hosts"].add(address(d["client"])[0])
            if d["apiKey"] == 18 and (d.get("body") or {}).get("clientSoftwareName"):
                c["software"].add((d["body"]["clientSoftwareName"], d["body"]["clientSoftwareVersion"]))
                software_by_connection[d["conversation"]] |= c["software"]
    for name in sorted(set(truth) | set(ours)):
        if name not in ours or name not in truth:
            p.append(f"clients: {name!r}: " + ("invented" if name in ours else "missing"))
            continue
        rows, t = ours[name], truth[name]
        apis = defaultdict(set)
        for c in rows:
            for api, v in c["apis"].items():
                apis[api] |= versions(v)
        known = {a: v for a, v in t["apis"].items() if a is not None}
        p.want(
            f"clients: {name!r}: apis",
            {a: sorted(v) for a, v in apis.items() if a in known},
            {a: sorted(v) for a, v in known.items()},
        )
        n = sum(c["connections"] for c in rows)
        if n != len(t["conversations"]) and (len(rows) == 1 or n < len(t["conversations"])):
            p.append(f"clients: {name!r}: connections: ours {n}, truth {len(t['conversations'])}")
        missing = t["hosts"] - {host(a) for c in rows for a in c["addresses"]}
        if missing:
            p.append(f"clients: {name!r}: addresses lack {sorted(missing)}")
        software = {(c["software"], c["softwareVersion"]) for c in rows if c["software"]}
        if (
            not t["software"]
            <= software
            <= t["software"].union(*(software_by_connection[n] for n in t["conversations"]))
        ):
            p.append(f"clients: {name!r}: software: ours {sorted(software)}, truth {sorted(t['software'])}")


def sasl_user_seen(dump):
    """Client ids whose SASL exchanges name the user on the wire: not Kerberos, whose tickets are sealed, and not
    delegation tokens, whose owner only the broker knows."""
    seen, hidden = set(), set()
    for d in dump:
        if d["kind"] == "request" and d["apiKey"] == 17 and d.get("body"):
            (hidden if d["body"]["mechanism"] == "GSSAPI" else seen).add(d["clientId"] or "")
        if (
            d["kind"] == "request"
            and d["apiKey"] == 36
            and d.get("body")
            and b"tokenauth=true" in base64.b64decode(d["body"]["authBytes"])
        ):
            hidden.add(d["clientId"] or "")
    return seen - hidden


def check_logs(p, report, dump, log, truth):
    """The broker's log knows client ids, software and users, the applications' their records."""
    ours, users = by_client(report), sasl_user_seen(dump)
    announced = {
        d["clientId"] or ""
        for d in dump
        if d["kind"] == "request" and d["apiKey"] == 18 and (d.get("body") or {}).get("clientSoftwareName")
    }
    for name, software, user in sorted(
        {
            (
                e["clientId"],
                (e["raw"]["clientInformation"]["softwareName"], e["raw"]["clientInformation"]["softwareVersion"]),
                e["raw"]["principal"],
            )
            for e in log
            if e.get("raw")
            and not e["raw"].get("isForwarded")
            and e["clientId"] is not None
            and "clientInformation" in e["raw"]
        }
    ):
        if name not in ours:
            p.append(f"clients: {name!r}: missing, the broker knows it")
            continue
        if (
            software[0] != "unknown"
            and name in announced
            and software not in {(c["software"], c["softwareVersion"]) for c in ours[name]}
        ):
            p.append(f"clients: {name!r}: software: the broker knows {software}")
        if (
            name in users
            and user != "User:ANONYMOUS"
            and not {user, user.removeprefix("User:")} & {c["principal"] for c in ours[name]}
        ):
            p.append(
                f"clients: {name!r}: principal: ours {[c['principal'] for c in ours[name]]}, the broker knows {user}"
            )
    rows = defaultdict(list)
    for t in report["topics"]:
        rows[t["topic"]].append(t)
    # What has no offset may not have gone out; what was consumed twice (by two groups) was fetched at least once.
    for way, dir_ in (("produced", "produced"), ("fetched", "consumed")):
        least = Counter(
            t
            for t, _, _ in {
                (r["topic"], r["partition"], r["offset"]) for r in truth if r["dir"] == dir_ and r["offset"] is not None
            }
        )
        for topic, n in least.items():
            have = sum(t[way]["records"] for t in rows[topic])
            if have < n:
                p.append(f"topics: {topic}: {way}.records: ours {have}, the applications know {n}")


def check(args, e, names):
    def ask(*argv):
        return conformance.run(args, *argv, "--names", "all", conformance.capture(e))

    dump = conformance.ndjson(ask("dump", "--format", "ndjson", "--records", "batches", "--secrets", "show"), "dump")
    records = conformance.ndjson(
        ask("records", "--format", "ndjson", "--bytes", "base64", "--secrets", "show"), "records"
    )
    report = json.loads(ask("report", "--format", "json"))
    p = Problems(f"{m}: missing" for m in MEMBERS if m not in report)
    if not p:
        ids = topic_names(dump) | {t["topicId"]: t["topic"] for t in report["topics"] if t.get("nameInferred")}
        batches = all_batches(dump, ids)
        check_seen(p, report["seen"], report["inputs"], dump, records, batches)
        check_apis(p, report, dump, names)
        check_topics(p, report, records, batches, ids)
        check_clients(p, report, dump)
        if e.get("complete") is not False and not e.get("keylog") and not e.get("tls"):
            check_logs(p, report, dump, conformance.log(e, "requests") or [], conformance.log(e, "records") or [])
    return p, f"{report['seen']['requests']} requests, {report['seen']['records']} records" if "seen" in report else ""


def main():
    args = conformance.parser(__doc__).parse_args()
    tally = conformance.Tally(args)
    error_names = {int(code): name for code, name in conformance.table("protocol/errors.tsv").items()}
    for entry in conformance.manifest(args):
        with tally.guard(entry["name"]):
            tally.add(entry["name"], *check(args, entry, error_names))
    tally.end()


if __name__ == "__main__":
    main()
