# SPDX-License-Identifier: MIT
"""The objects in each command's JSON, with their members and types, as printed for the repository's captures.

The meanings of the members come from comments in the sources: see meanings.py.
"""

import json
import subprocess
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

from meanings import all_meanings, by_section
from product import ROOT, Product, table

DATA = "tests/data/captures"
DRAFT = "--draft-headers kip82-varint samples/captures/drafts/kip82-varint.pcap"
VALUES = "--decode-values samples/values/orders.pcapng"
INCIDENT = "samples/incidents/broker-stall.pcap.zst"
PAIR = "samples/captures/otel-traceparent.pcap samples/captures/lost-packets.pcap"

# Together, these captures show nearly every member that the repository's small captures do.
CAPTURES = (
    "samples/captures/group-rebalance.pcap.gz",
    "samples/captures/librdkafka-sasl-scram.pcap",
    "samples/captures/librdkafka-share-group.pcap",
    "samples/captures/lost-packets.pcap",
    "samples/captures/otel-traceparent.pcap",
    "samples/captures/plaintext-to-tls-port.pcap",
    f"{DATA}/advice/find-hanging-a.pcap.zst",
    f"{DATA}/applications/refused-joins-a.pcap",
    f"{DATA}/busy/steady-a.monitor.0-60.pcap.zst",
    f"{DATA}/deployments/follower-fetching-a.pcapng.zst",
    f"{DATA}/deployments/remote-list-offsets-a.pcapng.zst",
    f"{DATA}/deployments/throttled-reassignment-a.pcapng.zst",
    f"{DATA}/field/tls-alert-a.pcap",
    f"{DATA}/mangled/cut-tail.pcap",
    f"{DATA}/ordinary/any-dnat-snat.pcap",
    f"{DATA}/ordinary/sidecar.pcap",
    f"{DATA}/outages/double-3-a-client.pcap.zst",
    f"{DATA}/outages/poison-pill-a-client-late.pcap.zst",
    f"{DATA}/outages/quota-a-client.pcap.zst",
    f"{DATA}/real/brokers/k01001-sasl-plain.pcap",
    f"{DATA}/real/brokers/k0901-interbroker.pcap",
    f"{DATA}/real/brokers/k391-old-producers.pcap",
    f"{DATA}/real/clients/franz-go-regex848.pcap",
    f"{DATA}/real/clients/kafkajs-39-txn.pcap",
    f"{DATA}/real/kafka4/b-err-too-large.pcap",
    f"{DATA}/real/kafka4/b-share-group.pcap",
    f"{DATA}/real/kafka4/b-txn-tv2.pcap",
    f"{DATA}/real/security/proxy-v1-haproxy.pcap",
    f"{DATA}/real/security/raw-bad-frames-to-broker.pcap",
    f"{DATA}/spec/sarama-1.38.1.pcap",
    f"{DATA}/tls/edge-tls12-cbc-ck.pcap",
    f"{DATA}/tls/tls13-kp-chacha20-poly1305-sha256.pcap",
)

# The command lines of each section. A line that ends in {} is run once for each of CAPTURES.
SECTIONS = {
    "frames": ("frames --ends --format ndjson {}",),
    "dump": ("dump --format ndjson {}", f"dump --format ndjson {DRAFT}"),
    "records": (
        "records --recognise --unverified --unmatched --format ndjson {}",
        f"records --format ndjson {DRAFT}",
        f"records --format ndjson {VALUES}",
    ),
    "records --batches": ("records --batches --unverified --unmatched --format ndjson {}",),
    "trace": ("trace --format json {}", "trace --by key --format json {}"),
    "report": (
        "report --details --format json {}",
        f"report --details --format json {INCIDENT}",
        f"report --format json {DRAFT}",
        f"report --format json {VALUES}",
    ),
    "headers": ("headers --require tenant --format json {}",),
    "top": (
        *(f"top --interval 1m --by {by} --format ndjson {{}}" for by in ("topic", "group")),
        *(f"top --interval 1m --by {by} --format ndjson {INCIDENT}" for by in ("client", "broker")),
    ),
    "groups": ("groups --format json {}",),
    "txns": ("txns --format json {}",),
    "diff": (f"diff --format json {PAIR}",),
    "audit": ("audit --format json {}",),
    "lint": ("lint --no-config --format json {}",),
    "decode --records": ("decode --records samples/code/records.bin",),
    "schema": ("schema --format json",),
    "schema NAME": ("schema Fetch --format json", "schema OffsetCommitValue 3 --format json"),
    "rules": ("rules --format json",),
    "explain": ("explain --format json",),
    "headers without a capture": ("headers --format json", "headers --register --format json"),
    "--version": ("--version --format json",),
}
# Sections that have only meanings, by the section that they precede.
PRECEDING = {
    "frames": ("Common members", "Not seen", "Coverage", "frames and dump"),
    "headers": ("Timeline", "Headers by client"),
    "decode --records": ("decode and encode",),
}
# The member that tells a command's kinds of lines apart.
LINE_KINDS = {"frames": "kind", "dump": "kind", "top": "by"}

# Objects that occur in several places, and the members by which each is recognised.
SHARED = {
    "batch": {"baseOffset", "magic", "crcValid"},
    "distribution": {"p50", "p99"},
    "finding": {"rule", "severity", "packets"},
    "guarantees": {"seenAgain", "storedTwice"},
    "incident": {"cause", "subject"},
    "input": {"file", "wireBytes"},
    "schema field": {"taggedVersions"},
    "schema message": {"flexible", "fields"},
    "TCP counts": {"segments", "zeroWindows"},
    "totals": {"packets", "conversations", "notSeen"},
    "verdict": {"result", "coverage"},
}
# Members whose object has data as its keys, such as the names of errors or releases.
MAPS = {
    *("acknowledged", "acks", "alerts", "apis", "codecs", "errors", "framings", "headers", "otherConversations"),
    *("queuedBehind", "releases", "sealed", "unstableVersions", "values", "versions"),
}
# Members whose form is given by Kafka's schemas or by the captured data.
FREE_FORM = {"assignment", "body", "default", "keyDecoded", "valueDecoded", "keyReadable", "valueReadable"}
SCALARS = {str: "string", bool: "boolean", int: "number", float: "number"}

