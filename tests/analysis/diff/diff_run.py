# SPDX-License-Identifier: MIT
"""Runs kparse diff for the scripts here."""

import json
import subprocess
import sys

sys.dont_write_bytecode = True
from kit.incident_run import SAMPLE, TESTS, Run, instant

__all__ = ["SAMPLE", "TESTS", "DiffRun", "instant", "names", "skipped"]


class DiffRun(Run):
    def diff_text(self, *arguments):
        return subprocess.run([self.kparse, "diff", *map(str, arguments)], capture_output=True, text=True, check=False)

    def diff(self, *arguments):
        done = self.diff_text("--format", "json", *arguments)
        result = json.loads(done.stdout)
        verdict = result["verdict"]["result"]
        assert done.returncode == {"same": 0, "different": 1, "inconclusive": 3}[verdict], done.stderr
        assert verdict == "inconclusive" or bool(result["diff"]) == (verdict == "different"), result
        return result

    def store(self, capture, *options):
        path = self.folder / f"{capture.name}{''.join(options)}.report"
        self.run("report", "--format", "json", "--output", path, *options, capture)
        return path


def names(result):
    return [(d["what"], d["path"]) for d in result["diff"]]


def skipped(result):
    return {entry["what"] for entry in result["notCompared"]}
