# SPDX-License-Identifier: MIT
"""Captures in which some kinds of id take many values. A scenario is a list of steps that each value goes through."""

import collections
import itertools
import struct
from dataclasses import dataclass, field

from id_fields import APIS, MODEL_APIS
from id_messages import START_MS, Template
from kit.packets import ACK, ETHERNET, FIN, PSH, SYN, ethernet, sequence_shift

SECOND = 10**9
CLIENT, SERVER, PORT = 0x0B000001, 0x0A640001, 9092


@dataclass
class Step:
    api: str
    values: dict = field(default_factory=dict)  # See id_messages.USUAL.
    wide: bool = False  # One message has all values, if it has an array of them.
    took_s: float = 0.0001
    lost: bool = False  # The capture lacks the response.
    closes: bool = False  # The broker closes the connection instead of responding.


@dataclass
class Scenario:
    """By default, all values take one step before any takes the next, so each step meets full tables."""

    steps: list
    rounds: int = 1
    round_s: float = 0
    together: bool = False  # A value takes all steps of a round before the next value begins.
    in_turn: bool = False  # A value goes through all rounds before the next begins, which takes days in all.
    rotate: bool = False  # Each value takes only one of the steps.
    afterwards: tuple = ()  # Steps that follow the last round.
    width: int = 10  # How many topics or partitions share a message, unless the steps are taken together.


def every_api(kinds):
    apis = sorted(MODEL_APIS, key=lambda api: api.name == "LeaveGroup")
    return [api.name for api in apis if api.version_for(kinds) is not None or sent_in_payload(api, kinds)]


def sent_in_payload(api, kinds):
    marks = {f.mark for f in api.request.descendants(api.versions[-1])}
    return bool(marks & {"metadata", "assignment"} and kinds & {"topic", "partition"})


def failing(kinds, error):
    """Errors are read from the responses of all APIs."""
    kinds = kinds - {"client"} or kinds
    apis = [api for api in APIS.values() if api.version_for(kinds) is not None and not api.name.startswith("Sasl")]
    has_error = [api for api in apis if any(f.mark == "error" for f in api.response.descendants(api.versions[-1]))]
    return [Step(api.name, {"error": error}) for api in has_error if api.name != "ApiVersions"]


def main_api(kinds):
    if kinds & {"group", "member"}:
        return "OffsetCommit"
    return "Fetch" if kinds & {"replica", "session"} else "Produce"


def scenario_of(name, kinds):
    """The name of an API is a scenario too."""
    if name in APIS:
        return Scenario([Step(name)])
    write = Step("Produce", {"transactional": True, "baseOffset": 5})
    held = {"lastStableOffset": 5, "isolationLevel": 1, "fetchOffset": 5, "records": False}
    joining = {"request.memberEpoch": 0}
    return {
        # Metadata lists all partitions of a topic at once.
        "every-api": Scenario(
            [Step(api, wide=api == "Metadata" and "partition" in kinds) for api in every_api(kinds)], 1, 600, width=100
        ),
        "one-message": Scenario([Step(api, wide=True) for api in every_api(kinds)]),
        "refused": Scenario(failing(kinds, 29), rotate=True, round_s=60),
        "retried": Scenario([Step(main_api(kinds), {"error": 14 if "group" in kinds else 6})], 5, 3),
        "lossy": Scenario([Step(main_api(kinds), {"error": 6}), Step("ApiVersions", lost=True)], together=True),
        "rejected": Scenario([Step("ApiVersions", closes=True)], round_s=60),
        "throttled": Scenario([Step(main_api(kinds), {"throttle": 1_500})], round_s=60),
        "slow": Scenario([Step(main_api(kinds), took_s=3)], in_turn=True),
        "behind": Scenario([Step("Fetch")], round_s=30),
        "lagging": Scenario([Step("Fetch")], 5, 6),
        "pausing": Scenario([Step("Fetch", {"records": False})], 3, 16, in_turn=True),
        "stuck": Scenario([Step("Fetch"), Step("OffsetCommit", {"committedOffset": 5})], 2, 30, together=True),
        "starved": Scenario(
            [Step("Fetch", {"highWatermark": 5, **held}), Step("Produce")], round_s=90_000, together=True
        ),
        "incremental": Scenario([Step("Fetch"), Step("Fetch", {"sessionEpoch": 1})]),
        "rebalancing": Scenario([Step("JoinGroup"), Step("LeaveGroup")], 3, 10, in_turn=True),
        "one-generation": Scenario([Step("JoinGroup", wide=True), Step("SyncGroup", {"assignments": []})]),
        "assigned": Scenario(
            [Step("ConsumerGroupHeartbeat", joining, wide=True), Step("ConsumerGroupHeartbeat", {"assignment": None})]
        ),
        "open": Scenario([write, Step("Fetch", held), Step("Fetch", held)], round_s=60),
        "committed": Scenario([write, Step("EndTxn")], together=True, afterwards=(Step("WriteTxnMarkers"),)),
        "aborted": Scenario([Step("EndTxn", {"committed": False})], 3, 4, in_turn=True),
    }[name]


