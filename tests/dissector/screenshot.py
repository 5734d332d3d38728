#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Takes docs/wireshark.png for the manual's walk-through. Needs wireshark, xvfb, xdotool and imagemagick."""

from gui import ROOT, Gui

with Gui(ROOT / "build/release/plugins/kparse.so", height=580) as gui:
    client, header = '"%Cus:kparse.client_id"', '"%Cus:kparse.list.header.traceparent"'
    columns = f'"No.", "%m", "Time", "%t", "Client ID", {client}, "traceparent", {header}, "Info", "%i"'
    gui.configure("preferences", f"gui.column.format: {columns}\n")
    gui.configure(
        "recent", f"column.width: %m, 80, %t, 100, {client}, 170, {header}, 480, %i, 590\ngui.byte_view_show: FALSE\n"
    )
    gui.configure("recent", "gui.geometry_main_upper_pane: 115\ngui.geometry_main_lower_pane: 410\n")
    gui.open(ROOT / "samples/incidents/broker-stall.pcap.zst")
    gui.do("key", "ctrl+slash", "type", 'kparse.list.header.traceparent contains "4fb3080e"\r')
    # Select the Produce request, and open its list and the fifth record, which matches.
    gui.do("mousemove", 300, 84, "click", 1)
    gui.do("mousemove", 300, 200, "click", 1, "key", "End", "Right", "Down", "Right")
    gui.do("key", *["Down"] * 5, "Right", *["Down"] * 9, "mousemove", 1439, 0)
    gui.screenshot(ROOT / "docs/wireshark.png")
