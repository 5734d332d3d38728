# SPDX-License-Identifier: MIT
from itertools import pairwise

from reading.lines import Span, grouped, joined, never


def spans(capture):
    accepted = (x for x in capture.answered("BrokerHeartbeat") if not x.errors)
    for own in grouped(accepted, lambda x: x.request.body.get("brokerId")).values():
        for before, x in pairwise(own):
            if before.server != x.server:
                yield Span((before.server, x.server), x.response.end, x.response.end)


def lines(capture):
    return joined(spans(capture), 10, never)
