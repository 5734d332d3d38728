# SPDX-License-Identifier: MIT
from reading.lines import Span, grouped, overlapping, runs
from reading.logs import falls_behind, reads


def distance(read):
    return read.end - read.reached


def spans(capture):
    shown = (r for r in reads(capture) if r.fields and not r.fields["errorCode"] and r.reached is not None)
    for (client, _), own in grouped(shown, lambda r: (r.exchange.client, r.partition)).items():
        for run in runs(own, lambda r: distance(r) >= 10):
            if (seconds := run[-1].time - run[0].time) >= 10:
                yield Span(
                    client, run[0].time, run[-1].time, falls_behind(distance(run[0]), distance(run[-1]), seconds)
                )


def lines(capture):
    return overlapping(spans(capture))
