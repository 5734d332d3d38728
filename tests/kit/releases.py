# SPDX-License-Identifier: MIT
"""Reads and compresses the records of the releases."""

import atexit
import functools
import gzip
import json
import re
import shutil
import tempfile
from pathlib import Path

from kit.paths import TESTS

RECORDS = TESTS / "data/released"
LARGEST_PLAIN_FILE = 10_000


@functools.cache
def unpacked(release):
    """The release's folder, or a temporary copy of it in which the .gz files are decompressed."""
    if not any(release.rglob("*.gz")):
        return release
    scratch = tempfile.mkdtemp()
    atexit.register(shutil.rmtree, scratch)
    copy = Path(shutil.copytree(release, Path(scratch, release.name)))
    for file in list(copy.rglob("*.gz")):
        file.with_suffix("").write_bytes(gzip.decompress(file.read_bytes()))
        file.unlink()
    return copy


def folders(records):
    """A folder without facts.json is a release that is still to be recorded."""
    return sorted({file.parent for file in records.glob("*/facts.json*")})


def all_releases(records=RECORDS):
    return [unpacked(folder) for folder in folders(records)]


def version(release):
    """For ordering. The first two releases are named after their commits, and come before all others."""
    numbers = re.fullmatch(r"(\d+)\.(\d+)\.(\d+)", release.name)
    return tuple(map(int, numbers.groups())) if numbers else ()


def newest(releases):
    return max(releases, key=version)


def facts(release):
    """The release must be unpacked."""
    return json.loads((release / "facts.json").read_bytes())


def compress(release):
    """Replaces each large JSON file by a .gz file. Saved summaries are compressed already."""
    for file in list(release.rglob("*.json")):
        if file.stat().st_size > LARGEST_PLAIN_FILE:
            file.with_suffix(".json.gz").write_bytes(gzip.compress(file.read_bytes(), mtime=0))
            file.unlink()
