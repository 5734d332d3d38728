# SPDX-License-Identifier: MIT
"""Runs one command in several ways that must not change its result: with threads, fast paths or processor features."""

import hashlib
import os
import subprocess
import tempfile

from kit.tally import conclude


def outcome(command, threads, environment):
    """The exit status, a digest of the output, which can be very large, and the standard error."""
    command = [*command, "--threads", threads]
    with tempfile.TemporaryFile() as errors:
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=errors, env=os.environ | environment) as process:
            digest = hashlib.file_digest(process.stdout, "sha1").hexdigest()
        errors.seek(0)
        messages = errors.read()
    assert process.returncode in (0, 1), (command, process.returncode, messages)
    return process.returncode, digest, messages


def with_threads(*counts):
    return [(str(count), {}) for count in counts]


def compare(commands, ways):
    """Compares each way with the first, prints the differences and a total, and returns whether all agree.

    A way is a value for --threads and a dictionary of environment variables.
    """
    checked = wrong = 0
    for command in commands:
        expected = outcome(command, *ways[0])
        for threads, environment in ways[1:]:
            checked += 1
            if outcome(command, threads, environment) != expected:
                wrong += 1
                print("WRONG", *map("=".join, environment.items()), *command, "--threads", threads)
    return conclude(checked, wrong) == 0