Objects = dict[str, dict[str, set[str]]]  # Path, member, types.


def link(name: str) -> str:
    return f"[{name}](#{name.lower().replace(' ', '-')}-object)"


@dataclass
class Collector:
    """Adds the objects of JSON values to those of one section, or to the shared ones."""

    objects: Objects
    shared: dict[str, Objects] = field(default_factory=dict)

    def add(self, members: dict[str, object], path: str, row: str = "") -> None:
        types = self.objects.setdefault(row or path, {})
        for name, value in members.items():
            types.setdefault(name, set()).update(self.types(value, f"{path}.{name}", name))

    def types(self, value: object, path: str, name: str = "") -> set[str]:
        if value is None:
            return set()
        if name in FREE_FORM or (name == "fields" and isinstance(value, dict)):
            return {"any JSON"}
        if name == "headers" and isinstance(value, list) and value and isinstance(value[0], list):
            return {"list of [name, value]"}
        if isinstance(value, list):
            return self.container("list", value, f"{path}[]")
        if not isinstance(value, dict):
            return {SCALARS[type(value)]}
        if value.keys() == {"base64"}:
            return {"bytes"}
        if name in MAPS or (value and all(map(str.isdigit, value))):
            return self.container("map", value.values(), f"{path}.*")
        for shape, signature in SHARED.items():
            if signature <= value.keys():
                Collector(self.shared.setdefault(shape, {}), self.shared).add(value, "")
                return {link(shape)}
        self.add(value, path)
        return {"object"}

    def container(self, kind: str, values: Iterable[object], path: str) -> set[str]:
        return {kind} | {f"{kind} of {inner}" for value in values for inner in self.types(value, path)}


def documents(product: Product, line: str) -> Iterator[dict[str, object]]:
    lines = [line.format(f"--keylog samples/tls/tls13.keylog.txt {capture}") for capture in CAPTURES]
    for arguments in map(str.split, lines if "{}" in line else [line]):
        done = subprocess.run([product.command, *arguments], cwd=ROOT, capture_output=True, check=False)
        # A check may fail or be inconclusive, and diff finds differences.
        if done.returncode not in ((0, 1, 3) if "--require" in arguments else (0, 1)):
            raise ValueError(f"kparse {' '.join(arguments)}: status {done.returncode}: {done.stderr!r}")
        yield from map(json.loads, done.stdout.splitlines() if "ndjson" in arguments else [done.stdout])


def omitted_by_brief(product: Product) -> list[str]:
    full, brief = (next(documents(product, f"report --format json {more} {INCIDENT}")) for more in ("", "--brief"))
    return sorted(full.keys() - brief.keys())


def type_text(types: set[str]) -> str:
    """An empty list or map adds nothing to a full one."""
    known = {kind for kind in types if not any(other.startswith(f"{kind} of ") for other in types)}
    return " or ".join(sorted(known)) or "only seen as null"


def members_text(members: dict[str, set[str]]) -> str:
    by_type: dict[str, list[str]] = {}
    for name in sorted(members):
        by_type.setdefault(type_text(members[name]), []).append(f"`{name}`")
    return "<br>".join(f"{kind}: {', '.join(names)}" for kind, names in sorted(by_type.items()))


def objects_table(objects: Objects) -> str:
    """Objects with the same members share a row."""
    rows: dict[str, list[str]] = {}
    for path in sorted(objects, key=lambda path: (path.startswith("."), path)):
        if objects[path]:
            rows.setdefault(members_text(objects[path]), []).append(f"`{path or '.'}`")
    return table(("object", "members by type"), ((", ".join(paths), members) for members, paths in rows.items()))


def render(product: Product) -> str:
    product.require("tls", "avro", "json-schema", "protobuf", "registry-traffic")
    titles = [title for section in SECTIONS for title in (*PRECEDING.get(section, ()), section)]
    meanings = by_section(all_meanings(), "JSON", titles + [f"{shape} object" for shape in SHARED])
    parts = [
        "# JSON members\n",
        "The tables list the members that each command prints for a set of the repository's captures. The text gives"
        " their meanings, and adds the members that these captures do not show. Objects are named by their path, as in"
        " `jq`. A member may be null or absent. The keys of a *map* are data, such as the names of errors."
        " [Output formats](../output-formats.md#json) has the conventions that all commands follow.\n",
    ]
    shared: dict[str, Objects] = {}
    for title, lines in SECTIONS.items():
        collector = Collector({}, shared)
        kind = LINE_KINDS.get(title)
        for line in lines:
            for document in documents(product, line):
                collector.add(document, "", f'{kind} == "{document[kind]}"' if kind else "")
        for preceding in PRECEDING.get(title, ()):
            parts += [f"## {preceding}\n", *meanings[preceding]]
        parts += [f"## {title}\n", objects_table(collector.objects), *meanings[title]]
        if title == "report":
            parts.append(f"`--brief` omits {', '.join(f'`{name}`' for name in omitted_by_brief(product))}.\n")
    for shape in SHARED:
        parts += [f"## {shape} object\n", objects_table(shared[shape]), *meanings[f"{shape} object"]]
    return "\n".join(parts)
