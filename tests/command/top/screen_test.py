# SPDX-License-Identifier: MIT
"""The screen of kparse top, on a pseudo-terminal."""

import fcntl
import os
import re
import select
import signal
import struct
import subprocess
import sys
import termios
import time
import unicodedata
import unittest

from kit.craft_steps import connection, produce, shop
from kit.kparse_case import KPARSE, KparseCase
from kit.linux_only import needs_linux

ENTER, LEAVE = b"\x1b[?1049h", b"\x1b[?1049l"
# Does a shell's job control: Ctrl-Z has no effect on a process whose parent is outside its session.
SHELL = """
import os, signal, sys
signal.signal(signal.SIGTTOU, signal.SIG_IGN)
job = os.fork()
if job == 0:
    os.setpgid(0, 0)
    os.tcsetpgrp(1, os.getpid())
    signal.signal(signal.SIGTTOU, signal.SIG_DFL)
    os.execv(sys.argv[1], sys.argv[1:])
sys.exit(abs(os.waitstatus_to_exitcode(os.waitpid(job, 0)[1])))
"""


class Terminal:
    def __init__(self, test, *args, stdin=subprocess.DEVNULL, rows=24, columns=120):
        self.master, self.slave = os.openpty()
        self.resize(rows, columns)
        self.modes = termios.tcgetattr(self.slave)
        self.received = b""
        environment = {name: value for name, value in os.environ.items() if name != "COLUMNS"}
        self.shell = subprocess.Popen(
            [sys.executable, "-c", SHELL, KPARSE, "top", *map(str, args)],
            stdin=stdin,
            stdout=self.slave,
            stderr=self.slave,
            env={**environment, "TERM": "xterm"},
            start_new_session=True,
            preexec_fn=lambda: fcntl.ioctl(1, termios.TIOCSCTTY, 0),
        )
        test.addCleanup(self.close)

    def close(self):
        if self.shell.poll() is None:
            self.signal(signal.SIGKILL)
            self.shell.wait()
        os.close(self.master)
        os.close(self.slave)

    def resize(self, rows, columns):
        fcntl.ioctl(self.master, termios.TIOCSWINSZ, struct.pack("HHHH", rows, columns, 0, 0))

    def signal(self, number):
        os.killpg(os.tcgetpgrp(self.master), number)

    def lines(self):
        """The last frame that was received in full, without colours."""
        text = re.sub(r"\x1b\[(K|[\d;]*m)", "", self.received.decode(errors="replace"))
        frames = [frame for frame in text.split("\x1b[1;1H")[1:] if "q quit" in frame]
        return re.split(r"\x1b\[\d+;1H", frames[-1]) if frames else []

    def has_ended(self):
        return self.shell.poll() is not None and not select.select([self.master], [], [], 0)[0]

    def until(self, condition):
        deadline = time.monotonic() + 30
        while True:
            ended = self.has_ended()
            if condition():
                return
            assert not ended and time.monotonic() < deadline, "\n".join(self.lines()) or self.received
            if select.select([self.master], [], [], 0.02)[0]:
                self.received += os.read(self.master, 1 << 16)

    def expect(self, pattern, keys=""):
        os.write(self.master, keys.encode())
        self.until(lambda: re.search(pattern, "\n".join(self.lines()), re.MULTILINE))

    def restored(self):
        return self.received.count(ENTER) == self.received.count(LEAVE) and termios.tcgetattr(self.slave) == self.modes

    def end(self, keys=""):
        os.write(self.master, keys.encode())
        self.until(self.has_ended)
        assert self.restored()
        return self.shell.returncode


