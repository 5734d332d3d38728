# SPDX-License-Identifier: MIT
"""The two jobs: from paths to tasks, and from their outcomes to one result."""

import ipaddress
import os
import posixpath
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import datetime
from typing import Any, Literal

from .. import _native
from .._files import check_output, kept_error, warns_of_no_kafka
from .._options import Path, Paths, local, option_words, path_list, path_text
from .._reports import Report
from .._results import Status, UsageError, checked, exception, warn
from .._tables import Table, import_pyarrow
from .._urls import public_name, redacted, redacting_errors
from . import _worker
from ._cluster import Progress, Runner, connected
from ._plan import Capture, Task, group_by_host, make_tasks, with_distinct_names
from ._remote import file_system, is_local, is_url
from ._worker import Outcome

type Inputs = Paths | Mapping[str, Paths]

_FILE_OPTIONS = ("keylog", "schemas", "config", "header_register", "topic_ids")
# What a pass needs that only looks for the names of topic ids.
_READING_OPTIONS = ("port", "port_only", "keylog", "filter", "topic_id", "topic_ids")
_LEAST_EVENT_BYTES = 65 << 20  # Only a value above the default keeps more offsets.
_EVENT_BYTES = 2 << 30
# A task may rightly find nothing.
_EMPTY_RESULT = re.compile(r"(^|: )No (Kafka traffic was read|\w+ match)")


def _is_absolute_time(value: object) -> bool:
    return isinstance(value, datetime) or re.match(r"\s*(\d{4}-\d\d-\d\d|\d{9,})", str(value)) is not None


def _checked_options(table: str, options: Mapping[str, object]) -> dict[str, object]:
    """Finds mistakes before a cluster starts."""
    given = {name: list(v) if isinstance(v, Iterator) else v for name, v in options.items() if v is not None}
    for name in ("shard", "captured_on", "captured_hosts", "conversation", "count", "packet"):
        if name in given:
            raise UsageError(f"{name} cannot be used in a distributed run, since each task would apply it by itself")
    for name in ("from_", "from", "to"):
        if name in given and not _is_absolute_time(given[name]):
            raise UsageError(
                f"{name} needs a date in a distributed run, since the hosts' captures begin at different times"
            )
    for name in _FILE_OPTIONS:
        value: Any = given.get(name)
        if value and value is not True:
            given[name] = [os.path.abspath(local(path)) for path in path_list(value)]
    try:
        Table(table, "unread", given)
    except UsageError as error:
        # An option whose value was forgotten takes the capture's URL, and the message quotes it.
        error.args = (redacted(str(error)),)
        raise
    return given


def _with_config(options: dict[str, object]) -> dict[str, object]:
    """Finds .kparse.toml as the command does, since each worker has a directory of its own."""
    if "config" in options or options.get("no_config"):
        return options
    return {**options, "config": os.fsdecode(checked(_native.find_config())) or False}


