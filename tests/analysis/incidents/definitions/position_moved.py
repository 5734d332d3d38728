# SPDX-License-Identifier: MIT
from itertools import pairwise

from reading.lines import Span, always, grouped, joined
from reading.logs import commits, consumers, fetched_offsets, lookups

OFFSET_OUT_OF_RANGE = 1


def spans(capture):
    looked_up = [(x, partition) for x, partition, _, _ in lookups(capture)]
    looked_up += ((o.exchange, o.partition) for o in fetched_offsets(capture))
    looked_up = grouped(looked_up, lambda item: (item[0].client, item[1]))
    for key, own in consumers(capture).items():
        for before, read in pairwise(r for r in own if r.offset is not None):
            time = read.exchange.request.end
            if before.fields.get("errorCode") == OFFSET_OUT_OF_RANGE:
                if read.offset < before.offset:
                    yield Span((key[0], "back"), time, time)
            elif read.offset - before.reached >= 1000:
                if not any(before.exchange.request.end <= x.response.end <= time for x, _ in looked_up[key]):
                    yield Span((key[0], "ahead"), time, time)
    plain = (c for c in commits(capture) if c.exchange.api == "OffsetCommit")
    for own in grouped(plain, lambda c: (c.group, c.partition)).values():
        for before, commit in pairwise(own):
            if before.offset - commit.offset >= 1000:
                yield Span((commit.exchange.client, "commit"), commit.time, commit.time)


def lines(capture):
    return joined(spans(capture), 60, always)
