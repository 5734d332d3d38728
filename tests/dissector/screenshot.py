#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Takes docs/wireshark.png for the manual's walk-through. Needs wireshark, xvfb, xdotool and imagemagick."""

from gui import ROOT, Gui

with Gui(ROOT / "build/release/plugins/kparse.so") as gui:
    gui.configure("kparse_header_fields", '"traceparent",""\n')
    client, header = '"%Cus:kparse.client_id"', '"%Cus:kparse.header.traceparent"'
    columns = f'"No.", "%m", "Time", "%t", "Client ID", {client}, "traceparent", {header}, "Info", "%i"'
    gui.configure("preferences", f"kparse.only_header: traceparent=*4fb3080e*\ngui.column.format: {columns}\n")
    gui.configure(
        "recent", f"column.width: %m, 80, %t, 100, {client}, 170, {header}, 480, %i, 600\ngui.byte_view_show: FALSE\n"
    )
    gui.open(ROOT / "samples/incidents/broker-stall.pcap.zst")
    gui.do("key", "ctrl+slash", "type", 'kparse.header.traceparent contains "4fb3080e"\r')
    # Select the Produce request, and expand all of its tree but the JSON value.
    gui.do("mousemove", 300, 84, "click", 1)
    gui.do("mousemove", 300, 265, "click", 1, "key", "shift+Right", "End")
    gui.do("key", *["Up"] * 42, "Left")
    gui.do("key", *["Up"] * 22)
    gui.do("key", *["Down"] * 24, "mousemove", 1439, 0)
    gui.screenshot(ROOT / "docs/wireshark.png")
