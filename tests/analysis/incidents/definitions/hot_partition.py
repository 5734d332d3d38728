# SPDX-License-Identifier: MIT
from collections import Counter

from reading.lines import Span, grouped, joined, runs
from reading.logs import reads, writes


def growth(capture):
    highest = {}
    for r in reads(capture):
        if (end := r.fields.get("highWatermark", -1)) >= 0:
            yield r.partition, r.time, max(0, end - highest.get(r.partition, end))
            highest[r.partition] = max(end, highest.get(r.partition, end))


def windows(counts):
    start, window = counts[0][1], Counter()
    for (_, index), time, count in counts:
        window[index] += count
        if time - start >= 1 and window.total() >= 30:
            yield Span(None, start, time, window)
            start, window = time, Counter()


def hot_times(topic, counts):
    indexes = {partition[1] for partition, _, _ in counts}
    found = list(windows(counts)) if len(indexes) > 1 else []
    for index in indexes:

        def is_hot(w, index=index):
            return w.value[index] * (len(indexes) - 1) >= 4 * (w.value.total() - w.value[index])

        for run in runs(found, is_hot):
            own, total = sum(w.value[index] for w in run), sum(w.value.total() for w in run)
            if len(run) >= 4 and (seconds := run[-1].end - run[0].start) >= 8 and 2 * own > total:
                failure = own >= 0.9 * total and len(indexes) >= 4 and own >= 20 * seconds
                yield Span((topic, index), run[0].start, run[-1].end, failure)


def lines(capture):
    written = [(key, x.response.end, count) for x, key, _, count in writes(capture)]
    topics = grouped(growth(capture), lambda c: c[0][0]) | grouped(written, lambda c: c[0][0])
    return joined((s for topic, counts in topics.items() for s in hot_times(topic, counts)), 0)
