# SPDX-License-Identifier: MIT
from itertools import pairwise

from reading.lines import Span, grouped, overlapping, runs
from reading.logs import commits, falls_behind, log_end, spaced


def trails(capture, before, commit):
    end = log_end(capture, commit.partition, before.time)
    return commit.offset > before.offset and end is not None and end - commit.offset >= 10


def spans(capture):
    for (group, partition), own in grouped(commits(capture), lambda c: (c.group, c.partition)).items():
        for run in runs(pairwise(spaced(own)), lambda pair: trails(capture, *pair)):
            ends = run[0][1], run[-1][1]
            if (seconds := ends[1].time - ends[0].time) >= 8:
                first, last = (log_end(capture, partition, c.time) - c.offset for c in ends)
                failure = falls_behind(first, last, ends[1].offset - ends[0].offset, seconds)
                yield Span(group, ends[0].time, ends[1].time, failure)


def lines(capture):
    return overlapping(spans(capture))
