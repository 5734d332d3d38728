# SPDX-License-Identifier: MIT
from reading.lines import Span, grouped, overlapping, runs
from reading.logs import MAX_LAG
from reading.requests import batches, is_follower, newest_timestamp


def deliveries(capture):
    for x in capture.answered("Fetch", "ShareFetch"):
        for partition, p in capture.partitions(x.response.body.get("responses")):
            if batches(p) and not is_follower(x):
                yield (x.client, partition), (x.response.end, newest_timestamp(batches(p)[0]))


def spans(capture):
    for (client, _), own in grouped(deliveries(capture), lambda item: item[0]).items():
        stamps = [stamp for _, stamp in own]
        for run in runs((s for s in stamps if s[1] > 0), lambda s: capture.age(*s) >= 5):
            if run[-1][0] - run[0][0] >= 8:
                first, last = capture.age(*run[0]), capture.age(*run[-1])
                grown = last >= first + 5 and (last >= 1.25 * first or last > MAX_LAG)
                yield Span(client, run[0][0], run[-1][0], grown and run[-1][1] - run[0][1] > 100)


def lines(capture):
    return overlapping(spans(capture))
