# SPDX-License-Identifier: MIT
"""Which task reads which files."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

# Each shard reads all packets of its host, so more would mostly repeat that work.
MAX_SHARDS = 32


@dataclass(frozen=True)
class Capture:
    name: str
    """What the results call it."""
    location: str = field(repr=False)
    """An absolute path, or a URL. It may have credentials, so it must never be shown."""
    size: int = 0
    host: str | None = None
    has_tcp: bool = True


@dataclass(frozen=True)
class Task:
    label: str
    captures: tuple[Capture, ...]
    options: Mapping[str, object]
    size: int
    host_number: int


def with_distinct_names(captures: Sequence[Capture]) -> list[Capture]:
    """Appends #2, #3 and so on to the names of URLs that differ only in their queries or credentials."""
    numbers: defaultdict[str, dict[str, int]] = defaultdict(dict)
    named = []
    for capture in captures:
        locations = numbers[capture.name]
        number = locations.setdefault(capture.location, len(locations) + 1)
        named.append(capture if number == 1 else replace(capture, name=f"{capture.name}#{number}"))
    return named


def group_by_host(captures: Sequence[Capture]) -> dict[str | None, list[Capture]]:
    """The key None stands for all captures together.

    A capture without a host, such as one from a switch port, may share connections with any other. They can then only
    be told apart by a task that reads all.
    """
    if any(capture.has_tcp and capture.host is None for capture in captures):
        return {None: list(captures)}
    first = next((capture.host for capture in captures if capture.host), None)
    groups: dict[str | None, list[Capture]] = {}
    for capture in captures:
        groups.setdefault(capture.host or first, []).append(capture)
    return groups


def make_tasks(groups: Mapping[str | None, Sequence[Capture]], workers: int, shards: int | None) -> list[Task]:
    """Unless `shards` is given, a host is split if it has more than one worker's share of the bytes."""
    total = sum(capture.size for captures in groups.values() for capture in captures)
    tasks = []
    for number, (host, captures) in enumerate(groups.items()):
        size = sum(capture.size for capture in captures)
        count = shards or min(max(1, round(workers * size / max(total, 1))), MAX_SHARDS)
        hosts = {"captured_on": host, "captured_hosts": list(groups)} if len(groups) > 1 else {}
        for shard in range(count):
            label = (host or "all captures") + (f", shard {shard}/{count}" if count > 1 else "")
            tasks.append(Task(label, tuple(captures), {**hosts, "shard": (shard, count)}, size // count, number))
    return tasks