class Screen(KparseCase):
    def replay(self, script=None, **size):
        terminal = Terminal(self, "--speed", 1000, self.craft("in.pcapng", script or shop()), **size)
        terminal.expect("end of input")
        return terminal

    def test_tables_order_and_help(self):
        terminal = self.replay()
        terminal.expect(r"^orders +1\.6 .*\naudit +0\.8 .*NOT_LEADER_OR_FOLLOWER\norders \(replication\)")
        terminal.expect(r"req/s↑.*\naudit.*\norders ", "r")
        terminal.expect(r"produced/s↓", "rs")
        terminal.expect(r"^topic↑", "\x1b[D\x1b[D")
        terminal.expect(r"^biller.*\nshop", "c")
        terminal.expect(r"^10\.0\.0\.9:9092", "\t")
        terminal.expect(r"^billing +0\.8 +1 +0\.4 +≥ 40 ", "g")
        terminal.expect("Reverse the order", "?")
        terminal.expect("^billing", "\x1b")
        self.assertEqual(terminal.end("q"), 0)

    def test_scrolling_resizing_and_odd_names(self):
        names = [f"t{n:02}" for n in range(48)] + ["u\x1b]0;title\x07", "注文" * 60]
        terminal = self.replay(connection("c", [produce(0.1 + n / 100, name) for n, name in enumerate(names)]))
        terminal.expect(r"^t00 (.*\n)+1–\d+ of 50")
        terminal.expect(r"^2–\d+ of 50", "\x1b[B")
        terminal.expect(r"^u\\x1b\]0;title.*\n注文.*….*\n\d+–50 of 50", "\x1b[F")
        self.assertNotIn(b"\x1b]", terminal.received)
        terminal.resize(10, 50)
        terminal.until(lambda: len(terminal.lines()) == 10)
        terminal.expect(r"^注文", "\x1b[F")
        widths = [sum(1 + (unicodedata.east_asian_width(c) == "W") for c in line) for line in terminal.lines()]
        self.assertLessEqual(max(widths), 50)
        self.assertEqual(widths[-2], widths[-3])
        terminal.resize(1, 1)
        self.assertEqual(terminal.end("jq"), 0)

    def test_pause_holds_a_replay(self):
        capture = self.craft("long.pcapng", connection("c", [produce(at + 0.1, "t") for at in range(600)]))
        terminal = Terminal(self, "--speed", 20, capture)
        terminal.expect("replay at 20x\n.*req/s")
        terminal.expect("paused", "p")
        heading = terminal.lines()[0]
        time.sleep(0.3)
        terminal.expect("^client", "c")
        self.assertEqual(terminal.lines()[0], heading)
        terminal.expect("replay at 20x", " ")
        terminal.until(lambda: terminal.lines()[0][:20] != heading[:20])
        self.assertEqual(terminal.end("q"), 0)

    def test_a_long_gap_is_not_replayed(self):
        capture = self.craft("gap.pcapng", connection("c", [produce(0.1, "t"), produce(86400, "next-day")]))
        Terminal(self, "--speed", 100, capture).expect("^next-day")

    def test_keys_work_while_a_pipe_is_silent(self):
        reader, writer = os.pipe()
        self.addCleanup(os.close, writer)
        os.write(writer, self.craft("shop.pcapng", shop()).read_bytes())
        terminal = Terminal(self, "-", stdin=reader)
        os.close(reader)
        terminal.expect(r"00:00:02\.502.*no input for")
        terminal.expect("^shop", "c")
        self.assertEqual(terminal.end("q"), 0)

    def test_signals_restore_the_terminal(self):
        self.assertEqual(self.replay().end("\x03"), 0)
        for number, status in ((signal.SIGTERM, 0), (signal.SIGHUP, signal.SIGHUP)):
            terminal = self.replay()
            terminal.signal(number)
            self.assertEqual(terminal.end(), status)

    @needs_linux("/proc")
    def test_suspending(self):
        terminal = self.replay()
        os.write(terminal.master, b"\x1a")
        terminal.until(terminal.restored)

        def is_stopped():
            with open(f"/proc/{os.tcgetpgrp(terminal.master)}/stat", encoding="ascii") as status:
                return status.read().rpartition(") ")[2].startswith("T")

        terminal.until(is_stopped)
        terminal.signal(signal.SIGCONT)
        terminal.until(lambda: terminal.received.count(ENTER) == 2)
        terminal.expect("^shop", "c")
        self.assertEqual(terminal.end("q"), 0)

    def test_messages_come_after_the_screen(self):
        whole = self.craft("shop.pcapng", shop()).read_bytes()
        terminal = Terminal(self, "--speed", 1000, self.file("cut.pcapng", whole[:-30]))
        terminal.expect("^Not seen .*cut.pcapng")
        terminal.end("q")
        self.assertIn(b"kparse: ", terminal.received.partition(LEAVE)[2])

    def test_no_screen_for_plain_or_an_error(self):
        for args, status in ((["--plain", self.craft("shop.pcapng", shop())], 0), ([self.file("junk", "junk")], 3)):
            terminal = Terminal(self, *args)
            self.assertEqual(terminal.end(), status)
            self.assertNotIn(ENTER, terminal.received)


if __name__ == "__main__":
    unittest.main()
