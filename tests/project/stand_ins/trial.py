# SPDX-License-Identifier: MIT
"""Runs one test with `true` or `false` in the place of kparse, and judges how it ended."""

import contextlib
import os
import shlex
import shutil
import signal
import subprocess
import tempfile
from dataclasses import dataclass, field
from pathlib import Path

SKIP_STATUS = 77
# A test then uses what an earlier run has downloaded, or skips itself.
OFFLINE = {"PIP_NO_INDEX": "1", "GOPROXY": "off", "npm_config_offline": "true", "MAVEN_ARGS": "--offline"}

FAILED = "failed, as it should"
LACKS_PREREQUISITE = "skipped itself before it ran the command"
PASSED = "passed"
SKIPPED = "skipped itself after it ran the command"
FAILED_WITHOUT_COMMAND = "failed without running the command"
TIMED_OUT = "did not end in time"


@dataclass
class Test:
    name: str
    command: list
    environment: dict = field(default_factory=dict)
    folder: str | None = None

    def words(self):
        return [*self.command, *self.environment.values()]

    def is_given(self, kparse):
        return any(replaced(word, kparse, "") != word for word in self.words())


def replaced(word, kparse, stand_in):
    """The command's path is a word of its own, or follows "NAME=" or "--option="."""
    return word.removesuffix(kparse) + stand_in if word == kparse or word.endswith("=" + kparse) else word


def write_stand_in(folder, program):
    """Returns a command that runs the program, and a file that it fills when it does so."""
    stand_in, calls = folder / "kparse", folder / "calls"
    # Without the arguments, because `true --help` and `true --version` print something.
    stand_in.write_text(f"#!/bin/sh\necho called >{shlex.quote(str(calls))}\nexec {program}\n")
    calls.touch()
    # Some tests run the command as another user.
    for path, mode in ((folder, 0o755), (stand_in, 0o755), (calls, 0o666)):
        path.chmod(mode)
    return stand_in, calls


def run_and_clean_up(command, seconds, **how):
    """Returns the exit status, or None after a time-out. A failing test may leave its servers running."""
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, start_new_session=True, **how) as process:
        try:
            return process.wait(seconds)
        except subprocess.TimeoutExpired:
            return None
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)


def outcome(status, called):
    if status is None:
        return TIMED_OUT
    if status == 0:
        return PASSED
    if status == SKIP_STATUS:
        return SKIPPED if called else LACKS_PREREQUISITE
    return FAILED if called else FAILED_WITHOUT_COMMAND


def try_with(program, test, kparse, seconds):
    """Returns one of the outcomes above, and what the test printed."""
    with tempfile.TemporaryDirectory() as name, tempfile.TemporaryFile() as output:
        stand_in, calls = write_stand_in(Path(name), shutil.which(program))
        scratch = Path(name, "tmp")
        scratch.mkdir()
        scratch.chmod(0o1777)
        command = [replaced(word, kparse, str(stand_in)) for word in test.command]
        own = {key: replaced(value, kparse, str(stand_in)) for key, value in test.environment.items()}
        environment = os.environ | own | OFFLINE | {"TMPDIR": str(scratch)}
        status = run_and_clean_up(command, seconds, cwd=test.folder, env=environment, stdout=output, stderr=output)
        output.seek(0)
        return outcome(status, calls.stat().st_size > 0), output.read().decode(errors="replace")