class Writer:
    """Writes a pcap file with the connections of clients to one broker."""

    def __init__(self, file):
        self.file, self.time, self.sequences = file, START_MS * 10**6, {}
        file.write(struct.pack("<IHHiIII", 0xA1B23C4D, 2, 4, 0, 0, 262144, ETHERNET))

    def packet(self, host, side, flags, payload=b"", lost=False):
        sequences = self.sequences[host]
        ends = (SERVER, CLIENT + host, PORT, 40000) if side else (CLIENT + host, SERVER, 40000, PORT)
        data = ethernet(*ends, sequences[side], sequences[1 - side] if flags != SYN else 0, flags, payload)
        sequences[side] += len(payload) + bool(flags & (SYN | FIN))
        self.time += 1000
        if not lost:
            self.file.write(struct.pack("<IIII", *divmod(self.time, SECOND), len(data), len(data)) + data)

    def send(self, host, side, data, lost=False):
        if host not in self.sequences:
            self.sequences[host] = [sequence_shift(2 * host + 1), sequence_shift(2 * host + 2)]
            for sender, flags in ((0, SYN), (1, SYN | ACK), (0, ACK)):
                self.packet(host, sender, flags)
        for at in range(0, len(data), 60_000):
            self.packet(host, side, PSH | ACK, data[at : at + 60_000], lost)


class Exchange:
    """The templates of a step."""

    def __init__(self, step, kinds, width):
        self.step, api = step, APIS[step.api]
        # A topic is sent by its name unless its id is what the case is about.
        version = api.version_for(kinds - {"client"})
        version = api.versions[-1] if version is None else version
        values = step.values
        if "sessionEpoch" not in values:
            values = {"request.sessionId": 0, "sessionEpoch": 0 if "session" in kinds else -1} | values
        values = {"shareSessionEpoch": int(step.api == "ShareAcknowledge")} | values
        self.request, self.response = (Template(api, version, side, kinds, width, values) for side in (False, True))
        self.width = width if self.request.repeats or self.response.repeats else 1
        self.sent = (self.request.sent | self.response.sent) & kinds


def exchanges_of(scenario, kinds, count):
    # Clients put several topics or partitions in a request, and that makes the test cheaper.
    usual = scenario.width if kinds <= {"topic", "topic_id", "partition"} and not scenario.together else 1
    exchanges = [Exchange(step, kinds, count if step.wide else usual) for step in scenario.steps]
    if all(step.wide for step in scenario.steps):
        return [exchange for exchange in exchanges if exchange.width > 1]
    return exchanges


def order_of(scenario, exchanges, count):
    """Yields the round, the exchange and the first value of each message, and the seconds to wait before it."""
    rounds = range(scenario.rounds)
    if scenario.in_turn:
        for number in range(0, count, exchanges[0].width):
            for round_ in rounds:
                yield from ((round_, e, number, scenario.round_s / len(exchanges)) for e in exchanges)
        return
    share_s = scenario.round_s / count / len(exchanges)
    for round_ in rounds:
        if scenario.rotate:
            number = turn = 0
            while number < count:
                exchange = exchanges[turn % len(exchanges)]
                yield round_, exchange, number, scenario.round_s / count * exchange.width
                number, turn = number + exchange.width, turn + 1
        elif scenario.together:
            yield from ((round_, e, number, share_s) for number in range(count) for e in exchanges)
        else:
            for e in exchanges:
                yield from ((round_, e, number, share_s * e.width) for number in range(0, count, e.width))


def write_capture(path, name, kinds, count):
    """Returns how many requests of each API it has.

    With the kind "host", each value also has an address and a connection of its own.
    """
    own_connections, kinds = "host" in kinds, kinds - {"host"}
    scenario = scenario_of(name, kinds)
    exchanges = exchanges_of(scenario, kinds, count)
    later = Scenario(list(scenario.afterwards))
    order = order_of(scenario, exchanges, count)
    if later.steps:
        order = itertools.chain(order, order_of(later, exchanges_of(later, kinds, count), count))
    requests, batches = collections.Counter(), collections.Counter()
    separate = bool(kinds & {"topic", "topic_id", "partition", "producer"})
    state = {"correlation": 0}
    with open(path, "wb") as file:
        writer = Writer(file)
        for round_, exchange, number, pause_s in order:
            step, host = exchange.step, number if own_connections else 0
            turn = round_ + (number * scenario.rounds if scenario.in_turn else 0)
            # Readers advance, but the end of the log runs away from them.
            state["position"], state["generation"] = 10 + round_, 1 + turn
            state["end"] = 1000 * (1 + round_) + (0 if separate else 30 * state["correlation"])
            state["sequence"] = batches[number if separate else 0]
            batches[number if separate else 0] += step.api == "Produce"
            state["correlation"] += 1
            writer.time += int(pause_s * SECOND)
            writer.send(host, 0, exchange.request.fill(number, state))
            writer.time += int(step.took_s * SECOND)
            if step.closes:
                for side, flags in ((1, FIN | ACK), (0, FIN | ACK), (1, ACK)):
                    writer.packet(host, side, flags)
            else:
                writer.send(host, 1, exchange.response.fill(number, state), step.lost)
            requests[step.api] += 1
    return requests


def pairs_sent(name, kinds):
    """The pairs of an API and a kind for which the scenario sends all values."""
    scenario = scenario_of(name, kinds)
    if scenario.rotate:
        return set()
    return {(e.step.api, kind) for e in exchanges_of(scenario, kinds, 2) for kind in e.sent}
