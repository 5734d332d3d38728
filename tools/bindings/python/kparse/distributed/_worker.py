# SPDX-License-Identifier: MIT
"""What runs on the workers. Dask may run a task twice, even at the same time."""

import json
import os
import posixpath
import re
import uuid
from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing, contextmanager
from dataclasses import dataclass, field, replace
from typing import Any

from .. import _native
from .._files import create_private, permit
from .._options import option_words, path_words
from .._results import Status, exception, warnings_of
from .._tables import Batches, Table, write_parquet
from .._urls import public_name, redacting_errors
from ._plan import Capture, Task
from ._remote import RemoteFiles, file_system, is_local, is_url

TEMPORARY_PREFIX = ".kparse-"
# Enough of a remote capture to find its host.
_SAMPLE_BYTES = 8 << 20
# Keeps the connection numbers of different hosts apart in an export.
_CONNECTIONS_PER_HOST = 10**12


@dataclass
class Outcome:
    captures: list[Capture] = field(default_factory=list)
    summary: bytes = b""
    rows: int = 0
    file: str = ""
    """The temporary name of what was written."""
    names: dict[str, str] = field(default_factory=dict)
    """From the paths that were read to the names of the captures."""
    warnings: list[str] = field(default_factory=list)
    unreadable: list[str] = field(default_factory=list)

    def named(self, text: str) -> str:
        for path, name in self.names.items():
            text = text.replace(path, name)
        return text

    def take(self, result: "_native.Result") -> bytes:
        """Keeps the warnings and the errors about files, and raises other errors."""
        status, error, _, data = result
        self.warnings += map(self.named, warnings_of(result))
        if status == Status.UNREADABLE_INPUT:
            self.unreadable += self.named(error.decode(errors="replace")).split("\n")
        elif status != Status.OK:
            raise exception(status, error)
        return data


def list_url(url: str, storage_options: Mapping[str, Any]) -> Outcome:
    """The files that a URL names: itself, those in a directory, or those that match a pattern."""
    shown = public_name(url)
    try:
        system, path = file_system(url, storage_options)
        with redacting_errors(url):
            # An HTTP server's list of a directory is a file too.
            if not (shown.endswith("/") and system.isdir(path)) and system.isfile(path):
                return Outcome([Capture(shown, url, system.size(path) or 0)])
            if system.isdir(path):
                found = {info["name"]: info for info in system.ls(path, detail=True)}
            else:
                found = system.glob(path, detail=True)
    except OSError as error:
        return Outcome(unreadable=[f"{shown}: {error}"])
    # A chained URL, such as zip://*.pcap::s3://bucket/day.zip, keeps its outer part.
    outer = "".join(url.partition("::")[1:])
    # Some file systems, such as FTP's, leave the host out of their names.
    origin = re.match(r"\w+://[^/]+", url) if path.startswith("/") and not outer else None
    outcome = Outcome()
    for name, info in sorted(found.items()):
        location = (
            origin[0] + name
            if origin and url[origin.end() :].startswith(path.rstrip("/"))
            else system.unstrip_protocol(name) + outer
        )
        if posixpath.basename(name).startswith("."):
            continue
        if info["type"] == "directory":
            outcome.warnings.append(f"left out: {public_name(location)} is a directory")
        else:
            outcome.captures.append(Capture(public_name(location), location, info.get("size") or 0))
    if not outcome.captures:
        outcome.unreadable.append(f"{shown}: " + ("it has no files" if found else "No such file or directory"))
    return outcome


def survey_url(capture: Capture, is_named: bool, storage_options: Mapping[str, Any]) -> Outcome:
    """Finds the host of a remote file. One that was only listed is left out if it is no capture."""
    with closing(RemoteFiles(storage_options)) as remote:
        path = remote.path_of(capture, _SAMPLE_BYTES)
        sample = Outcome(names={path: capture.name})
        members = [json.loads(line) for line in sample.take(_native.find_hosts(path_words(path))).splitlines()]
    if remote.error is not None:
        return Outcome(unreadable=[remote.error])
    if sample.unreadable and capture.size <= _SAMPLE_BYTES and not any(member["tcp"] for member in members):
        if is_named:
            return Outcome(unreadable=sample.unreadable)
        return Outcome(warnings=[f"left out: {why}" for why in sample.unreadable])
    hosts = {member["host"] for member in members if member["tcp"]}
    # The rest of a large archive may be from other hosts.
    is_partial_archive = capture.size > _SAMPLE_BYTES and [member["file"] for member in members] != [path]
    host = hosts.pop() if len(hosts) == 1 and not is_partial_archive else None
    return Outcome([replace(capture, host=host, has_tcp=bool(host or hosts) or capture.size > _SAMPLE_BYTES)])


