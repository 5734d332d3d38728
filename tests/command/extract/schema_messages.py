# SPDX-License-Identifier: MIT
"""Encodes the messages of the .k files with every field present, independently of kparse's encoder."""

import struct

from kit.encoding import uvarint
from kit.schema import NUMBERS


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
        return uvarint(size + 1) if self.flexible else struct.pack(form, size)

    def struct(self, fields):
        present = [field for field in fields if field.has(self.version)]
        out = b"".join(self.field(field) for field in present if field.tag(self.version) is None)
        if not self.flexible:
            return out
        tags = {field.tag(self.version): self.field(field) for field in present if field.tag(self.version) is not None}
        if (unknown := self.content(None)) is not None:
            tags[99] = unknown
        return out + uvarint(len(tags)) + b"".join(uvarint(n) + uvarint(len(v)) + v for n, v in sorted(tags.items()))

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