class _Job:
    def __init__(self, runner: Runner, storage_options: Mapping[str, Any] | None) -> None:
        self.runner = runner
        self.storage_options = dict(storage_options or {})
        self.tasks: list[Task] = []
        self._unreadable: dict[str, None] = {}
        self._warned: set[str] = set()

    def warn(self, messages: Iterable[str]) -> None:
        for message in messages:
            if message not in self._warned:
                self._warned.add(message)
                warn(message)

    def note(self, outcomes: list[Outcome]) -> list[Outcome]:
        for outcome in outcomes:
            self.warn(message for message in outcome.warnings if not _EMPTY_RESULT.search(message))
            self._unreadable.update(dict.fromkeys(outcome.unreadable))
        return outcomes

    def raise_unreadable(self, result: object) -> None:
        if self._unreadable:
            raise exception(Status.UNREADABLE_INPUT, "\n".join(self._unreadable), result)

    def _survey(self, names: list[str]) -> list[Capture]:
        run, storage = self.runner.run, self.storage_options
        urls = [name for name in names if is_url(name)]
        listed = self.note(run("listing files", _worker.list_url, [(url, storage) for url in urls]))
        remote = [(c, c.location in urls, storage) for outcome in listed for c in outcome.captures]
        local = [(name, os.path.abspath(name)) for name in names if not is_url(name)]
        found = run("finding hosts", _worker.survey_path, local) + run("finding hosts", _worker.survey_url, remote)
        return list({c.location: c for outcome in self.note(found) for c in outcome.captures}.values())

    def plan(self, paths: Inputs, shards: int | None) -> None:
        if isinstance(paths, Mapping):
            captures = [replace(c, host=host) for host, own in paths.items() for c in self._survey(path_list(own))]
        else:
            captures = self._survey(path_list(paths))
        if not any(capture.has_tcp for capture in captures):
            self.raise_unreadable(None)
        if not captures:
            raise UsageError("no capture was given")
        captures = with_distinct_names(captures)
        groups = group_by_host(captures)
        if None in groups and any(capture.host for capture in captures):
            unknown = next(c.name for c in captures if c.has_tcp and c.host is None)
            warn(
                f"{unknown} is not the traffic of one host, so every task reads all files. Name the hosts to avoid that"
            )
        self.tasks = make_tasks(groups, self.runner.threads(), shards)

    def run(
        self, stage: str, function: Callable[..., Outcome], arguments: Callable[[int], tuple[Any, ...]]
    ) -> list[Outcome]:
        calls = [(task, *arguments(index), self.storage_options) for index, task in enumerate(self.tasks)]
        return self.runner.run(stage, function, calls, [task.size for task in self.tasks])

    def merge(self, outcomes: list[Outcome], options: Mapping[str, object]) -> tuple[Report, "_native.Result"]:
        summary = _native.Summary()
        parts = [(os.fsencode(t.label), o.summary) for t, o in zip(self.tasks, outcomes, strict=True)]
        result = summary.merge(parts, option_words({"all": options.get("all")}))
        if not summary:
            checked(result)
        for path, name in {item for outcome in outcomes for item in outcome.names.items() if item[0] != item[1]}:
            checked(summary.rename(os.fsencode(path), os.fsencode(name)))
        return Report(summary), result

    def with_topic_names(self, options: Mapping[str, object]) -> tuple[dict[str, object], Report | None]:
        """Adds the names of topic ids, which only another task's connections may show. Also returns that pass."""
        if len(self.tasks) == 1:
            return {"names": "all", **options}, None
        reading = {"brief": True, **{name: options[name] for name in _READING_OPTIONS if name in options}}
        counts, _ = self.merge(self.run("naming topics", _worker.summarize, lambda _: (reading,)), {})
        names = [f"{t['topicId']}={t['topic']}" for t in counts["topics"] if t["topicId"] and t["topic"]]
        given = [os.fsdecode(word) for word in option_words({"topic_id": options.get("topic_id")})[1::2]]
        return {**options, "topic_id": given + names or None}, counts


def _check_arguments(paths: Inputs, client: Any, workers: int | None, shards: int | None) -> None:
    for name, value in (("workers", workers), ("shards", shards)):
        if value is not None and not (isinstance(value, int) and value >= 1):
            raise UsageError(f"{name} must be a whole number, and at least 1")
    if client is not None and workers is not None:
        raise UsageError("workers is for a local cluster, and cannot be used with a client or scheduler")
    for host in paths if isinstance(paths, Mapping) else ():
        shown = public_name(host)
        try:
            for address in shown.split(","):
                ipaddress.ip_address(address.strip())
        except ValueError:
            raise UsageError(f"a host must be given by its IP addresses, not as {shown!r}") from None


