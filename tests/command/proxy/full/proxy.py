# SPDX-License-Identifier: MIT
"""Runs kparse proxy, and reads what it printed and recorded."""

import json
import re
import signal
import subprocess
import time

from clients import TIMEOUT_SECONDS


def objects(ndjson):
    return [json.loads(line) for line in ndjson.splitlines()]


class Proxy:
    """Its files are named after `stem`. As a context manager it runs until the block ends."""

    def __init__(self, kparse, stem, broker, *options):
        self.kparse = kparse
        self.recording, self.output, self.log = (stem.with_suffix(s) for s in (".pcapng", ".ndjson", ".proxy.log"))
        self.command = [kparse, "proxy", broker, "--listen", "127.0.0.1:0", "-w", self.recording]
        self.command += ["--format", "ndjson", "-o", self.output, *options]

    def __enter__(self):
        with open(self.log, "w") as log:
            self.process = subprocess.Popen(self.command, stdin=subprocess.DEVNULL, stderr=log)
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while not (found := re.search(r"listening on (127\.0\.0\.1:\d+)\D", self.log.read_text())):
            if self.process.poll() is not None or time.monotonic() > deadline:
                self.process.kill()
                self.process.wait()
                raise AssertionError(f"the proxy did not start: {self.log.read_text()}")
            time.sleep(0.05)
        self.address = found[1]
        return self

    def __exit__(self, failure, *_):
        self.process.send_signal(signal.SIGINT)
        try:
            status = self.process.wait(TIMEOUT_SECONDS)
        finally:
            self.process.kill()
        assert failure or status == 0, f"the proxy ended with status {status}: {self.log.read_text()}"

    def run(self, child, commands=""):
        """Runs the proxy for as long as a child, which reads the commands."""
        command = [*self.command, "--", *child]
        return subprocess.run(command, input=commands, capture_output=True, text=True, timeout=2 * TIMEOUT_SECONDS)

    def printed(self):
        return objects(self.output.read_text())

    def read(self, command, *options):
        """The output of another kparse command for the recording."""
        command = [self.kparse, command, "--format", "ndjson", *options, self.recording]
        return objects(subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout)

    def faults(self):
        return self.recording.read_bytes().count(b"kparse fault:")
