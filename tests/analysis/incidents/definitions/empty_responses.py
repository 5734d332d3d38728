# SPDX-License-Identifier: MIT
from itertools import groupby

from reading.lines import Span, always, joined, runs
from reading.logs import consumers, log_ends, writes
from reading.requests import batches, has_records


def is_empty(read):
    waits = read.fields and read.end < read.fields["highWatermark"]
    return read.offset is not None and not (batches(read.fields) or read.exchange.errors or waits)


def spans(capture):
    for (_, partition), own in consumers(capture).items():
        for offset, same in groupby(own, lambda r: r.offset):
            for run in runs(same, is_empty):
                if run[-1].time - run[0].time < 10:
                    continue
                since = next((t for t, end in log_ends(capture)[partition] if end > offset), capture.end)
                run = [r for r in run if r.time >= since and not r.exchange.throttle]
                run = [r for r in run if not has_records(capture, r.exchange)]
                if run and (end := run[-1].time) - (start := run[0].time) >= 10:
                    written = sum(p == partition and start <= x.response.end <= end for x, p, _, _ in writes(capture))
                    if len(run) + written >= 5:
                        yield Span(run[0].exchange.server, start, end)


def lines(capture):
    return joined(spans(capture), 0, always)
