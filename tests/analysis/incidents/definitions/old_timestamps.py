# SPDX-License-Identifier: MIT
from reading.lines import Span, bounds, joined, never, slow_chains
from reading.requests import batches, newest_timestamp


def ages(capture):
    for x in capture.requests("Produce"):
        for _, p in capture.partitions(x.request.body.get("topicData")):
            for b in batches(p):
                if (timestamp := newest_timestamp(b)) > 0:
                    yield Span(
                        (x.client, x.server), x.request.end, x.request.end, capture.age(x.request.end, timestamp)
                    )


def lines(capture):
    old = slow_chains(ages(capture), 2, count=2, seconds=0, gap=20, share=0.25)
    return joined((Span(0, *bounds(chain)) for chain in old), 20, never)
