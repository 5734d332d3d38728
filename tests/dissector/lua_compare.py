# SPDX-License-Identifier: GPL-2.0-or-later
"""Compares the Lua file with the plugin.

It compares the values of every field that both have, the labels of headers, the
statistics and the transcript.
"""

import re
from collections import Counter
from itertools import zip_longest

import pdml
from lua_wireshark import field_types

LIST_FIELDS = ("kparse.list.key", "kparse.list.header", "kparse.list.value", "kparse.list.fate")
SHORT_NAMES = ("kparse.header", "kparse.offset")
PLACE_AND_LINKS = ("kparse.list.place", "kparse.list.produced_in", "kparse.list.fetched_in", "kparse.list.delay")
# The plugin adds the fields that repeat another one only for a filter.
MESSAGES = " || ".join(("kparse.length", "kparse.list.record", *LIST_FIELDS, *SHORT_NAMES, *PLACE_AND_LINKS))
READ_INSIDE = ("json", "kparse.ConsumerProtocol")
RESPONSE_LINKS = ("kparse.response_in", "kafka.response_frame", "kparse.no_response", "kparse.responseMissing")


def statistics(text):
    """The count for each path of the header statistics, and the figures for each row of the response times."""
    found, path = {}, []
    table = re.search(r"Record Headers:\n.*?\n-+\n(.*?)\n-{20}", text, re.S)[1]
    for indent, name, count in re.findall(r"^( *)(.*?) +(\d+) {3,}[\d.]+[ %]", table, re.M):
        path[len(indent) :] = [name]
        found[tuple(path)] = int(count)
    for index, name, figures in re.findall(r"^ *(\d+)  (.*?) +(\d+(?: +\d+\.\d{6}){4})$", text, re.M):
        found[index, name] = figures.split()
    return found


def without_decoded(lua, plugin):
    """Where Lua's list has a key or value in hexadecimal, the plugin's may have a decoded one."""
    for field in "kparse.key", "kparse.value", "kparse.list.key", "kparse.list.value":
        ours = {key: n for key, n in lua.items() if key[0] == field and re.fullmatch("([0-9a-f]{2})+", key[1])}
        theirs = {key: n for key, n in plugin.items() if key[0] == field}
        if sum(ours.values()) == sum(theirs.values()):
            lua, plugin = lua - Counter(ours), plugin - Counter(theirs)
    return lua, plugin


def without_extras(text):
    """Only the plugin decodes Kafka's own records."""
    return re.sub(r',"(key|value)Decoded":.*|}$', "", text)


def transcript(text, ignored_packets=()):
    """The lines of each packet. A message's summary is its Info, which has other details in the plugin."""
    found = {}
    for number, start, rest in re.findall(r"(?m)^packet (\d+)  (\S+ s  stream \d+  \S\S).*\n((?: .*\n)*)", text):
        # Only Lua has the records of a response without its request.
        lines = [] if rest.startswith("    (topic and partition unknown)") else rest.split("\n")[:-1]
        if int(number) not in ignored_packets:
            found.setdefault(number, []).extend([start, *lines])
    return found


def is_same_line(lua, plugin):
    """Only the plugin decodes keys and values."""
    binary = re.fullmatch(r"( +(key|value): )0x\w+ \(binary\)", lua)
    return lua == plugin or bool(binary and plugin.startswith(binary[1]) and not plugin.endswith(" (binary)"))


