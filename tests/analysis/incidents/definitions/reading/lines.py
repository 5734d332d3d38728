# SPDX-License-Identifier: MIT
"""Measurements, and how they become lines. Times are seconds after the capture's first packet."""

from collections import defaultdict
from typing import Any, NamedTuple


class Span(NamedTuple):
    key: Any  # Only spans with equal keys are joined.
    start: float
    end: float
    value: Any = None


class Line(NamedTuple):
    start: float
    end: float
    failure: bool


def grouped(items, key):
    groups = defaultdict(list)
    for item in items:
        groups[key(item)].append(item)
    return groups


def chains(spans, gap):
    """The lists of spans that have one key and are at most `gap` apart."""
    for group in grouped(spans, lambda s: s.key).values():
        chain, end = [], None
        for span in sorted(group, key=lambda s: s.start):
            if chain and span.start - end > gap:
                yield chain
                chain = []
            end = max(end, span.end) if chain else span.end
            chain.append(span)
        yield chain


def bounds(chain):
    return min(s.start for s in chain), max(s.end for s in chain)


def length(chain):
    start, end = bounds(chain)
    return end - start


def joined(spans, gap, failure=lambda chain: any(s.value for s in chain)):
    """One line for each chain. By default, a span's value says whether it is a failure."""
    return [Line(*bounds(chain), bool(failure(chain))) for chain in chains(spans, gap)]


def overlapping(spans):
    """Like `joined` without a gap, but failures and other times are joined separately."""
    return joined((s._replace(key=(s.key, bool(s.value))) for s in spans), 0)


def always(_chain):
    return True


def never(_chain):
    return False


def runs(items, holds):
    """The longest lists of consecutive items for which `holds` is true."""
    run = []
    for item in items:
        if holds(item):
            run.append(item)
        elif run:
            yield run
            run = []
    if run:
        yield run


def slow_chains(samples, limit, count, seconds, gap, share):
    """Chains of `count` samples over `seconds` whose value reaches `limit`, and that are `share` of all samples."""
    for group in grouped(samples, lambda s: s.key).values():
        for chain in chains([s for s in group if s.value >= limit], gap):
            start, end = bounds(chain)
            if len(chain) >= count and end - start >= seconds:
                if len(chain) >= share * sum(start <= s.start and s.end <= end for s in group):
                    yield chain


def with_marks(events, failures):
    """A span for each chain, with a true value for `failures`. These replace the events that they overlap."""
    marks = [Span(chain[0].key, *bounds(chain), True) for chain in failures]
    for chain in events:
        key, (start, end) = chain[0].key, bounds(chain)
        if not any(m.key == key and m.start <= end and start <= m.end for m in marks):
            yield Span(key, start, end, False)
    yield from marks
