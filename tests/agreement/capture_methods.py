#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Another way of capturing the same traffic changes no figure, or makes it a marked bound or unknown.

usage: capture_methods.py KPARSE [FOLDER_OF_CAPTURES]
Without the folder, it takes a few of the repository's captures, in which every defect must also be recognised.
"""

import random
import subprocess
from collections import Counter
from dataclasses import dataclass, replace

from kit.incident_run import Run
from kit.packets import FIN, RST, SYN, segment_of
from kit.paths import TESTS
from kit.rewrite import Capture, resegmented, truncated

run = Run()

FEW = (
    "busy/bench-a.jobs.0-30.pcap.zst",
    "busy/producer-per-request-a.jobs.14-40.pcap.zst",
    "busy/streams-loop-a.stream-1.20-50.pcap.zst",
    "real/kafka4/b-cluster-broker-restart.pcap",
    "real/kafka4/b-txn-tv1.pcap",
)
# Without a SYN, nothing shows that a request of an unknown API begins a connection, or that it is Kafka.
UNKNOWABLE = {("b-err-raw-versions.pcap", title) for title in ("no SYN", "no SYN or FIN", "only data")}
# Without SYNs, the first recoveries do not count. That takes this event just below the threshold of its mark.
UNKNOWABLE.add(("b-lossy-large.pcap", "no SYN"))
# These count TCP segments, so offload changes what they can show.
OF_SEGMENTS = {"retransmissions", "unacknowledged", "slow-acks", "connect-failed", "KP-MTU", "KP-NAGLE", "KP-RETRANS"}
OF_TCP = {"acks", "syns", "fins", "clocks"}
MILLISECOND = 10**6


def keeping(capture, wanted):
    return [capture.having(p for p in capture.packets if wanted(segment_of(capture.link, p)))]


def with_drops(capture):
    """Later data of the same direction shows each loss."""
    chance, last, first, droppable = random.Random(1), {}, set(), []
    segments = [segment_of(capture.link, packet) for packet in capture.packets]
    # Nothing tells a dropped packet that was retransmitted from one that the network lost.
    sent, repeated = {}, set()
    for segment in (s for s in segments if s.wire):
        flow = segment.source, segment.target
        repeated |= {flow} if sent.setdefault(flow, segment.seq) != segment.seq else set()
        sent[flow] = (segment.seq + segment.wire) % 2**32
    for number, segment in enumerate(segments):
        flow = segment.source, segment.target
        if segment.wire and flow in last and flow not in repeated:
            droppable += [last[flow]] if flow in first else []
            first.add(flow)
        if segment.wire:
            last[flow] = number
    dropped = set(chance.sample(droppable, min(len(droppable), 1 + len(droppable) // 300)))
    return [capture.having(p for number, p in enumerate(capture.packets) if number not in dropped)]


def on_two_interfaces(capture, second):
    copies = [replace(p, time_ns=p.time_ns + 12_000) for p in second.packets]
    return [capture.having(sorted(capture.packets + copies, key=lambda p: p.time_ns))]


def with_two_clocks(capture, ahead_ns):
    requests = [p for p in capture.packets if capture.from_client(p)]
    responses = [replace(p, time_ns=p.time_ns + ahead_ns) for p in capture.packets if not capture.from_client(p)]
    return [capture.having(requests), capture.having(responses)]


@dataclass(frozen=True)
class Method:
    files: object
    not_seen: frozenset = frozenset()  # Empty if the result must be the same.
    all_messages: bool = True
    same_segments: bool = True


CUT = {"not_seen": frozenset({"snaplen"}), "all_messages": False}
METHODS = {
    "snapshot length 128": Method(lambda c: [truncated(c, 128)], **CUT),
    "snapshot length 300": Method(lambda c: [truncated(c, 300)], **CUT),
    "snapshot length 1024": Method(lambda c: [truncated(c, 1024)], **CUT),
    "drops": Method(with_drops, frozenset({"lost"}), all_messages=False),
    "no ACK": Method(lambda c: keeping(c, lambda s: s.wire or s.flags & (SYN | FIN | RST)), frozenset({"acks"})),
    "no SYN or FIN": Method(
        lambda c: keeping(c, lambda s: s.wire or not s.flags & (SYN | FIN)), frozenset({"syns", "fins"})
    ),
    "no SYN": Method(lambda c: keeping(c, lambda s: not s.flags & SYN), frozenset({"syns"})),
    "only data": Method(lambda c: keeping(c, lambda s: s.wire), frozenset({"acks", "syns", "fins"})),
    "server's clock ahead": Method(lambda c: with_two_clocks(c, 5 * MILLISECOND), frozenset({"clocks"}), False),
    "server's clock behind": Method(lambda c: with_two_clocks(c, -5 * MILLISECOND), frozenset({"clocks"}), False),
    "two interfaces": Method(lambda c: on_two_interfaces(c, c)),
    "before and after offload": Method(lambda c: on_two_interfaces(c, resegmented(c, 1400))),
    "small segments": Method(lambda c: [resegmented(c, 600)], same_segments=False),
}


class Result:
    def __init__(self, captures):
        files = [capture.write(run.folder / f"{n}.pcap") for n, capture in enumerate(captures)]
        report = run.json("report", "--details", *files)
        groups = run.json("groups", *files)["groups"]
        responses = [f for f in run.frames(*files) if f["kind"] == "response"]
        keys = [(f["client"], f["server"], f["correlationId"]) for f in responses]
        uses = Counter(keys)
        self.latencies = {key: f.get("latencyNs") for key, f in zip(keys, responses, strict=True) if uses[key] == 1}
        flags = {segment_of(c.link, p).flags & (SYN | FIN) for c in captures for p in c.packets}
        self.absent = {name for name, flag in (("syns", SYN), ("fins", FIN)) if flag not in flags}
        seen, details = report["seen"], report["details"]
        self.counts = {name: seen[name] for name in ("requests", "responses", "recordsProduced", "recordsFetched")}
        for name in ("committed", "aborted", "repeatedBatches", "sequenceGaps"):
            self.counts[name] = details["transactions"][name] or 0
        self.lags = {("groups", g["group"]): (g["lag"], g["partial"]) for g in groups}
        self.lags |= {("report", r["group"]): (r["lag"], r["partial"]) for r in report["readers"] if r.get("group")}
        members = [(g["group"], m) for g in groups for m in g["members"] if m["assignment"] and not m["gone"]]
        self.assignments = {
            (name, m["member"]): sum(len(t["partitions"]) for t in m["assignment"]) for name, m in members
        }
        sides = [broker[side] for broker in details["network"]["brokers"] for side in ("fromClients", "fromBroker")]
        self.retransmitted = seen["retransmittedBytes"], sum(side["sentAgain"] for side in sides)
        self.not_seen = {entry["what"] for entry in seen["notSeen"]}
        self.rules = {f["rule"] for f in report["findings"]}
        self.warnings = {f["rule"] for f in report["findings"] if f["severity"] in ("error", "warning")}
        self.causes = {i["cause"] for i in report["incidents"]}


def compare(name, method, whole, copy):
    if "clocks" not in method.not_seen:
        pairs = [(whole.latencies.get(key), ns) for key, ns in copy.latencies.items()]
        shifted = [pair for pair in pairs if None not in pair and abs(pair[0] - pair[1]) > MILLISECOND]
        run.expect(f"{name}: each latency is the same or unknown", not shifted, shifted[:3])
    wrong = {
        what: (copy.counts[what], count)
        for what, count in whole.counts.items()
        if copy.counts[what] > count or (method.all_messages and copy.counts[what] < count)
    }
    run.expect(f"{name}: no count is higher, and only missing bytes make one lower", not wrong, wrong)
    for reader, (lag, partial) in copy.lags.items():
        true_lag, bound = whole.lags.get(reader, (None, True))
        if lag is not None and true_lag is not None and not bound:
            right = lag <= true_lag if partial else lag == true_lag
            run.expect(f"{name}: the lag of {reader} is {true_lag}, or a lower bound", right, (lag, partial))
    if "snaplen" in method.not_seen:
        wrong = {key: n for key, n in copy.assignments.items() if n != whole.assignments.get(key, n)}
        run.expect(f"{name}: each assignment is the same or unknown", not wrong, wrong)
    run.expect(f"{name}: no close is put down to the server", "closed-by-server" not in copy.causes - whole.causes)
    free = set() if method.same_segments else OF_SEGMENTS
    run.expect(f"{name}: no new warning", copy.warnings <= whole.rules | free, copy.warnings - whole.rules)
    run.expect(f"{name}: healthy traffic has no incident", whole.causes or copy.causes <= free, copy.causes)
    if copy.not_seen == whole.not_seen:
        lost = (whole.warnings - copy.rules) | (whole.causes - copy.causes)
        run.expect(f"{name}: nothing is lost without a word", lost <= free, lost)
    if not method.not_seen and method.same_segments:
        run.expect(
            f"{name}: a copy is no retransmission", copy.retransmitted == whole.retransmitted, copy.retransmitted
        )
    invented = copy.not_seen & OF_TCP - method.not_seen - whole.not_seen
    invented -= copy.absent if method.not_seen & OF_TCP else set()  # Beside one such defect, their absence is suspect.
    run.expect(f"{name}: no defect is invented", not invented, invented)


def check(path):
    """Returns the methods whose defects were all named."""
    plain = run.folder / "plain.pcap"
    plain.write_bytes(subprocess.check_output(["zstd", "-qdcf", path]))
    capture = Capture.read(plain)
    if capture is None or any(len(p.data) < p.wire for p in capture.packets):
        return set()
    whole, named = Result([capture]), set()
    invented = whole.not_seen & OF_TCP
    run.expect(f"{path.name} was captured on one host without such a filter", not invented, invented)
    for title, method in METHODS.items():
        if (path.name, title) in UNKNOWABLE:
            continue
        copy = Result(method.files(capture))
        compare(f"{path.name}, {title}", method, whole, copy)
        named |= {title} if method.not_seen <= copy.not_seen else set()
    return named


if run.shared:
    paths = sorted(path for folder in ("busy", "real/kafka4") for path in (run.shared / folder).glob("*.pcap*"))
else:
    paths = [TESTS / "data/captures" / name for name in FEW]
recognised = set().union(*map(check, paths))
run.expect("each defect is named under what was not seen", recognised == set(METHODS), set(METHODS) - recognised)
run.finish()
