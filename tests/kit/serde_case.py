# SPDX-License-Identifier: MIT
"""What the tests of decoded values share: captures of given records, and fastavro."""

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

from kit.kparse_case import SAMPLES, KparseCase
from kit.paths import import_from

VALUES = SAMPLES.parent / "values"
FASTAVRO = "fastavro==1.17.0"


def skip(why):
    print(f"skipped: {why}")
    sys.exit(77)


def downloads():
    folder = Path(os.environ.get("KPARSE_DOWNLOADS", SAMPLES.parents[1] / "build" / "downloads"))
    folder.mkdir(parents=True, exist_ok=True)
    return folder


def import_fastavro():
    """Installs it from PyPI into the build folder the first time."""
    folder = downloads() / f"{FASTAVRO}-{sys.implementation.cache_tag}"
    if not folder.exists():
        with tempfile.TemporaryDirectory(dir=folder.parent) as name:
            partial = Path(name)
            pip = [partial / "bin" / "python", "-m", "pip", "install", "--retries", "1", "--target", partial / "target"]
            for command in ([sys.executable, "-m", "venv", partial], [*pip, FASTAVRO]):
                done = subprocess.run(command, capture_output=True, text=True, check=False)
                if done.returncode:
                    skip(f"fastavro could not be installed: {done.stderr.strip()[-300:]}")
            if not folder.exists():
                (partial / "target").rename(folder)
    import_from(folder)
    import fastavro

    return fastavro


def prefixed(schema_id, payload):
    return b"\0" + schema_id.to_bytes(4, "big") + payload


def response(schema, **more):
    return json.dumps({"schema": schema if isinstance(schema, str) else json.dumps(schema), **more})


def produce(values, topic="t"):
    records = [{"value": {"hex": value.hex()}} for value in values]
    body = {"acks": 0, "topicData": [{"name": topic, "partitionData": [{"records": [{"records": records}]}]}]}
    return {"request": "Produce", "version": 9, "body": body}


class SerdeCase(KparseCase):
    def capture(self, *values):
        return self.craft("values.pcapng", {"steps": [produce(values)]})

    def records(self, *args, **how):
        return self.lines("records", "--format", "ndjson", *args, **how)