def survey_path(name: str, path: str) -> Outcome:
    """Finds the captures that a local path names, and their hosts."""
    outcome = Outcome(names={path: name})
    for line in outcome.take(_native.find_hosts(path_words(path))).splitlines():
        found = json.loads(line)
        file = found["file"]
        shown = name.rstrip("/") + file.removeprefix(path) if file.startswith(path) else file
        size = os.path.getsize(file) if os.path.isfile(file) else 1
        outcome.captures.append(Capture(shown, file, size, found["host"], found["tcp"]))
    return outcome


@contextmanager
def _opened(captures: Sequence[Capture], storage_options: Mapping[str, Any]) -> Iterator[Outcome]:
    """The outcome's names have a path for each capture."""
    with closing(RemoteFiles(storage_options)) as remote:
        yield Outcome(names={remote.path_of(capture): capture.name for capture in captures})
    if remote.error is not None:
        # Shards of one host must read the same files, so this cannot be passed over.
        raise exception(Status.UNREADABLE_INPUT, remote.error)


def summarize(task: Task, options: Mapping[str, object], storage_options: Mapping[str, Any]) -> Outcome:
    with _opened(task.captures, storage_options) as outcome:
        words = option_words({"threads": 1, **options, **task.options})
        outcome.summary = outcome.take(_native.save(path_words(outcome.names), words))
    if not outcome.summary:
        raise exception(Status.UNREADABLE_INPUT, "\n".join(outcome.unreadable))
    return outcome


def _for_export(batch: Any, task: Task, outcome: Outcome) -> Any:
    import pyarrow
    import pyarrow.compute

    def name_of(path: str) -> str:
        archive = path
        while archive not in outcome.names and archive != os.path.dirname(archive):
            archive = os.path.dirname(archive)
        return outcome.names.get(archive, archive) + path.removeprefix(archive)

    columns = batch.columns
    for index, column in enumerate(batch.schema.names):
        if column.endswith("capture"):
            encoded = pyarrow.compute.dictionary_encode(columns[index])
            names = pyarrow.array([name_of(path) for path in encoded.dictionary.to_pylist()], pyarrow.string())
            columns[index] = names.take(encoded.indices)
        elif column == "conversation":
            columns[index] = pyarrow.compute.add(columns[index], task.host_number * _CONNECTIONS_PER_HOST)
    return pyarrow.RecordBatch.from_arrays(columns, schema=batch.schema)


def write_table(
    task: Task,
    table: str,
    url: str,
    name: str,
    inputs: Sequence[str],
    options: Mapping[str, object],
    storage_options: Mapping[str, Any],
) -> Outcome:
    """Writes to a new temporary name in the directory. The caller renames the file of the run that counts to `name`.

    `inputs` are the locations of all tasks' captures. A local file stays private if one of them is a URL, whose readers
    are unknown.
    """
    system, folder = file_system(url, storage_options)
    with _opened(task.captures, storage_options) as outcome:
        outcome.file = posixpath.join(folder, TEMPORARY_PREFIX + uuid.uuid4().hex)
        rows = Table(table, outcome.names, {"threads": 1, **options, **task.options}, announce=False)
        batches = Batches(rows)
        local = is_local(system)
        with redacting_errors(url), create_private(outcome.file) if local else system.open(outcome.file, "wb") as file:
            outcome.rows = write_parquet(file, batches.schema, (_for_export(b, task, outcome) for b in batches), {})
            if local and not any(map(is_url, inputs)):
                # The other tasks' captures have supplied only the names of topic ids.
                words = option_words(options) + option_words({"topic_ids": list(inputs)})
                permit(file, posixpath.join(folder, name), path_words(outcome.names), words, table)
    outcome.warnings = [outcome.named(message) for message in rows.warnings]
    if batches.unreadable:
        outcome.unreadable = outcome.named(str(batches.unreadable)).split("\n")
    return outcome
