# SPDX-License-Identifier: MIT
from itertools import dropwhile

from reading.lines import Span, grouped, overlapping, runs
from reading.logs import falls_behind, reads
from reading.requests import batches


def distance(read):
    return read.end - read.reached


def spans(capture):
    shown = (r for r in reads(capture) if r.fields and not r.fields["errorCode"] and r.reached is not None)
    for ((_, client_id), _), own in grouped(shown, lambda r: (r.exchange.client, r.partition)).items():
        for run in runs(dropwhile(lambda r: not batches(r.fields), own), lambda r: distance(r) >= 10):
            first, last = run[0], run[-1]
            if (seconds := last.time - first.time) >= 10:
                reaches_end = last is not own[-1] and distance(own[own.index(last) + 1]) <= 0
                behind = falls_behind(distance(first), distance(last), last.reached - first.reached, seconds)
                yield Span(client_id, first.time, last.time, behind and not reaches_end)


def lines(capture):
    return overlapping(spans(capture))
