# SPDX-License-Identifier: MIT
"""Reads the .k files and encodes their messages with every field present, independently of kparse's encoder."""

import dataclasses
import pathlib
import re
import struct

SCHEMA = pathlib.Path(__file__).resolve().parents[3] / "libkparse/schema"
NUMBERS = {"bool": "?", "int8": "b", "int16": "h", "int32": "i", "int64": "q", "uint16": "H", "uint32": "I"}
VERSIONS = r"(\d+)(\+|-\d+)?"


def versions(text):
    first, rest = re.fullmatch(VERSIONS, text).groups()
    return range(int(first), 1000 if rest == "+" else int((rest or "-" + first)[1:]) + 1)


@dataclasses.dataclass
class Field:
    name: str
    type: str
    attributes: list
    fields: list

    def after(self, word, distance=1):
        """The attribute that follows a word, or ""."""
        at = self.attributes.index(word) + distance if word in self.attributes else len(self.attributes)
        return "".join(self.attributes[at : at + 1])

    def has(self, version):
        own = self.attributes and re.fullmatch(VERSIONS, self.attributes[0])
        return not own or version in versions(self.attributes[0])

    def tag(self, version):
        when = self.after("tag", 2)
        tagged = "tag" in self.attributes and (not re.fullmatch(VERSIONS, when) or version in versions(when))
        return int(self.after("tag")) if tagged else None

    @property
    def field_class(self):
        return "secret" if "secret" in self.attributes else "data" if self.type == "records" else self.after("class")


@dataclasses.dataclass
class Message:
    name: str
    kind: str
    api_key: int
    versions: range
    flexible: range
    fields: list


def messages():
    """Every message, and each older layout as a message of its own."""
    found = []
    for path in sorted(SCHEMA.glob("*.k")):
        levels = []
        for line in path.read_text().splitlines():
            words = line.partition("#")[0].split()
            depth = (len(line) - len(line.lstrip())) // 2
            if not words or path.stem in ("enums", "errors", "releases") or (depth == 0 and words[0] == "area"):
                continue
            if depth > 0:
                levels[depth - 1].append(Field(words[0], words[1], words[2:], []))
                levels[depth:] = [levels[depth - 1][-1].fields]
                continue
            if words[0] == "alternative":
                own = versions(words[1])
                message = dataclasses.replace(found[-1], versions=own, flexible=own if "flexible" in words else ())
            elif words[0] in ("request", "response"):
                api = next(m for m in reversed(found) if m.kind == "api")
                message = dataclasses.replace(api, name=api.name + words[0].title(), kind=words[0])
            else:
                key, name, span = words[1:4] if words[1].isdigit() else (-1, *words[1:3])
                flexible = versions(words[words.index("flexible") + 1]) if "flexible" in words else ()
                message = Message(name, words[0], int(key), versions(span), flexible, [])
            message.fields = []
            found.append(message)
            levels = [message.fields]
    return [message for message in found if message.kind != "api"]


def varint(number):
    return bytes([number]) if number < 128 else bytes([number % 128 + 128]) + varint(number // 128)


class Encoder:
    """`content(field)` gives each string and bytes value, and `content(None)` that of an unknown tagged field.

    Arrays have `elements` elements, and numbers are 1. `length(field, size)` may write a wrong length.
    """

    def __init__(self, message, version, content, elements=1, length=lambda _field, size: size):
        self.message, self.version, self.flexible = message, version, version in message.flexible
        self.content, self.elements, self.length = content, elements, length

    def body(self):
        return self.struct(self.message.fields)

    def prefix(self, size, form):
        return varint(size + 1) if self.flexible else struct.pack(form, size)

    def struct(self, fields):
        present = [field for field in fields if field.has(self.version)]
        out = b"".join(self.field(field) for field in present if field.tag(self.version) is None)
        if not self.flexible:
            return out
        tags = {field.tag(self.version): self.field(field) for field in present if field.tag(self.version) is not None}
        if (unknown := self.content(None)) is not None:
            tags[99] = unknown
        return out + varint(len(tags)) + b"".join(varint(n) + varint(len(v)) + v for n, v in sorted(tags.items()))

    def field(self, field):
        if field.type.startswith("[]"):
            return self.prefix(self.elements, ">i") + b"".join(self.value(field) for _ in range(self.elements))
        nullable_struct = field.type == "struct" and "null" in field.attributes
        return (b"\1" if nullable_struct else b"") + self.value(field)

    def value(self, field):
        kind = field.type.removeprefix("[]")
        if kind in ("", "struct"):
            return self.struct(field.fields)
        if kind in ("string", "bytes", "records"):
            value = self.content(field)
            return self.prefix(self.length(field, len(value)), ">h" if kind == "string" else ">i") + value
        return {"uuid": bytes(15) + b"\7", "float64": bytes(8)}.get(kind) or struct.pack(">" + NUMBERS[kind], 1)


def steps(message, version, body, client_id=b"app"):
    """The steps of a craft script that send this request or response."""
    tags = b"\0" if version in message.flexible else b""
    if message.kind == "response":
        header = struct.pack(">i", 7) + (b"" if message.name == "ApiVersionsResponse" else tags)
        request = {"request": message.name.removesuffix("Response"), "version": version, "correlationId": 7}
        request |= {"clientId": client_id.decode(), "body": {"acks": 1} if message.api_key == 0 else {}}
        return [request, {"frame": (header + body).hex(), "from": "server"}]
    header = struct.pack(">hhi", message.api_key, version, 7)
    if (message.name, version) != ("ControlledShutdownRequest", 0):
        header += struct.pack(">h", len(client_id)) + client_id + tags
    return [{"frame": (header + body).hex()}]
