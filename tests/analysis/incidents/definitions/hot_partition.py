# SPDX-License-Identifier: MIT
from collections import Counter

from reading.lines import Line, Span, bounds, chains, grouped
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


def hot_times(counts):
    indexes = {partition[1] for partition, _, _ in counts}
    found = list(windows(counts)) if len(indexes) > 1 else []
    for index in indexes:
        hot = (w for w in found if w.value[index] * (len(indexes) - 1) >= 4 * (w.value.total() - w.value[index]))
        for chain in chains(hot, 3):
            start, end = bounds(chain)
            records = sum((w.value for w in found if start <= w.start < end), Counter())
            own, total = records[index], records.total()
            if len(chain) >= 4 and end - start >= 8 and 2 * own > total:
                yield Span(index, start, end, own >= 0.9 * total and len(indexes) >= 4 and own >= 20 * (end - start))


def lines(capture):
    written = [(key, x.response.end, count) for x, key, _, count in writes(capture)]
    topics = grouped(growth(capture), lambda c: c[0][0]) | grouped(written, lambda c: c[0][0])
    for counts in topics.values():
        times = list(hot_times(counts))
        for s in times:
            yield Line(s.start, s.end, s.value and all(other.key == s.key for other in times))
