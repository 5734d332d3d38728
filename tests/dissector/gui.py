# SPDX-License-Identifier: GPL-2.0-or-later
"""Wireshark's GUI with the plugin and its profile, on a display of its own."""

import os
import subprocess
import time
from pathlib import Path

from wireshark import Wireshark

ROOT = Path(__file__).resolve().parents[2]
SETTINGS = {
    "preferences": "gui.qt.font_name: DejaVu Sans Mono,10,-1,5,50,0,0,0,0,0\n",
    "recent_common": "gui.geometry_main_x: 0\ngui.geometry_main_y: 0\ngui.geometry_main_width: 1440\n",
    "recent": "gui.geometry_main_upper_pane: 130\ngui.geometry_main_lower_pane: 860\n"
    "gui.toolbar_main_show: FALSE\ngui.statusbar_show: FALSE\n",
}


class Gui(Wireshark):
    def __init__(self, plugin, height=960):
        super().__init__(plugin)
        self.command = ["wireshark"]
        self.config = Path(self.folder("home/.config/wireshark"))
        for file in (ROOT / "dissector/profile").iterdir():
            self.configure(file.name, file.read_text())
        for name, text in SETTINGS.items():
            self.configure(name, text)
        self.configure("recent_common", f"gui.geometry_main_height: {height}\n")
        server = ["Xvfb", "-displayfd", "1", "-screen", "0", f"1440x{height}x24", "-nolisten", "tcp", "-noreset"]
        self.processes = [subprocess.Popen(server, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)]
        self.env = {"DISPLAY": ":" + self.processes[0].stdout.readline().strip()}

    def __exit__(self, *details):
        for process in reversed(self.processes):
            process.terminate()
            process.wait()
        super().__exit__(*details)

    def configure(self, name, text):
        with open(self.config / name, "a") as file:
            file.write(text)
        os.chown(self.config / name, self.config.stat().st_uid, -1)

    def open(self, capture, *options):
        self.processes.append(self.start("-n", "-r", self.readable(capture), *options, stderr=subprocess.DEVNULL))
        self.do("search", "--sync", "--onlyvisible", "--name", os.path.basename(capture), "windowfocus")

    def cpu_seconds(self):
        stat = Path(f"/proc/{self.processes[-1].pid}/stat").read_text().split()
        return (int(stat[13]) + int(stat[14])) / os.sysconf("SC_CLK_TCK")

    def on_display(self, *command):
        subprocess.run(command, env=os.environ | self.env, check=True, timeout=120, stdout=subprocess.DEVNULL)

    def do(self, *arguments):
        """Runs xdotool, and waits until Wireshark is idle."""
        self.on_display("xdotool", *map(str, arguments))
        before = -1
        while self.cpu_seconds() - before > 0.015:
            before = self.cpu_seconds()
            time.sleep(1)
        assert self.processes[-1].poll() is None, "Wireshark has ended"

    def screenshot(self, path):
        self.on_display("import", "-window", "root", "+dither", "-colors", "128", "-depth", "8", "-strip", path)
