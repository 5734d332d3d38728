# SPDX-License-Identifier: MIT
from reading.lines import Span, overlapping, runs
from reading.logs import MAX_LAG, consumers
from reading.requests import batches, newest_timestamp


def spans(capture):
    for (client, _), own in consumers(capture).items():
        stamps = [(r.time, newest_timestamp(batches(r.fields)[0])) for r in own if batches(r.fields)]
        for run in runs((s for s in stamps if s[1] > 0), lambda s: capture.age(*s) >= 5):
            if run[-1][0] - run[0][0] >= 8:
                first, last = capture.age(*run[0]), capture.age(*run[-1])
                grown = last >= first + 5 and (last >= 1.25 * first or last > MAX_LAG)
                yield Span(client, run[0][0], run[-1][0], grown and run[-1][1] - run[0][1] > 100)


def lines(capture):
    return overlapping(spans(capture))
