#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Real captures seen through NAT, a service mesh, or at both ends give the results of the plain capture.

usage: copies.py KPARSE [FOLDER OF REAL CAPTURES]
"""

import ipaddress
import tempfile
from dataclasses import replace
from pathlib import Path

from kit.results import OWN, Checks, without_places
from kit.rewrite import (
    Capture,
    dnat,
    other_end,
    redirected,
    resegmented,
    snat,
    through_bridge,
    through_router,
    truncated,
    with_second_connections,
    write_pcapng,
)

SECOND = 10**9
NAT = {"DNAT": {"server": dnat}, "SNAT": {"client": snat}, "DNAT and SNAT": {"client": snat, "server": dnat}}


def text(end):
    return f"{ipaddress.ip_address(end[0])}:{end[1]}"


def counts(report):
    members = ("requests", "responses", "matched", "records", "lostBytes", "conflictingBytes", "conversations")
    return {member: report["seen"][member] for member in members}


def serious_rules(lint):
    return sorted({f["rule"] for f in lint["findings"] if f["severity"] in ("error", "warning")})


def same_results(checks, what, files, want):
    got = checks.results(*files)
    checks.equal(what, without_places(got), without_places(want))
    return got["report"]


def check_nat(checks, name, capture, want, work):
    for kind, nat in NAT.items():
        routed = through_router(capture, **nat)
        report = same_results(checks, f"{name}, {kind}", [routed.write(work / "nat.pcap")], want)
        copies = report["seen"]["duplicatePackets"] - want["report"]["seen"]["duplicatePackets"]
        checks.equal(f"{name}, {kind}: duplicates", copies, len(capture.packets))
        checks.equal(f"{name}, {kind}: no clock offset in one file", report["clocks"], [])
        checks.equal(f"{name}, {kind}: no proxy", report["proxies"], [])
    servers = {(t["address"], t["translated"]) for t in report["translations"] if t["side"] == "server"}
    checks.expect(f"{name}: both addresses", servers and servers <= {(text(s), text(dnat(s))) for s in capture.servers})
    response = next(f for f in checks.frames(work / "nat.pcap") if f["kind"] == "response" and f["api"])
    checks.run("extract", work / "nat.pcap", work / "one.pcapng", "--packet", response["packet"])
    checks.expect(f"{name}: extract", response["time"] in [f["time"] for f in checks.frames(work / "one.pcapng")])
    for option in ("--host", "--port"):
        values = [text(dnat(s)) if option == "--host" else dnat(s)[1] for s in capture.servers]
        selected = checks.json("report", work / "nat.pcap", *[f"{option}={value}" for value in values])
        checks.equal(f"{name}: {option} by the other address", selected["apis"], want["report"]["apis"])
    same_results(checks, f"{name}, NAT in rotated files", routed.split(7, work, "nat"), want)
    same_results(checks, f"{name}, bridge", [through_bridge(capture, snat, dnat).write(work / "nat.pcap")], want)
    same_results(checks, f"{name}, REDIRECT", [redirected(capture).write(work / "mesh.pcap")], want)


def check_nat_in_midstream(checks, name, capture, work):
    """The capture may also begin between the two copies of a packet."""
    for cut in (len(capture.packets) // 3, len(capture.packets) // 2):
        rest = capture.having(capture.packets[cut:])
        want = checks.results(rest.write(work / "rest.pcap"))
        routed = through_router(rest, client=snat, server=dnat)
        same_results(checks, f"{name} from {cut}, NAT", [routed.write(work / "nat.pcap")], want)
        # A connection whose broker sends nothing more keeps the sidecar's address.
        got = checks.results(redirected(rest).write(work / "mesh.pcap"))
        got["report"]["details"]["network"] = want["report"]["details"]["network"]
        checks.equal(f"{name} from {cut}, REDIRECT", without_places(got), without_places(want))
        between = routed.having(routed.packets[1:]).write(work / "nat.pcap")
        checks.equal(
            f"{name} from {cut}, between copies", checks.json("report", between)["apis"], want["report"]["apis"]
        )


def check_both_ends(checks, name, capture, want, work):
    plain = capture.write(work / "client.pcap")
    for ahead, nat in ((0, NAT["DNAT"]), (40_000_000, {}), (2 * SECOND, NAT["SNAT"]), (-600 * SECOND, {})):
        what, far = f"{name}, other end {ahead} ns ahead", other_end(capture, ahead, **nat)
        for form, files in (
            ("files", [plain, far.write(work / "broker.pcap")]),
            ("interfaces", [write_pcapng(work / "both.pcapng", [capture, far])]),
        ):
            report = same_results(checks, f"{what}, {form}", files, want)
            checks.equal(f"{what}, {form}: offset", [c["offsetNs"] for c in report["clocks"]], [ahead])

    # As it really is: the other capture begins later, has other segments and several files, and packets take time.
    far = resegmented(other_end(capture, -7 * SECOND, server=dnat, delay_ns=2000), 500)
    got = checks.results(plain, *far.split(3, work, "broker")[1:])
    checks.equal(f"{name}, later other end", counts(got["report"]), counts(want["report"]))
    rules = [sorted({f["rule"] for f in r["lint"]["findings"]}) for r in (got, want)]
    checks.equal(f"{name}, later other end: findings", *rules)
    offsets = [c["offsetNs"] for c in got["report"]["clocks"]]
    checks.expect(f"{name}, later other end: offsets", offsets and all(abs(o + 7 * SECOND) <= 4000 for o in offsets))


def check_uneven_ends(checks, name, capture, want, work):
    def same_counts(what, *files):
        report = checks.json("report", *files)
        checks.equal(f"{name}, {what}", counts(report), counts(want["report"]))
        return report

    plain, far = capture.write(work / "client.pcap"), other_end(capture, 5 * SECOND, server=dnat, delay_ns=2000)
    short = capture.having(capture.packets[len(capture.packets) * 2 // 5 :][:20]).write(work / "short.pcap")
    same_counts("a short capture and a rotated one", short, *far.split(3, work, "broker"))
    same_counts("headers only at the other end", plain, truncated(far, 128).write(work / "broker.pcap"))
    merged = capture.having(sorted(capture.packets + far.packets, key=lambda p: p.time_ns))
    report = same_counts("both ends on one interface", merged.write(work / "merged.pcap"))
    checks.expect(f"{name}, both ends on one interface: warning", "mergecap -I none" in str(report["seen"]["notes"]))


def check_second_connections(checks, name, capture, want, work):
    seen = want["report"]["seen"]
    for what, delay, reply_delay, repeated in (
        ("a second client at the same time", 1, 1, 0),
        ("a second client later", 5 * SECOND, 5 * SECOND, 0),
        ("a sidecar", 1, -1, seen["requests"]),
    ):
        source = (lambda end: (bytes([127, 0, 0, 6]), end[1])) if repeated else snat
        path = with_second_connections(capture, source, delay, reply_delay).write(work / "two.pcap")
        report = checks.json("report", path)
        checks.equal(f"{name}, {what}: requests", report["seen"]["requests"], 2 * seen["requests"])
        checks.equal(f"{name}, {what}: repeated requests", report["seen"]["proxyRequests"], repeated)
        checks.equal(f"{name}, {what}: warning", "both legs" in checks.run("groups", path).stderr, repeated > 0)

    # An outbound sidecar has its client's address.
    legs = with_second_connections(capture, lambda end: (end[0], end[1] ^ 0x1555), 1, -1)
    first = {p.data for p in capture.packets}
    pod = legs.having(redirected(capture.having([p])).packets[0] if p.data in first else p for p in legs.packets)
    got = checks.results(pod.write(work / "pod.pcap"))
    checks.equal(f"{name}, outbound sidecar: findings", serious_rules(got["lint"]), serious_rules(want["lint"]))
    resent = [sum(p["sequences"]["repeated"] for p in r["txns"]["txns"]) for r in (got, want)]
    checks.equal(f"{name}, outbound sidecar: resent batches", resent[0], 2 * resent[1])
    one_leg = checks.json("report", "--host", got["report"]["proxies"][0]["front"], work / "pod.pcap")["seen"]
    checks.equal(f"{name}, one leg", [one_leg["requests"], one_leg["proxyRequests"]], [seen["requests"], 0])


def check_scripts(checks, work):
    """kparse craft gives every script the same sequence numbers and IP ids unless it has a seed."""
    files = []
    for n, topic in enumerate(("orders", "payments")):
        script = work / f"{topic}.yaml"
        script.write_text(
            f"client: 10.0.0.{n + 1}:40000\nsteps:\n"
            f"  - {{request: Metadata, version: 1, body: {{topics: [{{name: {topic}}}]}}, answer: {{}}}}\n"
        )
        files.append(script.with_suffix(".pcapng"))
        checks.run("craft", script, files[-1])
    seen = checks.json("report", *files)["seen"]
    checks.equal("two crafted captures", [seen["requests"], seen["matched"], seen["duplicatePackets"]], [2, 2, 0])


def check_large_files(checks, capture, work):
    """The other end begins after the first 16 MiB, which is all that is compared at first."""
    first, span = capture.packets[0].time_ns, capture.packets[-1].time_ns - capture.packets[0].time_ns
    packet = capture.packets[0]
    filler = [replace(packet, time_ns=first - SECOND + n, data=bytes(60000), wire=60000) for n in range(300)]
    busy = [replace(packet, time_ns=first + n * span // 2000, data=bytes(60), wire=60) for n in range(2000)]
    large = capture.having(sorted(filler + busy + capture.packets, key=lambda p: p.time_ns)).write(work / "large.pcap")
    report = checks.json("report", large, other_end(capture, span // 3, server=dnat).write(work / "broker.pcap"))
    checks.equal("large files: offset", [c["offsetNs"] for c in report["clocks"]], [span // 3])
    checks.equal("large files", counts(report), counts(checks.json("report", large)))


def main():
    checks = Checks()
    with tempfile.TemporaryDirectory() as folder:
        work = Path(folder)
        check_scripts(checks, work)
        check_large_files(checks, Capture.read(OWN[0]), work)
        for name, capture in checks.captures():
            want = checks.results(capture.write(work / "plain.pcap"))
            check_nat(checks, name, capture, want, work)
            check_nat_in_midstream(checks, name, capture, work)
            check_both_ends(checks, name, capture, want, work)
            check_uneven_ends(checks, name, capture, want, work)
            if want["report"]["seen"]["orphanResponses"] == 0:
                check_second_connections(checks, name, capture, want, work)
    checks.finish()


if __name__ == "__main__":
    main()
