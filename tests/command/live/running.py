# SPDX-License-Identifier: MIT
"""A kparse process whose output is read while it runs."""

import os
import select
import subprocess

from kit.kparse_case import KPARSE, KparseCase

PATIENCE_SECONDS = 60


def read_until(stream, text):
    """Fails if the text does not come. The process is still running then, so it cannot have been printed at the end."""
    seen = b""
    while text.encode() not in seen:
        ready, _, _ = select.select([stream], [], [], PATIENCE_SECONDS)
        chunk = os.read(stream.fileno(), 65536) if ready else b""
        assert chunk, f"{text!r} did not come after {seen[-2000:]!r}"
        seen += chunk
    return seen.decode()


class RunningCase(KparseCase):
    def start(self, *args, program=KPARSE, **how):
        pipe = subprocess.PIPE
        command = [program, *map(str, args)]
        process = subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=pipe, bufsize=0, cwd=self.folder, **how)
        self.addCleanup(process.__exit__, None, None, None)
        self.addCleanup(process.kill)
        return process

    def end(self, process, status=0):
        out, said = process.communicate(timeout=PATIENCE_SECONDS)
        self.said = said.decode()
        self.assertEqual(process.returncode, status, self.said)
        return out.decode()
