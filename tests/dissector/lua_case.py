# SPDX-License-Identifier: GPL-2.0-or-later
"""What the tests of the Lua dissector share. KPARSE and KPARSE_PLUGIN name the command and the plugin."""

import json
import os
import shutil
import struct
import subprocess
import sys
import unittest

import craft
from kit.encoding import uvarint
from lua_compare import Comparison
from lua_wireshark import ROOT, LuaWireshark

SAMPLES = ROOT / "samples/captures"
PLUGIN = not os.environ.get("KPARSE_WIRESHARK_ROOT") and os.environ.get("KPARSE_PLUGIN")
needs_plugin = unittest.skipUnless(PLUGIN, "there is no native plugin for this Wireshark")


def batch(codec, payload, count=1):
    body = struct.pack(">ibIhiqqqhii", 0, 2, 0, codec, 0, 0, 0, -1, -1, -1, count) + payload
    return struct.pack(">qi", 0, len(body)) + body


def produce(number, records):
    topic = craft.text("t") + struct.pack(">iii", 1, 0, len(records)) + records
    return craft.request(0, 3, number, struct.pack(">hhii", -1, 0, 0, 1) + topic)


def record_of(value):
    body = b"\0\0\0\1" + uvarint(2 * len(value)) + value + b"\0"
    return uvarint(2 * len(body)) + body


def zstd_frame(data):
    return b"\x28\xb5\x2f\xfd\x20" + bytes([len(data)]) + (len(data) * 8 + 1).to_bytes(3, "little") + data


class LuaCase(unittest.TestCase):
    def setUp(self):
        self.shark = self.enterContext(LuaWireshark())
        self.path = self.shark.folder("files") + "/test.pcap"

    def crafted(self, *steps, **settings):
        script = json.dumps({"steps": steps, **settings} if steps else settings).encode()
        subprocess.run([os.environ["KPARSE"], "craft", "-", "-o", self.path], input=script, check=True)
        os.chmod(self.path, 0o644)
        return self.path

    def send(self, *requests, port=9092):
        pcap = craft.Pcap(self.path, port)
        for request in requests:
            pcap.send(0, request, 60000)
        pcap.close()
        return self.path

    def messages(self, capture, *options):
        return self.shark.values(capture, "_ws.expert.message", *options)

    def assert_redacted(self, capture, secret=craft.SECRET):
        for shown in (False, True):
            options = ("-o", f"kparse.show_secrets:{shown}")
            text = "".join(self.shark.read(capture, *options, *form) for form in (["-T", "pdml", "-J", "kparse"], []))
            self.assertEqual(secret in text or secret.encode().hex() in text, shown)

    def assert_as_plugin(self, capture, *options, ignore=()):
        """Does nothing without a plugin."""
        if not PLUGIN:
            return
        if not hasattr(self, "comparison"):
            self.comparison = Comparison(self.shark, self.enterContext(LuaWireshark(PLUGIN)))
        found = self.comparison.differences(capture, *options)
        self.assertEqual([line for line in found if not any(f" {name} " in line for name in ignore)], [], options)


def main():
    if not shutil.which("tshark"):
        print("skipped: tshark is not installed")
        sys.exit(77)
    unittest.main()
