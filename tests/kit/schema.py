# SPDX-License-Identifier: MIT
"""Reads the .k files, independently of kschema. `kparse schema` shows neither their marks nor their entities."""

import dataclasses
import functools
import re

from kit.paths import ROOT

SCHEMA = ROOT / "libkparse/schema"
# The struct module's code for each numeric type.
NUMBERS = {"bool": "?", "int8": "b", "int16": "h", "int32": "i", "int64": "q", "uint16": "H", "uint32": "I"}
NUMBERS["float64"] = "d"
VERSIONS = r"(\d+)(\+|-\d+)?"


@functools.cache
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

    @functools.cached_property
    def mark(self):
        return next((word[1:] for word in self.attributes if word.startswith("@")), None)

    def has(self, version):
        own = self.attributes and self.attributes[0][0].isdigit()
        return not own or version in versions(self.attributes[0])

    def children(self, version):
        return [child for child in self.fields if child.has(version)]

    def descendants(self, version):
        for child in self.children(version):
            yield child
            yield from child.descendants(version)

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
            if not words or path.stem in ("enums", "errors", "releases"):
                continue
            if depth == 0 and words[0] in ("area", "info", "rows"):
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
