# SPDX-License-Identifier: MIT
"""Encodes a plausible request and response of any API once, as a template in which ids and offsets can be changed."""

import functools
import struct
from dataclasses import dataclass

from id_fields import PAYLOADS
from kit.encoding import crc32c, uvarint
from kit.schema import NUMBERS
from limits import record

START_MS = 1_700_000_000_000
FIRST_REPLICA, FIRST_PRODUCER, FIRST_SESSION = 7_100_000, 7_200_000, 7_300_000
TOPIC_ID_PREFIX = b"many-ids-"

# The value with a number, for each kind of id. All values of a kind have one length.
IDS = {
    "client": lambda n: b"client-%05d" % n,
    "topic": lambda n: b"topic-%05d" % n,
    "topic_id": lambda n: TOPIC_ID_PREFIX + b"%07d" % n,
    "partition": lambda n: n,
    "group": lambda n: b"group-%05d" % n,
    "member": lambda n: b"member-%05d" % n,
    "instance": lambda n: b"instance-%05d" % n,
    "subtopology": lambda n: b"subtopology-%05d" % n,
    "producer": lambda n: FIRST_PRODUCER + n,
    "transactional_id": lambda n: b"transaction-%05d" % n,
    "replica": lambda n: FIRST_REPLICA + n,
    "session": lambda n: FIRST_SESSION + n,
    "host": lambda n: b"broker-%05d" % n,
}
# Ids that change together.
COMPANIONS = {"topic": "topic_id", "topic_id": "topic", "replica": "host"}


@dataclass(frozen=True)
class Variable:
    """A value of the state that Template.fill() gets."""

    name: str


@dataclass(frozen=True)
class Id:
    kind: str
    index: int


POSITION, END, GENERATION = Variable("position"), Variable("end"), Variable("generation")
# By field name or mark. Other fields have their defaults. None is null, and [] leaves an array empty.
USUAL = {
    "acks": -1,
    "timeoutMs": 30_000,
    "maxWaitMs": 500,
    "minBytes": 1,
    "partitionMaxBytes": 1 << 20,
    "fetchOffset": POSITION,
    "committedOffset": POSITION,
    "firstOffset": POSITION,
    "lastOffset": POSITION,
    "highWatermark": END,
    "lastStableOffset": END,
    "offset": END,
    "baseOffset": END,
    "timestamp": -1,
    "generation": GENERATION,
    "sessionTimeoutMs": 45_000,
    "rebalanceTimeoutMs": 300_000,
    "transactionTimeoutMs": 60_000,
    "heartbeatIntervalMs": 3_000,
    "protocolType": b"consumer",
    "protocolName": b"range",
    "port": 9092,
    "clusterId": b"cluster",
    "softwareName": b"many-ids",
    "softwareVersion": b"1.0",
    "committed": True,
    "transactionResult": True,
    "wantShutDown": True,
    "acknowledgeTypes": 1,
    "deliveryCount": 1,
    "endpointType": 1,
    "preferredReadReplica": -1,
    "ongoingTxnProducerId": -1,
    "forgottenTopicsData": [],
    "recordErrors": [],
    "abortedTransactions": [],
    "offlineReplicas": [],
    "status": [],
}
# What these are in traffic that is not about them.
ABSENT = {"instance": None, "session": 0}


@functools.lru_cache(maxsize=1 << 16)
def batch_after_offset(producer, sequence, transactional):
    """A batch of one record, from its length on."""
    epoch, sequence = (0, sequence) if producer >= 0 else (-1, -1)
    checked = struct.pack(">hiqqqhii", 16 * transactional, 0, START_MS, START_MS, producer, epoch, sequence, 1)
    checked += record()
    return struct.pack(">iibI", 9 + len(checked), 0, 2, crc32c(checked)) + checked


