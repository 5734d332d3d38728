# SPDX-License-Identifier: MIT
"""Which fields of the protocol hold ids, and which APIs the model reads. Both come from the library's sources.

`kparse schema` shows neither marks nor entities, so this reads the .k files.
"""

import functools
import re
from dataclasses import dataclass, field
from pathlib import Path

LIBRARY = Path(__file__).resolve().parents[3] / "libkparse"

# The kind of id that a mark, an entity or a Part of session/parts.cpp stands for. An unlisted one is an error.
KINDS = {
    "topic": "topic topicName topics row_topic",
    "topic_id": "topicId row_topic_id",
    "partition": "partition row_partition row_partitions task_partitions",
    "group": "group groupId",
    "member": "member member_id leader",
    "instance": "instance member_instance",
    "subtopology": "task_subtopology",
    "producer": "producerId producer_id",
    "transactional_id": "transactionalId transactional_id",
    "replica": "brokerId",
    "session": "sessionId",
    None: """acks assignment authBytes clusterId configName configSensitive configValue error generation host maxWait
        mechanism metadata minBytes offset port producerEpoch protocolName protocolType sessionEpoch softwareName
        softwareVersion throttle section protocol_type protocol reason session_timeout rebalance_timeout
        heartbeat_interval error_message topic_regex rack server_assignor producer_epoch timeout result verify_only
        isolation protocol_name protocol_metadata members member_reason member_data member_error active_tasks
        standby_tasks warmup_tasks status_detail owned row_offset row_leader_epoch row_metadata row_timestamp
        row_error""",
}
KIND_OF = {word: kind for kind, words in KINDS.items() for word in words.split()}
UNMARKED = {
    "FindCoordinator": {"coordinatorKeys": "group", "coordinators.key": "group"},
    "Produce": {"topicData.partitionData.records": "producer"},
    "Fetch": {"responses.partitions.records": "producer"},
    "ShareFetch": {"responses.partitions.records": "producer"},
}


def version_range(text):
    first, _, last = text.rstrip("+").partition("-")
    return range(int(first), 1 << 15 if text.endswith("+") else int(last or first) + 1)


@functools.cache
def attribute_in(text, name):
    found = re.search(rf"(?:^| ){name}(\S+)", text)
    return found and found[1]


@dataclass
class Field:
    name: str
    type: str = "struct"
    versions: range = range(1 << 15)
    attributes: str = ""
    kind: str | None = None
    fields: list = field(default_factory=list)

    def attribute(self, name):
        return attribute_in(self.attributes, name)

    @property
    def mark(self):
        return self.attribute("@")

    def children(self, version):
        return [child for child in self.fields if version in child.versions]

    def descendants(self, version):
        for child in self.children(version):
            yield child
            yield from child.descendants(version)

    def kinds(self, version):
        return {f.kind for f in (self, *self.descendants(version))} - {None}


@dataclass
class Api:
    key: int
    name: str
    versions: range
    flexible: range
    request: Field
    response: Field

    def kinds(self, version):
        return {"client"} | self.request.kinds(version) | self.response.kinds(version)

    def version_for(self, kinds):
        """The newest version with most of these kinds. None if no version has any."""
        best = max(self.versions, key=lambda version: (len(self.kinds(version) & kinds), version))
        return best if self.kinds(best) & kinds else None


def kind_of(word):
    if word not in KIND_OF:
        raise SystemExit(f"id_fields.py does not know whether fields with the meaning {word!r} hold ids")
    return KIND_OF[word]


def read_blocks(path):
    """Each unindented statement of a .k file, with its fields."""
    blocks, parents = [], []
    for line in path.read_text().splitlines():
        words = line.partition("#")[0].split()
        if not words:
            continue
        depth = (len(line) - len(line.lstrip())) // 2
        added = Field(words[0], attributes=" ".join(words[1:]))
        if depth > 0:
            added.type = words[1]
            if len(words) > 2 and words[2][0].isdigit():
                added.versions = version_range(words[2])
            for word in filter(None, (added.attribute("entity "), added.mark)):
                added.kind = kind_of(word) or added.kind
        (parents[depth - 1].fields if depth > 0 else blocks).append(added)
        parents[depth:] = [added]
    return blocks


def read_parts():
    """For each API key in session/parts.cpp, the kind of each path that is read."""
    source = (LIBRARY / "src/session/parts.cpp").read_text()
    tables = {
        name: {path: kind_of(part) for path, part in re.findall(r'\{"([\w.]+)", Part::(\w+)\}', rows)}
        for name, rows in re.findall(r"constexpr Named (\w+)\[\] = \{(.*?)\n\};", source, re.S)
    }
    parts = {int(key): tables[name] for key, name in re.findall(r"\{(\d+), (\w+)\}", source)}
    assert parts and all(parts.values()), "the tables of session/parts.cpp were not found"
    return parts


def add_kinds(parent, kinds, prefix=""):
    for child in parent.fields:
        if not child.fields:
            child.kind = child.kind or kinds.get(prefix + child.name)
        add_kinds(child, kinds, f"{prefix}{child.name}.")


def read_apis(parts):
    apis = {}
    for path in sorted((LIBRARY / "schema").glob("[0-9]*.k")):
        blocks = {block.name: block for block in read_blocks(path)}
        key, name, versions = blocks["api"].attributes.split()[:3]
        flexible = blocks["api"].attribute("flexible ")
        flexible = version_range(flexible) if flexible else range(0)
        apis[name] = Api(int(key), name, version_range(versions), flexible, blocks["request"], blocks["response"])
        for message in (blocks["request"], blocks["response"]):
            add_kinds(message, parts.get(int(key), {}) | UNMARKED.get(name, {}))
    return apis


def read_by_model(apis, parts):
    """The APIs for which the session layer emits events of their own, or of which the model names a field."""
    words = set(re.findall(r"api_key::(\w+)", (LIBRARY / "src/session/detail_reader.cpp").read_text()))
    for path in [*(LIBRARY / "src/model").iterdir(), *(LIBRARY / "src/session").iterdir()]:
        words |= set(re.findall(r"node::(\w+)_(?:request|response)\b", path.read_text()))
    names = {word.replace("_", "") for word in words}
    return [api for api in apis.values() if api.key in parts or api.name.lower() in names]


PARTS = read_parts()
APIS = read_apis(PARTS)
MODEL_APIS = read_by_model(APIS, PARTS)
PAYLOADS = {block.attributes.split()[0]: block for block in read_blocks(LIBRARY / "schema/consumer_protocol.k")}
