# SPDX-License-Identifier: MIT
"""The command kparse-distributed."""

import argparse
import json
import os
import re
import sys
import warnings
from collections.abc import Sequence
from typing import Any, NoReturn

from .._files import has_earlier_result, is_no_result, kept_error, replaced
from .._options import option_words
from .._reports import Report
from .._results import Error, InputError, UsageError
from .._urls import redacted, shown_argument
from ._jobs import Inputs, export, report
from ._remote import is_url

# The options of the kparse command that make sense here.
_VALUES = (
    "api topic group client host from to filter port topic-id topic-ids names keylog max-batch max-ratio draft-headers "
    "header-register schemas registry value-schema key-schema"
)
_FLAGS = "port-only decode-values"
_OWN_VALUES = {
    "report": "select ignore set compacted config max-events memory-budget",
    "export": "key value header partition offset bytes secrets slower-than",
}
_OWN_FLAGS = {"report": "brief details all lint no-lint no-config", "export": "recognise errors"}
_CLUSTER_OPTIONS = ("client", "workers", "shards", "progress")


class _Parser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        """The message may quote a misplaced URL."""
        super().error(redacted(re.sub(r"\S*:/\S*[^\s')]", lambda word: shown_argument(word[0]), message)))


def _add_command(commands: Any, name: str, summary: str) -> argparse.ArgumentParser:
    parser: argparse.ArgumentParser = commands.add_parser(
        name,
        help=summary,
        description=summary,
        usage="%(prog)s [options] CAPTURE...",
        allow_abbrev=False,
        epilog="These options of the kparse command work too: "
        + ", ".join("--" + option for option in f"{_VALUES} {_FLAGS} {_OWN_VALUES[name]} {_OWN_FLAGS[name]}".split()),
    )
    parser.add_argument("captures", nargs="*", metavar="CAPTURE", help="a file, directory, pattern or fsspec URL")
    parser.add_argument(
        "--captured-on",
        nargs=2,
        action="append",
        metavar=("IP", "CAPTURE"),
        help="captures and the addresses of their host, in place of detecting it; repeat it for all captures",
    )
    parser.add_argument(
        "--scheduler", metavar="ADDRESS", help="a Dask scheduler (default: start a cluster on loopback)"
    )
    parser.add_argument(
        "--workers", type=int, metavar="N", help="processes of that cluster (default: one per processor)"
    )
    parser.add_argument("--shards", type=int, metavar="N", help="tasks for each host (default: by its size)")
    parser.add_argument("--progress", choices=("auto", "always", "never"), default="auto", help="show progress")
    for option in f"{_VALUES} {_OWN_VALUES[name]}".split():
        parser.add_argument("--" + option, dest="pass:" + option, action="append", help=argparse.SUPPRESS)
    for option in f"{_FLAGS} {_OWN_FLAGS[name]}".split():
        parser.add_argument(
            "--" + option, dest="pass:" + option, action="store_const", const=True, help=argparse.SUPPRESS
        )
    return parser


def _parse(arguments: Sequence[str]) -> argparse.Namespace:
    parser = _Parser(prog="kparse-distributed", description="Runs kparse on a Dask cluster.")
    commands = parser.add_subparsers(dest="command", required=True)
    reporting = _add_command(commands, "report", "Write one report on the captures of many hosts.")
    reporting.add_argument("--format", choices=("text", "json", "html"), default="text")
    reporting.add_argument("-o", "--output", metavar="FILE", help="write the report to FILE")
    exporting = _add_command(commands, "export", "Write records or messages as Parquet files.")
    exporting.add_argument("-o", "--output", metavar="DIRECTORY", required=True, help="a path or an fsspec URL")
    exporting.add_argument("--table", choices=("records", "frames"), default="records")
    exporting.add_argument("--overwrite", action="store_true", help="replace an earlier export in the directory")
    if not arguments or arguments[0] not in commands.choices:
        return parser.parse_args(arguments)
    # Only a parser without subcommands accepts options between the captures.
    parsed: argparse.Namespace = commands.choices[arguments[0]].parse_intermixed_args(arguments[1:])
    parsed.command = arguments[0]
    return parsed


def _inputs(parsed: argparse.Namespace) -> Inputs:
    if bool(parsed.captures) == bool(parsed.captured_on):
        raise UsageError("name the captures, either all with --captured-on or all without")
    hosts: dict[str, list[str]] = {}
    for host, path in parsed.captured_on or ():
        hosts.setdefault(host, []).append(path)
    return hosts or list(parsed.captures)


def _render(result: Report, form: str) -> bytes:
    if form == "json":
        return (json.dumps(result, ensure_ascii=False, separators=(",", ":")) + "\n").encode()
    return (result.to_html() if form == "html" else result.to_text()).encode()


def _report(parsed: argparse.Namespace, options: dict[str, Any]) -> None:
    failure = None
    captures = [os.fsencode(name) for name in [*parsed.captures, *(name for _, name in parsed.captured_on or ())]]
    words = option_words({name: value for name, value in options.items() if name not in _CLUSTER_OPTIONS})
    is_remote = any(is_url(os.fsdecode(name)) for name in captures)
    # The file is opened first, so that a wrong name shows before the work.
    with (
        # That table has the options of a report.
        replaced(parsed.output, captures, words, "timeline", private=is_remote)
        if parsed.output
        else open(sys.stdout.fileno(), "wb", closefd=False) as output
    ):
        try:
            result = report(_inputs(parsed), **options)
        except InputError as error:
            if error.result is None:
                raise
            result, failure = error.result, error
        if parsed.output and has_earlier_result(parsed.output) and is_no_result(result, parsed.output, captures, words):
            raise failure or kept_error(parsed.output)
        output.write(_render(result, parsed.format))
    if failure:
        raise failure


def _say(message: object, *_: object, **__: object) -> None:
    for line in str(message).split("\n"):
        print(f"kparse-distributed: {line}", file=sys.stderr)


def main(arguments: Sequence[str] | None = None) -> int:
    """Returns the exit status: 2 for wrong usage, and 3 if an input or the output failed."""
    parsed = _parse(sys.argv[1:] if arguments is None else arguments)
    options = {name[5:].replace("-", "_"): value for name, value in vars(parsed).items() if name.startswith("pass:")}
    for name in ("from", "to", "names"):
        options[name] = options[name] and options[name][-1]
    options.update(
        client_id=options.pop("client"),
        client=parsed.scheduler,
        workers=parsed.workers,
        shards=parsed.shards,
        progress={"auto": None, "always": True, "never": False}[parsed.progress],
    )
    warnings.showwarning = _say
    try:
        if parsed.command == "report":
            _report(parsed, options)
        else:
            export(_inputs(parsed), parsed.output, parsed.table, overwrite=parsed.overwrite, **options)
    except KeyboardInterrupt:
        return 130
    except BrokenPipeError:
        return 0
    except (Error, OSError, ImportError, ValueError) as error:
        _say(error)
        return 2 if isinstance(error, UsageError) else 3
    return 0


if __name__ == "__main__":
    sys.exit(main())