class Comparison:
    """`seen` has the fields whose values were compared."""

    def __init__(self, lua, plugin):
        self.sharks = lua, plugin
        ours, theirs = (field_types(shark, ("kparse.", "kafka.", "json.")) for shark in self.sharks)
        self.types = {name: kind for name, (_, kind) in ours.items() if name in theirs}
        self.seen = set()

    def count(self, node, counts):
        # The plugin's row for a null array is no field.
        if node.name in self.types and not (node.name == "kparse.array" and node.label.endswith(": null")):
            # Lua 5.2 has no exact number for a time that is millions of years away.
            is_far = self.types[node.name] == "FT_ABSOLUTE_TIME" and re.search(r", -?\d{6}", node.show)
            value = without_extras(node.show) if node.name == "kparse.record.json" else node.show
            counts[node.name, value[:16] if is_far else value] += 1
        if node.name.startswith("kparse.list.header") and not node.hidden:
            counts["the label", node.label[:100]] += 1  # They cut long ones in different places.
        for child in node.children:
            # Only the plugin reads inside other bytes, such as Envelopes.
            is_bytes = self.types.get(node.name) == "FT_BYTES" or node.name in ("kparse.key", "kparse.value")
            if not is_bytes or child.name.startswith(READ_INSIDE) or child.find("kparse.record.value.field"):
                self.count(child, counts)

    def messages(self, shark, capture, options):
        """The values of each message, by its packet and its place among that packet's messages."""
        found = {}
        words = ("-n", "-2", "-r", shark.readable(capture), "-T", "pdml", "-J", "kparse", "-Y", MESSAGES, *options)
        with shark.start(*words) as process:
            for packet in pdml.packets(process.stdout, skip=()):
                for index, frame in enumerate(one for one in packet.frames if one.find("kparse.length")):
                    self.count(frame, found.setdefault((packet.number, index), Counter()))
            errors = process.stderr.read().decode()
        assert process.returncode == 0 and "Lua" not in errors, errors
        return found

    def statistics_differences(self, capture, options, ignored_packets):
        select = f"!(frame.number in {{{', '.join(map(str, [0, *ignored_packets]))}}})"
        words = ("-2", "-q", "-z", f"kparse_headers,tree,{select}", "-z", f"kparse,srt,{select}", *options)
        ours, theirs = (statistics(shark.read(capture, *words)) for shark in self.sharks)
        for row in ours.keys() | theirs.keys():
            if ours.get(row) != theirs.get(row):
                yield f"the statistics differ in a row: {row} is {ours.get(row)} in Lua, not {theirs.get(row)}"

    def transcript_differences(self, capture, options, ignored_packets=()):
        words = ("-2", "-q", "-z", "kparse,transcript,kparse.length", *options)
        ours, theirs = (transcript(shark.read(capture, *words), ignored_packets) for shark in self.sharks)
        for number in ours.keys() | theirs.keys():
            for lua, plugin in zip_longest(ours.get(number, []), theirs.get(number, []), fillvalue=""):
                if not is_same_line(lua, plugin):
                    yield f"packet {number}: the transcript has {lua!r:.100} in Lua, not {plugin!r:.100}"
                    break

    def differences(self, capture, *options, with_statistics=True):
        ours, theirs = (self.messages(shark, capture, options) for shark in self.sharks)
        # Wireshark's TCP never hands on a message whose connection ends before it does.
        unfinished = [key for key in theirs.keys() - ours.keys() if ("kparse.bytesLost", "") in theirs[key]]
        for key in sorted((ours.keys() | theirs.keys()) - set(unfinished)):
            if key not in ours or key not in theirs:
                yield f"packet {key[0]}: only {'Lua' if key in ours else 'the plugin'} has message {key[1]}"
                continue
            self.seen.update(name for name, _ in ours[key] & theirs[key])
            lua, plugin = without_decoded(ours[key] - theirs[key], theirs[key] - ours[key])
            lacks_response = any(("kparse.response_in", str(packet)) in plugin for packet, _ in unfinished)
            for side, counts in ("Lua", lua), ("the plugin", plugin):
                for (name, value), count in counts.items():
                    if not (lacks_response and name in RESPONSE_LINKS):
                        yield f"packet {key[0]}: only {side} has {name} {value!r:.100}, {count} times"
        if with_statistics:
            for compare in self.statistics_differences, self.transcript_differences:
                yield from compare(capture, options, [packet for packet, _ in unfinished])