def report(
    paths: Inputs,
    client: Any = None,
    *,
    workers: int | None = None,
    shards: int | None = None,
    progress: Progress = None,
    storage_options: Mapping[str, Any] | None = None,
    **options: object,
) -> Report:
    """Like kparse.report(), in parallel. The member "merged" says where it may differ from a single run.

    With ``topic`` or ``names="all"``, the captures are read twice, first to learn the names of topic ids.

    Args:
        paths: Files, directories, patterns or fsspec URLs. Each file's host is found from its first packets. To name
            the hosts yourself, pass a dict from IP addresses, separated by commas, to paths.
        client: A Dask client or a scheduler's address. Without it, a cluster is started on loopback, and a script must
            make this call under ``if __name__ == "__main__":``.
        workers: The processes of that local cluster. The default is one for each processor.
        shards: Into how many tasks each host is split. The default depends on its share of the bytes.
        progress: Whether to print progress, or a function that gets the stage, the finished tasks and all tasks. The
            default is to print it on a terminal and in a notebook.
        storage_options: For fsspec, such as credentials.
        options: Those of ``kparse report``. Its ``--client`` is ``client_id`` here.
    """
    _check_arguments(paths, client, workers, shards)
    options = _with_config(_checked_options("timeline", options))
    with connected(client, workers) as cluster:
        job = _Job(Runner(cluster, progress), storage_options)
        job.plan(paths, shards)
        if "topic" in options or options.get("names") == "all":
            options, _ = job.with_topic_names(options)
        # The summaries are not kept, so they may have every offset while all of them fit into the merge's memory.
        options = {"max_events": max(_LEAST_EVENT_BYTES, min(_EVENT_BYTES // len(job.tasks), 256 << 20)), **options}
        outcomes = job.note(job.run("analysing", _worker.summarize, lambda _: (options,)))
    merged, result = job.merge(outcomes, options)
    checked(result)
    job.raise_unreadable(merged)
    return merged


def _files_in(system: Any, folder: str, pattern: str) -> list[str]:
    system.invalidate_cache()
    names = system.ls(folder, detail=False) if system.exists(folder) else []
    return [name for name in names if re.fullmatch(pattern, posixpath.basename(name))]


def export(
    paths: Inputs,
    directory: Path,
    table: Literal["records", "frames"] = "records",
    client: Any = None,
    *,
    overwrite: bool = False,
    workers: int | None = None,
    shards: int | None = None,
    progress: Progress = None,
    storage_options: Mapping[str, Any] | None = None,
    **options: object,
) -> list[str]:
    """Writes a table as one Parquet file for each task, and then an empty file _SUCCESS. Returns the Parquet files.

    Topic ids have their names from the first row on, as with ``names="all"``, so the captures are read twice.

    Args:
        directory: A path or an fsspec URL that the workers can write to. It is created if necessary. The returned
            names begin with it, including any credentials, so that they can be opened.
        table: "records" or "frames". The options are those of that command.
        overwrite: Replaces an earlier export in the directory if this one succeeds. Without it, that is an error.

    The other arguments are those of report().
    """
    if table not in ("records", "frames"):
        raise UsageError(redacted(f"the table must be records or frames, not {table!r}"))
    _check_arguments(paths, client, workers, shards)
    options = _checked_options(table, options)
    import_pyarrow()
    given = path_text(directory).rstrip("/") or "/"
    shown = public_name(given)
    url = given if is_url(given) else os.path.abspath(given)
    system, folder = file_system(url, storage_options or {})
    with redacting_errors(url):
        earlier = _files_in(system, folder, r"part-\d{5,}\.parquet|_SUCCESS")
    if earlier and not overwrite:
        raise FileExistsError(f"{shown} has the files of an earlier export; use another directory, or overwrite them")
    for name in () if is_url(given) else earlier:
        check_output(name, [], option_words(options), table)
    with connected(client, workers) as cluster:
        job = _Job(Runner(cluster, progress), storage_options)
        job.plan(paths, shards)
        options, counts = job.with_topic_names(options)
        inputs = list({capture.location for task in job.tasks for capture in task.captures})
        is_new_folder = is_local(system) and not os.path.exists(folder)
        with redacting_errors(url):
            system.makedirs(folder, exist_ok=True)
        files = [f"part-{index:05}.parquet" for index in range(len(job.tasks))]
        try:
            outcomes = job.note(
                job.run("writing", _worker.write_table, lambda i: (table, url, files[i], inputs, options))
            )
            has_rows = any(outcome.rows for outcome in outcomes)
            if earlier or not has_rows:
                job.raise_unreadable(None)
            if earlier and not has_rows and any(warns_of_no_kafka(outcome.warnings) for outcome in outcomes):
                raise kept_error(shown)
            with redacting_errors(url):
                for name in sorted(earlier):
                    system.rm_file(name)
                for outcome, name in zip(outcomes, files, strict=True):
                    system.mv(outcome.file, posixpath.join(folder, name))
                if is_new_folder and all(os.stat(os.path.join(folder, name)).st_mode & 0o044 == 0 for name in files):
                    os.chmod(folder, 0o700)
        finally:
            with redacting_errors(url):
                for name in _files_in(system, folder, re.escape(_worker.TEMPORARY_PREFIX) + "[0-9a-f]{32}"):
                    system.rm_file(name)
    if not has_rows:
        job.warn(["the export has no rows", *(m for m in outcomes[0].warnings if " match" in m)])
    if counts:
        job.warn(f"not seen: {entry['message']}" for entry in counts["seen"]["notSeen"] if entry["what"] == "otherHost")
        job.warn(caveat for caveat in counts["merged"]["caveats"] if "twice" in caveat)
    job.raise_unreadable([f"{shown}/{name}" for name in files])
    with redacting_errors(url):
        system.pipe_file(posixpath.join(folder, "_SUCCESS"), b"")
    return [f"{given}/{name}" for name in files]
