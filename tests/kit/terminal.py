# SPDX-License-Identifier: MIT
"""What a command prints on a terminal of a given width, without colours."""

import fcntl
import os
import pty
import re
import struct
import subprocess
import termios

ENVIRONMENT = {"PAGER": "cat", "TERM": "xterm", "LC_ALL": "C.UTF-8", "PATH": os.environ["PATH"]}
COLOUR = re.compile(r"\x1b\[\d+m")


def in_terminal(command, width):
    ours, theirs = pty.openpty()
    fcntl.ioctl(theirs, termios.TIOCSWINSZ, struct.pack("HHHH", 50, width, 0, 0))
    output = b""
    with subprocess.Popen(command, env=ENVIRONMENT, stdin=subprocess.DEVNULL, stdout=theirs, stderr=subprocess.DEVNULL):
        os.close(theirs)
        try:
            while chunk := os.read(ours, 65536):
                output += chunk
        except OSError:  # Linux reports the end of a terminal's output as EIO.
            pass
    os.close(ours)
    return COLOUR.sub("", output.decode())