class Template:
    """A frame whose ids of the `varied` kinds change. Each array of such ids has `width` of them."""

    def __init__(self, api, version, response, varied, width, values):
        self.version, self.response, self.width, self.flexible = version, response, width, version in api.flexible
        self.varied = varied | {COMPANIONS[kind] for kind in varied if kind in COMPANIONS}
        self.values = USUAL | values
        self.transactional = "transactional_id" in varied or values.get("transactional", False)
        self.repeats = False  # Whether it has an array of that width.
        self.sent = set()  # The varied kinds that it has.
        correlation = ("i", Variable("correlation"))
        if response:
            parts = [correlation] + [b"\0"] * (self.flexible and api.name != "ApiVersions")
        else:
            client = self.id_of("client", 0)
            parts = [struct.pack(">hh", api.key, version), correlation]
            parts += [struct.pack(">h", len(IDS["client"](0))), *self.text(client)] + [b"\0"] * self.flexible
        parts += self.structure(api.response if response else api.request, 0, False)
        parts = [struct.pack(">i", self.size(parts)), *parts]
        formats, self.arguments, self.variables, self.ids, self.batches = [], [], [], [], []
        for part in parts:
            if isinstance(part, bytes) and self.arguments and isinstance(self.arguments[-1], bytes):
                part = self.arguments.pop() + part
                formats.pop()
            code, value = (f"{len(part)}s", part) if isinstance(part, bytes) else part
            place = len(self.arguments)
            if isinstance(value, Variable):
                self.variables.append((place, value.name))
            elif isinstance(value, Id):
                self.ids.append((place, IDS[value.kind], value.index))
            elif isinstance(value, list):
                self.batches.append((place, value[0]))
            formats.append(code)
            self.arguments.append(value)
        self.pack = struct.Struct(">" + "".join(formats)).pack

    def fill(self, number, state):
        arguments = self.arguments
        for place, name in self.variables:
            arguments[place] = state[name]
        for place, make, index in self.ids:
            arguments[place] = make(number + index)
        for place, producer in self.batches:
            if isinstance(producer, Id):
                producer = IDS["producer"](number + producer.index)
            arguments[place] = batch_after_offset(producer, state["sequence"], self.transactional)
        return self.pack(*arguments)

    @staticmethod
    def size(parts):
        return sum(len(part) if isinstance(part, bytes) else struct.calcsize(">" + part[0]) for part in parts)

    def id_of(self, kind, index):
        if kind not in self.varied:
            return ABSENT.get(kind, IDS[kind](0))
        self.sent.add(kind)
        return Id(kind, index)

    @staticmethod
    def text(value):
        return [(f"{len(IDS[value.kind](0))}s", value)] if isinstance(value, Id) else [value]

    def length(self, n, plain):
        return uvarint(n + 1) if self.flexible else struct.pack(plain, n)

    def structure(self, parent, index, repeated):
        parts, tagged = [], []
        for field in parent.children(self.version):
            tag = field.tag(self.version)
            if tag is None:
                parts += self.field(field, index, repeated)
            elif field.kinds(self.version) & self.varied:
                content = self.field(field, index, repeated)
                tagged.append([uvarint(tag), uvarint(self.size(content)), *content])
        if self.flexible:
            parts += [uvarint(len(tagged)), *(part for one in tagged for part in one)]
        return parts

    def field(self, field, index, repeated):
        if not field.type.startswith("[]"):
            marker = [b"\1"] if field.type == "struct" and "null" in field.attributes else []
            if marker and self.values.get(field.name, True) is None:
                return [b"\xff"]
            return marker + self.element(field, field.type, index, repeated)
        if self.values.get(field.name) == []:
            return [self.length(0, ">i")]
        # The first id in an element is what tells it from the others.
        key = field.kind or next((child.kind for child in field.children(self.version) if child.kind), None)
        if repeated or key not in self.varied or self.width == 1:
            return [self.length(1, ">i"), *self.element(field, field.type[2:], index, repeated)]
        self.repeats = True
        elements = (self.element(field, field.type[2:], n, True) for n in range(self.width))
        return [self.length(self.width, ">i"), *(part for element in elements for part in element)]

    def element(self, field, type_name, index, repeated):
        if type_name in ("", "struct"):
            return self.structure(field, index, repeated)
        if type_name in ("bytes", "records"):
            content = self.records(index) if type_name == "records" else self.payload(field, index, repeated)
            return [self.length(self.size(content), ">i"), *content]
        value = self.value_of(field, type_name, index)
        if type_name == "uuid":
            return self.text(value or bytes(16))
        if type_name == "string":
            content = [] if value is None else self.text(value)
            return [self.length(-1 if value is None else self.size(content), ">h"), *content]
        code = NUMBERS[type_name]
        return [(code, value) if isinstance(value, Variable | Id) else struct.pack(">" + code, value)]

    def value_of(self, field, type_name, index):
        side = "response." if self.response else "request."
        for name in (side + field.name, field.name, field.mark):
            if name in self.values:
                return self.values[name]
        if field.name == "replicaId" and "replica" not in self.varied:
            return -1
        if field.kind == "transactional_id" and "null" in field.attributes and not self.transactional:
            return None
        if field.kind or field.mark == "host":
            return self.id_of(field.kind or "host", index)
        default = field.after("default")
        if type_name in ("string", "uuid"):
            return None if default == "null" else b""
        return default == "true" if type_name == "bool" else int(default or 0)

    def records(self, index):
        if not self.values.get("records", True):
            return []
        producer = self.id_of("producer", index) if self.transactional or "producer" in self.varied else -1
        offset = ("q", POSITION) if self.response else bytes(8)
        return [offset, (f"{len(batch_after_offset(-1, 0, False))}s", [producer])]

    def payload(self, field, index, repeated):
        name = {"metadata": "ConsumerProtocolSubscription", "assignment": "ConsumerProtocolAssignment"}.get(field.mark)
        if name is None:
            return []
        outer = self.version, self.flexible
        self.version, self.flexible = 1, False
        parts = [struct.pack(">h", self.version), *self.structure(PAYLOADS[name], index, repeated)]
        self.version, self.flexible = outer
        return parts
