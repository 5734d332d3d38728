#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""The place, links and delays of each record in the Lua dissector, against the plugin and kparse records.

Lua must show the same after two passes of tshark, and in sharkd when the packets are visited twice in a random order.
"""

import random
import shutil
import sys
from collections import Counter
from types import SimpleNamespace

from kit import conformance
from kit.paths import TESTS, import_from

import_from(TESTS / "dissector")
import pdml
from lua_compare import PLACE_AND_LINKS
from lua_wireshark import LuaWireshark
from viewing_tests import packets_matching, sharkd

IN_BODY = tuple("kparse.record." + name for name in ("assignedOffset", "producedIn", "fetchedIn", "delay"))
SETTINGS = {"kparse.show_secrets": "TRUE"}


def records_of(shark, capture, settings):
    """For each packet with records: the values of each record in the body, then of the list, and their labels."""
    options = [word for name, value in settings.items() for word in ("-o", f"{name}:{value}")]
    # The plugin adds the fields that repeat another one only for a filter.
    wanted = " || ".join(("kparse.record", *PLACE_AND_LINKS))
    words = ("-n", "-2", "-r", shark.readable(capture), "-T", "pdml", "-J", "kparse", "-Y", wanted, *options)
    found = {}
    with shark.start(*words) as process:
        for packet in pdml.packets(process.stdout):
            nodes = [node for frame in packet.frames for node in frame.walk()]
            rows = [node for node in nodes if node.name == "kparse.record"]
            found[packet.number] = SimpleNamespace(
                is_cut=any(node.name == "kparse.bytesLost" for node in nodes),
                body=[[(one.name, one.show) for one in row.children if one.name in IN_BODY] for row in rows],
                listed=[(node.name, node.show) for node in nodes if node.name in PLACE_AND_LINKS],
                labels=[node.label for node in nodes if node.name in IN_BODY + PLACE_AND_LINKS and not node.hidden],
            )
        errors = process.stderr.read().decode()
    if process.returncode or "Lua" in errors:
        raise ValueError(errors)
    return found


def without_links_to(packets, values):
    """A link is followed by its delay."""
    links = {at for at, (name, value) in enumerate(values) if name.endswith(("In", "_in")) and int(value) in packets}
    return [pair for at, pair in enumerate(values) if not {at, at - 1} & links]


def take_unfinished(ours, theirs):
    """Takes out the messages whose end was not captured, where Wireshark's TCP withholds them from Lua."""
    unfinished = {number: theirs.pop(number) for number in theirs.keys() - ours.keys() if theirs[number].is_cut}
    for packet in theirs.values():
        packet.body = [without_links_to(unfinished, values) for values in packet.body]
        packet.listed = without_links_to(unfinished, packet.listed)
    return unfinished


def plugin_differences(ours, theirs):
    for number in sorted(ours.keys() | theirs.keys()):
        if number not in ours or number not in theirs:
            yield f"packet {number}: only {'Lua' if number in ours else 'the plugin'} has records"
            continue
        for part in "body", "listed":
            lua, plugin = getattr(ours[number], part), getattr(theirs[number], part)
            if lua != plugin:
                first = next((pair for pair in zip(lua, plugin, strict=False) if pair[0] != pair[1]), "their ends")
                yield f"packet {number}: Lua and the plugin differ in {first}"


def command_differences(packets, capture, keys):
    """The command names a topic id only after the packet that does, so topics are compared with the plugin alone."""
    options = ("--secrets", "show", "--format", "ndjson", *(["--keylog", keys] if keys else []))
    lines = conformance.ndjson(conformance.run(args, "records", *options, capture), "records")
    known = [line for line in lines if line["offset"] is not None and line["offset"] >= 0]
    expected = Counter(f"{line['partition']}@{line['offset']}" for line in known)
    places = (value for packet in packets.values() for name, value in packet.listed if name == "kparse.list.place")
    found = Counter(place.rpartition("-")[2] for place in places)
    for side, surplus in ("Lua", found - expected), ("the command", expected - found):
        if surplus:
            yield f"only {side} has {surplus.total()} offsets, such as {next(iter(surplus))}"


def visible_labels(node):
    if node.get("f", "").partition(" ")[0] in IN_BODY + PLACE_AND_LINKS:
        yield node["l"]
    for child in node.get("n", ()):
        yield from visible_labels(child)


def viewing_differences(ours, capture, settings):
    visits = [*ours, *ours, *PLACE_AND_LINKS]
    random.Random(1).shuffle(visits)
    with sharkd(SimpleNamespace(shark=lua), capture, *settings.items()) as session:
        for visit in visits:
            if isinstance(visit, int):
                tops = session.call("frame", frame=visit, proto=True)["result"]["tree"]
                found, expected = [label for top in tops for label in visible_labels(top)], ours[visit].labels
            else:
                found = packets_matching(session, visit)
                expected = [number for number, packet in ours.items() if visit in dict(packet.listed)]
            if found != expected:
                yield f"{visit} differs from two passes when it is visited out of order"


def check(entry):
    capture = conformance.capture(entry)
    keys = entry.get("keylog") and capture.parent / entry["keylog"].split("/")[-1]

    def settings(shark):
        secrets = {"tls.keylog_file": shark.readable(keys)} if keys else {}
        return {**SETTINGS, "kparse.tcp.port": ",".join(map(str, entry["ports"])), **secrets}

    ours, theirs = (records_of(shark, capture, settings(shark)) for shark in (lua, plugin))
    compared.update(name for packet in ours.values() for name, _ in packet.listed)
    unfinished = take_unfinished(ours, theirs)
    if unfinished:
        print(f"{entry['name']}: only the plugin has the records of the cut packets {sorted(unfinished)}")
    return [
        *plugin_differences(ours, theirs),
        *command_differences(ours | unfinished, capture, keys),
        *(viewing_differences(ours, capture, settings(lua)) if ours else ()),
    ]


parser = conformance.parser(__doc__)
parser.add_argument("plugin", help="the path of kparse.so")
args = parser.parse_args()
tally, compared = conformance.Tally(args), Counter()
if not (shutil.which("tshark") and shutil.which("sharkd")):
    print("skipped: tshark or sharkd is not installed")
    sys.exit(77)
with LuaWireshark() as lua, LuaWireshark(args.plugin) as plugin:
    for entry in conformance.manifest(args):
        with tally.guard(entry["name"]):
            tally.add(entry["name"], check(entry))
print(", ".join(f"{count} {name}" for name, count in compared.items()))
tally.add("fields", [f"no record has {name}" for name in PLACE_AND_LINKS if not compared[name]])
tally.end()
