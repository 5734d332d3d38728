# SPDX-License-Identifier: MIT
"""Reports, and saved summaries."""

import json
import os
from collections.abc import Iterator
from typing import Any, Literal, Unpack, overload
lazy import glob
lazy import html

from . import _native
from ._files import has_earlier_result, is_no_result, kept_error, replaced
from ._options import Path, Paths, option_words, path_list, path_words
from ._results import Status, checked, exception, warn
from ._urls import shown_argument
from .keywords import ReportOptions


def _framed(page: str) -> str:
    """The frame keeps the page's styles and script apart from the notebook's."""
    return (
        '<iframe title="kparse report" sandbox="allow-scripts" style="width:100%;height:40em;border:0" '
        f'srcdoc="{html.escape(page)}"></iframe>'
    )


class Report(dict[str, Any]):
    """The JSON of ``kparse report``, as a dict. A notebook shows it as the HTML report."""

    __module__ = "kparse"

    def __init__(self, summary: _native.Summary) -> None:
        super().__init__(json.loads(checked(summary.render("json"))))
        self._summary = summary

    def to_html(self) -> str:
        """The page of ``kparse report --format html``."""
        return checked(self._summary.render("html")).decode()

    def to_text(self) -> str:
        """The text of ``kparse report``."""
        return checked(self._summary.render("text")).decode(errors="replace")

    def table(self, name: str = "summary") -> list[dict[str, Any]]:
        """The rows of ``kparse report --table NAME``, with None for what is unknown.

        The tables are summary, incidents, events, clients, topics, brokers, apis, errors and timeline.
        """
        return [json.loads(line) for line in self._render_table("ndjson", name).splitlines()[1:]]

    def to_csv(self, table: str = "summary") -> str:
        """The CSV of ``kparse report --table TABLE``. Its lines end in CRLF."""
        return self._render_table("csv", table).decode()

    def _render_table(self, format: str, name: str) -> bytes:
        data = checked(self._summary.render(f"{format}:{name}"))
        # A table that has only its header cannot say that the capture showed too little.
        if data.count(b"\n") == 1 and (doubt := self.table()[0]["doubt"]):
            warn(f"the empty table of {name} proves nothing: {doubt}")
        return data

    def _repr_html_(self) -> str:
        return _framed(self.to_html())

    def __reduce__(self) -> tuple[Any, ...]:
        """A copy or a pickle is a plain dict."""
        return dict, (dict(self),)


class SeparateReports:
    """The result of ``report(paths, separate=True)``. A notebook shows its page."""

    __module__ = "kparse"

    def __init__(self, page: bytes) -> None:
        self._page = page

    def to_html(self) -> str:
        """The page of ``kparse report --separate --format html``, with a row for each capture."""
        return self._page.decode()

    def _repr_html_(self) -> str:
        return _framed(self.to_html())


@overload
def report(paths: Paths, *, separate: Literal[False] = False, **options: Unpack[ReportOptions]) -> Report: ...
@overload
def report(paths: Paths, *, separate: Literal[True], **options: Unpack[ReportOptions]) -> SeparateReports: ...
def report(paths: Paths, *, separate: bool = False, **options: Unpack[ReportOptions]) -> Report | SeparateReports:
    """Analyses captures as ``kparse report`` does: files, directories, archives or patterns, as one timeline.

    With ``separate``, it analyses each capture on its own, and the result is one page about all of them.
    Raises InputError if a file cannot be read. Its ``result`` is the report of the others.
    """
    if separate:
        result = _native.separate_html(path_words(paths), option_words(options))
        return SeparateReports(checked(result, SeparateReports(result[3]) if result[3] else None))
    summary = _native.Summary()
    result = summary.analyze(path_words(paths), option_words(options))
    made = Report(summary) if summary else None
    checked(result, made)
    assert made is not None
    return made


def save(paths: Paths, file: Path, **options: Unpack[ReportOptions]) -> None:
    """Analyses captures and saves the summary for merge(), as ``kparse report --save`` does.

    Raises InputError, and writes nothing, if a capture cannot be read, or if a summary without Kafka traffic would
    replace an earlier file.
    """
    captures, words = path_words(paths), option_words(options)
    with replaced(file, captures, words) as output:
        saved = checked(_native.save(captures, words))
        # A part of split work must be saved even if all Kafka traffic belongs to the other parts.
        if has_earlier_result(file) and not {b"--shard", b"--captured-on"} & set(words):
            summary = _native.Summary()
            is_readable = summary.merge([(b"summary", saved)], [])[0] == Status.OK
            if is_readable and is_no_result(Report(summary), file, captures, words):
                raise kept_error(file)
        output.write(saved)


def _expanded(names: list[str]) -> Iterator[str]:
    for name in names:
        if os.path.isdir(name):
            yield from (os.path.join(name, file) for file in sorted(os.listdir(name)) if not file.startswith("."))
        else:
            yield from [name] if os.path.exists(name) else sorted(glob.glob(name)) or [name]


def merge(files: Paths, *, all: bool = False, topic_ids: Paths | None = None) -> Report:
    """Joins saved summaries into one report, as ``kparse merge`` does.

    Raises DataError if one is damaged or from a later release, and UsageError if they do not belong together.
    """
    parts = []
    for name in _expanded(path_list(files)):
        try:
            with open(name, "rb") as file:
                head = file.read(6)
                # A capture that was named by mistake may be huge.
                parts.append((os.fsencode(name), head + file.read(-1 if head == b"kparse" else 32)))
        except OSError as error:
            error.filename = shown_argument(name)  # The new exception keeps this one as its context.
            raise exception(Status.UNREADABLE_INPUT, f"{error.filename}: {error.strerror}") from None
    summary = _native.Summary()
    checked(summary.merge(parts, option_words({"all": all, "topic_ids": topic_ids})))
    return Report(summary)
