# SPDX-License-Identifier: MIT
from itertools import groupby, pairwise

from reading.lines import Span, grouped, joined
from reading.logs import reads


def standstills(capture):
    """The times of 5 s or more, by partition, with the measured time as the value."""
    shown = (r for r in reads(capture) if r.fields.get("lastStableOffset", -1) >= 0)
    for partition, own in grouped(shown, lambda r: r.partition).items():
        steps = [list(same) for _, same in groupby(own, lambda r: r.fields["lastStableOffset"])]
        for same, following in pairwise([*steps, None]):
            below = [r for r in same if r.fields["lastStableOffset"] < r.fields["highWatermark"]]
            end = following[0].time if following else same[-1].time
            if below and end - below[0].time >= 5:
                is_open = not following and capture.end - end <= 5
                yield Span(partition, below[0].time, capture.end if is_open else end, end - below[0].time)


def spans(capture):
    for partition, own in grouped(standstills(capture), lambda s: s.key).items():
        for s in own:
            others = max((o.value for o in own if o is not s), default=0)
            yield Span(partition[0], s.start, s.end, s.value >= max(15, 3 * others))


def lines(capture):
    return joined(spans(capture), 5)
