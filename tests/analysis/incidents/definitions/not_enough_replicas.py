# SPDX-License-Identifier: MIT
from reading.lines import Span, always, grouped, joined, runs

NOT_ENOUGH_REPLICAS, AFTER_APPEND = 19, 20


def spans(capture):
    transactional = []
    for x in capture.answered():
        time = x.response.end
        for code in x.errors & {NOT_ENOUGH_REPLICAS, AFTER_APPEND}:
            if code == AFTER_APPEND or not x.request.body.get("transactionalId"):
                yield Span(code, time, time)
        if x.api == "Produce" and x.request.body.get("transactionalId"):
            for partition, p in capture.partitions(x.response.body.get("responses")):
                transactional.append(Span((x.connection, partition), time, time, p["errorCode"]))
    for own in grouped(transactional, lambda s: s.key).values():
        for run in runs(own, lambda s: s.value == NOT_ENOUGH_REPLICAS):
            yield from (s._replace(key=s.value) for s in run if s.start - run[0].start >= 1)


def lines(capture):
    return joined(spans(capture), 10, always)
