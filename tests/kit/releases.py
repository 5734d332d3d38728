# SPDX-License-Identifier: MIT
"""Reads and compresses the records of the releases."""

import atexit
import functools
import gzip
import shutil
import tempfile
from pathlib import Path

from kit.paths import TESTS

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


def all_releases():
    return [unpacked(folder) for folder in sorted((TESTS / "data/released").iterdir()) if folder.is_dir()]


def compress(release):
    """Replaces each large JSON file by a .gz file. Saved summaries are compressed already."""
    for file in list(release.rglob("*.json")):
        if file.stat().st_size > LARGEST_PLAIN_FILE:
            file.with_suffix(".json.gz").write_bytes(gzip.compress(file.read_bytes(), mtime=0))
            file.unlink()
