# SPDX-License-Identifier: MIT
from itertools import pairwise

from reading.lines import Span, always, grouped, joined
from reading.logs import consumers, fetched_offsets, writes

OFFSET_OUT_OF_RANGE = 1


def losses(capture):
    for own in grouped(writes(capture), lambda write: write[1]).values():
        for (before, _, first, count), (x, _, offset, _) in pairwise(own):
            if x.server != before.server and before.response.end < x.request.start and offset < first + count:
                yield Span(None, x.response.end, x.response.end)


def jumps(capture):
    known = grouped(fetched_offsets(capture), lambda o: (o.exchange.client, o.partition[0]))
    for (client, (topic, index)), own in consumers(capture).items():
        for before, read in pairwise(r for r in own if r.offset is not None):
            if before.fields.get("errorCode") == OFFSET_OUT_OF_RANGE and read.offset > before.offset:
                yield Span((client, "out of range"), before.time, read.exchange.request.end)
        earlier = {o.partition[1]: o.offset for o in known[client, topic] if o.time <= own[0].time}
        committed = [number for number, offset in earlier.items() if offset >= 0]
        if committed and earlier.get(index) == -1 and index > max(committed):
            if (own[0].offset or 0) > own[0].fields.get("logStartOffset", 2**63):
                yield Span((client, "new partition"), own[0].time, own[0].time)


def lines(capture):
    return joined(losses(capture), 30, always) + joined(jumps(capture), 60, always)
