# SPDX-License-Identifier: MIT
from reading.lines import Span, grouped, joined


def spans(capture):
    for x in capture.exchanges:
        for direction, message in enumerate((x.request, x.response)):
            if message and message.end - message.start >= 1:
                yield Span(direction, message.start, message.end, (x.client, x.server))


def failure(chain):
    return any(sum(s.end - s.start for s in own) >= 5 for own in grouped(chain, lambda s: s.value).values())


def lines(capture):
    return joined(spans(capture), 10, failure)
