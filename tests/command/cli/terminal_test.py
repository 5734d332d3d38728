# SPDX-License-Identifier: MIT
"""Help, listings, the pager, manual pages and completions."""

import fcntl
import os
import pty
import re
import shutil
import struct
import subprocess
import termios
import unittest

from kit.kparse_case import KPARSE, SAMPLES, KparseCase

CAPTURE = SAMPLES / "java-4.3-headers-lz4.pcap"


def in_terminal(*args, width=80, pager="cat"):
    ours, theirs = pty.openpty()
    fcntl.ioctl(theirs, termios.TIOCSWINSZ, struct.pack("HHHH", 24, width, 0, 0))
    env = {"PAGER": pager, "TERM": "xterm", "NO_COLOR": "1", "PATH": os.environ["PATH"]}
    output = b""
    with subprocess.Popen([KPARSE, *map(str, args)], env=env, stdin=subprocess.DEVNULL, stdout=theirs, stderr=theirs):
        os.close(theirs)
        try:
            while chunk := os.read(ours, 65536):
                output += chunk
        except OSError:
            pass  # Linux reports the end of a terminal's output as an error.
    os.close(ours)
    return output.decode().replace("\r\n", "\n")


class Terminal(KparseCase):
    def commands(self):
        return re.findall(r"^  ([a-z]+)  ", self.run_kparse("--help"), re.MULTILINE)

    def expect_fits(self, text, width):
        self.assertGreater(len(text), 100)
        self.assertEqual([line for line in re.split(r"[\r\n]", text.replace("\x1b[K", "")) if len(line) > width], [])

    def test_help_fits(self):
        self.assertIn("report", self.commands())
        for args in [[], *([command] for command in self.commands())]:
            self.expect_fits(in_terminal(*args, "--help"), 80)

    def test_listings_fit(self):
        for width in (80, 120):
            for command in ("frames", "records"):
                self.expect_fits(in_terminal(command, CAPTURE, width=width), width)
        self.expect_fits(in_terminal("report", "--brief", "--progress", "always", CAPTURE, width=60), 60)

    def test_pager(self):
        pager = "sed s/^/paged:/"
        self.assertIn("paged:", in_terminal("frames", CAPTURE, pager=pager))
        for args in (["--no-pager"], ["-c", "2"], ["--format", "csv"]):
            self.assertNotIn("paged:", in_terminal("frames", *args, CAPTURE, pager=pager))
        self.assertEqual(in_terminal("frames", CAPTURE, pager="not-installed"), in_terminal("frames", CAPTURE))

    def test_every_option_is_in_the_manual_and_the_completions(self):
        scripts = {shell: self.run_kparse("completions", shell) for shell in ("bash", "zsh", "fish")}
        for command in self.commands():
            page = self.run_kparse("man", command).replace("\\-", "-")
            for option in re.findall(r"^  (?:-., )?--([a-z-]+)", self.run_kparse(command, "--help"), re.MULTILINE):
                for text in (page, scripts["bash"], scripts["zsh"]):
                    self.assertIn("--" + option, text)
                self.assertIn("-l " + option, scripts["fish"])

    def test_shells_complete(self):
        asks = {
            "bash": 'COMP_WORDS=(kparse records --format nd); COMP_CWORD=3; _kparse; echo "${COMPREPLY[@]}"',
            "fish": "complete -C 'kparse records --format nd'",
        }
        for shell in ("bash", "zsh", "fish"):
            if not shutil.which(shell):
                print(f"skipped: {shell} is not installed")
                continue
            script = self.file(shell, self.run_kparse("completions", shell))
            subprocess.run([shell, "-n", script], check=True)
            if shell in asks:
                self.assertEqual(
                    subprocess.check_output([shell, "-c", f"source {script}; {asks[shell]}"]).split()[0], b"ndjson"
                )

    def test_version(self):
        self.assertEqual(self.run_kparse("-V"), self.run_kparse("--version"))


if __name__ == "__main__":
    unittest.main()
