# SPDX-License-Identifier: MIT
"""Which fields of the protocol hold ids, and which APIs the model reads. Both come from the library's sources."""

import re
from dataclasses import dataclass

from kit import schema
from kit.paths import ROOT

LIBRARY = ROOT / "libkparse"

# The kind of id that a mark, an entity or a Part of stream/session/parts.cpp stands for. An unlisted one is an error.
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


@dataclass
class Field(schema.Field):
    kind: str | None = None  # The kind of id that it holds.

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


def read_parts():
    """For each API key in stream/session/parts.cpp, the kind of each path that is read."""
    source = (LIBRARY / "src/stream/session/parts.cpp").read_text()
    tables = {
        name: {path: kind_of(part) for path, part in re.findall(r'\{"([\w.]+)", Part::(\w+)\}', rows)}
        for name, rows in re.findall(r"constexpr Named (\w+)\[\] = \{(.*?)\n\};", source, re.S)
    }
    parts = {int(key): tables[name] for key, name in re.findall(r"\{(\d+), (\w+)\}", source)}
    assert parts and all(parts.values()), "the tables of stream/session/parts.cpp were not found"
    return parts


def with_kinds(fields, kinds, prefix=""):
    """Copies of the fields, each with the kind of its mark, of its entity, or of its path in `kinds`."""
    copies = []
    for field in fields:
        path = prefix + field.name
        kind = None if field.fields else kinds.get(path)
        for word in filter(None, (field.after("entity"), field.mark)):
            kind = kind_of(word) or kind
        copies.append(
            Field(field.name, field.type, field.attributes, with_kinds(field.fields, kinds, path + "."), kind)
        )
    return copies


def body(name, kinds):
    return Field(name, "struct", [], with_kinds(MESSAGES[name].fields, kinds))


def read_apis(parts):
    apis = {}
    requests = [message for message in MESSAGES.values() if message.kind == "request"]
    for request in sorted(requests, key=lambda message: message.api_key):
        name = request.name.removesuffix("Request")
        kinds = parts.get(request.api_key, {}) | UNMARKED.get(name, {})
        bodies = body(name + "Request", kinds), body(name + "Response", kinds)
        apis[name] = Api(request.api_key, name, request.versions, request.flexible, *bodies)
    return apis


def read_by_model(apis, parts):
    """The APIs for which the session layer emits events of their own, or of which the model names a field."""
    words = set(re.findall(r"api_key::(\w+)", (LIBRARY / "src/stream/session/detail_reader.cpp").read_text()))
    for path in [
        *(LIBRARY / "src/model").rglob("*.*"),
        *(LIBRARY / "src/checks/guarantees").iterdir(),
        *(LIBRARY / "src/stream/session").iterdir(),
    ]:
        words |= set(re.findall(r"node::(\w+)_(?:request|response)\b", path.read_text()))
    names = {word.replace("_", "") for word in words}
    return [api for api in apis.values() if api.key in parts or api.name.lower() in names]


# Reversed, so that a message replaces its older layouts, which have the same name.
MESSAGES = {message.name: message for message in reversed(schema.messages())}
PARTS = read_parts()
APIS = read_apis(PARTS)
MODEL_APIS = read_by_model(APIS, PARTS)
PAYLOADS = {name: body(name, {}) for name in MESSAGES if name.startswith("ConsumerProtocol")}
